import { SITE_UIDS } from '#libs/domain';

/**
 * The gate blocks only the node's own traffic, and lets through what the node routes or bridges to the holder. It needs
 * three nftables families for that. Each has its own copy of the sets, and one transaction always changes them all.
 */
const INET = 'inet directorate_gate';
const ARP = 'arp directorate_gate';
const NETDEV = 'netdev directorate_gate';
export const TABLES = [INET, ARP, NETDEV];

/** The kernel counts in ticks of up to 10 ms, and an element with a timeout of zero ticks never expires. */
const SHORTEST_MS = 20;
/** These priorities are before connection tracking and DNAT, and after SNAT. */
const BEFORE_NAT = -310;
const AFTER_NAT = 310;

export interface GateDevice {
  readonly name: string;
  readonly mac: string;
}

/** The virtual MAC of an IPv4 address, and the device on which that address goes. */
export interface PlacedMac {
  readonly address: string;
  readonly mac: string;
  readonly port: string;
}

const versionOf = (address: string): number => (address.includes(':') ? 6 : 4);

/** An address field of a packet, and its IP version. */
type Field = readonly [expression: string, version: number];

const IPV6_SOURCE: Field = ['ip6 saddr', 6];
const ARP_SOURCE: Field = ['arp saddr ip', 4];
const SOURCES: readonly Field[] = [['ip saddr', 4], IPV6_SOURCE];
const DESTINATIONS: readonly Field[] = [
  ['ip daddr', 4],
  ['ip6 daddr', 6],
];

const isGuarded = ([expression, version]: Field): string => `${expression} @guarded${version}`;

/** Drops the packets that meet the condition if their address is not open, or if the deadline has passed. */
function dropIfShut(field: Field, condition = ''): string[] {
  const [expression, version] = field;
  return [
    `${isGuarded(field)} ${expression} != @open${version} ${condition} drop`,
    `${isGuarded(field)} ${condition} jump deadline`,
  ];
}

export const REMOVE_TABLES = TABLES.flatMap((table) => [`add table ${table}`, `delete table ${table}`]);

const chainLines = (table: string, name: string, hook: string, rules: readonly string[]): string[] => [
  `add chain ${table} ${name} { type filter hook ${hook}; policy accept; }`,
  ...rules.map((rule) => `add rule ${table} ${name} ${rule}`),
];

/**
 * A node may mount the store that it serves. Like any other client, its kernel must see no write acknowledged behind a
 * closed gate. Health checks use unprivileged ports, and still pass.
 */
const NFS_REPLY = 'tcp sport 2049 tcp dport < 1024';

/**
 * Sites wait for a closed gate on their own node as on any other, or they would reach a database that is still
 * read-only. database-forwarder.pl connects for them, and marks its packets with this priority.
 */
const OF_SITES = [`meta skuid ${SITE_UIDS.first}-${SITE_UIDS.last}`, 'meta priority 0:5'];

/** These hooks come before IPVS. A neighbour advertisement has the advertised address as its source. */
const OWN_TRAFFIC = [
  ...chainLines(
    INET,
    'input',
    'input priority 0',
    DESTINATIONS.flatMap((field) => dropIfShut(field, 'iif != lo')),
  ),
  ...chainLines(INET, 'output', 'output priority 0', [
    ...SOURCES.flatMap((field) => [...dropIfShut(field, 'oif != lo'), ...dropIfShut(field, NFS_REPLY)]),
    ...DESTINATIONS.flatMap((field) => OF_SITES.flatMap((sender) => dropIfShut(field, `oif lo ${sender}`))),
  ]),
  ...chainLines(ARP, 'output', 'output priority 0', dropIfShut(ARP_SOURCE)),
];

/**
 * Blocks an address of this node that NAT maps to something else, such as the published port of a container. With
 * br_netfilter, bridged packets pass these hooks too. They have a foreign destination MAC in `prerouting`, and neither
 * an input device nor a socket in `postrouting`.
 */
const natLines = (devices: readonly GateDevice[]): string[] => [
  `add set ${INET} macs { type ether_addr; }`,
  ...devices.map(({ mac }) => `add element ${INET} macs { ${mac} }`),
  ...chainLines(
    INET,
    'prerouting',
    `prerouting priority ${BEFORE_NAT}`,
    DESTINATIONS.flatMap((field) => [
      `${isGuarded(field)} meta iiftype ether ether daddr != @macs accept`,
      ...dropIfShut(field, 'iif != lo fib daddr type local'),
    ]),
  ),
  ...chainLines(
    INET,
    'postrouting',
    `postrouting priority ${AFTER_NAT}`,
    SOURCES.flatMap((field) => [
      ...dropIfShut(field, 'oif != lo iif != 0 fib saddr type local'),
      ...dropIfShut(field, 'oif != lo meta skuid >= 0'),
    ]),
  ),
];

/** Announcements are sent through packet sockets, which bypass every hook but the device's own. */
const announcementLines = ({ name, mac }: GateDevice, index: number): string[] =>
  chainLines(NETDEV, `out${index}`, `egress device "${name}" priority 0`, [
    ...dropIfShut(ARP_SOURCE, `ether saddr ${mac}`),
    ...dropIfShut(IPV6_SOURCE, `ether saddr ${mac} icmpv6 type nd-neighbor-advert`),
  ]);

/**
 * Translates between a port's MAC and the virtual MACs. Only a frame that has passed the gate gets a virtual MAC as its
 * source, so a deposed holder cannot draw that MAC back to its switch port.
 */
function virtualMacLines({ name, mac: portMac }: GateDevice, index: number, macs: readonly PlacedMac[]): string[] {
  const own = macs.filter(({ port }) => port === name);
  if (own.length === 0) return [];
  const incoming = own.flatMap(({ address, mac }) => [
    ...['ip daddr', 'arp daddr ip'].map(
      (field) =>
        `ether daddr ${mac} ${field} ${address} ${field} @open4 ether daddr set ${portMac} meta pkttype set host`,
    ),
    // A switch that has forgotten the MAC sends its frames to the standbys too, which must not route them.
    `ether daddr ${mac} drop`,
  ]);
  const outgoing = own.flatMap(({ address, mac }) => [
    `ether saddr ${portMac} arp saddr ip ${address} arp saddr ether set ${mac} ether saddr set ${mac}`,
    // A standby may route the holder's packets.
    `ether saddr ${portMac} ip saddr ${address} ip saddr @open4 ether saddr set ${mac}`,
  ]);
  return [
    ...chainLines(NETDEV, `mac_in${index}`, `ingress device "${name}" priority 0`, incoming),
    ...chainLines(NETDEV, `mac_out${index}`, `egress device "${name}" priority 1`, outgoing),
  ];
}

/** Recreates the tables with every gate closed. This also replaces the single `netdev` table of release 0.2. */
export function tableLines(
  addresses: readonly string[],
  devices: readonly GateDevice[],
  macs: readonly PlacedMac[],
): string[] {
  return [
    ...REMOVE_TABLES,
    ...TABLES.flatMap((table) => [
      `add table ${table}`,
      `add chain ${table} deadline`,
      ...[4, 6].flatMap((version) => [
        `add set ${table} guarded${version} { type ipv${version}_addr; }`,
        `add set ${table} open${version} { type ipv${version}_addr; flags timeout; }`,
      ]),
      ...addresses.map((address) => `add element ${table} guarded${versionOf(address)} { ${address} }`),
    ]),
    ...OWN_TRAFFIC,
    ...natLines(devices),
    ...devices.flatMap(announcementLines),
    ...devices.flatMap((device, index) => virtualMacLines(device, index, macs)),
  ];
}

/** Deleting a missing element is an error, so the element is added first. */
export const shutLines = (address: string): string[] =>
  TABLES.flatMap((table) =>
    ['add', 'delete'].map((verb) => `${verb} element ${table} open${versionOf(address)} { ${address} }`),
  );

/** The gate must be closed first, because adding an existing element does not extend its timeout. */
export const openLines = (address: string, forMs: number): string[] =>
  forMs >= SHORTEST_MS
    ? TABLES.map(
        (table) => `add element ${table} open${versionOf(address)} { ${address} timeout ${Math.floor(forMs)}ms }`,
      )
    : [];

/**
 * Closes all gates at a time of the wall clock. The timeouts of the sets are not enough, because they count the kernel's
 * ticks. A virtual machine that resumes from a pause can answer its queued packets before it has counted the lost ticks.
 */
export const deadlineLines = (atMs: number): string[] =>
  TABLES.flatMap((table) => [
    `flush chain ${table} deadline`,
    `add rule ${table} deadline meta time >= ${Math.ceil(atMs / 1000)} drop`,
  ]);

/** Removes the only part of a listing that changes with each renewal. */
export const withoutDeadline = (listing: string): string => listing.replaceAll(/(?<=meta time ).*/g, '');
