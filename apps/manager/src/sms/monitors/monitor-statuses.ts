import { Injectable } from '@nestjs/common';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import { isGateway } from '../configuration/documents/sms-section.js';
import type { SmsMonitorStatus } from './monitor.schemas.js';

/** Combines what the gateways' nodes report about the monitored hosts. */
@Injectable()
export class MonitorStatuses {
  constructor(
    private readonly machines: MachineRepository,
    private readonly observations: ObservationStore,
    private readonly clock: Clock,
  ) {}

  /** Returns the statuses by monitor id. If one node reaches a host, the fault is with the other nodes. */
  async read(): Promise<Map<string, SmsMonitorStatus>> {
    const statuses = new Map<string, SmsMonitorStatus>();
    for (const node of (await this.machines.list()).filter(isGateway)) {
      const seen = this.observations.getLatest(node.id);
      if (!isFresh(seen, this.clock.now())) continue;
      for (const { id, failure } of seen.report.hostMonitors ?? []) {
        if (failure === null) statuses.set(id, { state: 'up', reason: `The checks pass on ${node.name}.` });
        else if (!statuses.has(id)) statuses.set(id, { state: 'down', reason: failure });
      }
    }
    return statuses;
  }
}
