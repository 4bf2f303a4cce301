import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { buildCli } from '../cli.js';
import { allCommands, commandTree } from '../completion/command-tree.js';
import { parseCommandLine, printHelp, QUIET_WORLD } from '../testing/command-line.js';
import { EXAMPLES } from './examples.js';

const commands = allCommands(commandTree(buildCli(QUIET_WORLD)));
const leaves = commands.filter(({ children }) => children.length === 0);

/** Splits examples with a real shell, so that wrong quoting fails too. One shell does all, because a start is slow. */
function splitArguments(examples: readonly string[]): string[][] {
  const script = `directorate() { for word; do printf '%s\\n' "$word"; done; }
    for example; do (eval "$example") || exit; printf '\\0'; done`;
  const output = execFileSync('sh', ['-fc', script, 'sh', ...examples], { encoding: 'utf8' });
  return output
    .split('\0')
    .slice(0, -1)
    .map((words) => words.split('\n').slice(0, -1));
}

const allExamples = leaves.flatMap(({ examples }) => examples);
const argumentsByExample = new Map(splitArguments(allExamples).map((words, index) => [allExamples[index], words]));

describe('examples', () => {
  it.each(commands.map((command) => [command.path.join(' '), command] as const))(
    '%s has valid examples in its help',
    async (_name, { path, examples, children }) => {
      expect(examples).not.toEqual([]);
      expect(await printHelp(path.slice(1))).toContain(['Examples:', ...examples].join('\n  '));
      // A group only repeats examples of its subcommands.
      for (const example of children.length === 0 ? examples : []) {
        expect(parseCommandLine(argumentsByExample.get(example) ?? []).path).toEqual(path);
      }
    },
  );

  it('all belong to a command', () => {
    const shown = leaves.flatMap(({ examples }) => examples);
    expect(shown.sort()).toEqual(EXAMPLES.map((example) => `directorate ${example}`).sort());
  });

  it.each([
    ['directorate sites add shop.example --quotas 10G', 'unknown option'],
    ['directorate sites add --quota 10G', 'missing required argument'],
    ['directorate sites move shop', 'required option'],
    ['directorate sites add shop.example --quota much', 'Expected a size'],
    ['directorate sms messages send +447700900123 Test message', 'too many arguments'],
  ])('would be rejected if written as: %s', (example, error) => {
    expect(() => parseCommandLine(splitArguments([example]).flat())).toThrow(error);
  });
});

describe('directorate --help', () => {
  it('lists every command under a topic', async () => {
    const help = await printHelp([]);
    expect(help).not.toMatch(/^Commands:/m);
    const hosting = /^Web hosting:\n([^]*?)\n\n/m.exec(help)?.[1]?.match(/(?<=^ {2})[a-z-]+/gm);
    expect(hosting).toEqual(expect.arrayContaining(['sites', 'databases', 'mail', 'dns', 'backups', 'stores']));
  });

  it.each(['sites', 'sites add', 'sites update', 'mail', 'dns', 'databases', 'backups'])(
    '%s has groups of at most 16 entries',
    async (line) => {
      const groups = (await printHelp(line.split(' '))).split('\n\n');
      expect(groups.filter((group) => (group.match(/^ {2}\S/gm) ?? []).length > 16)).toEqual([]);
    },
  );
});
