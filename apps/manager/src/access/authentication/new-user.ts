import type { UserRole } from '../../platform/actor/scopes.js';
import { newId } from '../../platform/common/new-id.js';
import { UserEntity } from './user.entity.js';

/** Builds an enabled local user that is not stored yet. */
export function newLocalUser(name: string, role: UserRole, passwordHash: string, now: Date): UserEntity {
  return Object.assign(new UserEntity(), {
    id: newId(now),
    name,
    displayName: '',
    email: '',
    role,
    isEnabled: true,
    accountId: null,
    origin: 'own',
    externalId: null,
    confirmedUntil: null,
    sourceHandle: null,
    mayRotateTokens: false,
    passwordHash,
    mustChangePassword: false,
    failedLogIns: 0,
    lockedUntil: null,
    lastLogInAt: null,
    totpSecret: null,
    totpConfirmedAt: null,
    totpLastStep: null,
    recoveryCodeHashes: [],
    tags: [],
  } satisfies Partial<UserEntity>);
}
