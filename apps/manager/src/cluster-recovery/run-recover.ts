import { once } from 'node:events';
import { createServer } from 'node:net';
import { processEnvironment } from '#libs/config';
import { DomainError } from '#libs/errors';
import { installedSite } from '../installation/site.js';
import { openTerminal } from '../setup/questions.js';
import { readKit } from './kit.js';
import { parseRecoverOptions, RECOVER_USAGE } from './options.js';
import { recover } from './recover.js';

const print = (line: string): void => void process.stdout.write(`${line}\n`);

/** Runs `directorate-manager recover` and returns the exit code. */
export async function runRecover(args: readonly string[]): Promise<number> {
  if (args.includes('--help') || args.includes('-h')) {
    print(RECOVER_USAGE.trimEnd());
    return 0;
  }
  const options = parseRecoverOptions(args);
  if (options === null) {
    process.stderr.write(RECOVER_USAGE);
    return 2;
  }
  const kit = await readKit(options.kitFile);
  if (process.getuid?.() !== 0) throw new DomainError('forbidden', 'Only root can recover a cluster.');
  await lockUntilExit();
  const site = { ...installedSite(), environment: processEnvironment() };
  const terminal = options.isConfirmed ? null : openTerminal(process.stdin, process.stdout);
  await recover({ site, kit, options, terminal, print });
  return 0;
}

/** The lock is an abstract socket, which the kernel releases however the process ends. */
async function lockUntilExit(): Promise<void> {
  await once(createServer().listen('\0directorate-recover').unref(), 'listening').catch((cause: unknown) => {
    const hint = 'Wait for it, or end it and run this command again.';
    throw new DomainError('conflict', 'Another recovery is running on this host.', { hint, cause });
  });
}
