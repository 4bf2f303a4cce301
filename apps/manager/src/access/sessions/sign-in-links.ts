import { randomBytes } from 'node:crypto';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { bearerHash } from '../../platform/secrets/bearer.js';
import { hasValidIssuerSql } from '../authentication/access-conditions.js';
import type { SessionEntity } from '../authentication/session.entity.js';
import type { UserEntity } from '../authentication/user.entity.js';

/** Long enough for a redirect, and too short for a link that is kept in a mail or a ticket. */
const VALID_MS = 60_000;

export interface SignInLink {
  /** It cannot be retrieved later, because the database stores only its hash. */
  readonly secret: string;
  readonly expiresAt: Date;
}

export type RedeemedLink = Pick<SessionEntity, 'userId' | 'issuerId' | 'issuerTokenId'>;

export const createLinkSecret = (): string => randomBytes(32).toString('base64url');

export async function createSignInLink(
  tx: EntityManager,
  login: UserEntity,
  issuer: Actor,
  now: Date,
): Promise<SignInLink> {
  const link = { secret: createLinkSecret(), expiresAt: new Date(now.getTime() + VALID_MS) };
  await tx.query('DELETE FROM sign_in_link WHERE expires_at <= $1', [now]);
  await tx.query(
    `INSERT INTO sign_in_link (secret_hash, user_id, account_id, expires_at, issuer_id, issuer_token_id)
     VALUES ($1, $2, $3, $4, $5, $6)`,
    [bearerHash(link.secret), login.id, login.accountId, link.expiresAt, issuer.userId, issuer.tokenId],
  );
  return link;
}

/**
 * Uses up a link, and returns its user and its issuer. Returns null if the link is not valid. A user who has left the
 * account since may have become an admin, so the link is then not valid either.
 */
export async function redeemSignInLink(tx: EntityManager, secret: string, now: Date): Promise<RedeemedLink | null> {
  const [link] = await rowsOf<RedeemedLink>(
    tx,
    `WITH link AS (DELETE FROM sign_in_link WHERE secret_hash = $1 RETURNING *)
     SELECT u.id AS "userId", link.issuer_id AS "issuerId", link.issuer_token_id AS "issuerTokenId"
     FROM link JOIN app_user u ON u.id = link.user_id AND u.account_id = link.account_id
     WHERE u.is_enabled AND link.expires_at > $2 AND ${hasValidIssuerSql('link', '$2')}`,
    [bearerHash(secret), now],
  );
  return link ?? null;
}
