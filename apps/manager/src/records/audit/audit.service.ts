import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { OperationSubject } from '../operations/operation.js';
import { AuditEntity } from './audit.entity.js';
import { CHAIN_START, chainHash } from './hash-chain.js';
import { canonicalJson } from '../../platform/common/canonical-json.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';

const BATCH = 1000;

export interface AuditRecord {
  readonly actor: Actor;
  /** For example `virtual-service.create`. */
  readonly action: string;
  readonly subject: OperationSubject;
  readonly before: object | null;
  readonly after: object | null;
  /** `succeeded`, or the error code if the request was rejected. */
  readonly result: string;
  readonly operationId: string | null;
}

export interface ChainCheck {
  readonly isIntact: boolean;
  readonly entries: number;
  /** Position of the first entry that fails verification; null if the chain is intact. */
  readonly firstBroken: number | null;
}

/** Records who changed what. Entries form a hash chain, so tampering can be detected. */
@Injectable()
export class AuditService {
  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /** Appends an entry in the caller's transaction. Other writers of the audit log block until that transaction ends. */
  async append(tx: EntityManager, record: AuditRecord): Promise<void> {
    await lockUntilCommit(tx, 'audit-chain');
    const [last] = await tx.find(AuditEntity, { order: { position: 'DESC' }, take: 1 });
    const now = this.clock.now();
    const previousHash = last?.hash ?? CHAIN_START;
    const entry = tx.create(AuditEntity, {
      position: String(Number(last?.position ?? 0) + 1),
      id: newId(now),
      at: now,
      actor: recordedActor(record.actor),
      remoteAddress: record.actor.remoteAddress,
      traceId: record.actor.traceId,
      action: record.action,
      subjectType: record.subject.type,
      subjectId: record.subject.id,
      subjectName: record.subject.name,
      before: plain(record.before),
      after: plain(record.after),
      result: record.result,
      operationId: record.operationId,
      previousHash,
    });
    await tx.insert(AuditEntity, {
      ...contentOf(entry),
      previousHash,
      hash: chainHash(previousHash, contentOf(entry)),
    });
  }

  /** Records a rejected request in a separate transaction. */
  async refused(record: Omit<AuditRecord, 'before' | 'after' | 'operationId'>): Promise<void> {
    await this.transactor.run((tx) => this.append(tx, { ...record, before: null, after: null, operationId: null }));
  }

  /** Returns the name under which an object last had an operation, or null if it had none. */
  async findSubjectName(type: string, id: string): Promise<string | null> {
    if (id === '') return null;
    const sql = `SELECT subject_name AS name FROM operation WHERE subject_type = $1 AND subject_id = $2
      ORDER BY id DESC LIMIT 1`;
    return (await rowsOf<{ name: string }>(this.transactor.reader, sql, [type, id]))[0]?.name ?? null;
  }

  /** Recomputes the whole chain. */
  async verify(): Promise<ChainCheck> {
    let previousHash = CHAIN_START;
    let position = 0;
    for await (const entry of this.entries(0)) {
      const isNext = Number(entry.position) === position + 1 && entry.previousHash === previousHash;
      if (!isNext || entry.hash !== chainHash(previousHash, contentOf(entry))) {
        return { isIntact: false, entries: position, firstBroken: position + 1 };
      }
      previousHash = entry.hash;
      position += 1;
    }
    return { isIntact: true, entries: position, firstBroken: null };
  }

  /**
   * Yields the entries after a position, one JSON line each. `hash` is the SHA-256 of `previousHash`, a line feed and
   * the exact text of `entry`, so the export can be verified without Directorate.
   */
  async *exported(after: number): AsyncGenerator<string> {
    for await (const entry of this.entries(after)) {
      const { previousHash, hash } = entry;
      yield `{"previousHash":"${previousHash}","hash":"${hash}","entry":${canonicalJson(contentOf(entry))}}\n`;
    }
  }

  private async *entries(after: number): AsyncGenerator<AuditEntity> {
    for (let position = after; ;) {
      const batch = await this.transactor.reader
        .createQueryBuilder(AuditEntity, 'entry')
        .where('entry.position > :position', { position })
        .orderBy('entry.position', 'ASC')
        .take(BATCH)
        .getMany();
      yield* batch;
      const last = batch.at(-1);
      if (last === undefined) return;
      position = Number(last.position);
    }
  }
}

/** Converts a value to the form that the database will return: dates become strings, and undefined is dropped. */
const plain = (value: object | null): object | null => JSON.parse(JSON.stringify(value)) as object | null;

type Content = Omit<AuditEntity, 'hash' | 'previousHash'>;

function contentOf(entry: AuditEntity): Content {
  const { position, id, at, actor, remoteAddress, traceId, action, subjectType, subjectId, subjectName } = entry;
  const { before, after, result, operationId } = entry;
  return {
    position,
    id,
    at,
    actor,
    remoteAddress,
    traceId,
    action,
    subjectType,
    subjectId,
    subjectName,
    before,
    after,
    result,
    operationId,
  };
}
