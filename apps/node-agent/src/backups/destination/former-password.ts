import { existsSync } from 'node:fs';
import { Readable } from 'node:stream';
import type { BackupLocation } from '#libs/contracts';
import { explainResticError, resticFaultOf, ResticProgram, retryAfterUnlock } from '#libs/host';

const LIMIT_MS = 15 * 60_000;

export interface ClusterAccess {
  readonly to: BackupLocation;
  readonly password: string;
}

/** Reaches the cluster's destination with the password that this node used for a destination of its own. */
export const withFormerPassword = (
  { password: _password, ...access }: ClusterAccess,
  passwordFile: string,
  directory: string,
): ResticProgram => new ResticProgram({ ...access, passwordFile, sshKeyFile: null }, directory);

/** Adds the cluster's password to a repository that only the node's former password opens. Both work afterwards. */
export async function adoptRepository(
  repository: string,
  access: ClusterAccess,
  passwordFile: string,
  directory: string,
): Promise<void> {
  if (!existsSync(passwordFile)) return;
  const signal = AbortSignal.timeout(LIMIT_MS);
  const fault = await new ResticProgram(access, directory)
    .pipe(repository, ['cat', 'config', '--no-lock'], { signal })
    .catch(resticFaultOf);
  // The backup itself reports any other fault.
  if (fault !== 'password') return;
  const former = withFormerPassword(access, passwordFile, directory);
  await retryAfterUnlock(
    () => former.pipe(repository, ['key', 'add'], { signal, input: Readable.from([`${access.password}\n`]) }),
    () => former.pipe(repository, ['unlock'], { signal }),
  ).catch((error: unknown) => {
    throw explainResticError(error, former.place, passwordFile);
  });
}
