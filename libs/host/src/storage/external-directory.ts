import { DomainError, messageOf } from '#libs/errors';
import type { CommandRunner } from '../command/command-runner.js';
import { type CommandLine, wrapCommand } from '../processes/run-as.js';
import { SITE_MODE, WEB_GROUP } from './site-directory.js';

const TIMEOUT_MS = 5000;
const GROUP_ENTERS = 0o010;
const OTHERS_ENTER = 0o001;
const OTHERS_ALL = 0o007;

interface Found {
  readonly owner: number;
  readonly group: number;
  readonly mode: number;
  /** The file type as stat(1) prints it, such as `directory` or `symbolic link`. */
  readonly kind: string;
}

/**
 * Creates a site's directory, with `html` in it, on an external NFS server. Most servers squash root, so the directory
 * is created as the site's user. If that fails, it is created as root. Every site can create entries in the export, so
 * an existing entry may belong to another site. Such an entry is refused with the error code `conflict`. The
 * site's own directory gets its group and mode back. If the server refuses that, the directory is still used, and the
 * result is a warning for the admin instead of null.
 */
export async function makeExternalDirectory(runner: CommandRunner, path: string, uid: number): Promise<string | null> {
  const run = async (command: CommandLine): Promise<string> =>
    (await runner.run({ ...command, timeoutMs: TIMEOUT_MS })).stdout;
  const runAsSite = (gid: number, program: string, ...args: string[]): Promise<string> =>
    run(wrapCommand({ program, args }, { user: { uid, gid }, deathSignal: 'KILL' }));
  const inspect = async (entry: string): Promise<Found> => {
    const line = await runAsSite(uid, '/usr/bin/stat', '-c', '%u %g %a %F', entry);
    const [owner = '', group = '', mode = '', ...kind] = line.trim().split(' ');
    return { owner: Number(owner), group: Number(group), mode: Number.parseInt(mode, 8), kind: kind.join(' ') };
  };
  // mkdir runs without -p, and chown with -h, so that neither accepts or follows a link that a site has put there.
  const giveToSite = (): Promise<string> =>
    run({ program: '/usr/bin/chown', args: ['-h', `${uid}:${WEB_GROUP}`, path] });
  const createAsRoot = async (): Promise<void> => {
    await run({ program: '/usr/bin/mkdir', args: ['-m', '0710', path] });
    await giveToSite();
  };
  // Another node may be between the two commands above, or may have died there.
  const completeCreation = async (): Promise<void> => {
    const args = [path, '-maxdepth', '0', '-type', 'd', '-uid', '0', '-perm', '0710', '-empty'];
    if ((await run({ program: '/usr/bin/find', args })) !== '') await giveToSite();
  };

  const failure = await failureOf(runAsSite(WEB_GROUP, '/usr/bin/mkdir', '-p', '-m', '0710', path));
  if (failure !== null) await failureOf(createAsRoot());
  let home = await inspect(path).catch((error: unknown) => {
    throw failure === null || isLate(error) ? error : new DomainError('command-failed', refusal(path, uid, failure));
  });
  if (home.owner === 0) {
    await failureOf(completeCreation());
    home = await inspect(path);
  }
  if (home.kind !== 'directory') throw conflict(`${path} is a ${home.kind}, not a directory`, uid);
  if (home.owner !== uid) throw conflict(`${path} belongs to the user ${home.owner}`, uid);
  if (home.group !== WEB_GROUP || (home.mode & 0o777) !== SITE_MODE) {
    // Without the group, nginx enters with the permissions for others, which must then stay.
    const hasGroup =
      home.group === WEB_GROUP ||
      (await failureOf(runAsSite(WEB_GROUP, '/usr/bin/chgrp', '-h', String(WEB_GROUP), path))) === null;
    if (hasGroup || (home.mode & OTHERS_ENTER) === 0) await failureOf(runAsSite(uid, '/usr/bin/chmod', '0710', path));
    home = await inspect(path);
  }

  const html = `${path}/html`;
  const htmlFailure = await failureOf(runAsSite(uid, '/usr/bin/mkdir', '-p', '-m', '0755', html));
  // The site controls the contents of its own directory, so an error there is reported as a conflict of this site, not
  // as a failure of the whole server.
  if (htmlFailure !== null) throw conflict(`${html} cannot be created (${htmlFailure})`, uid);
  const { owner } = await inspect(html);
  if (owner !== uid && owner !== 0) throw conflict(`${html} belongs to the user ${owner}`, uid);
  return describeWrongAccess(path, home);
}

function describeWrongAccess(path: string, { group, mode }: Found): string | null {
  const isOpen = (mode & OTHERS_ALL) !== 0;
  if (!isOpen && group === WEB_GROUP && (mode & GROUP_ENTERS) !== 0) return null;
  return (
    `${path} is ${isOpen ? 'open to other sites' : 'closed to nginx'}, and the NFS server does not let the site's user change that. ` +
    `On that server, give the directory the group ${WEB_GROUP} and the mode 0710.`
  );
}

/** Only the site's user can change the directory, because the server squashes root. So the site could undo this. */
export async function closeExternalCopy(runner: CommandRunner, path: string, uid: number): Promise<void> {
  const chmod = { program: '/usr/bin/chmod', args: ['0', path] };
  await runner.run({ ...wrapCommand(chmod, { user: { uid, gid: uid }, deathSignal: 'KILL' }), timeoutMs: TIMEOUT_MS });
}

const isLate = (error: unknown): boolean => error instanceof DomainError && error.code === 'command-timeout';

/**
 * Returns the error message of a command, or null if it succeeded. A timeout is thrown instead, because every further
 * command would hang too.
 */
async function failureOf(work: Promise<unknown>): Promise<string | null> {
  try {
    await work;
    return null;
  } catch (error) {
    if (isLate(error)) throw error;
    return messageOf(error).replace(/^.*mkdir: /s, '');
  }
}

const conflict = (reason: string, uid: number): DomainError =>
  new DomainError(
    'conflict',
    `${reason}. On the NFS server, move it away or, if you trust its contents, give it to the site's user ${uid}.`,
  );

const refusal = (path: string, uid: number, words: string): string =>
  `The external NFS server does not allow creating ${path} (${words}). On that server, let all users create directories in the export (chmod 1777), ` +
  `or create this directory for the user ${uid}.`;
