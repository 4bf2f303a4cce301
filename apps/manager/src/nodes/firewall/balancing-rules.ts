import { type DocumentSections, MEMBERS, type ServiceHealth, type TrafficRule, transportOf } from '#libs/contracts';
import { type ForwardingMethod, PROTOCOLS, type Tunnel } from '#libs/domain';
import { familyOfKey } from '#libs/ipvs';
import { directorsOf } from '../../fleet/machine-documents/active-director.js';
import type { ClusterView, ViewedVirtualService } from '../../fleet/machine-documents/cluster-view.js';
import { virtualIpsOf } from '../../fleet/machine-documents/real-server-preparations.js';
import { forAnyone, forMembers } from './node-rules.js';
import { ALL_PORTS, mergeTraffic } from './own-rules.js';

/** A real or sorry server on one node. */
interface Target {
  readonly nodeId: string;
  readonly address: string;
  readonly port: number;
  readonly method: ForwardingMethod;
  readonly tunnel: Tunnel | null;
  readonly health: ServiceHealth;
}
type Holders = ReadonlyMap<string, readonly { readonly nodeId: string }[]>;
type Restriction = (targets: readonly Target[], entrance: TrafficRule) => TrafficRule;

const FTP_PORT = 21;
const UNPRIVILEGED_PORTS = { ...ALL_PORTS, from: 1024 };

/** Lists, by node id, the rules of each director that may hold a service, and of each of its real and sorry servers. */
export function listBalancingRules(view: ClusterView, restrict: Restriction): ReadonlyMap<string, TrafficRule[]> {
  const rules = new Map(view.machines.map(({ id }) => [id, [] as TrafficRule[]]));
  const holders = mapHolders(view);
  for (const service of view.virtualServices.filter(({ isEnabled }) => isEnabled)) {
    const targets = listTargets(service, holders);
    const entrances = listEntrances(service, view).map((entrance) => restrict(targets, entrance));
    if (findOwnMark(service) === null)
      for (const { id } of directorsOf(service, view)) rules.get(id)?.push(...entrances);
    for (const target of targets)
      rules.get(target.nodeId)?.push(...listForwarded(service, entrances, target), ...listChecks(entrances, target));
  }
  return rules;
}

/** Maps each address to the nodes that have it, or may get it with a writer role. */
function mapHolders(view: ClusterView): Holders {
  const held = view.machines.flatMap(({ id: nodeId, addresses }) => {
    const { writerRoles }: DocumentSections = view.sections?.get(nodeId) ?? {};
    const roles =
      writerRoles?.roles.filter(({ candidates }) => candidates.some((one) => one.machineId === nodeId)) ?? [];
    return [...addresses, ...roles.flatMap((role) => role.addresses)].map(({ address }) => ({ address, nodeId }));
  });
  return Map.groupBy(held, ({ address }) => address);
}

function listTargets({ realServers, pool, health }: ViewedVirtualService, holders: Holders): Target[] {
  const servers = [
    ...realServers.map((one) => ({ ...one, method: one.config.forwardingMethod, tunnel: one.config.tunnel, health })),
    ...pool.sorryServers.map((one) => ({
      ...one,
      nodeId: null,
      method: one.forwardingMethod,
      tunnel: null,
      health: one.health ?? health,
    })),
  ];
  return servers.flatMap(({ nodeId, ...server }) => {
    const nodes = holders.get(server.address) ?? (nodeId === null ? [] : [{ nodeId }]);
    return nodes.map((node) => ({ ...server, nodeId: node.nodeId }));
  });
}

/** Returns the mark of a service whose packets the admin marks, so that its ports are unknown. */
export const findOwnMark = ({ key, packets }: ViewedVirtualService): number | null =>
  key.kind === 'firewall-mark' && packets === undefined ? key.mark : null;

function listEntrances(service: ViewedVirtualService, view: ClusterView): TrafficRule[] {
  const { name, key, packets } = service;
  const destinations = [...virtualIpsOf(service, view)];
  if (destinations.length === 0) return [];
  const ranges =
    key.kind === 'address'
      ? [{ protocol: key.protocol, ...(key.port === 0 ? ALL_PORTS : { from: key.port, to: key.port }) }]
      : [...(packets?.ports ?? PROTOCOLS.map((protocol) => ({ protocol, ...ALL_PORTS })))];
  // IPVS also forwards the passive data connections of such a service, at any port that the server chooses.
  if (key.kind === 'address' && key.protocol === 'tcp' && key.port === FTP_PORT)
    ranges.push({ protocol: 'tcp', ...UNPRIVILEGED_PORTS });
  const traffic = mergeTraffic(ranges.map(({ protocol, ...range }) => ({ protocol, ports: [range] })));
  return traffic.map(({ protocol, ports }) => ({ ...forAnyone(`Service ${name}`, ports, protocol), destinations }));
}

function listForwarded({ key }: ViewedVirtualService, entrances: TrafficRule[], target: Target): TrafficRule[] {
  const { method, address, port, tunnel } = target;
  if (method === 'direct-routing') return entrances;
  if (method === 'masquerading') {
    return entrances.map((rule) => {
      const dataPorts = key.kind === 'address' ? rule.ports.slice(1) : [];
      return {
        ...rule,
        destinations: [address],
        ports: port === 0 ? rule.ports : [{ from: port, to: port }, ...dataPorts],
      };
    });
  }
  if (tunnel?.type === 'gue') return [...entrances, forMembers('Tunnel', [tunnel.port], 'udp')];
  const plain = familyOfKey(key) === 'ipv6' ? 'ipv6' : 'ipip';
  return [...entrances, forMembers('Tunnel', [], tunnel?.type === 'gre' ? 'gre' : plain)];
}

function listChecks(entrances: readonly TrafficRule[], { port, health }: Target): TrafficRule[] {
  const served = entrances.map((rule) => forAnyone('Health checks', port === 0 ? rule.ports : [port], rule.protocol));
  const probed = health.checks.map((check) =>
    forAnyone(
      'Health checks',
      check.port === null ? served.flatMap(({ ports }) => ports) : [check.port],
      transportOf(check),
    ),
  );
  return [...served, ...probed]
    .filter(({ ports }) => ports.length > 0)
    .map((rule) => ({ ...rule, sources: [MEMBERS] }));
}
