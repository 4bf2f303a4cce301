import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { requireAccount } from '../../accounts/model/account.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { AccessGrantEntity } from '../authentication/access-grant.entity.js';
import type { UserEntity } from '../authentication/user.entity.js';

/**
 * Makes a user a login of the named account, or of none. Whoever has `accounts:write` can log in as such a user, who
 * must therefore have no rights outside the account.
 */
export async function assignAccount(tx: EntityManager, user: UserEntity, named?: string | null): Promise<void> {
  if (named !== undefined)
    user.accountId = named === null ? null : (await requireAccount(tx, named, '/spec/account')).id;
  if (user.accountId === null) return;
  if (user.role !== 'customer' || user.origin !== 'own') {
    const hint = 'Take the user out of the account first, or keep the role customer.';
    throw invalidInput([{ pointer: '/spec/role', message: 'must be customer for a login of an account', hint }]);
  }
  // The account replaces the grants on its own sites. Grants on purged sites have no effect.
  await tx.query(
    `DELETE FROM access_grant WHERE user_id = $1 AND resource = 'site'
       AND NOT EXISTS (SELECT FROM site WHERE id = resource_id AND account_id IS DISTINCT FROM $2)`,
    [user.id, user.accountId],
  );
  if (!(await tx.existsBy(AccessGrantEntity, { userId: user.id }))) return;
  throw new DomainError('conflict', `The user ${user.name} has grants outside the account.`, {
    hint: 'Revoke those grants, or move their sites into the account first.',
  });
}

/** Whoever manages accounts may have logged in as this user, and must not follow it out of its account. */
export function releaseLogin(user: UserEntity, hasNewPassword: boolean): void {
  if (!hasNewPassword)
    throw invalidInput([{ pointer: '/password', message: 'must be replaced when a user leaves an account' }]);
  user.email = '';
}
