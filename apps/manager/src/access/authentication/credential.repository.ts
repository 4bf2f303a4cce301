import { Injectable } from '@nestjs/common';
import { preparedRows } from '../../platform/database/prepared.js';
import { isWriteRefusal } from '../../platform/database/sql-state.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { Scope, ScopedResource, UserRole } from '../../platform/actor/scopes.js';
import { hasAccessSql, hasValidIssuerSql } from './access-conditions.js';
import type { SessionKind } from './session.entity.js';

type GrantRow = readonly [resource: ScopedResource, resourceId: string, scopes: readonly Scope[]];

/** The fields of an enabled user that are needed to authorize a request. */
interface Owner {
  readonly userId: string;
  readonly userName: string;
  readonly role: UserRole;
  readonly mustChangePassword: boolean;
  readonly grants: readonly GrantRow[];
  readonly lastUsedAt: Date | null;
}

export interface KnownSession extends Owner {
  readonly sessionId: string;
}

export interface KnownToken extends Owner {
  readonly tokenId: string;
  readonly tokenName: string;
  readonly scopes: readonly Scope[];
  readonly hasAllScopes: boolean;
  readonly allowedNetworks: readonly string[];
}

/** The scope `sites:write` on an account allows adding sites to it. */
const OWNER = `u.id AS "userId", u.name AS "userName", u.role, u.must_change_password AS "mustChangePassword",
  c.last_used_at AS "lastUsedAt", ARRAY(
    SELECT json_build_array(g.resource, g.resource_id, g.scopes) FROM access_grant g WHERE g.user_id = u.id
    UNION ALL SELECT json_build_array('account', a.id, ARRAY['accounts:read', 'sites:write']) FROM account a
      WHERE a.id = u.account_id
    UNION ALL SELECT json_build_array('site', s.id, ARRAY['sites:write']) FROM site s
      WHERE s.account_id = u.account_id) AS grants`;

const SESSIONS = `SELECT c.id AS "sessionId", ${OWNER} FROM session c JOIN app_user u ON u.id = c.user_id
  WHERE c.expires_at > $2 AND ${hasAccessSql('u', '$2')} AND ${hasValidIssuerSql('c', '$2')}`;
const SESSION = `${SESSIONS} AND c.token_hash = $1 AND c.kind = $3 AND c.last_used_at > $4`;

const TOKENS = `SELECT c.id AS "tokenId", c.name AS "tokenName", c.scopes, c.has_all_scopes AS "hasAllScopes",
  c.allowed_networks AS "allowedNetworks", ${OWNER} FROM api_token c JOIN app_user u ON u.id = c.user_id
  WHERE c.expires_at > $2 AND ${hasAccessSql('u', '$2')} AND ${hasValidIssuerSql('c', '$2')}`;
const TOKEN = `${TOKENS} AND c.token_hash = $1`;

/**
 * Finds a session or token by the hash of its secret, with its user and grants, in one query. Nothing is cached, so a
 * revocation takes effect immediately.
 */
@Injectable()
export class CredentialRepository {
  constructor(private readonly transactor: Transactor) {}

  /** Returns the session only if it has not expired and was used after `usedSince`. */
  async session(tokenHash: string, kind: SessionKind, now: Date, usedSince: Date): Promise<KnownSession | null> {
    const [row] = await preparedRows<KnownSession>(this.transactor.reader, SESSION, [tokenHash, now, kind, usedSince]);
    return row ?? null;
  }

  async token(tokenHash: string, now: Date): Promise<KnownToken | null> {
    const [row] = await preparedRows<KnownToken>(this.transactor.reader, TOKEN, [tokenHash, now]);
    return row ?? null;
  }

  /** The idle timeout does not apply, because the session is in use by whatever is being checked. */
  async findSessionById(id: string, now: Date): Promise<KnownSession | null> {
    const [row] = await preparedRows<KnownSession>(this.transactor.reader, `${SESSIONS} AND c.id = $1`, [id, now]);
    return row ?? null;
  }

  async findTokenById(id: string, now: Date): Promise<KnownToken | null> {
    const [row] = await preparedRows<KnownToken>(this.transactor.reader, `${TOKENS} AND c.id = $1`, [id, now]);
    return row ?? null;
  }

  touchSession(id: string, now: Date): Promise<void> {
    return this.touch('session', id, now);
  }

  touchToken(id: string, now: Date): Promise<void> {
    return this.touch('api_token', id, now);
  }

  /**
   * Admins and monitoring must still be able to read the cluster's state while the database accepts no writes, and
   * while its commits wait for a missing standby.
   */
  private async touch(table: 'session' | 'api_token', id: string, now: Date): Promise<void> {
    try {
      await this.transactor.reader.query(
        `UPDATE ${table} SET last_used_at = $1 FROM set_config('synchronous_commit', 'local', true) WHERE id = $2`,
        [now, id],
      );
    } catch (error) {
      if (!isWriteRefusal(error)) throw error;
    }
  }
}
