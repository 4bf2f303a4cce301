import { Injectable } from '@nestjs/common';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import { ObservationsService } from '../../fleet/observations/observations.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import type { Maintenance } from './maintenance.js';
import { MaintenanceRepository } from './maintenance.repository.js';
import { MaintenanceService } from './maintenance.service.js';

const POLL_MS = 1000;

/**
 * Ends a maintenance whose time is up, or raises an alarm that the maintenance is overdue. If several managers try this
 * at the same time, only the first attempt has an effect.
 */
@Injectable()
export class MaintenanceWatch extends BackgroundLoop {
  constructor(
    private readonly maintenances: MaintenanceRepository,
    private readonly service: MaintenanceService,
    private readonly observations: ObservationsService,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
  ) {
    super(POLL_MS, POLL_MS);
  }

  protected async work(): Promise<void> {
    if (!(await this.maintenances.hasTimers())) {
      this.sleepUntilChanged(['node_maintenance']);
      return;
    }
    for (const maintenance of await this.maintenances.expired()) await this.expire(maintenance);
  }

  private async expire(maintenance: Maintenance): Promise<void> {
    const { nodeId, nodeName, atExpiry, revision } = maintenance;
    const { state, reason } = await this.observations.machine(nodeId);
    if (atExpiry === 'return' && state === 'up') {
      // End the maintenance only if its revision is unchanged, in case someone has just extended the maintenance.
      const seen = { kind: 'tags', tags: [`"${revision}"`] } as const;
      await this.service.end(SYSTEM_ACTOR, nodeId, seen, false);
      return;
    }
    const why = atExpiry === 'keep' ? 'as requested.' : `because the node is ${state}: ${reason}`;
    await this.transactor.run(async (tx) => {
      if (!(await this.maintenances.noteOverdue(tx, nodeId))) return;
      await this.alarms.raise(tx, {
        code: 'maintenance-overdue',
        severity: 'warning',
        subject: { type: 'node', id: nodeId, name: nodeName },
        message: `The maintenance of ${nodeName} is overdue. The node stays in maintenance, ${why}`,
        hint: 'End the maintenance, or extend it.',
      });
    });
  }
}
