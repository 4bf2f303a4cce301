import { readFile, writeFile } from 'node:fs/promises';
import { DomainError, messageOf } from '#libs/errors';
import { resticFaultOf, type ResticProgram } from '#libs/host';
import { keyBlobOf } from '#libs/uploads';

/** Relative to the directory in which an SFTP session starts. */
const AUTHORIZED_KEYS = '.ssh/authorized_keys';

/** One way to log in at an SFTP destination. */
export interface SftpLogin {
  readonly program: ResticProgram;
  readonly publicKey: string;
}

interface Logins {
  readonly old: SftpLogin;
  readonly next: SftpLogin;
  /** A private directory on this node. */
  readonly directory: string;
  readonly signal: AbortSignal;
}

/** Gives the next key a copy of each line of the old key, so that restrictions such as `from=` apply to it too. */
export async function authorizeNextKey(logins: Logins): Promise<void> {
  const { old, next, signal } = logins;
  if (await canLogIn(next, signal)) return;
  const [oldBlob, nextBlob] = [keyBlobOf(old.publicKey), keyBlobOf(next.publicKey)];
  const reason = await editKeys(old, logins, (line) => {
    if (line.includes(nextBlob)) return [];
    return line.includes(oldBlob) ? [line, line.replace(oldBlob, nextBlob)] : [line];
  });
  if (await canLogIn(next, signal)) return;
  const advice = `Add this line to the authorized_keys of that user: ${next.publicKey} directorate-backups`;
  throw new DomainError('conflict', `The new SSH key could not be added at ${old.program.place}${reason}. ${advice}`);
}

export async function revokeOldKey(logins: Logins): Promise<void> {
  const { old, next, signal } = logins;
  const oldBlob = keyBlobOf(old.publicKey);
  // The edit comes first, because a host may ban a node whose logins fail.
  const reason = await editKeys(next, logins, (line) => (line.includes(oldBlob) ? [] : [line]));
  if (!(await canLogIn(old, signal))) return;
  const advice = `Delete the line with this key from the authorized_keys of that user: ${old.publicKey}`;
  throw new DomainError('conflict', `The former SSH key still works at ${old.program.place}${reason}. ${advice}`);
}

function canLogIn({ program }: SftpLogin, signal: AbortSignal): Promise<boolean> {
  return program.runSftp(['pwd'], signal).then(
    () => true,
    (error: unknown) => {
      if (resticFaultOf(error) === 'login') return false;
      throw error;
    },
  );
}

/** Replaces the file in one rename, so that a full disk locks nobody out. Returns why that failed, for a message. */
async function editKeys(
  { program }: SftpLogin,
  { directory, signal }: Logins,
  edit: (line: string) => string[],
): Promise<string> {
  const [local, staged] = [`${directory}/authorized_keys`, `${AUTHORIZED_KEYS}.directorate`];
  try {
    await program.runSftp([`get ${AUTHORIZED_KEYS} "${local}"`], signal);
    // latin1 keeps every byte of the other lines.
    const before = await readFile(local, 'latin1');
    const after = before.split('\n').flatMap(edit).join('\n');
    if (after === before) return '';
    await writeFile(local, after, 'latin1');
    await program.runSftp(
      [`put "${local}" ${staged}`, `chmod 600 ${staged}`, `rename ${staged} ${AUTHORIZED_KEYS}`],
      signal,
    );
    return '';
  } catch (error) {
    return ` (${messageOf(error).replaceAll(/\s+/g, ' ')})`;
  }
}
