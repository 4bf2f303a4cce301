import {
  type FirewallPlan,
  type KeptListener,
  PORTLESS_PROTOCOLS,
  portlessProtocol,
  type TrafficRule,
} from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { type CommandRunner, foreignExports, listLocalServers } from '#libs/host';
import { NFS_PORT } from '#libs/storage';
import { readOptional } from '../../shared/read-optional.js';
import { findCutOff } from './find-cut-off.js';
import { type Listener, readListeners } from './listeners.js';
import { isNfsHelper, withoutUnusedNfsHelpers } from './nfs-helpers.js';

const IKE_PORT = 500;
const KEPT_MAX = 250;

/** Debian starts the NFS server with its package, so its listeners count only if the admin exports something. */
async function readServers(commands: CommandRunner): Promise<Listener[]> {
  const listeners = await readListeners(commands, { withPrograms: true });
  // A port must not stay open because a site listens on it.
  const servers = new Set((await listLocalServers(commands)).map(({ protocol, port }) => `${protocol}/${port}`));
  const own = listeners.filter(({ protocol, port }) => servers.has(`${protocol}/${port}`));
  if ((await foreignExports()).length > 0) return withoutUnusedNfsHelpers(own);
  return own.filter((one) => one.port !== NFS_PORT && !isNfsHelper(one));
}

/** IPVS has no sockets. */
async function readBalancedServices(commands: CommandRunner): Promise<Listener[]> {
  const table = await readOptional(commands, 'cat', ['/proc/net/ip_vs']);
  return [...table.matchAll(/^(TCP|UDP) +(\S+):([\dA-F]{4}) /gm)].map(([, name, host = '', port = '']) => ({
    protocol: name === 'TCP' ? 'tcp' : 'udp',
    address: host.startsWith('[') ? canonicalAddress(host.slice(1, -1)) : Buffer.from(host, 'hex').join('.'),
    port: Number.parseInt(port, 16),
    programs: ['IPVS'],
    isOfRoot: true,
  }));
}

/** Routing and failover daemons listen on raw sockets, and ss(8) shows their protocol in place of a port. */
async function readRawProtocols(commands: CommandRunner): Promise<KeptListener[]> {
  const text = await readOptional(commands, 'ss', ['--no-header', '--all', '--raw', '--numeric']);
  const numbers = new Set([...text.matchAll(/^\S+ +\d+ +\d+ +\S+:(\d+) /gm)].map(([, number]) => Number(number)));
  return portlessProtocol.options.flatMap((protocol) =>
    numbers.has(PORTLESS_PROTOCOLS[protocol]) ? { protocol } : [],
  );
}

/** Lists what other hosts can reach now, and could no longer reach with this plan. */
export async function findListenersToKeep(
  commands: CommandRunner,
  plan: FirewallPlan,
  sshPorts: readonly number[],
): Promise<KeptListener[]> {
  const listeners = [...(await readServers(commands)), ...(await readBalancedServices(commands))];
  const ports = findCutOff(plan, sshPorts, listeners).flatMap(({ protocol, port }) =>
    port > 0 ? { protocol, port } : [],
  );
  const hasIpsec = ports.some(({ protocol, port }) => protocol === 'udp' && port === IKE_PORT);
  const all = [...(await readRawProtocols(commands)), ...(hasIpsec ? [{ protocol: 'esp' } as const] : []), ...ports];
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()].slice(0, KEPT_MAX);
}

/** Leaves out what has since become a port of the cluster, as the queue's port of a standby manager does. */
export function selectStillKept({ rules }: FirewallPlan, kept: readonly KeptListener[]): KeptListener[] {
  const guards = ({ protocol, port }: KeptListener, rule: TrafficRule): boolean =>
    rule.kind === 'cluster' &&
    rule.protocol === protocol &&
    (port === undefined || rule.ports.some(({ from, to }) => from <= port && port <= to));
  return kept.filter((one) => !rules.some((rule) => guards(one, rule)));
}
