import {
  AGENT_PORT,
  ARBITER_PORTS,
  CONNECTION_SYNC_PORT,
  DATABASE_PORT,
  type DocumentSections,
  PAIR_DATABASE_PORT,
  SFTP_PORT,
  SHELL_PORT,
  SMS_PEER_PORT,
  SMS_PORTS,
  WEB_TOOL_UIDS,
} from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { APACHE_PORTS } from '#libs/sites';
import { DRBD, NFS_PORT } from '#libs/storage';

const RPCBIND_PORT = 111;
const NFS_PORTS = [RPCBIND_PORT, NFS_PORT];
const INTERNAL_PORTS = [
  ...NFS_PORTS,
  AGENT_PORT,
  ...Object.values(ARBITER_PORTS),
  PAIR_DATABASE_PORT,
  DRBD.port,
  SMS_PEER_PORT,
];
/** The overlay network's port is missing, because the packets of a tunnel can keep the owner of those inside. */
export const INTERNAL_UDP_PORTS = [...NFS_PORTS, CONNECTION_SYNC_PORT];

const listInternalPorts = ({ clusterPorts }: DocumentSections): number[] => [
  ...INTERNAL_PORTS,
  ...(clusterPorts?.ports ?? []),
];

/** Lists the TCP ports on which the cluster listens on this node, or may listen later. */
export const listReservedPorts = (sections: DocumentSections): number[] => [
  ...listInternalPorts(sections),
  SFTP_PORT,
  SHELL_PORT,
  DATABASE_PORT,
  ...Object.values(SMS_PORTS),
  ...(sections.databaseServers ?? []).flatMap(({ port, external }) => (external === null ? [port] : [])),
  ...(sections.sms?.accounts ?? []).flatMap(({ mailPort, httpPort }) => [mailPort ?? [], httpPort ?? []].flat()),
];

const renderSet = (elements: readonly (number | string)[]): string => `{ ${[...new Set(elements)].join(', ')} }`;

/** Renders one rule for each address. A set would be refused if one network in it contains another. */
const renderJumps = (addresses: readonly string[], chain: string): string =>
  [...new Set(addresses)]
    .map((address) => `${address.includes(':') ? 'ip6' : 'ip'} daddr ${address} jump ${chain}`)
    .join('\n    ');

/**
 * Renders nftables rules that keep the sites' processes away from NFS and the cluster's internal ports. The kernel's
 * own NFS connections belong to no site. Packets are rejected and not dropped, so that a page fails instead of hanging.
 */
export function renderPortRules(sections: DocumentSections): string {
  const nfsServers = (sections.mounts ?? []).flatMap(({ source }) => (source.kind === 'nfs' ? source.servers : []));
  const [tcp, udp] = [renderSet(listInternalPorts(sections)), renderSet(INTERNAL_UDP_PORTS)];
  return `
  chain refuse {
    meta l4proto tcp reject with tcp reset
    reject
  }
  chain to_nfs_server {
    th dport ${renderSet(NFS_PORTS)} goto refuse
  }
  chain to_internal_port {
    fib daddr type { local, multicast, broadcast } goto refuse
    ${renderJumps(sections.clusterPorts?.addresses ?? [], 'refuse')}
    ${renderJumps(nfsServers, 'to_nfs_server')}
  }
  chain from_site {
    tcp sport ${renderSet(listReservedPorts(sections))} tcp flags & (syn | ack) == syn | ack drop
    ip daddr 127.0.0.0/8 tcp dport ${renderSet(Object.values(APACHE_PORTS))} goto refuse
    tcp dport ${tcp} tcp flags & (syn | ack) == syn goto to_internal_port
    udp dport ${udp} goto to_internal_port
  }
  chain output {
    type filter hook output priority filter
    meta skuid ${SITE_UIDS.first}-${SITE_UIDS.last} goto from_site
    meta skuid ${renderSet(Object.values(WEB_TOOL_UIDS))} tcp dport ${renderSet(INTERNAL_PORTS)} goto to_internal_port
  }`;
}
