import type { MachineReport, ObservedRealServer } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';

const SERVER_ROLES: ReadonlySet<MachineRole> = new Set(['app-server', 'dns', 'mail', 'sms']);

type Report = Pick<
  MachineReport,
  'addresses' | 'virtualServices' | 'arbiter' | 'stores' | 'mounts' | 'databaseServers' | 'writerRoles'
>;

interface SilentNode {
  readonly id: string;
  readonly roles: readonly MachineRole[];
  readonly addresses: readonly { readonly address: string }[];
  readonly isInMaintenance: boolean;
}

/** Servers and standby directors have the virtual IPs on `lo`. */
const listAddresses = ({ addresses }: Report): string[] =>
  addresses.filter(({ managed, device }) => managed && device !== 'lo').map(({ address }) => address);

/** Lists the stores, database services and writer roles that clients get from a node without a director. */
const listData = ({ stores = [], databaseServers = [], writerRoles = [] }: Report): string[] =>
  [...stores, ...databaseServers, ...writerRoles]
    .filter(({ state }) => state === 'ready' || state === 'serving' || state === 'active')
    .map(({ id }) => id);

/** Whether all the nodes that use one of this node's stores find that it does not answer. */
function hasDeadStore({ stores = [] }: Report, fresh: readonly Report[]): boolean {
  const mounts = fresh.flatMap((report) => report.mounts ?? []).filter(({ id }) => stores.some((one) => one.id === id));
  return mounts.length > 0 && mounts.every(({ state }) => state !== 'mounted');
}

/** A drained server keeps its open connections and its persistent clients. */
const hasClients = ({ config, activeConnections, persistentConnections }: ObservedRealServer): boolean =>
  (config?.weight ?? 0) + activeConnections + persistentConnections > 0;

const isOwn = (node: SilentNode, server: ObservedRealServer): boolean =>
  node.addresses.some(({ address }) => address === server.address);

const listPools = (reports: readonly Report[]): ObservedRealServer[][] =>
  reports.flatMap(({ virtualServices }) => virtualServices).map(({ realServers }) => realServers);

const listServers = (node: SilentNode, reports: readonly Report[]): ObservedRealServer[] =>
  listPools(reports).flatMap((pool) => pool.filter((server) => isOwn(node, server)));

const isPassing = ({ health }: ObservedRealServer): boolean => health?.state === 'up';

/**
 * Whether a pool in panic sends clients to the node, and a node that is certainly running fails that pool's checks too.
 * Then the checks do not show that the node is down.
 */
function isUsedInPanic(node: SilentNode, fresh: readonly Report[]): boolean {
  const running = new Set(fresh.flatMap(({ addresses }) => addresses.map(({ address }) => address)));
  return listPools(fresh).some((pool) => {
    const used = pool.filter(({ health, config }) => health?.state === 'down' && (config?.weight ?? 0) > 0);
    return used.some((server) => isOwn(node, server)) && used.some(({ address }) => running.has(address));
  });
}

/**
 * Whether clients may still reach a node whose agent is silent, judging by its `last` report, by the `fresh` reports of
 * the other nodes, and by the `stale` ones of those that are silent too. In doubt they may, because an agent can hang
 * while the node's servers go on.
 */
export function mayServe(
  node: SilentNode,
  last: Report | null,
  fresh: readonly Report[],
  stale: readonly Report[] = [],
): boolean {
  if (node.isInMaintenance) return false;
  const servers = listServers(node, fresh);
  const passing = servers.filter(isPassing);
  // A director goes on forwarding while its own agent is silent.
  const lastPassing = servers.length === 0 ? listServers(node, stale).filter(isPassing) : passing;
  if (lastPassing.some(hasClients) || isUsedInPanic(node, fresh)) return true;
  if (last === null) return false;
  const heartbeats = fresh
    .flatMap(({ arbiter }) => arbiter?.heartbeats ?? [])
    .filter((one) => one.machineId === node.id);
  if (heartbeats.length > 0 && heartbeats.every(({ isHeard }) => !isHeard)) return false;
  const keeps = (list: (report: Report) => string[]): boolean =>
    !new Set(list(last)).isSubsetOf(new Set(fresh.flatMap(list)));
  if (node.roles.includes('director') && keeps(listAddresses)) return true;
  if (passing.length === 0 && servers.some(({ health }) => health?.state === 'down')) return false;
  if (keeps(listData) && !hasDeadStore(last, fresh)) return true;
  if (servers.length === 0) return node.roles.some((role) => SERVER_ROLES.has(role));
  return servers.some((server) => server.health?.state !== 'down' && hasClients(server));
}
