import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import { listGatewayPorts } from '#libs/contracts';
import { balances } from '../../fleet/machine-documents/virtual-service-key.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { type AwaitedAddress, listAwaitedAddresses } from './awaited-addresses.js';
import { type DrainableServer, DrainedServers } from './drained-servers.js';
import { type ServerProgress, ObservedServers } from './observed-servers.js';
import { VirtualServiceEntity } from '../services/virtual-service.entity.js';

/** Which real servers of a node have to be empty. */
export type DrainScope = 'all' | 'sms-gateway';

/** Reports which clients still arrive at a node that is being drained. */
@Injectable()
export class NodeProgress {
  constructor(
    private readonly servers: DrainedServers,
    private readonly observed: ObservedServers,
    private readonly states: MachineStateRepository,
    private readonly store: ObservationStore,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /** Returns how far each of its real servers has drained, summed over all directors. */
  async measure(nodeId: string, scope: DrainScope = 'all'): Promise<ServerProgress[]> {
    const own = await this.servers.ofNodes(this.transactor.reader, [nodeId]);
    const measured = scope === 'all' ? own : await this.keepGatewayServers(nodeId, own);
    return [...(await this.observed.progress(measured.map(({ id }) => id))).values()];
  }

  async listAwaitedAddresses({ id, name }: Machine): Promise<AwaitedAddress[]> {
    const sections = (await this.states.newest()).get(id)?.sections ?? {};
    const others = this.store.machineIds().flatMap((otherId) => {
      const seen = this.store.getLatest(otherId);
      return otherId !== id && isFresh(seen, this.clock.now()) ? seen.report : [];
    });
    return listAwaitedAddresses({ name, sections, report: this.store.getLatest(id)?.report }, others);
  }

  private async keepGatewayServers(nodeId: string, servers: readonly DrainableServer[]): Promise<DrainableServer[]> {
    const sms = (await this.states.newest()).get(nodeId)?.sections?.sms;
    if (!sms) return [];
    const ports = listGatewayPorts(sms);
    const services = await this.transactor.reader.findBy(VirtualServiceEntity, {
      id: In(servers.map(({ virtualServiceId }) => virtualServiceId)),
    });
    const serviceIds = services.filter((service) => ports.some((port) => balances(service, port))).map(({ id }) => id);
    return servers.filter(
      ({ port, virtualServiceId }) => ports.includes(port) || serviceIds.includes(virtualServiceId),
    );
  }
}
