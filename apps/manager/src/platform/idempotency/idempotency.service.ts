import { AsyncLocalStorage } from 'node:async_hooks';
import { createHash, randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError, OwnerConflict } from '#libs/errors';
import { type EntityManager, LessThan } from 'typeorm';
import { canonicalJson } from '../common/canonical-json.js';
import { Clock } from '../config/clock.js';
import { RunningChanges } from '../database/running-changes.js';
import { Transactor } from '../database/transactor.js';
import { BackgroundLoop } from '../common/background-loop.js';
import { IdempotencyEntity } from './idempotency.entity.js';

export interface RequestIdentity {
  readonly actorId: string;
  readonly key: string;
  readonly method: string;
  readonly url: string;
  readonly body: unknown;
}

export interface StoredAnswer {
  readonly status: number;
  readonly headers: Record<string, string>;
  readonly body: object | null;
}

const KEPT_MS = 24 * 3_600_000;
const CLEANING_MS = 600_000;

/**
 * Stores the response to a request with an Idempotency-Key for 24 hours, so that repeating the request has no further
 * effect.
 */
@Injectable()
export class IdempotencyService extends BackgroundLoop {
  private readonly bootId = randomUUID();
  private readonly current = new AsyncLocalStorage<Pick<RequestIdentity, 'actorId' | 'key'>>();
  /**
   * The requests that this process is handling. Any other unfinished record has been abandoned, whichever process began
   * it.
   */
  private readonly atWork = new Set<string>();

  constructor(
    private readonly transactor: Transactor,
    private readonly changes: RunningChanges,
    private readonly clock: Clock,
  ) {
    super(CLEANING_MS);
  }

  /**
   * Runs `work` in the context of the request's key, so that `commit` can mark the record in the change's own
   * transaction.
   */
  within<T>(identity: RequestIdentity, work: () => T): T {
    return this.current.run({ actorId: identity.actorId, key: identity.key }, work);
  }

  /**
   * Claims the key. Returns the stored response if the request was already handled. Otherwise returns null, and the
   * caller must handle the request and then call `ended`.
   */
  async claim(identity: RequestIdentity): Promise<StoredAnswer | null> {
    const begun: string[] = [];
    // Register the request before the commit makes its record visible to other requests.
    const begin = (): null => {
      begun.push(nameOf(identity));
      this.atWork.add(nameOf(identity));
      return null;
    };
    try {
      // This is the first write of a change, so it is the one that waits if the database stalls.
      return await this.changes.track(() => this.transactor.run((tx) => this.claimIn(tx, identity, begin)));
    } catch (error) {
      for (const name of begun) this.atWork.delete(name);
      throw error;
    }
  }

  /** Marks the request as no longer in progress, whatever its outcome. */
  ended(identity: RequestIdentity): void {
    this.atWork.delete(nameOf(identity));
  }

  private async claimIn(tx: EntityManager, identity: RequestIdentity, begin: () => null): Promise<StoredAnswer | null> {
    const { actorId, key } = identity;
    const fingerprint = fingerprintOf(identity);
    const fresh = { actorId, key, fingerprint, state: 'running', bootId: this.bootId, createdAt: this.clock.now() };
    const inserted: unknown[] = await tx.query(
      `INSERT INTO idempotency_record (actor_id, key, fingerprint, state, boot_id, created_at)
       VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING RETURNING key`,
      Object.values(fresh),
    );
    if (inserted.length > 0) return begin();
    const known = await tx.findOne(IdempotencyEntity, {
      where: { actorId, key },
      lock: { mode: 'pessimistic_write' },
    });
    if (known === null) throw inProgress();
    if (this.clock.now().getTime() - known.createdAt.getTime() > KEPT_MS) {
      await tx.delete(IdempotencyEntity, { actorId, key });
      await tx.insert(IdempotencyEntity, { ...fresh, state: 'running' });
      return begin();
    }
    const stored = this.judge(known, fingerprint);
    if (stored !== null) return stored;
    await tx.update(IdempotencyEntity, { actorId, key }, { bootId: this.bootId });
    return begin();
  }

  /** Marks the current request as committed. Call it inside the transaction that makes the change. */
  async commit(tx: EntityManager, operationId: string | null): Promise<void> {
    const identity = this.current.getStore();
    if (identity !== undefined) await tx.update(IdempotencyEntity, identity, { state: 'committed', operationId });
  }

  async answered({ actorId, key }: RequestIdentity, answer: StoredAnswer): Promise<void> {
    const record = { state: 'answered', ...answer } as const;
    await this.changes.track(() => this.transactor.reader.update(IdempotencyEntity, { actorId, key }, record));
  }

  /** Releases the key of a request that changed nothing, so that it can be retried. */
  async released({ actorId, key }: RequestIdentity): Promise<void> {
    await this.transactor.reader.delete(IdempotencyEntity, { actorId, key, state: 'running' });
  }

  /** Deletes expired records. */
  protected async work(): Promise<void> {
    const old = new Date(this.clock.now().getTime() - KEPT_MS);
    await this.transactor.reader.delete(IdempotencyEntity, { createdAt: LessThan(old) });
  }

  /** Returns the response for a request that was seen before, or null if the earlier attempt changed nothing. */
  private judge(known: IdempotencyEntity, fingerprint: string): StoredAnswer | null {
    if (known.fingerprint !== fingerprint) {
      throw new DomainError('idempotency-mismatch', 'This Idempotency-Key was already used for a different request.', {
        hint: 'Use a new key for a new request.',
      });
    }
    if (known.state === 'answered') {
      return { status: known.status ?? 200, headers: known.headers ?? {}, body: known.body };
    }
    if (this.atWork.has(nameOf(known))) throw inProgress();
    return known.state === 'running' ? null : withoutAnswer(known.operationId);
  }
}

/**
 * Builds the response for a repeated request whose change was stored, but whose response was lost because the manager
 * or the database failed. The response names the operation, so that the caller can look up the result.
 */
function withoutAnswer(operationId: string | null): StoredAnswer {
  if (operationId === null) {
    throw new OwnerConflict(
      'This request was carried out, but its response was lost.',
      advise`${actions.reload()} to see the result.`,
    );
  }
  const location = `/api/v1/operations/${operationId}`;
  return {
    status: 202,
    headers: { location },
    body: { operation: { id: operationId, state: 'running' }, object: null },
  };
}

const inProgress = (): DomainError =>
  new DomainError(
    'idempotency-in-progress',
    'The first request with this key is still in progress.',
    advise`Wait a moment, then ${actions.repeat()} with the same key.`,
  );

const nameOf = ({ actorId, key }: Pick<RequestIdentity, 'actorId' | 'key'>): string => `${actorId} ${key}`;

function fingerprintOf({ method, url, body }: RequestIdentity): string {
  return createHash('sha256')
    .update(`${method} ${url}\n${canonicalJson(body)}`)
    .digest('hex');
}
