import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { buildCli } from '../cli.js';
import { EXIT, EXIT_MEANINGS } from '../exit-codes.js';
import { run } from '../run.js';
import { QUIET_WORLD } from '../testing/command-line.js';
import { allCommands, commandTree } from './command-tree.js';

const tree = commandTree(buildCli(QUIET_WORLD));
const leaves = allCommands(tree).filter(({ children }) => children.length === 0);

async function printed(...args: string[]): Promise<string> {
  let out = '';
  await run(args, { ...QUIET_WORLD, streams: { ...QUIET_WORLD.streams, out: (text) => void (out += text) } });
  return out;
}

/** Returns the completions that bash offers after these words. */
async function offered(...words: string[]): Promise<string[]> {
  const script = `${await printed('completion', 'bash')}
COMP_WORDS=(directorate ${words.map((word) => `'${word}'`).join(' ')}); COMP_CWORD=${words.length}
_directorate; printf '%s\\n' "\${COMPREPLY[@]}"`;
  return execFileSync('bash', { input: script, encoding: 'utf8' }).trim().split('\n');
}

describe('directorate completion', () => {
  it.each([
    [['addr'], ['addresses', 'address-providers']],
    [
      ['addresses', ''],
      ['list', 'show', 'add', 'remove'],
    ],
    [
      ['services', 'add', 'shop', 'tcp/192.0.2.80:80', '--sch'],
      ['--scheduler', '--scheduler-flags'],
    ],
    [
      ['--output', ''],
      ['table', 'json', 'yaml'],
    ],
    [['-o', 'json', 'policy', 'de'], ['default']],
    [['change-sets', 'add', 'x', '--action', 'c'], ['create']],
    [['completion', ''], ['--output']],
  ])('offers in bash after %j: %j', async (words, wanted) => {
    expect(await offered(...words)).toEqual(expect.arrayContaining(wanted));
  });

  it.each(['bash', 'zsh', 'fish'])('prints a script that %s can parse', async (shell) => {
    const script = await printed('completion', shell);
    for (const { name } of leaves) expect(script).toContain(name);
    const parser = ['/usr/bin', '/bin'].map((dir) => `${dir}/${shell}`).find((path) => existsSync(path));
    if (parser === undefined) return;
    const args = shell === 'fish' ? ['--no-execute'] : ['-n'];
    expect(execFileSync(parser, args, { input: script, encoding: 'utf8' })).toBe('');
  });
});

describe('directorate man', () => {
  it('matches the man page in the docs directory', async () => {
    const file = new URL('../../../../docs/directorate.1', import.meta.url);
    expect(readFileSync(file, 'utf8'), 'regenerate it: directorate man > docs/directorate.1').toBe(
      await printed('man'),
    );
  });

  it('names every command, option, example and exit status', async () => {
    const page = (await printed('man')).replaceAll('\\-', '-').replaceAll('\\(aq', "'");
    for (const { usage, options, examples } of leaves) {
      for (const example of examples) expect(page).toContain(example);
      expect(page).toContain(usage);
      for (const { flags } of options) expect(page).toContain(flags.at(-1));
    }
    expect(EXIT_MEANINGS.map(([status]) => status)).toEqual(Object.values(EXIT));
  });
});

describe('the options of commands', () => {
  /** Commands that only read, and commands that act immediately, so that a dry run would show nothing. */
  const NO_CHANGE =
    /^(list|removed|show|status|requests|compare|why|connections|events|follow|verify|health|top|deliveries|export|completion|man|check|capabilities|kernel|quorum-ip-candidates|sizing|examine|whoami|grants|totals|failovers|route-test|received|heartbeats|what-if|roles|history|runs|records|output|htaccess|logs|queue|blocks|trace|files|traffic|usage|unmatched-receipts|secondaries|shell|tools|download)$/;
  const AT_ONCE =
    /^(login|logout|password|invite|acknowledge|cancel|confirm|create|add|remove-item|discard|release|set-mode|readmit|resume|skip|test|restart|move-cancel|move-cleanup|replay|zero|probe|try-check|send|resend|handover|rebalance|test-fence|vote-alone|opt-out|opt-in)$/;
  const IMMEDIATE_PATHS = [
    'accounts sign-in-link',
    'accounts imports remove',
    'backups kit',
    'backups run',
    'backups ssh-key',
    'certificate-authorities replace-key',
    'directors drill',
    'manager diagnose',
    'nodes network test',
    'nodes network undo',
    'redundancy-groups sync',
    'redundancy-groups accept-data',
    'revisions settings',
    'sites run',
    'databases dump',
    'databases import',
    'databases open',
    ...['upload', 'mkdir', 'move', 'copy', 'remove', 'chmod', 'pack', 'unpack'].map((verb) => `files ${verb}`),
    'files imports upload',
    'files imports remove',
    'mail retry',
    'mail unblock',
    'mail mailboxes erase',
    'mail mailboxes fetch',
    'mail mailboxes import',
  ];

  it('include --dry-run and --wait for every change that can be previewed', () => {
    const lacking = leaves.filter(({ name, path, options }) => {
      const isSet = path.includes('change-sets') || name !== 'add';
      if (NO_CHANGE.test(name) || (AT_ONCE.test(name) && isSet)) return false;
      if (IMMEDIATE_PATHS.includes(path.slice(1).join(' '))) return false;
      const flags = options.flatMap((option) => option.flags);
      const isImport = path.includes('import') && ['keepalived', 'ldirectord', 'table', 'director'].includes(name);
      return !flags.includes('--dry-run') || (!flags.includes('--wait') && !isImport);
    });
    expect(lacking.map(({ path }) => path.join(' '))).toEqual([]);
  });

  it('have the same meaning in every command', () => {
    const meanings = new Map<string, Set<string>>();
    for (const { name, options } of leaves) {
      // `follow` always waits, so its --wait requires a number.
      if (name === 'follow') continue;
      for (const { flags, usage } of options) {
        const long = flags.at(-1) ?? '';
        if (['--wait', '--dry-run', '--confirm-within', '--confirm-blast-radius'].includes(long)) {
          meanings.set(long, (meanings.get(long) ?? new Set()).add(usage));
        }
      }
    }
    expect([...meanings].map(([flag, usages]) => [flag, usages.size])).toEqual([
      ['--wait', 1],
      ['--dry-run', 1],
      ['--confirm-within', 1],
      ['--confirm-blast-radius', 1],
    ]);
  });
});
