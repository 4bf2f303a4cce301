import type { ClusterPortsSection, DocumentSections, FirewallPlan, OpenPorts } from '#libs/contracts';
import type { ClusterView, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { listMembers, listMovingAddresses, type PlanSources } from './derive-plans.js';
import { listTrafficOfSites } from './own-rules.js';

/** The port 0 means that a listener is off. Sites must reach their own pages, even if the panel has one of their ports. */
const OPEN_PORTS = [0, 80, 443];

const sectionsOf = (view: ClusterView, { id }: ViewedMachine): DocumentSections => view.sections?.get(id) ?? {};

/** Lists the nodes that serve sites and whose agents can close ports to them. */
export const listPortGuards = (view: ClusterView): ViewedMachine[] =>
  view.machines.filter(
    (machine) =>
      machine.sections?.includes('clusterPorts') === true && (sectionsOf(view, machine).sites?.served.length ?? 0) > 0,
  );

/** Lists the ports of a node that its sites may reach: those of its public services, and those that the admin opens. */
export function listOpenPorts(
  plan: Pick<FirewallPlan, 'rules'> | undefined,
  rules: PlanSources['rules'],
  roles: readonly string[],
): OpenPorts[] {
  const published = (plan?.rules ?? []).filter(({ kind, sources }) => kind === 'service' && sources.length === 0);
  const opened = listTrafficOfSites(rules, roles).map((traffic) => ({ ...traffic, destinations: [] }));
  return [...published, ...opened].flatMap(({ protocol, ports, destinations }) =>
    protocol === 'tcp' || protocol === 'udp' ? [{ protocol, ports, destinations }] : [],
  );
}

/** Lists where the cluster's internal ports are. It does not depend on whether the firewall is on. */
export function deriveClusterPorts(view: ClusterView, sources: PlanSources): ClusterPortsSection {
  const { apiPort, redisTlsPort, journalPort } = sources.managerPorts;
  // Sites may connect to a database service, but not to the port from which its standby fetches a copy.
  const copyPorts = view.machines
    .flatMap((machine) => sectionsOf(view, machine).databaseServers ?? [])
    .flatMap(({ port, pair }) => (pair === null ? [] : [port + 1]));
  const ports = [apiPort, redisTlsPort, journalPort, ...view.machines.map(({ agentPort }) => agentPort), ...copyPorts];
  return {
    addresses: [...new Set([...listMembers(view, sources), ...listMovingAddresses(view)])],
    ports: [...new Set(ports)].filter((port) => !OPEN_PORTS.includes(port)).sort((one, other) => one - other),
  };
}
