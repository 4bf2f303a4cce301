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

/**
 * Whether clients may still reach a node whose agent is silent, judging by its `last` report and by the `fresh` reports
 * of the other nodes. In doubt they may, because the agent can hang while the node's servers go on.
 */
export function mayServe(node: SilentNode, last: Report | null, fresh: readonly Report[]): boolean {
  if (node.isInMaintenance) return false;
  const servers = fresh
    .flatMap(({ virtualServices }) => virtualServices)
    .flatMap(({ realServers }) => realServers)
    .filter((server) => node.addresses.some(({ address }) => address === server.address));
  const passing = servers.filter(({ health }) => health?.state === 'up');
  if (passing.some(hasClients)) return true;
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
