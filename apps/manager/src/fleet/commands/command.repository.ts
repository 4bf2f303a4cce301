import { Injectable } from '@nestjs/common';
import { type CommandOutcome, type CommandType, listHashes, type ListHashes } from '#libs/contracts';
import { type EntityManager, In, IsNull } from 'typeorm';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import type { Command, CommandState, NamedCommand } from './command.js';
import type { CommandsQuery } from './commands-query.dto.js';
import { CommandEntity } from './command.entity.js';
import { retryDelayMs } from './retry-schedule.js';
import type { OpenCommand } from './plan-turns.js';
import { IN_LOCK_ORDER } from './command-locks.js';
import { HAS_UNSUPPORTED_AGENT } from '../machines/unsupported-agents.js';

const LIST: ListRules<CommandEntity> = {
  entity: CommandEntity,
  sortable: { id: 'id', createdAt: 'createdAt' },
  defaultSort: 'id:desc',
  search: 'machineName',
  hasTags: false,
  filters: { nodeId: 'machine_id', operationId: 'operation_id', state: 'state' },
};
const BATCH = 100;

/** SQL that is true if a task, such as a drain or a site move, ends the operation, and not the outcomes of its commands. */
export const isDrivenSql = (operationId: string): string =>
  `EXISTS (SELECT FROM node_task WHERE operation_id = ${operationId}
     UNION ALL SELECT FROM drain WHERE operation_id = ${operationId}
     UNION ALL SELECT FROM site_move WHERE operation_id = ${operationId}
     UNION ALL SELECT FROM writer_role_order WHERE move->>'operationId' = ${operationId}
     UNION ALL SELECT FROM site_roll_operation WHERE operation_id = ${operationId}
     UNION ALL SELECT FROM site_restore WHERE operation_id = ${operationId}
     UNION ALL SELECT FROM site_replacement WHERE operation_id = ${operationId})`;

@Injectable()
export class CommandRepository {
  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async find(id: string, manager: EntityManager = this.transactor.reader): Promise<Command | null> {
    return manager.findOneBy(CommandEntity, { id });
  }

  async lock(tx: EntityManager, id: string): Promise<Command | null> {
    return tx.findOne(CommandEntity, { where: { id }, lock: { mode: 'pessimistic_write' } });
  }

  async page(query: CommandsQuery): Promise<Page<Command>> {
    return paginate(this.transactor.reader, LIST, query);
  }

  /**
   * Claims the due commands, oldest first, and schedules their retries. Skips nodes that are joining or quarantined
   * or have an unsupported agent, and claims nothing if this manager's epoch is no longer current.
   */
  claim(epoch: number): Promise<Command[]> {
    return this.transactor.run(async (tx) => {
      const now = this.clock.now();
      const due = await rowsOf<{ id: string; attempts: number }>(
        tx,
        `SELECT command.id, command.attempts FROM command JOIN machine ON machine.id = command.machine_id
         WHERE command.state IN ('pending', 'sent') AND next_attempt_at <= $1 AND machine.state IN ('member', 'leaving')
           AND NOT (${HAS_UNSUPPORTED_AGENT})
           AND waits_for IS NULL AND NOT is_queued AND EXISTS (SELECT FROM cluster WHERE epoch = $3)
         ORDER BY command.id LIMIT $2 FOR UPDATE OF command SKIP LOCKED`,
        [now, BATCH, epoch],
      );
      if (due.length === 0) return [];
      const next = due.map(({ attempts }) => new Date(now.getTime() + retryDelayMs(attempts + 1)));
      await tx.query(
        `UPDATE command SET state = 'sent', attempts = attempts + 1, sent_at = $1, next_attempt_at = due.at
         FROM unnest($2::text[], $3::timestamptz[]) AS due (id, at) WHERE command.id = due.id`,
        [now, due.map(({ id }) => id), next],
      );
      return tx.find(CommandEntity, { where: { id: In(due.map(({ id }) => id)) }, order: { id: 'ASC' } });
    });
  }

  /**
   * Reverts a claim after queueing failed. The attempt is not counted, and the command is due again after `delayMs`.
   */
  async unclaim(id: string, delayMs: number): Promise<void> {
    const at = new Date(this.clock.now().getTime() + delayMs);
    await this.transactor.reader.query(
      `UPDATE command SET attempts = attempts - 1, next_attempt_at = $2, state = CASE attempts WHEN 1 THEN 'pending' ELSE state END
       WHERE id = $1 AND state = 'sent'`,
      [id, at],
    );
  }

  /** Makes the unanswered commands of all nodes due immediately. */
  async makeAllDue(): Promise<void> {
    const { reader } = this.transactor;
    const sql = `SELECT DISTINCT machine_id AS id FROM command WHERE state IN ('pending', 'sent')`;
    for (const { id } of await rowsOf<{ id: string }>(reader, sql)) await this.makeDue(reader, id);
  }

  /** Makes the unanswered commands of a node due immediately. */
  async makeDue(manager: EntityManager, machineId: string): Promise<void> {
    await manager.query(
      `UPDATE command SET next_attempt_at = $1 WHERE id = ANY (ARRAY(
         SELECT id FROM command WHERE machine_id = $2 AND state IN ('pending', 'sent') ${IN_LOCK_ORDER}))`,
      [this.clock.now(), machineId],
    );
  }

  async finish(tx: EntityManager, id: string, state: CommandState, outcome: CommandOutcome | null): Promise<void> {
    const text = outcome === null ? null : JSON.stringify(outcome);
    await tx.query('UPDATE command SET state = $2, outcome = $3, finished_at = $4 WHERE id = $1', [
      id,
      state,
      text,
      this.clock.now(),
    ]);
  }

  /** Stores the outcome of a command without finishing it. */
  async keepOutcome(tx: EntityManager, id: string, outcome: CommandOutcome): Promise<void> {
    await tx.query('UPDATE command SET outcome = $2 WHERE id = $1', [id, JSON.stringify(outcome)]);
  }

  /** Lists the unanswered commands of these types that wait for no other command, oldest first. */
  listOpen(types: readonly CommandType[]): Promise<OpenCommand[]> {
    return preparedRows(
      this.transactor.reader,
      `SELECT id, type, machine_id AS "machineId", machine_name AS "machineName", operation_id AS "operationId", step,
         is_queued AS "isQueued", created_at AS "createdAt"
       FROM command WHERE state IN ('pending', 'sent') AND type = ANY ($1) AND waits_for IS NULL ORDER BY id`,
      [types],
    );
  }

  /** Locks and returns the commands of an operation that wait for their turn. */
  lockQueued(tx: EntityManager, operationId: string): Promise<Command[]> {
    const clause = `WHERE operation_id = $1 AND is_queued AND finished_at IS NULL ${IN_LOCK_ORDER}`;
    return readEntities(tx, CommandEntity, clause, [operationId]);
  }

  /** Locks and returns the commands that wait for the success of this one. */
  lockFollowers(tx: EntityManager, id: string): Promise<Command[]> {
    return readEntities(tx, CommandEntity, `WHERE waits_for = $1 AND finished_at IS NULL ${IN_LOCK_ORDER}`, [id]);
  }

  /** Lets a waiting command be sent. A deadline in its field `until` moves by the time that it had to wait. */
  async release(tx: EntityManager, { id, payload, createdAt }: Command, waitedUntil: Date): Promise<void> {
    const { until } = payload as { readonly until?: string };
    const waitedMs = waitedUntil.getTime() - createdAt.getTime();
    const moved = until === undefined ? {} : { until: new Date(Date.parse(until) + waitedMs) };
    await tx.query('UPDATE command SET waits_for = NULL, is_queued = false, payload = payload || $2 WHERE id = $1', [
      id,
      JSON.stringify(moved),
    ]);
  }

  /** Locks and returns the unanswered commands of a node, oldest first. */
  async openOf(tx: EntityManager, machineId: string): Promise<Command[]> {
    const clause = `WHERE machine_id = $1 AND finished_at IS NULL ${IN_LOCK_ORDER}`;
    return (await readEntities(tx, CommandEntity, clause, [machineId])).reverse();
  }

  /**
   * Returns the older configuration commands that this command has superseded. They are finished when this command has
   * an outcome.
   */
  async supersededBy(id: string): Promise<(NamedCommand & Pick<Command, 'attempts'>)[]> {
    const where = { supersededBy: id, finishedAt: IsNull() };
    const select = { id: true, type: true, machineName: true, operationId: true, attempts: true };
    return this.transactor.reader.find(CommandEntity, { where, select });
  }

  async ofOperation(tx: EntityManager, operationId: string): Promise<Command[]> {
    return tx.find(CommandEntity, { where: { operationId }, order: { id: 'ASC' } });
  }

  /** Returns the shared lists that a node named in its latest answer to a document. */
  async heldLists(machineId: string, manager: EntityManager = this.transactor.reader): Promise<ListHashes> {
    const [row] = await preparedRows<{ held: unknown }>(
      manager,
      `SELECT outcome->'result'->'listHashes' AS held FROM command
       WHERE machine_id = $1 AND type = 'machine-state.apply' AND outcome IS NOT NULL ORDER BY id DESC LIMIT 1`,
      [machineId],
    );
    return listHashes.safeParse(row?.held).data ?? {};
  }

  /** True if a command is waiting to be sent, or may have to be sent again. */
  async hasUnanswered(): Promise<boolean> {
    const sql = `SELECT 1 FROM command WHERE state IN ('pending', 'sent') LIMIT 1`;
    return (await preparedRows(this.transactor.reader, sql)).length > 0;
  }

  /** True if a command of this operation is unanswered. */
  async hasOpen(tx: EntityManager, operationId: string): Promise<boolean> {
    const sql = 'SELECT 1 FROM command WHERE operation_id = $1 AND finished_at IS NULL LIMIT 1';
    return (await preparedRows(tx, sql, [operationId])).length > 0;
  }

  /** True if a later step of this operation is waiting for a node that is not ready. */
  async isAwaited(tx: EntityManager, operationId: string): Promise<boolean> {
    const sql = `SELECT 1 FROM preparation_change WHERE operation_id = $1 AND phase <> 'failed'`;
    return (await rowsOf(tx, sql, [operationId])).length > 0;
  }

  async isDriven(tx: EntityManager, operationId: string): Promise<boolean> {
    return (await rowsOf(tx, `SELECT 1 WHERE ${isDrivenSql('$1')}`, [operationId])).length > 0;
  }
}
