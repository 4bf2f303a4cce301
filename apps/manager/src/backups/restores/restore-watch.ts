import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { messageOf } from '#libs/errors';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { Notifications } from '../../platform/database/notifications.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import { ManagerBackups } from '../manager/manager-backups.js';
import { nameBackupAt } from '../restore-terms.js';
import { advance, changesConfiguration, describeEnd, describeFailure, type StepOutcome } from './restore-course.js';
import { SiteHolds } from './site-holds.js';
import {
  lockUnchanged,
  type NodeStep,
  readOpenRestores,
  type RestoreProgress,
  saveRestore,
  type SiteRestore,
} from './site-restore.js';
import { isDatabaseStep, StepCommands } from './step-commands.js';

const POLL_MS = 250;
/**
 * A restore fails if it has not stopped the site this long after its request. Otherwise a restore that waited through a
 * long outage could overwrite days of newer work.
 */
const STOPS_WITHIN_MS = 12 * 3_600_000;
const FIRST_RETRY_MS = 2000;
const LAST_RETRY_MS = 300_000;
/** The step of the operation that lasts as long as the restore. */
const WHOLE_STEP = 'apply';

/** Drives each restore to its end. All its state is in the database, so it goes on after a restart of the manager. */
@Injectable()
export class RestoreWatch extends BackgroundLoop {
  private hasRestores = false;

  constructor(
    private readonly commands: StepCommands,
    private readonly holds: SiteHolds,
    private readonly managerBackups: ManagerBackups,
    private readonly operations: OperationsService,
    private readonly notifications: Notifications,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(POLL_MS, 0, 'A restore of a site is delayed');
  }

  override onApplicationBootstrap(): void {
    this.notifications.listen('directorate_operation', () => {
      if (this.hasRestores) this.runSoon();
    });
    super.onApplicationBootstrap();
  }

  async work(): Promise<void> {
    const restores = await readOpenRestores(this.transactor.reader);
    this.hasRestores = restores.length > 0;
    if (!this.hasRestores) this.sleepUntilChanged(['site_restore']);
    const failures: string[] = [];
    for (const restore of restores)
      await this.transactor
        .run((tx) => this.drive(tx, restore))
        .catch((error: unknown) => failures.push(messageOf(error)));
    if (failures.length > 0) throw new Error(failures.join('; '));
  }

  private async drive(tx: EntityManager, restore: SiteRestore): Promise<void> {
    const { steps, begunAt } = restore.progress;
    const [step] = steps;
    const isHoldStep = step === 'hold' || step === 'release';
    if (isHoldStep && begunAt === undefined) await lockUntilCommit(tx, 'hosting');
    if (!(await lockUnchanged(tx, restore))) return;
    const site = await tx.findOneBy(SiteEntity, { id: restore.siteId });
    if (site === null) return this.end(tx, restore, 'The site was purged during its restore.');
    if (step === undefined) return this.end(tx, restore);
    if (site.state === 'archived')
      return this.explain(tx, restore, 'The site was deleted. This goes on when it is brought back.');
    return isHoldStep ? this.driveHold(tx, restore, step) : this.driveNode(tx, restore, site, step);
  }

  private async driveHold(tx: EntityManager, restore: SiteRestore, step: 'hold' | 'release'): Promise<void> {
    const { progress } = restore;
    if (progress.begunAt === undefined) {
      if (step === 'hold' && this.clock.now().getTime() - Date.parse(restore.terms.requestedAt) > STOPS_WITHIN_MS)
        return this.conclude(tx, restore, { error: 'The restore could not begin within 12 hours.' });
      await this.explain(tx, restore, step === 'hold' ? 'Stopping the site.' : 'Serving the site again.');
      return this.holds.begin(tx, restore, step);
    }
    const awaited = progress.awaited === undefined ? await this.holds.readAwaited(tx, restore) : null;
    if (awaited !== null) return this.save(tx, restore, { ...progress, awaited });
    const outcome = await this.holds.readOutcome(tx, restore, step);
    if (outcome === null) return;
    const warnings = [...progress.warnings, ...(outcome.warnings ?? [])];
    return this.conclude(tx, { ...restore, progress: { ...progress, warnings } }, outcome);
  }

  private async driveNode(tx: EntityManager, restore: SiteRestore, site: SiteEntity, step: NodeStep): Promise<void> {
    const { commandId, begunAt, failures = 0, savedAs, resavedAs } = restore.progress;
    const worker = await this.commands.findWorker(tx, restore, site, step);
    if (worker === null)
      await this.explain(
        tx,
        restore,
        `Waiting for a node that serves the site's ${isDatabaseStep(step) ? 'databases' : 'files'}.`,
      );
    if (commandId !== undefined) {
      const outcome = await this.commands.readOutcome(tx, restore, worker);
      return outcome === null ? undefined : this.conclude(tx, restore, outcome);
    }
    if (worker === 'gone')
      return this.conclude(
        tx,
        restore,
        step === 'settle' ? { result: {} } : { error: 'The database service was removed.' },
      );
    const now = this.clock.now();
    const retryMs = Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), LAST_RETRY_MS);
    if (worker === null || (begunAt !== undefined && Math.abs(now.getTime() - Date.parse(begunAt)) < retryMs)) return;
    const progress = {
      ...restore.progress,
      begunAt: now.toISOString(),
      savedAs: savedAs ?? (step.startsWith('save-') ? nameBackupAt(now) : undefined),
      resavedAs: resavedAs ?? (step.startsWith('resave-') ? nameBackupAt(now) : undefined),
    };
    await this.explain(tx, restore, '');
    return this.save(tx, restore, {
      ...progress,
      commandId: await this.commands.send(tx, { ...restore, progress }, step, worker),
    });
  }

  private conclude(tx: EntityManager, restore: SiteRestore, outcome: StepOutcome): Promise<void> {
    return this.save(tx, restore, advance(restore.terms, restore.progress, restore.hold !== null, outcome));
  }

  private save(tx: EntityManager, restore: SiteRestore, progress: RestoreProgress): Promise<void> {
    this.runSoon();
    return saveRestore(tx, { ...restore, progress });
  }

  private explain(tx: EntityManager, { operationId }: SiteRestore, detail: string): Promise<void> {
    return this.operations.explain(operationId, WHOLE_STEP, detail, tx);
  }

  /**
   * Requests a backup of the manager, because a disaster recovery would otherwise bring back the settings from before
   * the restore. A failure is ignored here, because it raises its own alarm.
   */
  private async backUpManager(): Promise<void> {
    if ((await this.managerBackups.readFacts()) !== null) await this.managerBackups.request().catch(() => undefined);
  }

  private async end(tx: EntityManager, restore: SiteRestore, reason?: string): Promise<void> {
    const { operationId, terms, progress } = restore;
    const { isCommitted, notes, warnings } = progress;
    await saveRestore(tx, { ...restore, isOpen: false, hold: null });
    if (isCommitted === true && changesConfiguration(terms)) await this.backUpManager();
    const summary = reason ?? describeEnd(terms, progress);
    await this.explain(tx, restore, summary);
    const failure = describeFailure(summary, progress);
    if (failure !== null) return this.operations.fail(operationId, failure, tx);
    if (reason !== undefined)
      return this.operations.fail(
        operationId,
        { code: 'command-failed', message: reason, hint: null, forOwner: reason },
        tx,
      );
    for (const note of [summary, ...notes])
      await this.operations.log(operationId, { line: `manager: 100 % ${note}`, note }, tx);
    for (const [index, warning] of warnings.entries())
      await this.operations.log(
        operationId,
        { line: `manager: 100 % ${warning}`, note: progress.warningsForOwner?.at(index - warnings.length) },
        tx,
      );
    return this.operations.succeed(operationId, null, tx, warnings.length === 0 ? null : warnings.join(' '));
  }
}
