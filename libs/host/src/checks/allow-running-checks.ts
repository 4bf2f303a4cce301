import { mkdir, readFile, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { HealthCheckSpec } from '#libs/contracts';
import type { CommandRunner } from '../command/command-runner.js';
import { writeWhole } from '../files/whole-file.js';
import { type AllowedCheck, AllowedChecks, formatAllowedCheck } from './allowed-checks.js';
import { readAsUser } from './linux-check-files.js';

const HEADING = '# These health checks ran here before the upgrade. Delete each line that you do not know.';

/** Chooses `nobody`, or the file's owner if `nobody` cannot read the file. */
async function chooseReader(commands: CommandRunner, path: string): Promise<string> {
  const found = await stat(path).catch(() => null);
  if (found === null || found.uid === 0 || !found.isFile()) return 'nobody';
  if ((await readAsUser(commands, 'nobody', path, 1).catch(() => null)) !== null) return 'nobody';
  const users = (await readFile('/etc/passwd', 'utf8')).split('\n').map((line) => line.split(':'));
  return users.find((fields) => fields[2] === String(found.uid))?.[0] ?? 'nobody';
}

/** Adds the programs and files of these checks to the node's list. Returns the added lines. */
export async function allowRunningChecks(
  commands: CommandRunner,
  listPath: string,
  checks: readonly HealthCheckSpec[],
): Promise<string[]> {
  const entries: AllowedCheck[] = [];
  for (const check of checks) {
    if (check.kind === 'program') entries.push({ kind: 'program', user: check.user, words: check.argv });
    if (check.kind === 'file')
      entries.push({ kind: 'file', user: await chooseReader(commands, check.file), words: [check.file] });
  }
  if (entries.length === 0) return [];
  const present = await new AllowedChecks(listPath).read();
  const lines = [...new Set(entries.map(formatAllowedCheck))].filter((line) => !present.split('\n').includes(line));
  if (lines.length === 0) return [];
  await mkdir(dirname(listPath), { recursive: true, mode: 0o755 });
  await writeWhole(listPath, `${[present.trimEnd(), HEADING, ...lines].join('\n').trimStart()}\n`, { mode: 0o600 });
  return lines;
}
