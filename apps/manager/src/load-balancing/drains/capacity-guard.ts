import { Injectable } from '@nestjs/common';
import type { NodeLoad } from '#libs/contracts';
import { actions, advise, DomainError } from '#libs/errors';
import { capacityWithout, type CarryingServer } from '#libs/pool';
import type { EntityManager } from 'typeorm';
import { Clock } from '../../platform/config/clock.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { ObservationsService } from '../../fleet/observations/observations.js';
import { serverStatusIn, type VirtualServiceStatus } from '../../fleet/observations/observed-status.js';
import { type DrainableServer, DrainedServers } from './drained-servers.js';

/** A service whose remaining servers could not handle the load of the drained servers. */
export interface Overload {
  readonly serviceName: string;
  /** A sentence that gives the calculation. */
  readonly reason: string;
}

/** Checks whether the remaining servers could handle the load of the servers to be drained. */
@Injectable()
export class CapacityGuard {
  constructor(
    private readonly servers: DrainedServers,
    private readonly observations: ObservationsService,
    private readonly store: ObservationStore,
    private readonly clock: Clock,
  ) {}

  /** Lists the services that would be overloaded. Services whose load is unknown are not listed. */
  async overloads(tx: EntityManager, leavingIds: readonly string[]): Promise<Overload[]> {
    const leaving = await this.servers.findByIds(tx, leavingIds);
    const serviceIds = [...new Set(leaving.map(({ virtualServiceId }) => virtualServiceId))];
    const all = Map.groupBy(await this.servers.ofServices(tx, serviceIds), ({ virtualServiceId }) => virtualServiceId);
    const isLeaving = new Set(leavingIds);
    const statuses = await this.observations.virtualServices(serviceIds);
    return serviceIds.flatMap((id, index): Overload[] => {
      const own = all.get(id) ?? [];
      const carrying = own.map((server) => ({
        ...carryingOf(server, isLeaving.has(server.id), statuses[index] ?? null),
        load: this.loadOf(server),
      }));
      const [first] = own;
      const { verdict, reason } = capacityWithout(carrying, first?.quorumWeight ?? 0);
      return verdict === 'overloads' && first !== undefined ? [{ serviceName: first.serviceName, reason }] : [];
    });
  }

  async assertCarried(tx: EntityManager, leavingIds: readonly string[]): Promise<void> {
    const overloads = await this.overloads(tx, leavingIds);
    if (overloads.length === 0) return;
    const sums = overloads.map(({ serviceName, reason }) => `${serviceName}: ${reason}`);
    throw new DomainError(
      'capacity',
      sums.join(' '),
      advise`Drain fewer servers at once, add servers first, or ${actions.repeatWith('ignoreCapacity')} to accept the overload.`,
    );
  }

  /** Returns null if the server is not a node of the cluster, or if its node has no recent report. */
  private loadOf({ nodeId }: DrainableServer): NodeLoad | null {
    const seen = nodeId === null ? null : this.store.getLatest(nodeId);
    return isFresh(seen, this.clock.now()) ? seen.report.load : null;
  }
}

function carryingOf(
  { id, name, weight, upperThreshold, adminState }: DrainableServer,
  isLeaving: boolean,
  service: VirtualServiceStatus | null,
): Omit<CarryingServer, 'load'> {
  const status = service === null ? null : serverStatusIn(service, id);
  const isKnown = service?.fresh === true && status !== null;
  return {
    id,
    name,
    weight,
    upperThreshold,
    isLeaving,
    canServe: adminState === 'enabled' && status?.state !== 'down',
    activeConnections: isKnown ? status.activeConnections : null,
  };
}
