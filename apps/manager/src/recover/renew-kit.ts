import { type BackupCredentials, MARKER_REPOSITORY, type RecoveryKit } from '#libs/contracts';
import { resticFaultOf } from '#libs/installation';
import { ManagerRestic } from '../backup/repository/manager-restic.js';
import type { RenewedKit } from '../fleet/backups/backup-destination.entity.js';
import { deriveNextCredentials } from '../fleet/backups/next-credentials.js';

/** An SSH server may ban a host after more failed logins. */
const FAILED_LOGINS_MAX = 4;
/** Each try takes about a second, and a kit of another cluster is refused only after all of them. */
const CHANGES_MAX = 20;

/**
 * Returns the kit with the credentials that open the destination. They are newer if nodes were removed after the kit's
 * download, and older if the destination was not in use then. If none work, it returns the kit unchanged, so that the
 * recovery reports the fault.
 */
export async function renewKit(kit: RecoveryKit, workDirectory: string): Promise<RenewedKit> {
  const findFault = ({ location, password }: BackupCredentials): Promise<string | null> =>
    new ManagerRestic({ location, password, repository: MARKER_REPOSITORY }, workDirectory).readRepositoryId().then(
      () => null,
      (error: unknown) => resticFaultOf(error) ?? 'other',
    );
  const known = [...(kit.formerPasswords ?? [])];
  const kitWith = (credentials: BackupCredentials): RecoveryKit => ({
    ...kit,
    ...credentials,
    formerPasswords: known.filter((password) => password !== credentials.password),
  });

  let candidate: BackupCredentials = { location: kit.location, password: kit.password };
  for (let changes = 0, failedLogins = 0; changes <= CHANGES_MAX && failedLogins <= FAILED_LOGINS_MAX; changes += 1) {
    const [fault, next] = [await findFault(candidate), deriveNextCredentials({ ...kit, ...candidate })];
    known.push(candidate.password);
    // Both work if the cluster was lost in the middle of a change.
    if (fault === null)
      return (await findFault(next)) === null ? { ...kitWith(next), replaced: candidate } : kitWith(candidate);
    if (fault === 'login' || fault === 'no-session') failedLogins += 1;
    else if (fault !== 'password') break;
    else if (changes === 0)
      for (const password of kit.formerPasswords?.toReversed() ?? [])
        if ((await findFault({ ...candidate, password })) === null) return kitWith({ ...candidate, password });
    candidate = next;
  }
  return kit;
}
