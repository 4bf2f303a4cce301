import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { EventsService } from '../../records/events/events.service.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { SinceTracker } from '../../fleet/observations/watch/since-tracker.js';

/** Cleans up the state that is kept about a node outside its database row. */
@Injectable()
export class MachineMemory {
  constructor(
    private readonly store: ObservationStore,
    private readonly tracker: SinceTracker,
    private readonly alarms: AlarmsService,
    private readonly events: EventsService,
  ) {}

  /** Clears the removed node's alarms and records the removal event. */
  async close(tx: EntityManager, id: string, name: string): Promise<void> {
    for (const code of [
      'node-state',
      'hostile-script',
      'invalid-reports',
      'copied-machine',
      'certificate-expiry',
      'restart-needed',
    ] as const)
      await this.alarms.clear(tx, code, id);
    await this.events.record(tx, {
      type: 'node-removed',
      severity: 'info',
      subject: { type: 'node', id, name },
      message: `${name} is no longer a member of the cluster.`,
    });
  }

  forget(id: string): void {
    this.store.forget(id);
    this.tracker.forget('node', id);
  }
}
