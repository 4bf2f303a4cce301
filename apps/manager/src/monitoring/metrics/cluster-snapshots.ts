import { Inject, Injectable } from '@nestjs/common';
import { virtualAddressesOf } from '#libs/domain';
import { judgeHolder } from '../../fleet/availability/virtual-service-availability.js';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { CurrentObservations } from '../../fleet/observations/current-observations.js';
import type { ClusterSnapshot } from './cluster-families.js';

/** Collects the data for the cluster's metrics. */
@Injectable()
export class ClusterSnapshots {
  constructor(
    private readonly machines: MachineRepository,
    private readonly current: CurrentObservations,
    private readonly store: ObservationStore,
    private readonly clock: Clock,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
  ) {}

  async collectSnapshot(): Promise<ClusterSnapshot> {
    const now = this.clock.now();
    const machines = (await this.machines.list()).filter(({ state }) => state !== 'joining');
    const statuses = await this.current.statusesOf(machines);
    const services = await this.current.everyService();
    // Disabled services are omitted so that they trigger no alerts in Prometheus.
    const known = services.flatMap(({ service, status }): [string, boolean][] => {
      const { id, isEnabled } = service;
      const unheld = status.fresh
        ? judgeHolder({ isEnabled, addresses: virtualAddressesOf(service), status }, this.store)
        : null;
      const { state } = unheld ?? status;
      return state === 'unknown' || !isEnabled ? [] : [[id, state !== 'down' && state !== 'waiting']];
    });
    return {
      directors: machines.flatMap(({ id, name, roles }) => {
        const seen = this.store.getLatest(id);
        return roles.includes('director') && isFresh(seen, now) ? [{ name, report: seen.report }] : [];
      }),
      nodes: machines.map(({ id, name }) => {
        const status = statuses.get(id);
        const seenMs = this.store.getLatest(id)?.observedAt.getTime() ?? null;
        return {
          name,
          isFresh: status?.fresh === true,
          isUp: status?.state === 'up',
          reportAgeSeconds: seenMs === null ? null : Math.max(0, (now.getTime() - seenMs) / 1000),
        };
      }),
      serviceNames: new Map(services.map(({ service: { id, name } }) => [id, name])),
      servicesUp: new Map(known),
      mostServers: this.config.metricsMaxServers,
    };
  }
}
