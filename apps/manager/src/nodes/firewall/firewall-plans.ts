import { Inject, Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { FirewallPlan, FirewallSection } from '#libs/contracts';
import { deriveKnockToken } from '#libs/pki';
import { ManagerAddresses } from '../../fleet/cluster/manager-addresses.js';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { deriveClusterPorts, listOpenPorts, listPortGuards } from './cluster-ports.js';
import { derivePlans, type PlanSources } from './derive-plans.js';
import { listFirewallSteps } from './describe-rule.js';
import { FirewallTrials } from './firewall-trials.js';
import { FirewallRuleEntity, readFirewall } from './firewall.entity.js';

/** Reads what each node must accept, and adds it to the nodes' documents while the firewall is on. */
@Injectable()
export class FirewallPlans {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly views: ClusterViewReader,
    private readonly machines: MachineRepository,
    private readonly managerAddresses: ManagerAddresses,
    private readonly trials: FirewallTrials,
    private readonly transactor: Transactor,
  ) {
    views.contributeLast(async (tx, view) => this.addClusterPorts(tx, await this.addSections(tx, view)));
    views.contributeSteps({ firewall: listFirewallSteps });
  }

  /** Returns the plans by node id, whether or not the firewall is on. */
  async read(): Promise<Map<string, FirewallPlan>> {
    const { reader } = this.transactor;
    const view = await this.views.read(reader);
    return derivePlans(view, await this.readSources(reader, view, await this.machines.list()));
  }

  private async addSections(tx: EntityManager, view: ClusterView): Promise<ClusterView> {
    if (!(await readFirewall(tx)).enabled) return view;
    const machines = await this.machines.list(tx);
    const sources = await this.readSources(tx, view, machines);
    const trial = await this.trials.find(tx);
    const sections = new Map(view.sections);
    for (const [id, plan] of derivePlans(view, sources)) {
      // Every node may knock at a manager, and the manager knocks at a node with that node's own token.
      const knockTokens = machines
        .filter((one) => one.id === id || (sources.managerIds.has(id) && one.state === 'member'))
        .flatMap(({ redisHash }) => (redisHash === null ? [] : deriveKnockToken(redisHash)));
      const firewall: FirewallSection = {
        ...plan,
        knockTokens,
        ...(sources.settings.keepListeners === true && { keepsListeners: true }),
        ...(trial && { trial: { id: trial.id, seconds: trial.seconds } }),
      };
      sections.set(id, { ...sections.get(id), firewall });
    }
    return { ...view, sections };
  }

  private async addClusterPorts(tx: EntityManager, view: ClusterView): Promise<ClusterView> {
    const guards = listPortGuards(view);
    if (guards.length === 0) return view;
    const sources = await this.readSources(tx, view, await this.machines.list(tx));
    const [shared, plans] = [deriveClusterPorts(view, sources), derivePlans(view, sources)];
    const sections = new Map(view.sections);
    for (const { id, roles } of guards) {
      const clusterPorts = { ...shared, open: listOpenPorts(plans.get(id), sources.rules, roles) };
      sections.set(id, { ...sections.get(id), clusterPorts });
    }
    return { ...view, sections };
  }

  private async readSources(tx: EntityManager, view: ClusterView, machines: readonly Machine[]): Promise<PlanSources> {
    const paired = view.machines.filter(({ id }) => view.sections?.get(id)?.['managerPair'] !== undefined);
    // A single manager may run on a host that is not a node, or on a node without the role.
    const own = paired.length > 0 ? [] : this.managerAddresses.list().map(({ address }) => address);
    const hosts = view.machines.filter(({ addresses }) => addresses.some(({ address }) => own.includes(address)));
    const managers = [...paired, ...hosts, ...view.machines.filter(({ roles }) => roles.includes('manager'))];
    const leaving = machines.filter(({ state }) => state === 'leaving').flatMap(({ addresses }) => addresses);
    return {
      settings: await readFirewall(tx),
      rules: await readEntities(tx, FirewallRuleEntity, 'ORDER BY name'),
      managerPorts: this.config,
      managerIds: new Set(managers.map(({ id }) => id)),
      otherAddresses: [...leaving.map(({ address }) => address), ...(hosts.length === 0 ? own : [])],
    };
  }
}
