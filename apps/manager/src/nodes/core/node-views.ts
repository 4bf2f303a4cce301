import { Injectable } from '@nestjs/common';
import type { ObservedState } from '#libs/domain';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { CurrentObservations } from '../../fleet/observations/current-observations.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { NodeHoldings } from '../outages/node-holdings.js';
import type { NodeView } from './node.dto.js';
import { toNodeView } from './node.view.js';

/** Builds the API views of nodes, including their current status. */
@Injectable()
export class NodeViews {
  constructor(
    private readonly machines: MachineRepository,
    private readonly current: CurrentObservations,
    private readonly store: ObservationStore,
    private readonly holdings: NodeHoldings,
  ) {}

  async buildViews(machines: readonly Machine[]): Promise<NodeView[]> {
    const statuses = await this.current.statusesOf(machines);
    const holdings = this.holdings.read();
    return machines.flatMap((machine) => {
      const status = statuses.get(machine.id);
      return status === undefined
        ? []
        : [toNodeView(machine, status, this.store.getLatest(machine.id), holdings.get(machine.id) ?? [])];
    });
  }

  /** The IDs of all nodes that are currently in this state. */
  async idsIn(state: ObservedState): Promise<string[]> {
    const statuses = await this.current.statusesOf(await this.machines.list());
    return [...statuses].flatMap(([id, status]) => (status.state === state ? [id] : []));
  }

  async buildView(machine: Machine): Promise<NodeView> {
    const [view] = await this.buildViews([machine]);
    if (view === undefined) throw new Error(`No view was made of ${machine.id}`);
    return view;
  }

  /** Null when the node is gone. */
  async find(id: string): Promise<NodeView | null> {
    const machine = await this.machines.find(id);
    return machine === null ? null : this.buildView(machine);
  }
}
