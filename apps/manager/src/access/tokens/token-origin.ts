import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import { ApiTokenEntity } from '../authentication/api-token.entity.js';
import { SessionEntity } from '../authentication/session.entity.js';
import { UserEntity } from '../authentication/user.entity.js';

interface TokenOrigin {
  /** The token that the new token must not outlive. A stolen token could otherwise renew itself for ever. */
  readonly parent: ApiTokenEntity | null;
  /** The user who has issued the sign-in link from which the new token derives. */
  readonly issuerId: string | null;
}

/**
 * Finds the access that a new token of this actor depends on (ADR 0066). The locks make a simultaneous revocation or
 * password reset either refuse the new token, or include it.
 */
export async function findOrigin(tx: EntityManager, { userId, sessionId, tokenId }: Actor): Promise<TokenOrigin> {
  const user = await tx.findOne(UserEntity, { where: { id: userId }, lock: { mode: 'for_no_key_update' } });
  const session = sessionId === null ? null : await tx.findOneBy(SessionEntity, { id: sessionId });
  const creatorId = session?.issuerTokenId ?? tokenId;
  const creator =
    creatorId === null
      ? null
      : await tx.findOne(ApiTokenEntity, { where: { id: creatorId }, lock: { mode: 'for_key_share' } });
  const credential = session ?? creator;
  if (user === null || credential === null || (creatorId !== null && creator === null))
    throw new DomainError('unauthenticated', 'Your session or token was just revoked.');
  const isIndependent =
    creator === null ||
    creator.isIssuedOnHost ||
    (await tx.existsBy(UserEntity, { id: creator.userId, mayRotateTokens: true }));
  return { parent: isIndependent ? null : creator, issuerId: credential.issuerId };
}
