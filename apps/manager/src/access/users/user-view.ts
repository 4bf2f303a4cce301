import type { UserEntity } from '../authentication/user.entity.js';
import type { UserView } from './user.dto.js';

/** Converts a user for the API, leaving out the password hash. */
export function toUserView(user: UserEntity, account: string | null): UserView {
  const { id, name, tags, revision, createdAt, updatedAt } = user;
  return {
    id,
    name,
    tags,
    revision,
    createdAt,
    updatedAt,
    spec: {
      displayName: user.displayName,
      email: user.email,
      role: user.role,
      enabled: user.isEnabled,
      mayRotateTokens: user.mayRotateTokens,
      account,
    },
    status: {
      lastLogInAt: user.lastLogInAt,
      lockedUntil: user.lockedUntil,
      confirmedUntil: user.confirmedUntil,
      mustChangePassword: user.mustChangePassword,
      hasSecondFactor: user.totpConfirmedAt !== null,
      origin: user.origin,
    },
  };
}

/** The fields of a user that the audit log records. */
export function auditedUser(user: UserEntity): object {
  const { name, displayName, email, role, isEnabled, mustChangePassword, tags, origin, accountId, mayRotateTokens } =
    user;
  const hasSecondFactor = user.totpConfirmedAt !== null;
  return {
    name,
    displayName,
    email,
    role,
    isEnabled,
    mustChangePassword,
    hasSecondFactor,
    tags,
    origin,
    accountId,
    mayRotateTokens,
  };
}
