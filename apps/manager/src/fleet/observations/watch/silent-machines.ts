import { Injectable } from '@nestjs/common';
import type { MachineRole } from '#libs/domain';
import { Clock } from '../../../platform/config/clock.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import { OperationsService } from '../../../records/operations/operations.service.js';
import { CommandAnswers } from '../../commands/command-answers.js';
import { isDrivenSql } from '../../commands/command.repository.js';
import { isFresh, silenceSince } from '../freshness.js';
import { ObservationStore } from '../observation-store.js';
import { describeLag, describeUnconfirmed, LaggingNodes } from './lagging-nodes.js';

const CHECK_MS = 1000;
/** After the manager has started, it waits this long for the nodes' first reports. */
const LISTENING_MS = 12_000;
/**
 * How long an operation keeps waiting for a node that has stopped reporting, because a busy node may pause briefly.
 * During this time the operation shows which node it is waiting for.
 */
const PATIENCE_MS = 20_000;
/** This stays in the site's activity list after the operation has ended, so it must still be true then. */
const OWNER_NOTE = 'A server did not answer, which has delayed this.';

/** A configuration document that an operation sent to a node. */
export interface SentDocument {
  readonly machineId: string;
  readonly machineName: string;
  readonly roles: readonly MachineRole[];
  readonly operationId: string;
  readonly step: string;
  readonly isAnswered: boolean;
  /** True for a document to a node that has reported before. A node that is still new needs it to begin its work. */
  readonly isUpdate?: boolean;
  /** True if a task, such as a site move, ends the operation. */
  readonly isDriven?: boolean;
}

/**
 * Keeps a dead node from blocking changes. Marks the steps that wait for nodes that are not reporting, and finishes the
 * operation once all other nodes have answered. It keeps waiting for a node that may still serve clients. It also waits
 * if no director has answered, because the change has then had no effect on traffic yet.
 */
@Injectable()
export class SilentMachines extends BackgroundLoop {
  private readonly beganMs = performance.now();
  /** The explanation last written to each waiting operation. */
  private readonly lastExplanations = new Map<string, string>();

  constructor(
    private readonly transactor: Transactor,
    private readonly store: ObservationStore,
    private readonly operations: OperationsService,
    private readonly answers: CommandAnswers,
    private readonly lagging: LaggingNodes,
    private readonly clock: Clock,
  ) {
    super(CHECK_MS);
  }

  protected async work(): Promise<void> {
    if (performance.now() - this.beganMs < LISTENING_MS) return;
    const sent = await this.sent();
    if (sent.length === 0 && !(await this.hasOpenCommand())) this.sleepUntilChanged(['command']);
    const waiting = new Set(sent.map(({ operationId }) => operationId));
    for (const id of this.lastExplanations.keys()) if (!waiting.has(id)) this.lastExplanations.delete(id);
    for (const id of waiting) {
      await this.checkOperation(id, sent.filter(({ operationId }) => operationId === id)); // prettier-ignore
    }
  }

  private async hasOpenCommand(): Promise<boolean> {
    return (await rowsOf(this.transactor.reader, 'SELECT FROM command WHERE finished_at IS NULL LIMIT 1')).length > 0;
  }

  private async checkOperation(id: string, sent: readonly SentDocument[]): Promise<void> {
    const now = this.clock.now();
    const silent = sent.filter(
      ({ machineId, isAnswered }) => !isAnswered && !isFresh(this.store.getLatest(machineId), now),
    );
    if (silent.length === 0) return;
    const isGone = ({ machineId }: SentDocument): boolean => {
      const observedAt = this.store.getLatest(machineId)?.observedAt;
      return observedAt === undefined || now.getTime() - observedAt.getTime() > PATIENCE_MS;
    };
    const serving = await this.lagging.list(this.transactor.reader, id);
    const reasons = silent.map(({ machineId, machineName, step }) => {
      const lag = serving.find((node) => node.id === machineId && node.silence !== null);
      const silence = silenceSince(machineName, this.store.getLatest(machineId)).replace(/\.$/, '');
      return { step, reason: lag ? describeLag(lag) : `${silence}; it will get this change when it reconnects.` };
    });
    const isDone =
      !sent.some(({ isDriven }) => isDriven) &&
      isDoneWithout(sent, silent.filter(isGone)) &&
      serving.every(({ isOverdue }) => isOverdue);
    const text = JSON.stringify(reasons);
    if (!isDone && this.lastExplanations.get(id) === text) return;
    await this.transactor.run(async (tx) => {
      for (const { step, reason } of reasons) await this.operations.explain(id, step, reason, tx);
      if (serving.some(({ silence }) => silence !== null) && !this.lastExplanations.has(id))
        await this.operations.log(id, { line: OWNER_NOTE, note: OWNER_NOTE, isRoutine: true }, tx);
      if (!isDone) return;
      for (const { step, reason } of reasons) await this.operations.skip(id, step, reason, tx);
      if (serving.length > 0) await this.operations.fail(id, describeUnconfirmed(serving), tx);
      else await this.answers.endEarly(tx, id, reasons.map(({ reason }) => reason).join(' '));
    });
    this.lastExplanations.set(id, text);
  }

  /**
   * Returns the commands of running operations that have an unanswered configuration document. The tasks that explain
   * their own waits are left out.
   */
  private sent(): Promise<SentDocument[]> {
    return rowsOf<SentDocument>(
      this.transactor.reader,
      `SELECT command.machine_id AS "machineId", command.machine_name AS "machineName", machine.roles,
              command.operation_id AS "operationId", command.step, command.finished_at IS NOT NULL AS "isAnswered",
              command.type = 'machine-state.apply' AND machine.id IN (SELECT machine_id FROM observation) AS "isUpdate",
              ${isDrivenSql('operation.id')} AS "isDriven"
       FROM command JOIN operation ON operation.id = command.operation_id JOIN machine ON machine.id = command.machine_id
       WHERE operation.state = 'running'
         AND operation.id IN (SELECT operation_id FROM command WHERE finished_at IS NULL AND type = 'machine-state.apply')
         AND NOT EXISTS (SELECT FROM node_task WHERE node_task.operation_id = operation.id)
         AND NOT EXISTS (SELECT FROM site_restore WHERE site_restore.operation_id = operation.id)
         AND NOT EXISTS (SELECT FROM drain WHERE drain.operation_id = operation.id)
         AND NOT EXISTS (SELECT FROM writer_role_order WHERE move->>'operationId' = operation.id)
       ORDER BY command.id`,
    );
  }
}

/**
 * True if an operation can finish without the nodes that are not reporting. All other nodes must have answered. If the
 * operation involves directors, at least one director must have answered.
 */
export function isDoneWithout(sent: readonly SentDocument[], silent: readonly SentDocument[]): boolean {
  const answered = sent.filter(({ isAnswered }) => isAnswered);
  if (answered.length + silent.length < sent.length) return false;
  if (answered.length === 0 && !sent.every(({ isUpdate }) => isUpdate)) return false;
  const isDirector = ({ roles }: SentDocument): boolean => roles.includes('director');
  return !sent.some(isDirector) || answered.some(isDirector);
}
