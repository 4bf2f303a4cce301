import { OwnerConflict } from '#libs/errors';

/**
 * Where a user is managed. Directorate stores the passwords of `own` users. The passwords of all other users are in the
 * LDAP directory or at the OpenID Connect provider.
 */
export const USER_ORIGINS = ['own', 'ldap', 'oidc'] as const;
export type UserOrigin = (typeof USER_ORIGINS)[number];

const SOURCE_NAMES = { ldap: 'the LDAP directory', oidc: 'the OpenID Connect provider' } as const;

/**
 * Refuses to change a property of a user that an external source manages. `what` is the name of the property, such as
 * `password`. `pointer` is the property's position in the request.
 */
export function assertManagedLocally(
  { name, origin }: { readonly name: string; readonly origin: UserOrigin },
  what: string,
  pointer: string,
): void {
  if (origin === 'own') return;
  throw new OwnerConflict(`The ${what} of ${name} is managed by ${SOURCE_NAMES[origin]}.`, {
    faults: [{ pointer, message: `is managed by ${SOURCE_NAMES[origin]}` }],
    hint: 'Change it there. In Directorate, an external user can only be disabled, given grants, or deleted.',
  });
}
