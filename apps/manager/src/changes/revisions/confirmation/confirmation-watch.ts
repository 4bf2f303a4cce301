import { Injectable } from '@nestjs/common';
import { hasApplied } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { MachineStateRepository } from '../../../fleet/machine-documents/machine-state.repository.js';
import { ObservationStore } from '../../../fleet/observations/observation-store.js';
import { ObservationsService } from '../../../fleet/observations/observations.js';
import type { VirtualServiceStatus } from '../../../fleet/observations/observed-status.js';
import { RevisionRepository, type WaitingRevision } from '../../model/revision.repository.js';
import { worseThan } from './judge-health.js';
import { AlreadyDecided, RollBack } from './roll-back.js';

const CHECK_MS = 1000;
/**
 * How long a service must stay less healthy before the revision is rolled back. The delay gives new health checks time
 * to produce results.
 */
const WORSE_FOR_MS = 8000;
/** After this time, health is evaluated even if the director has not applied the change. */
const APPLY_PATIENCE_SECONDS = 15;

/**
 * Rolls back a revision that is not confirmed in time or that makes a service less healthy. The deadline is stored in
 * the database, so it survives a manager restart.
 */
@Injectable()
export class ConfirmationWatch extends BackgroundLoop {
  /** The revision whose services are less healthy than before, and since when, by the monotonic clock. */
  private worse: { readonly number: number; readonly sinceMs: number } | null = null;

  constructor(
    private readonly revisions: RevisionRepository,
    private readonly rollBack: RollBack,
    private readonly observations: ObservationsService,
    private readonly store: ObservationStore,
    private readonly states: MachineStateRepository,
    private readonly transactor: Transactor,
  ) {
    super(CHECK_MS, CHECK_MS);
  }

  protected async work(): Promise<void> {
    const waiting = await this.revisions.unconfirmed();
    if (waiting === null) {
      this.worse = null;
      this.sleepUntilChanged(['configuration_revision']);
      return;
    }
    const reason = waiting.isOverdue ? 'It was not confirmed in time.' : await this.lastingHarm(waiting);
    if (reason === null) return;
    try {
      await this.rollBack.revertRevision(waiting, reason);
    } catch (error) {
      if (error instanceof AlreadyDecided) return;
      if (!(error instanceof DomainError) || error.code === 'unavailable') throw error;
      const why = `It could not be rolled back: ${error.message}`;
      this.logger.error(`Revision ${waiting.number}: ${why}`);
      await this.transactor.run((tx) => this.revisions.end(tx, waiting.number, 'applied', why));
    }
  }

  /** Returns how the services got worse, if that has lasted for `WORSE_FOR_MS`. Otherwise returns null. */
  private async lastingHarm(waiting: WaitingRevision): Promise<string | null> {
    const harm = await this.harm(waiting);
    if (harm === null) {
      this.worse = null;
      return null;
    }
    const { number } = waiting;
    if (this.worse?.number !== number) this.worse = { number, sinceMs: performance.now() };
    return performance.now() - this.worse.sinceMs >= WORSE_FOR_MS ? harm : null;
  }

  private async harm({ healthBefore, operationId, ageSeconds }: WaitingRevision): Promise<string | null> {
    const statuses = await this.observations.virtualServices(healthBefore.map(({ id }) => id));
    const wanted = await this.states.newestOf(operationId);
    for (const [index, before] of healthBefore.entries()) {
      const status = statuses[index];
      if (status === undefined || !this.reflectsChange(before.id, status, wanted, ageSeconds)) continue;
      const harm = worseThan(before, status);
      if (harm !== null) return harm;
    }
    return null;
  }

  /**
   * Whether a service's status already reflects the change. A status does not reflect the change if it is stale, or if
   * it was reported before the director applied the change. A service that has no servers in the director's
   * configuration was disabled or deleted.
   */
  private reflectsChange(
    concern: string,
    status: VirtualServiceStatus,
    wanted: ReadonlyMap<string, number>,
    ageSeconds: number,
  ): boolean {
    if (!status.fresh || status.directorId === null || status.servers.length === 0) return false;
    if (ageSeconds > APPLY_PATIENCE_SECONDS) return true;
    const report = this.store.getLatest(status.directorId)?.report;
    const revision = wanted.get(status.directorId) ?? 0;
    return report !== undefined && hasApplied(report, revision, { part: 'ipvs-table', concern });
  }
}
