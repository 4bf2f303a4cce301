import { actions, advise, DomainError } from '#libs/errors';
import type { Actor } from '../../platform/actor/actor.js';

/** Refuses a user who still has a one-time password. Such a password may only be used to set a new one. */
export function assertOwnPassword({ userName, mustChangePassword }: Actor): void {
  if (!mustChangePassword) return;
  throw new DomainError(
    'password-change-required',
    `User ${userName} has a one-time password and must replace it first.`,
    advise`Set a new password ${actions.call('users.changePassword')}.`,
  );
}
