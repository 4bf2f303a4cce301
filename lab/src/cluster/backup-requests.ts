import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { appendFile, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { messageOf } from '#libs/errors';
import { type ProcessUser, wrapCommand } from '#libs/host';

interface BackupRequestOptions {
  readonly dir: string;
  readonly stateDir: string;
  readonly user: ProcessUser;
  readonly prefix: readonly string[];
  readonly command: { readonly program: string; readonly args: readonly string[] };
  readonly env: Readonly<Record<string, string>>;
}

const POLL_MS = 1000;
const WITH_PASSWD = ['unshare', '--mount', 'sh', '-c', 'mount --bind "$0" /etc/passwd && exec "$@"'];

/** Does the work of directorate-backup-destination.path on a machine without systemd, until it is aborted. */
export function answerBackupRequests({
  dir,
  stateDir,
  user,
  prefix,
  command,
  env,
}: BackupRequestOptions): AbortController {
  const stopping = new AbortController();
  const [request, passwd] = [join(stateDir, 'backup-request'), join(dir, 'passwd')];
  const backUp = async (): Promise<string> => {
    await rm(request);
    // ssh refuses to run for a user without a name.
    await writeFile(
      passwd,
      `${await readFile('/etc/passwd', 'utf8')}manager:x:${user.uid}:${user.gid}::${stateDir}:\n`,
    );
    const line = wrapCommand(command, { prefix: [...prefix, ...WITH_PASSWD, passwd], deathSignal: 'KILL' });
    const options = { cwd: '/', env: { ...env, PATH: '/usr/sbin:/usr/bin:/sbin:/bin' }, signal: stopping.signal };
    return (await promisify(execFile)(line.program, line.args, options)).stdout;
  };
  const poll = async (): Promise<void> => {
    if (stopping.signal.aborted) return;
    if (existsSync(request)) {
      await appendFile(join(dir, 'log', 'backup.log'), await backUp().catch(messageOf)).catch(() => undefined);
    }
    setTimeout(() => void poll(), POLL_MS).unref();
  };
  void poll();
  return stopping;
}
