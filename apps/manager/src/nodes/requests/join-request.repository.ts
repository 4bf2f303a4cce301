import { Injectable } from '@nestjs/common';
import { JOIN_KEY_TTL_SECONDS } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { JoinKey } from '#libs/join-key';
import type { EntityManager } from 'typeorm';
import type { Scope, UserRole } from '../../platform/actor/scopes.js';
import { hasAccessSql } from '../../access/authentication/access-conditions.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { newId } from '../../platform/common/new-id.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import type { OperationActor } from '../../platform/actor/actor.js';
import type { JoinRequest, JoinRequestState } from './join-request.js';

const REQUEST = `id, revision, created_at AS "createdAt", updated_at AS "updatedAt", node_id AS "nodeId", hostname, addresses, port,
  fingerprint, expires_at AS "expiresAt", remote_address AS "remoteAddress", invited_by AS "invitedBy", operation_id AS "operationId"`;

/** Replaces the encrypted join key once the key is no longer needed. */
const FORGOTTEN = '';
const NEW_COMMAND_HINT = 'Create a new join command and run it on the node.';

/** A join token that was just used, with the user who created it and that user's current permissions. */
export interface UsedToken {
  readonly id: string;
  readonly createdBy: OperationActor;
  /** The current role of the user who created the token. Null if the user was deleted or disabled. */
  readonly role: UserRole | null;
  /**
   * The scopes of the API token with which the join token was created. Null if no API token was used, or if the API
   * token was revoked or has expired.
   */
  readonly scopes: readonly Scope[] | null;
}

/** Stores join tokens as hashes, and the join requests made with them. The join key of a request is encrypted. */
@Injectable()
export class JoinRequestRepository {
  constructor(
    private readonly transactor: Transactor,
    private readonly cipher: SecretCipher,
    private readonly clock: Clock,
  ) {}

  async insertToken(tx: EntityManager, hash: string, createdBy: OperationActor, expiresAt: Date): Promise<string> {
    const now = this.clock.now();
    const id = newId(now);
    await this.forgetOld(tx, now);
    await tx.query('INSERT INTO join_token (id, token_hash, created_by, expires_at) VALUES ($1, $2, $3, $4)', [
      id,
      hash,
      JSON.stringify(createdBy),
      expiresAt,
    ]);
    return id;
  }

  /** Whether the token is known, unused and not expired. */
  async isTokenGood(hash: string): Promise<boolean> {
    const found = await rowsOf(
      this.transactor.reader,
      'SELECT id FROM join_token WHERE token_hash = $1 AND used_at IS NULL AND expires_at > $2',
      [hash, this.clock.now()],
    );
    return found.length > 0;
  }

  /** Marks the token as used. Returns null if it is unknown, already used or expired. */
  async useToken(tx: EntityManager, hash: string): Promise<UsedToken | null> {
    const [found] = await rowsOf<UsedToken>(
      tx,
      `UPDATE join_token SET used_at = $2 WHERE token_hash = $1 AND used_at IS NULL AND expires_at > $2
       RETURNING id, created_by AS "createdBy",
         (SELECT role FROM app_user WHERE app_user.id = created_by ->> 'userId' AND ${hasAccessSql('app_user', '$2')})
           AS role,
         (SELECT scopes FROM api_token
          WHERE api_token.id = created_by ->> 'tokenId' AND api_token.expires_at > $2) AS scopes`,
      [hash, this.clock.now()],
    );
    return found ?? null;
  }

  /**
   * Stores the request, replacing any earlier request from the same node. The expiry time in the join key is not
   * trusted: the request never lasts longer than the normal lifetime of a join key.
   */
  async insert(
    tx: EntityManager,
    key: JoinKey,
    text: string,
    from: Pick<JoinRequest, 'remoteAddress' | 'invitedBy'>,
  ): Promise<JoinRequest> {
    const { nodeId, hostname, addresses, port, fingerprint, expiresAt } = key;
    const now = this.clock.now();
    const id = newId(now);
    const ends = new Date(Math.min(Date.parse(expiresAt), now.getTime() + JOIN_KEY_TTL_SECONDS * 1000));
    await tx.query('DELETE FROM join_request WHERE node_id = $1', [nodeId]);
    await tx.query(
      `INSERT INTO join_request (id, node_id, hostname, addresses, port, fingerprint, expires_at, remote_address, invited_by, sealed)
       VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)`,
      [
        id,
        nodeId,
        hostname,
        addresses,
        port,
        fingerprint,
        ends,
        from.remoteAddress,
        JSON.stringify(from.invitedBy),
        await this.cipher.encrypt(text),
      ],
    );
    return this.get(id, tx);
  }

  async get(id: string, manager: EntityManager = this.transactor.reader): Promise<JoinRequest> {
    const [found] = await rowsOf<JoinRequest>(manager, `SELECT ${REQUEST} FROM join_request WHERE id = $1`, [id]);
    if (found === undefined) throw unknown(id);
    return found;
  }

  async lock(tx: EntityManager, id: string): Promise<JoinRequest> {
    await tx.query('SELECT FROM join_request WHERE id = $1 FOR UPDATE', [id]);
    return this.get(id, tx);
  }

  /** Lists join requests, newest first. If `before` is given, only requests older than that ID are listed. */
  async list(before: string | null, limit: number, state: JoinRequestState | null): Promise<JoinRequest[]> {
    return rowsOf<JoinRequest>(
      this.transactor.reader,
      `SELECT ${REQUEST} FROM join_request WHERE ($1::text IS NULL OR id < $1) AND ($3::text IS NULL OR $3 =
         CASE WHEN operation_id IS NOT NULL THEN 'approved' WHEN expires_at > $4 THEN 'pending' ELSE 'expired' END)
       ORDER BY id DESC LIMIT $2`,
      [before, limit, state, this.clock.now()],
    );
  }

  /** Returns the join key that the node sent. Throws if the key has expired or was already used. */
  async joinKeyOf(id: string): Promise<string> {
    const { hostname, expiresAt } = await this.get(id);
    if (expiresAt.getTime() <= this.clock.now().getTime()) {
      throw new DomainError('join-key-expired', `The request of ${hostname} expired at ${expiresAt.toISOString()}.`, {
        hint: NEW_COMMAND_HINT,
      });
    }
    const [row] = await rowsOf<{ sealed: string }>(
      this.transactor.reader,
      `SELECT sealed FROM join_request WHERE id = $1`,
      [id],
    );
    if (row?.sealed === FORGOTTEN) {
      throw new DomainError('join-key-used', `The request of ${hostname} was approved, and its key was already used.`, {
        hint: 'Nothing is left to do. To join the node again, remove it first.',
      });
    }
    const text = row === undefined ? null : await this.cipher.decrypt(row.sealed);
    if (text !== null) return text;
    throw new DomainError(
      'conflict',
      `The join key of ${hostname} was encrypted with a different key than this manager has.`,
      { hint: NEW_COMMAND_HINT },
    );
  }

  /** Marks the request as approved. Throws if an admin has denied the request since its join key was read. */
  async approve(tx: EntityManager, id: string, operationId: string): Promise<void> {
    const approved = await rowsOf(
      tx,
      'UPDATE join_request SET operation_id = $2, revision = revision + 1, updated_at = now() WHERE id = $1 RETURNING id',
      [id, operationId],
    );
    if (approved.length === 0) throw unknown(id);
  }

  async remove(tx: EntityManager, id: string): Promise<void> {
    await tx.query('DELETE FROM join_request WHERE id = $1', [id]);
  }

  /**
   * Sets a request back to pending if the operation that was adding its node has failed. Also erases the join keys that
   * have expired or whose node has been added.
   */
  async updateEnded(): Promise<void> {
    await this.transactor.run(async (tx) => {
      await tx.query(
        `UPDATE join_request SET operation_id = NULL, revision = join_request.revision + 1, updated_at = now()
         FROM operation WHERE operation.id = operation_id AND operation.state NOT IN ('running', 'succeeded')`,
      );
      await tx.query(
        `UPDATE join_request SET sealed = $2 WHERE sealed <> $2 AND (expires_at <= $1
           OR EXISTS (SELECT FROM operation WHERE operation.id = operation_id AND operation.state = 'succeeded'))`,
        [this.clock.now(), FORGOTTEN],
      );
    });
  }

  /** Deletes tokens and requests that expired more than a day ago. */
  private async forgetOld(tx: EntityManager, now: Date): Promise<void> {
    for (const table of ['join_token', 'join_request']) {
      await tx.query(`DELETE FROM ${table} WHERE expires_at < $1::timestamptz - interval '1 day'`, [now]);
    }
  }
}

const unknown = (id: string): DomainError =>
  new DomainError('not-found', `There is no join request ${id}.`, {
    hint: 'It was denied, or the node has sent a newer request.',
  });
