import { type DocumentSections, type FirewallPlan, MEMBERS, type TrafficRule } from '#libs/contracts';
import { directorsOf } from '../../fleet/machine-documents/active-director.js';
import type { ClusterView, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { settingsOf } from '../../fleet/machine-documents/settings-layers.js';
import { findOwnMark, listBalancingRules } from './balancing-rules.js';
import type { FirewallRuleEntity, FirewallSpec } from './firewall.entity.js';
import { listNodeRules, type NodeWork } from './node-rules.js';
import { listOwnRules } from './own-rules.js';

export interface PlanSources {
  readonly settings: FirewallSpec;
  readonly rules: readonly Pick<FirewallRuleEntity, 'name' | 'spec'>[];
  readonly managerPorts: NonNullable<NodeWork['manager']>;
  readonly managerIds: ReadonlySet<string>;
  /** Of members that are not in the view: nodes that are leaving, and a manager whose host is not a node. */
  readonly otherAddresses: readonly string[];
}

const sortUnique = (addresses: readonly string[]): string[] => [...new Set(addresses)].sort();
const removeDuplicates = (rules: readonly TrafficRule[]): TrafficRule[] => [
  ...new Map(rules.map((rule) => [JSON.stringify(rule), rule])).values(),
];

export const listMembers = (view: ClusterView, { otherAddresses, settings }: PlanSources): string[] =>
  sortUnique([
    ...view.machines.flatMap(({ addresses }) => addresses.map(({ address }) => address)),
    ...(view.nodeAddresses ?? []).map(({ address }) => address),
    // A node uses its overlay addresses before it has reported them.
    ...(view.overlay ? [`${view.overlay.ipv4}/24`, `${view.overlay.ipv6}/64`] : []),
    ...otherAddresses,
    ...settings.memberNetworks,
  ]);

export function listMovingAddresses(view: ClusterView): string[] {
  const sections = view.machines.map(({ id }): DocumentSections => view.sections?.get(id) ?? {});
  const writerRoles = sections.flatMap((one) => one.writerRoles?.roles ?? []);
  const moving = [...view.virtualIps, view.quorumIp, ...writerRoles.flatMap(({ addresses }) => addresses)];
  return sortUnique(moving.flatMap((one) => one?.address ?? []));
}

/** Derives what each node must accept. The result does not change with a failover, which must work without the manager. */
export function derivePlans(view: ClusterView, sources: PlanSources): Map<string, FirewallPlan> {
  const { settings, managerIds, managerPorts } = sources;
  const sectionsOf = ({ id }: ViewedMachine): DocumentSections => view.sections?.get(id) ?? {};
  const [members, movingAddresses] = [listMembers(view, sources), listMovingAddresses(view)];
  const balancing = listBalancingRules(view, (targets, entrance) => {
    // A virtual service in front of the panel must not get around the panel's restriction.
    const leadsToPanel = targets.some(({ nodeId, port }) => managerIds.has(nodeId) && port === managerPorts.apiPort);
    return leadsToPanel && settings.panelSources.length > 0
      ? { ...entrance, sources: [MEMBERS, ...settings.panelSources] }
      : entrance;
  });
  const marked = view.virtualServices.filter((service) => service.isEnabled && findOwnMark(service) !== null);

  return new Map(
    view.machines.map((machine) => {
      const { id, roles, agentPort } = machine;
      const work = {
        agentPort,
        sections: sectionsOf(machine),
        syncDaemons: roles.includes('director') ? settingsOf(id, view.settings).sync : [],
        manager: managerIds.has(id) ? managerPorts : null,
      };
      const rules = removeDuplicates([
        ...listNodeRules(work, settings.panelSources),
        ...(balancing.get(id) ?? []),
        ...listOwnRules(sources.rules, roles),
      ]);
      const marks = marked
        .filter((service) => directorsOf(service, view).includes(machine))
        .flatMap((service) => findOwnMark(service) ?? []);
      return [id, { members, movingAddresses, rules, marks }];
    }),
  );
}
