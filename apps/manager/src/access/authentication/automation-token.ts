import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { newId } from '../../platform/common/new-id.js';
import { ApiTokenEntity } from './api-token.entity.js';
import { SCOPES } from '../../platform/actor/scopes.js';
import { bearerHash, newBearer } from '../../platform/secrets/bearer.js';
import { newLocalUser } from './new-user.js';
import { hashPassword } from './secrets.js';
import { UserEntity } from './user.entity.js';

const LIFE_MS = 364 * 86_400_000;
/** This tag distinguishes users that were created for a program from users that belong to a person. */
const TAG = 'automation';

export interface AutomationToken {
  readonly userId: string;
  readonly tokenId: string;
  /** The token's secret. It cannot be retrieved later, because the database stores only its hash. */
  readonly secret: string;
}

/**
 * Issues a token with all scopes for a program on the manager's host. The token belongs to an admin user of the same
 * name, which is created if needed and has no usable password. An earlier token of that name is revoked.
 */
export async function issueAutomationToken(tx: EntityManager, name: string, now: Date): Promise<AutomationToken> {
  const known = await tx.findOneBy(UserEntity, { name });
  if (known?.tags.includes(TAG) === false) {
    throw new DomainError('name-taken', `The user ${name} belongs to a person, not to a program.`, {
      hint: 'Choose another name.',
    });
  }
  const userId = known?.id ?? (await addAutomationUser(tx, name, now));
  const secret = newBearer('token');
  const tokenId = newId(now);
  await tx.delete(ApiTokenEntity, { userId, name });
  await tx.insert(ApiTokenEntity, {
    id: tokenId,
    userId,
    name,
    scopes: [...SCOPES],
    hasAllScopes: true,
    allowedNetworks: [],
    isIssuedOnHost: true,
    tokenHash: bearerHash(secret),
    expiresAt: new Date(now.getTime() + LIFE_MS),
    lastUsedAt: null,
    tags: [],
  });
  return { userId, tokenId, secret };
}

/** Nobody can log in as this user, because its random password is discarded. */
async function addAutomationUser(tx: EntityManager, name: string, now: Date): Promise<string> {
  const user = newLocalUser(name, 'admin', await hashPassword(newBearer('session')), now);
  await tx.insert(UserEntity, Object.assign(user, { displayName: 'A program on the manager', tags: [TAG] }));
  return user.id;
}
