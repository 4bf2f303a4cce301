import type { UserRole } from '../../platform/actor/scopes.js';
import { SourceFailure } from './steps.js';

/** A user as an LDAP directory or OpenID Connect provider describes them. */
export interface OutsideUser {
  /**
   * The user's ID in the external source. The ID stays the same when the user is renamed, and is never reused for
   * another user.
   */
  readonly externalId: string;
  readonly name: string;
  readonly displayName: string;
  readonly role: UserRole;
}

/** A user who has just logged in at a source. */
export interface IdentifiedUser extends OutsideUser {
  /** What the source needs to check the user again. Null if the source offers no way to do that. */
  readonly handle: string | null;
}

/** What a source says when it is asked again about a user who has logged in. */
export type Verdict =
  /** `role` is missing if the source has confirmed the user without naming groups. */
  { readonly kind: 'confirmed'; readonly role?: UserRole } | { readonly kind: 'refused'; readonly reason: string };

/** Builds the error for a user who exists in the external source but is in no group that maps to a role. */
export const noRole = (name: string): SourceFailure =>
  new SourceFailure(
    'role',
    'outside',
    `${name} is in none of the groups that have a role here.`,
    'Ask an admin to add the user to such a group, or to give a group a role under Settings → User sources.',
  );
