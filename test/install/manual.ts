import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../lab/src/install/wishes.js';

/** The manuals from which the test takes its commands, so that the manuals and the test cannot diverge. */
export const PAGES = [
  'installation.md',
  'upgrade.md',
  'configuration.md',
  'network.md',
  'backup.md',
  'troubleshooting.md',
];
/** The tier `manual` runs the commands under this heading. */
const SITES_SECTION = /^## Sites$.*?(?=^## )/ms;
const BLOCK = /^```(\w*)\n(.*?)\n```$/gms;
const TYPED =
  /^directorate-setup$|^(directorate|directorate-[a-z]+|apt|systemctl|journalctl|ufw|npm|node|redis-server) /;

/** Commands that no chapter runs, and why. */
const ELSEWHERE: readonly { readonly command: string; readonly why: string }[] = [
  { command: 'npm start', why: 'the demo in a checkout, which the tests of the lab start' },
  { command: 'npm run package', why: 'makes the packages that are installed here' },
  { command: 'apt install ./directorate-*.deb\ndirectorate-setup --hosting', why: 'npm run one-address' },
  { command: 'directorate rolling upgrade', why: 'needs a manager pair: the chapter rolling' },
  { command: 'directorate-agent run', why: 'directorate-agent.service runs it' },
  { command: 'directorate-agent take-over', why: 'for a moved disk: test/e2e/fleet' },
  { command: 'directorate nodes readmit NAME', why: 'for a node in quarantine: test/e2e' },
  { command: 'directorate-manager backup --scheduled --new-place', why: 'for a replaced disk: test/e2e/setup' },
  { command: 'directorate backups ssh-key', why: 'needs a backup server: test/manual/tours/site-backups.ts' },
  { command: 'directorate backups run --wait', why: 'needs a destination: the trial disaster-recovery' },
  { command: 'apt install --fix-broken', why: 'needs a kernel that was booted without IPv6' },
  { command: 'directorate nodes network', why: 'needs a kernel with bonding: the lab scenario network-changes' },
  { command: 'systemctl kill --signal KILL UNIT', why: 'for a hung program: the fault kill of npm run chaos' },
  { command: 'systemctl edit', why: 'opens an editor' },
];

const commands = new Set(
  PAGES.flatMap((page) => commandsIn(readFileSync(join(PROJECT, 'docs', page), 'utf8').replace(SITES_SECTION, ''))),
);
const used = new Set<string>();

/** Extracts code blocks, and commands that appear in running text and tables. */
function commandsIn(text: string): string[] {
  // A block that names a language is a file or a drawing.
  const blocks = [...text.matchAll(BLOCK)].flatMap(([, language, lines = '']) =>
    language === '' ? withoutRemarks(lines) : [],
  );
  const words = [...text.replaceAll(BLOCK, '').matchAll(/`([^`]+)`/g)].map(([, code = '']) =>
    code.replace(/\s+/g, ' '),
  );
  return [...blocks, ...words.filter((code) => TYPED.test(code))];
}

function withoutRemarks(lines: string): string {
  return lines.replaceAll(/ +# .*$/gm, '');
}

/** Returns the lines of the code block with this beginning. Throws if the manuals have none. */
export function block(beginning: string): readonly string[] {
  return use((command) => command.startsWith(beginning), beginning).split('\n');
}

/** Returns a command from a sentence or table, as a function that fills in its upper-case placeholders. */
export function command(text: string): (values?: Readonly<Record<string, string>>) => string {
  const found = use((one) => one === text, text);
  return (values = {}) => found.replaceAll(/\b[A-Z]{2,}\b/g, (word) => values[word] ?? word);
}

function use(isMeant: (command: string) => boolean, text: string): string {
  const found = [...commands].find(isMeant);
  if (found === undefined) throw new Error(`The manuals have no command "${text}" any more: see ${PAGES.join(', ')}.`);
  used.add(found);
  return found;
}

/** Lists commands in the manuals that no test runs, and exemptions for commands that the manuals do not contain. */
export function differences(): { readonly untested: string[]; readonly untold: string[] } {
  const isElsewhere = (one: string): boolean => ELSEWHERE.some(({ command: beginning }) => one.startsWith(beginning));
  const isUsed = (one: string): boolean => [...used].some((run) => run.includes(one));
  return {
    untested: [...commands].filter((one) => !isUsed(one) && !isElsewhere(one)),
    untold: ELSEWHERE.filter(({ command: beginning }) => ![...commands].some((one) => one.startsWith(beginning))).map(
      ({ command: beginning }) => beginning,
    ),
  };
}

/** Lists the commands that no chapter runs, with the reasons, for the test's report. */
export const leftOut = (): string[] => ELSEWHERE.map(({ command: text, why }) => `${text}: ${why}`);
