/**
 * A provider may drop a reply from a virtual IP unless it leaves the host to which that address is routed. A real server
 * therefore notes, for each virtual IP, the director from which the last request came, and returns its replies there.
 * The director sends them out. See ADR 0054.
 */
import type { OverlayPeer, OverlaySection } from '#libs/contracts';
import { ADDRESS_FAMILIES, type AddressFamily } from '#libs/domain';
import { inFamily, renderSet } from '../nft-sets.js';
import { OVERLAY_DEVICE, OVERLAY_MTU, overlayMacOf, overlayPrefixOf, returnMarkOf } from './addressing.js';
import type { Exit } from './exits.js';

const INET = 'inet directorate_overlay';
const NETDEV = 'netdev directorate_overlay';
export const OVERLAY_TABLES = [INET, NETDEV];

const FIELDS = { ipv4: 'ip', ipv6: 'ip6' } as const;
const TCP_IP_HEADER_BYTES = { ipv4: 40, ipv6: 60 } as const;
const INTERNAL_DEVICES = `{ "lo", "${OVERLAY_DEVICE}" }`;

export interface ReturnPaths extends Pick<OverlaySection, 'networks' | 'peers'> {
  /** The virtual IPs that the node serves by direct routing. */
  readonly served: readonly string[];
  /** The virtual IPs that the node may balance. */
  readonly directed: readonly string[];
  readonly ownAddresses: readonly string[];
  readonly exits: readonly Exit[];
}

/** Deleting a missing table is an error, so it is added first. */
const removeTable = (table: string): string[] => [`add table ${table}`, `delete table ${table}`];
export const REMOVE_OVERLAY_TABLES = OVERLAY_TABLES.flatMap(removeTable);

const renderChain = (table: string, name: string, rules: readonly string[], hook?: string): string[] => [
  `add chain ${table} ${name}${hook === undefined ? '' : ` { type ${hook}; policy accept; }`}`,
  ...rules.map((rule) => `add rule ${table} ${name} ${rule}`),
];

/** The virtual IPs whose last request came from this director. */
const learnedSetOf = ({ hostNumber }: OverlayPeer, family: AddressFamily): string => `via_${hostNumber}_${family}`;

/** Every connection gets small segments, because a failover can move it into the overlay at any time. */
const limitSegments = (family: AddressFamily): string =>
  `tcp flags & syn == syn tcp option maxseg size set ${OVERLAY_MTU - TCP_IP_HEADER_BYTES[family]}`;

function learnDirectors(directors: readonly OverlayPeer[], network: string, family: AddressFamily): string[] {
  const field = FIELDS[family];
  const checkers = inFamily(
    directors.flatMap(({ endpoints }) => endpoints),
    family,
  );
  return [
    limitSegments(family),
    // Standby directors send health checks, too.
    `${field} saddr ${renderSet([network, ...checkers])} return`,
    ...directors.flatMap((director) => {
      const [set, mac] = [learnedSetOf(director, family), overlayMacOf(director.hostNumber)];
      const entry = `@${set} { ${field} daddr }`;
      return [
        `iifname "${OVERLAY_DEVICE}" ether saddr ${mac} add ${entry}`,
        `${field} daddr @${set} iifname != "${OVERLAY_DEVICE}" delete ${entry}`,
        `${field} daddr @${set} ether saddr != ${mac} delete ${entry}`,
      ];
    }),
  ];
}

function markReplies(directors: readonly OverlayPeer[], network: string, family: AddressFamily): string[] {
  const field = FIELDS[family];
  const returnTo = ({ hostNumber }: OverlayPeer): string => `meta mark set ${returnMarkOf(hostNumber)} return`;
  return [
    limitSegments(family),
    `${field} daddr ${network} return`,
    // The router check asks whether this node itself may use the address.
    `${family === 'ipv4' ? 'icmp' : 'icmpv6'} type echo-request return`,
    ...directors.flatMap((director) =>
      inFamily(director.endpoints, family).map((address) => `${field} daddr ${address} ${returnTo(director)}`),
    ),
    ...directors.map((director) => `${field} saddr @${learnedSetOf(director, family)} ${returnTo(director)}`),
  ];
}

function renderServerRules({ networks, peers, served }: ReturnPaths, family: AddressFamily): string[] {
  const virtualIps = inFamily(served, family);
  if (virtualIps.length === 0) return [];
  const [field, network] = [FIELDS[family], overlayPrefixOf(networks, family)];
  const directors = peers.filter(({ isDirector }) => isDirector);
  return [
    // The elements have no timeout. The flag makes older kernels free those that a packet has deleted.
    ...directors.map(
      (one) =>
        `add set ${INET} ${learnedSetOf(one, family)} { type ${family}_addr; flags dynamic, timeout; size 65535; }`,
    ),
    ...renderChain(INET, `requests_${family}`, learnDirectors(directors, network, family)),
    ...renderChain(INET, `replies_${family}`, markReplies(directors, network, family)),
    `add rule ${INET} prerouting iif != lo ${field} daddr ${renderSet(virtualIps)} jump requests_${family}`,
    `add rule ${INET} output oif != lo ${field} saddr ${renderSet(virtualIps)} jump replies_${family}`,
  ];
}

/** Sends replies out directly from the device's hook, so that neither IP forwarding nor a firewall has to allow them. */
function renderDirectorRules(
  { networks, directed, ownAddresses, exits }: ReturnPaths,
  family: AddressFamily,
): string[] {
  const virtualIps = inFamily(directed, family);
  if (virtualIps.length === 0) return [];
  const field = FIELDS[family];
  const sendOut = ({ destination, gateway, device }: Exit): string =>
    `${destination === null ? '' : `${field} daddr ${destination} `}fwd ${field} to ${gateway ?? `${field} daddr`} device "${device}"`;
  return [
    ...renderChain(NETDEV, `replies_${family}`, [
      `${field} daddr ${overlayPrefixOf(networks, family)} return`,
      `${field} daddr ${renderSet(inFamily([...ownAddresses, ...virtualIps], family))} return`,
      ...exits.filter((exit) => exit.family === family).map(sendOut),
    ]),
    `add rule ${NETDEV} ingress meta pkttype host ${field} saddr ${renderSet(virtualIps)} jump replies_${family}`,
  ];
}

/** Returns one transaction for nft(8). It replaces all rules, but keeps what the node has learned about directors. */
export function renderOverlayRules(paths: ReturnPaths): string[] {
  const dropOutside = (address: 'saddr' | 'daddr', device: 'iifname' | 'oifname'): string[] =>
    ADDRESS_FAMILIES.map(
      (family) =>
        `${FIELDS[family]} ${address} ${overlayPrefixOf(paths.networks, family)} ${device} != ${INTERNAL_DEVICES} drop`,
    );
  return [
    `add table ${INET}`,
    `flush table ${INET}`,
    // A neighbour must not pose as a node, and nothing may take the default route in plain text if the device is gone.
    ...renderChain(INET, 'prerouting', dropOutside('saddr', 'iifname'), 'filter hook prerouting priority -300'),
    ...renderChain(INET, 'output', dropOutside('daddr', 'oifname'), 'route hook output priority -140'),
    ...ADDRESS_FAMILIES.flatMap((family) => renderServerRules(paths, family)),
    ...removeTable(NETDEV),
    `add table ${NETDEV}`,
    ...renderChain(NETDEV, 'ingress', [], `filter hook ingress device "${OVERLAY_DEVICE}" priority 0`),
    ...ADDRESS_FAMILIES.flatMap((family) => renderDirectorRules(paths, family)),
  ];
}
