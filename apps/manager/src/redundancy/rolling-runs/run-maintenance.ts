import { Injectable } from '@nestjs/common';
import type { Readiness } from '../../nodes/maintenance/maintenance.js';
import { MaintenanceReadiness } from '../../nodes/maintenance/maintenance-readiness.js';
import { MaintenanceRepository } from '../../nodes/maintenance/maintenance.repository.js';
import { MaintenanceService } from '../../nodes/maintenance/maintenance.service.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import type { NodeFacts } from './rules/facts.js';
import { isLostIn, lossKey } from './rules/preparation.js';
import { type RunKind, runTitle, type Step } from './rules/run.js';

const FIRST_REVISION = 1;

/**
 * Starts and ends maintenance for rolling runs. The maintenance itself shows whether it belongs to a run, so a manager
 * that dies between two transactions cannot lose track of it.
 */
@Injectable()
export class RunMaintenance {
  constructor(
    private readonly maintenances: MaintenanceRepository,
    private readonly service: MaintenanceService,
    private readonly readiness: MaintenanceReadiness,
  ) {}

  /** Only runs start maintenance as the system. An admin who edits the maintenance of a run takes it over. */
  async findOwner(nodeId: string): Promise<NodeFacts['maintenance']> {
    const found = await this.maintenances.find(nodeId);
    if (found === null) return null;
    const { startedBy, revision } = found;
    const isOurs = startedBy?.userId === SYSTEM_ACTOR.userId && revision === FIRST_REVISION;
    return isOurs ? 'run' : 'admin';
  }

  async start(kind: RunKind, { nodeId, name, outages }: Step): Promise<void> {
    const terms = { durationSeconds: null, reason: runTitle({ kind }), atExpiry: 'keep' } as const;
    await this.service.start(SYSTEM_ACTOR, nodeId, terms, {
      dryRun: false,
      ...(outages.length > 0 ? { confirm: name } : {}),
    });
  }

  async end({ nodeId }: Step): Promise<void> {
    await this.service.end(SYSTEM_ACTOR, nodeId, { kind: 'tags', tags: [`"${FIRST_REVISION}"`] }, false);
  }

  /** Does not wait for a role or virtual IP that has nowhere to go, if that is harmless or was accepted. */
  measureDrain(kind: RunKind, { nodeId, outages }: Step): Promise<Readiness> {
    return this.readiness.assessDrain(
      nodeId,
      // The other servers keep running during an upgrade, and one with regular visitors would never be empty.
      kind === 'upgrade' ? 'sms-gateway' : 'all',
      (loss) => !isLostIn(kind, loss) || outages.some(({ key }) => key === lossKey(loss)),
    );
  }
}
