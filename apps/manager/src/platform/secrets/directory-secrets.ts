import type { ServedSite } from '#libs/contracts';

/** Returns the protected directories of a site, with each password hash replaced by the result of `change`. */
export const inProtectedDirectories = (
  { protectedDirectories: logins }: ServedSite,
  change: (secret: string) => string,
): Pick<ServedSite, 'protectedDirectories'> =>
  logins === undefined
    ? {}
    : { protectedDirectories: logins.map((one) => ({ ...one, passwordHash: change(one.passwordHash) })) };
