import { type ServedSite, uploadLoginOf, type UploadProtocol } from '#libs/contracts';
import type { UploadLogin } from '#libs/uploads';

/** Lists who may log in. A site that is suspended, or paused for a move, must not be written to. */
export function listLogins(sites: readonly ServedSite[], protocol: UploadProtocol, stores: string): UploadLogin[] {
  return sites.flatMap(({ user, uid, store, state, hasMailboxes, allowsShell = false, uploadAccounts = [] }) =>
    uploadAccounts
      .filter(({ ftps }) => state === 'active' && { sftp: true, ftps, ssh: allowsShell }[protocol])
      .map(({ name, passwordHash, publicKeys }) => ({
        login: uploadLoginOf(user, name),
        user,
        uid,
        store: `${stores}/${store}`,
        passwordHash,
        publicKeys: protocol === 'ftps' ? [] : publicKeys,
        // A shell has the site's sandbox instead.
        ...(hasMailboxes === true && protocol !== 'ssh' && { hasMailboxes }),
      })),
  );
}

/**
 * Returns the logins whose open sessions must end. It is not known which password or key a session has used, so the
 * loss of any of them counts.
 */
export function findRevoked(before: readonly UploadLogin[], after: readonly UploadLogin[]): Set<string> {
  const remaining = new Map(after.map((one) => [one.login, one]));
  const isKept = (was: UploadLogin, is: UploadLogin | undefined): boolean =>
    is?.uid === was.uid &&
    is.store === was.store &&
    is.hasMailboxes === was.hasMailboxes &&
    (was.passwordHash === null || was.passwordHash === is.passwordHash) &&
    was.publicKeys.every((key) => is.publicKeys.includes(key));
  return new Set(before.filter((was) => !isKept(was, remaining.get(was.login))).map(({ login }) => login));
}
