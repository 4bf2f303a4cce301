import { type BackupCredentials, MARKER_REPOSITORY } from '#libs/contracts';
import { resticFaultOf } from '#libs/installation';
import type { KnownCredentials, RenewedCredentials } from '../../backups/model/backup-destination.entity.js';
import { deriveNextCredentials } from '../../backups/model/next-credentials.js';
import { ManagerRestic, QUERY_MINUTES } from './manager-restic.js';

/** An SSH server may ban a host after more failed logins. */
const FAILED_LOGINS_MAX = 4;
/** Each try takes about a second, and the credentials of another cluster are refused only after all of them. */
const CHANGES_MAX = 20;

/**
 * Finds the credentials that open the destination, starting from those in a recovery kit or in a backup of the manager.
 * They are newer if nodes were removed since, and older if the destination was not in use at a removal. If none work,
 * it throws the error that the given ones got.
 */
export async function renewCredentials(given: KnownCredentials, workDirectory: string): Promise<RenewedCredentials> {
  const errors: unknown[] = [];
  const findFault = ({ location, password }: BackupCredentials): Promise<string | null> =>
    new ManagerRestic({ location, password, repository: MARKER_REPOSITORY }, workDirectory)
      .run({ args: ['cat', 'config', '--no-lock'], limitMinutes: QUERY_MINUTES })
      .then(
        () => null,
        (error: unknown) => {
          errors.push(error);
          return resticFaultOf(error) ?? 'other';
        },
      );
  const known = [...(given.formerPasswords ?? [])];
  const withFormer = (credentials: BackupCredentials): RenewedCredentials => ({
    ...credentials,
    formerPasswords: known.filter((password) => password !== credentials.password),
  });

  let candidate: BackupCredentials = { location: given.location, password: given.password };
  for (let changes = 0, failedLogins = 0; changes <= CHANGES_MAX && failedLogins <= FAILED_LOGINS_MAX; changes += 1) {
    const [fault, next] = [await findFault(candidate), deriveNextCredentials({ ...given, ...candidate })];
    known.push(candidate.password);
    // Both work if the manager was lost in the middle of a change.
    if (fault === null)
      return (await findFault(next)) === null ? { ...withFormer(next), replaced: candidate } : withFormer(candidate);
    if (fault === 'login' || fault === 'no-session') failedLogins += 1;
    else if (fault !== 'password') break;
    else if (changes === 0)
      for (const password of given.formerPasswords?.toReversed() ?? [])
        if ((await findFault({ ...candidate, password })) === null) return withFormer({ ...candidate, password });
    candidate = next;
  }
  throw errors[0];
}
