import { Injectable } from '@nestjs/common';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { type AwaitedAddress, listAwaitedAddresses } from './awaited-addresses.js';
import { DrainedServers } from './drained-servers.js';
import { type ServerProgress, ObservedServers } from './observed-servers.js';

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
  async measure(nodeId: string): Promise<ServerProgress[]> {
    const own = await this.servers.ofNodes(this.transactor.reader, [nodeId]);
    return [...(await this.observed.progress(own.map(({ id }) => id))).values()];
  }

  async listAwaitedAddresses({ id, name }: Machine): Promise<AwaitedAddress[]> {
    const sections = (await this.states.newest()).get(id)?.sections ?? {};
    const others = this.store.machineIds().flatMap((otherId) => {
      const seen = this.store.getLatest(otherId);
      return otherId !== id && isFresh(seen, this.clock.now()) ? seen.report : [];
    });
    return listAwaitedAddresses({ name, sections, report: this.store.getLatest(id)?.report }, others);
  }
}
