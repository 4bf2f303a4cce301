import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import { CommandAnswers } from '../../fleet/commands/command-answers.js';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { LaggingNodes } from '../../fleet/observations/watch/lagging-nodes.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { Notifications } from '../../platform/database/notifications.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { isFinished, type OperationState } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { markPhpRestarted } from '../model/cache-times.js';

const POLL_MS = 1000;
/** The data is in place by then, so a node that is down must not hold up the operation for long. */
const PATIENCE_SECONDS = 10;
const STEP = { name: 'restart-php', title: 'Restart PHP and purge the page cache' };

interface Replacement {
  readonly operationId: string;
  readonly siteId: string;
  /** Null if the site has been purged meanwhile. */
  readonly siteName: string | null;
  /** Whether a node is still replacing the data, or has yet to begin. */
  readonly isOpen: boolean;
  /** False if the nodes refused the work or never got it. */
  readonly mayHaveChanged: boolean;
  /** The operation that restarts PHP, once there is one. */
  readonly restartId: string | null;
  readonly restartState: OperationState | null;
  readonly isOverdue: boolean | null;
}

const readReplacements = (tx: EntityManager): Promise<Replacement[]> =>
  preparedRows(
    tx,
    `SELECT r.operation_id AS "operationId", r.site_id AS "siteId", site.name AS "siteName", work.*,
       r.restart_id AS "restartId", restart.state AS "restartState",
       now() - restart.created_at NOT BETWEEN interval '-1 s' AND interval '${PATIENCE_SECONDS} s' AS "isOverdue"
     FROM site_replacement r LEFT JOIN site ON site.id = r.site_id LEFT JOIN operation restart ON restart.id = r.restart_id,
     LATERAL (SELECT count(*) FILTER (WHERE finished_at IS NULL) > 0 AS "isOpen",
         count(*) FILTER (WHERE coalesce(outcome ->> 'outcome' <> 'refused', attempts > 0)) > 0 AS "mayHaveChanged"
       FROM command WHERE operation_id = r.operation_id AND type <> 'machine-state.apply') work
     ORDER BY r.operation_id`,
  );

/**
 * Restarts a site's PHP and purges its pages after a restore, an import or an installation, even a failed one. The
 * restart is an operation of its own, so that a node's unrelated fault cannot make a good restore count as failed.
 */
@Injectable()
export class ReplacementWatch extends BackgroundLoop {
  private hasReplacements = false;

  constructor(
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly answers: CommandAnswers,
    private readonly lagging: LaggingNodes,
    private readonly publisher: MachineStatePublisher,
    private readonly notifications: Notifications,
    private readonly transactor: Transactor,
  ) {
    super(POLL_MS, 0, 'The restart of PHP after a restore or an import is delayed');
  }

  override onApplicationBootstrap(): void {
    this.notifications.listen('directorate_operation', () => {
      if (this.hasReplacements) this.runSoon();
    });
    super.onApplicationBootstrap();
  }

  async work(): Promise<void> {
    const replacements = await readReplacements(this.transactor.reader);
    this.hasReplacements = replacements.length > 0;
    if (!this.hasReplacements) this.sleepUntilChanged(['command']);
    const failures: string[] = [];
    for (const replacement of replacements.filter(({ isOpen }) => !isOpen))
      await this.advance(replacement).catch((error: unknown) => failures.push(messageOf(error)));
    if (failures.length > 0) throw new Error(failures.join('; '));
  }

  private async advance(replacement: Replacement): Promise<void> {
    const { siteName, mayHaveChanged, restartId, restartState, isOverdue } = replacement;
    if (restartId === null && siteName !== null && mayHaveChanged) await this.restart(replacement, siteName);
    else if (restartId === null || restartState === null || isFinished(restartState)) await this.conclude(replacement);
    else if (isOverdue === true && !(await this.isAwaited(restartId))) await this.conclude(replacement);
  }

  /** Whether visitors may still get cached pages or compiled scripts of the former data from some node. */
  private async isAwaited(restartId: string): Promise<boolean> {
    const { reader } = this.transactor;
    return (await this.lagging.list(reader, restartId)).length > 0 || this.publisher.holdsBack(reader, restartId);
  }

  private async restart({ operationId, siteId }: Replacement, name: string): Promise<void> {
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'site.restart-php',
      title: `Restart PHP of ${name} after its data was replaced`,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        await markPhpRestarted(tx, [siteId]);
        return { subject: { type: 'site', id: siteId, name }, before: null, after: { operationId }, object: null };
      },
      announce: async (tx, restartId) => {
        await tx.query('UPDATE site_replacement SET restart_id = $2 WHERE operation_id = $1', [operationId, restartId]);
        return 0;
      },
    });
    this.runSoon();
  }

  private conclude({ operationId, restartId, restartState }: Replacement): Promise<void> {
    return this.transactor.run(async (tx) => {
      // A node's answer to a document of this operation holds the same lock, so one of the two ends the operation.
      await tx.query('SELECT FROM operation WHERE id = $1 FOR UPDATE', [operationId]);
      await tx.query('DELETE FROM site_replacement WHERE operation_id = $1', [operationId]);
      const pending = `Some app servers have not confirmed this; see the operation ${restartId}.`;
      if (restartId !== null && !isFinished((await this.operations.get(operationId, tx)).state)) {
        await this.operations.addStep(tx, operationId, STEP);
        if (restartState === 'succeeded') await this.operations.complete(operationId, STEP.name, undefined, tx);
        else await this.operations.skip(operationId, STEP.name, pending, tx);
      }
      const isUnconfirmed = restartId !== null && restartState !== 'succeeded';
      await this.answers.endOperation(tx, operationId, isUnconfirmed ? `${STEP.title}: ${pending}` : null);
    });
  }
}
