import {
  ARBITER_PORTS,
  CONNECTION_SYNC_PORT,
  DNS_PORT,
  type DocumentSections,
  FTPS_PASSIVE_PORTS,
  FTPS_PORT,
  MAIL_PORTS,
  MEMBERS,
  OVERLAY_PORT,
  PAIR_DATABASE_PORT,
  PROXY_PROTOCOL_PORTS,
  SFTP_PORT,
  SHELL_PORT,
  SMS_PEER_PORT,
  listGatewayPorts,
  type SyncDaemon,
  type TrafficRule,
} from '#libs/contracts';
import { familyOf } from '#libs/domain';
import { DRBD, NFS_PORT } from '#libs/storage';

type Ports = readonly (number | TrafficRule['ports'][number])[];

/** What a node runs, or may take over. */
export interface NodeWork {
  readonly agentPort: number;
  readonly sections: DocumentSections;
  readonly syncDaemons: readonly SyncDaemon[];
  /** Null unless the node can run the manager. The port 0 means that the listener is off. */
  readonly manager: Readonly<Record<'apiPort' | 'redisTlsPort' | 'journalPort', number>> | null;
}

export function forAnyone(purpose: string, ports: Ports, protocol: TrafficRule['protocol'] = 'tcp'): TrafficRule {
  const ranges = [...new Set(ports)].map((one) => (typeof one === 'number' ? { from: one, to: one } : one));
  return { purpose, kind: 'service', protocol, ports: ranges, sources: [], destinations: [] };
}

export function forMembers(purpose: string, ports: Ports, protocol?: TrafficRule['protocol']): TrafficRule {
  return { ...forAnyone(purpose, ports, protocol), kind: 'cluster', sources: [MEMBERS] };
}

/** Lists the rules for the programs that Directorate runs on a node. Every new listener needs a line in this file. */
export function listNodeRules(node: NodeWork, panelSources: readonly string[]): TrafficRule[] {
  return [
    ...listManagerRules(node, panelSources),
    ...listClusterRules(node),
    ...listDirectorRules(node),
    ...listPublicRules(node.sections),
  ];
}

function* listManagerRules({ manager }: NodeWork, panelSources: readonly string[]): Generator<TrafficRule> {
  if (manager === null) return;
  const { apiPort, redisTlsPort, journalPort } = manager;
  if (apiPort !== 0) {
    const panel = { ...forAnyone('Panel and API', [apiPort]), admitsGuests: true };
    yield panelSources.length === 0 ? panel : { ...panel, kind: 'cluster', sources: [MEMBERS, ...panelSources] };
  }
  if (redisTlsPort !== 0) yield { ...forMembers('Queue', [redisTlsPort]), admitsGuests: true };
  if (journalPort !== 0) yield forMembers('SMS journal', [journalPort]);
}

function* listClusterRules({ agentPort, sections }: NodeWork): Generator<TrafficRule> {
  const { overlay, managerPair, arbiter, stores = [], storeReplica, databaseServers = [], sms } = sections;
  yield { ...forMembers('Agent', [agentPort]), admitsGuests: true };
  if (overlay) yield forMembers('Overlay network', [OVERLAY_PORT], 'udp');
  if (managerPair) yield forMembers('Manager pair', [PAIR_DATABASE_PORT]);
  // A node that is no longer listed as a voter still votes until the others have removed it.
  if (arbiter) yield forMembers('Voting (etcd)', [ARBITER_PORTS.client, ARBITER_PORTS.peer]);
  // NFS 4.1 sends its callbacks over the client's connection, so clients need no rule.
  if (stores.length > 0 || storeReplica) yield forMembers('NFS', [NFS_PORT]);
  if (storeReplica) yield { ...forMembers('DRBD', [DRBD.port]), sources: [MEMBERS, storeReplica.partner.address] };
  for (const { name, port, external, pair } of databaseServers) {
    if (external === null) yield forMembers(`Database service ${name}`, pair === null ? [port] : [port, port + 1]);
  }
  if (sms) yield forMembers('SMS between gateways', [SMS_PEER_PORT]);
}

function* listDirectorRules({ sections: { failover }, syncDaemons }: NodeWork): Generator<TrafficRule> {
  const addresses = [
    ...(failover?.groups ?? []).map(({ ownAddress }) => ownAddress),
    ...syncDaemons.flatMap(({ group }) => group ?? []),
  ];
  // IPv6 multicast comes from link-local addresses, which the manager does not know.
  const sources = addresses.some((address) => familyOf(address) === 'ipv6') ? [MEMBERS, 'fe80::/10'] : [MEMBERS];
  const syncPorts = [...(failover ? [CONNECTION_SYNC_PORT] : []), ...syncDaemons.map(({ port }) => port)];
  if (failover) yield { ...forMembers('VRRP', [], 'vrrp'), sources };
  if (syncPorts.length > 0) yield { ...forMembers('Connection sync', syncPorts, 'udp'), sources };
}

function* listPublicRules(sections: DocumentSections): Generator<TrafficRule> {
  const { sites, challenges, trustedProxies = [], uploads, dns, mail, sms } = sections;
  if (sites) yield forAnyone('Sites', [80, 443]);
  else if (challenges || mail) yield forAnyone('ACME challenges', [80]);
  const proxies = trustedProxies.flatMap(({ headers, networks }) => (headers === null ? networks : []));
  if (proxies.length > 0)
    yield { ...forAnyone('PROXY protocol', Object.values(PROXY_PROTOCOL_PORTS)), sources: proxies };
  if (uploads) yield forAnyone('SFTP', [SFTP_PORT]);
  if (uploads?.hasShell === true) yield forAnyone('Shells of sites', [SHELL_PORT]);
  if (uploads?.ftps) yield forAnyone('FTPS', [FTPS_PORT, FTPS_PASSIVE_PORTS]);
  if (dns) yield* [forAnyone('DNS', [DNS_PORT]), forAnyone('DNS', [DNS_PORT], 'udp')];
  if (mail) yield forAnyone('Mail', Object.values(MAIL_PORTS));
  if (sms) yield forAnyone('SMS gateway', listGatewayPorts(sms));
}
