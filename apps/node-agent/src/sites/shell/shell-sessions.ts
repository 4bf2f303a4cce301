import { readdir, readFile, rm } from 'node:fs/promises';
import { ProcessTree, readProcessState } from '#libs/host';
import type { UploadLogin } from '#libs/uploads';

/** An SSH connection that has logged in, as `admit-session.pl` has recorded it. */
export interface ShellSession {
  readonly login: string;
  /** The site's directory on its store. */
  readonly source: string;
  /** The base64 part of the key. Undefined for the first moment. */
  readonly key: string | undefined;
}

/** Kills the connections for which `isDoomed` returns true, with all that they run, and forgets those that have ended. */
export async function endSessions(directory: string, isDoomed: (session: ShellSession) => boolean): Promise<void> {
  for (const name of await readdir(directory).catch(() => [])) {
    const [, pid, startTime] = /^[^+.]+\.(\d+)-(\d+)$/.exec(name) ?? [];
    if (startTime === undefined) continue;
    const process = { pid: Number(pid), startTime };
    const [login = '', source = '', key] = (await readFile(`${directory}/${name}`, 'utf8').catch(() => '')).split('\t');
    if ((await readProcessState(process)) !== null && !isDoomed({ login, source, key })) continue;
    // The rest of a connection can outlive its first process.
    await (await ProcessTree.find(process)).kill();
    await rm(`${directory}/${name}`, { force: true });
  }
}

/** Whether a session's account, key or directory is no longer among those that may log in. */
export function isRevoked({ login, source, key }: ShellSession, logins: ReadonlyMap<string, UploadLogin>): boolean {
  const account = logins.get(login);
  if (account === undefined || `${account.store}/${account.user}` !== source) return true;
  const isUsed = (blob: string): boolean => Buffer.from(blob, 'base64').toString('base64') === key;
  return key !== undefined && !account.publicKeys.some(isUsed);
}
