import { Injectable } from '@nestjs/common';
import { messagesVersionOf } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import type { ClusterRecord } from '../cluster/cluster.js';
import { quorumCarriers } from '../cluster/manager-pair.js';
import { privateIpOf } from '../cluster/private-network.js';
import { readCluster } from '../cluster/read-cluster.js';
import type { Machine } from '../machines/machine.js';
import { MachineRepository } from '../machines/machine.repository.js';
import type {
  ClusterView,
  ContributedSections,
  MachineSections,
  SectionContext,
  ViewedMachine,
} from './cluster-view.js';
import type { SectionSteps } from './section-steps.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { withRoutedNetworks } from './routed-addresses.js';

type SectionReaders = { [K in keyof ContributedSections]: (tx: EntityManager) => Promise<ContributedSections[K]> };
/**
 * Returns sections of the nodes' configuration documents, by node ID. `isPublished` is true if the nodes will really
 * receive the sections. Only then may the reader store the choices that it makes.
 */
type MachineSectionsReader = (
  tx: EntityManager,
  context: SectionContext,
  isPublished: boolean,
) => Promise<ReadonlyMap<string, MachineSections>>;

type Completion = (tx: EntityManager, view: ClusterView) => Promise<ClusterView>;

@Injectable()
export class ClusterViewReader {
  readonly sectionSteps: SectionSteps = {};
  private readonly sections: Partial<SectionReaders> = {};
  private readonly machineSections: MachineSectionsReader[] = [];
  private readonly derivations: ((view: ClusterView) => ClusterView)[] = [];
  private complete: Completion | undefined;

  constructor(
    private readonly machines: MachineRepository,
    private readonly rehearsal: Rehearsal,
  ) {}

  /** Registers the readers for a feature's part of the view. Feature modules call this at startup. */
  contribute(readers: Partial<SectionReaders>): void {
    Object.assign(this.sections, readers);
  }

  /** Registers a reader for a feature's own sections of the nodes' configuration documents. */
  contributeSections(reader: MachineSectionsReader): void {
    this.machineSections.push(reader);
  }

  /** Registers a function that adds to the view what follows from the rest of it, without reading anything. */
  contributeDerived(derive: (view: ClusterView) => ClusterView): void {
    this.derivations.push(derive);
  }

  /** Registers the one reader that needs everything that the others contribute. */
  contributeLast(complete: Completion): void {
    this.complete = complete;
  }

  /** Registers how a dry run describes the changes of a feature's sections. */
  contributeSteps(steps: SectionSteps): void {
    Object.assign(this.sectionSteps, steps);
  }

  /** Reads only the data that sections depend on, which is much cheaper than the whole view. */
  async context(tx: EntityManager): Promise<SectionContext> {
    return this.contextOf(tx, await readCluster(tx));
  }

  private async contextOf(tx: EntityManager, cluster: ClusterRecord): Promise<SectionContext> {
    const machines = await this.machines.list(tx);
    const addressProviders = (await this.sections.addressProviders?.(tx)) ?? [];
    return {
      machines: machines
        .filter(({ state }) => state === 'member' || state === 'quarantined')
        .map(viewOf)
        .map((node) => withRoutedNetworks(node, addressProviders)),
      privateIp: privateIpOf(cluster),
      overlay: cluster.overlay ?? undefined,
      addressProviders,
      quorumIp: await this.section('quorumIp', tx),
      virtualIps: await this.section('virtualIps', tx),
      nodeAddresses: (await this.section('nodeAddresses', tx)) ?? [],
    };
  }

  /** Reads all desired state in this transaction. Nodes that are joining or leaving are excluded. */
  async read(tx: EntityManager, isPublished = false): Promise<ClusterView> {
    return this.readWith(tx, (context) => this.sectionsOfMachines(tx, context, isPublished));
  }

  /** Like `read`, but skips the sections of the features, which take the most time. */
  readWithoutSections(tx: EntityManager): Promise<ClusterView> {
    return this.readWith(tx, () => Promise.resolve(new Map<string, MachineSections>()));
  }

  private async readWith(
    tx: EntityManager,
    readSections: (context: SectionContext) => Promise<Map<string, MachineSections>>,
  ): Promise<ClusterView> {
    const cluster = await readCluster(tx);
    const context = await this.contextOf(tx, cluster);
    const stored: ClusterView = {
      clusterId: cluster.id,
      epoch: Math.max(1, cluster.epoch),
      isRehearsal: this.rehearsal.isOn,
      quorumCarrierIds: quorumCarriers(cluster),
      ...context,
      virtualServices: await this.section('virtualServices', tx),
      adoptions: await this.section('adoptions', tx),
      settings: await this.section('settings', tx),
      pins: (await this.sections.pins?.(tx)) ?? [],
      movableAddresses: (await this.sections.movableAddresses?.(tx)) ?? [],
      sections: await readSections(context),
    };
    const derived = this.derivations.reduce((view, derive) => derive(view), applyBalancingSwitch(stored));
    return this.complete?.(tx, derived) ?? derived;
  }

  private async sectionsOfMachines(
    tx: EntityManager,
    context: SectionContext,
    isPublished: boolean,
  ): Promise<Map<string, MachineSections>> {
    const sections = new Map<string, MachineSections>();
    for (const read of this.machineSections)
      for (const [id, own] of await read(tx, context, isPublished)) sections.set(id, { ...sections.get(id), ...own });
    return sections;
  }

  private section<K extends keyof ContributedSections>(name: K, tx: EntityManager): Promise<ContributedSections[K]> {
    const read = this.sections[name];
    // Throw instead of leaving the part out. If a part were missing from the configuration, the nodes would remove
    // everything that belongs to that part.
    if (read === undefined) throw new Error(`No module contributes ${name} to the node documents`);
    return read(tx);
  }
}

const applyBalancingSwitch = (view: ClusterView): ClusterView =>
  view.settings.cluster.isBalancingStopped === true || view.isRehearsal === true
    ? { ...view, virtualServices: view.virtualServices.map((service) => ({ ...service, isEnabled: false })) }
    : view;

const viewOf = ({ id, name, roles, addresses, agentPort, isInMaintenance, facts }: Machine): ViewedMachine => ({
  id,
  name,
  roles,
  addresses,
  agentPort,
  isInMaintenance,
  agentVersion: facts?.agentVersion,
  messages: messagesVersionOf(facts?.agentVersion),
  sections: facts?.sections ?? [],
  networkPaths: facts?.networkPaths,
});
