import { readFile } from 'node:fs/promises';
import { processEnvironment } from '#libs/config';
import { refuseUnadaptedBackup } from '../installation/recovery-record.js';
import { installedSite } from '../installation/site.js';
import { readWishes, SETUP_USAGE } from './answers.js';
import { openTerminal } from './questions.js';
import { setup } from './setup.js';

/** Runs `directorate-manager setup` and returns the exit code. */
export async function runSetup(args: readonly string[]): Promise<number> {
  const print = (line: string): void => void process.stdout.write(`${line}\n`);
  if (args.includes('--help') || args.includes('-h')) {
    print(SETUP_USAGE.trimEnd());
    return 0;
  }
  const wishes = await readWishes(args, (path) => readFile(path, 'utf8'));
  const site = { ...installedSite(), environment: processEnvironment() };
  await refuseUnadaptedBackup(site);
  return (await setup(site, wishes, openTerminal(process.stdin, process.stdout), print)) ? 0 : 1;
}
