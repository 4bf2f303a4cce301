import { ADDRESS_FAMILIES, type AddressFamily, canonicalAddress, type PortRange } from '#libs/domain';
import { inFamily, renderSet } from './nft-sets.js';

export interface AddressPorts extends PortRange {
  readonly address: string;
}

/** Selects the packets of virtual services. */
export interface GuardedServices {
  /** The ranges of one address and protocol must not overlap. */
  readonly ports: readonly AddressPorts[];
  /** The services whose packets another program marks. */
  readonly marks: readonly { readonly family: AddressFamily; readonly mark: number }[];
}

/** Keeps a director from balancing a packet that another director has already forwarded (ADR 0019). */
export interface LoopGuard {
  /** The addresses at which other directors are real servers. */
  readonly directors: readonly string[];
  /** The services that this director may forward to those addresses. */
  readonly sent: GuardedServices;
  /** The services of which this director is a real server. */
  readonly served: GuardedServices;
  /** The devices on which this director receives tunnelled packets as a real server. */
  readonly tunnelDevices: readonly string[];
}

export interface GuardChain {
  readonly name: string;
  /** Absent for a chain that only other chains lead to. */
  readonly base?: { readonly hook: string; readonly priority: number };
  readonly rules: readonly string[];
}

/**
 * The TTL that identifies a forwarded packet. Clients' packets arrive with far more, and it leaves a few hops for a
 * server in a container. Directors of different releases must agree on it.
 */
const FORWARDED_TTL = 4;
/** The priorities just before and after the hooks of IPVS (ip_vs_ops4 and ip_vs_ops6 in ip_vs_core.c). */
const AROUND_IPVS = { input: { before: 97, after: 100 }, output: { before: -99, after: -97 } } as const;
/** Flags a hidden packet. A packet that is delivered locally has no other use for its traffic class. */
const HIDDEN = '4453:1';
const SYNTAX = {
  ipv4: { ip: 'ip', ttl: 'ip ttl', errors: 'icmp type { destination-unreachable, source-quench, time-exceeded }' },
  ipv6: { ip: 'ip6', ttl: 'ip6 hoplimit', errors: 'icmpv6 type < 128' },
} as const;

/**
 * No rule can make a packet skip IPVS. These rules change what IPVS looks up instead: the type of an ICMP error, or else
 * the mark and the destination address. Running them again restores the packet, so the checksums need no update.
 * Changing the protocol would be simpler, but Linux 7.3 does not allow that.
 */
const TOGGLE_RULES = [
  'meta l4proto { icmp, ipv6-icmp } @th,0,8 set @th,0,8 ^ 0x80 accept',
  'meta mark set meta mark ^ 0xbbac0000',
  'meta nfproto ipv4 @nh,128,32 set @nh,128,32 ^ 0xffffffff',
  // The nft of Debian 13 needs 500 MB to list a rule that sets only a part of this address.
  'meta nfproto ipv6 @nh,192,128 set @nh,192,128 ^ 0xffffffff000000000000000000000000',
];

/** Returns no match for an empty list, because nftables refuses an empty set. */
const matchAny = (field: string, elements: readonly (string | number)[]): string[] =>
  elements.length === 0 ? [] : [`${field} ${renderSet(elements)}`];

function matchAddresses({ ports }: GuardedServices, family: AddressFamily, field: 'saddr' | 'daddr'): string[] {
  const addresses = ports.map(({ address }) => address);
  return matchAny(`${SYNTAX[family].ip} ${field}`, inFamily(addresses, family));
}

function matchMarks({ marks }: GuardedServices, family: AddressFamily): string[] {
  const own = marks.filter((one) => one.family === family).map(({ mark }) => mark);
  return matchAny(`meta nfproto ${family} meta mark`, own);
}

/** Addresses with the same ports share a match, so that many virtual IPs need only a few rules. */
function matchPorts({ ports }: GuardedServices, family: AddressFamily): string[] {
  const endpoints = new Map<string, { address: string; protocol: string; ranges: string[] }>();
  for (const { address, protocol, from, to } of ports) {
    const key = `${protocol} ${canonicalAddress(address)}`;
    const endpoint = endpoints.get(key) ?? { address, protocol, ranges: [] };
    endpoint.ranges.push(from === to ? String(from) : `${from}-${to}`);
    endpoints.set(key, endpoint);
  }
  const addressesByMatch = new Map<string, string[]>();
  for (const { address, protocol, ranges } of endpoints.values()) {
    const match = `${protocol} dport ${renderSet(ranges.sort())}`;
    addressesByMatch.set(match, [...(addressesByMatch.get(match) ?? []), address]);
  }
  return [...addressesByMatch].flatMap(([match, addresses]) =>
    matchAny(`${match} ${SYNTAX[family].ip} daddr`, inFamily(addresses, family)),
  );
}

function sendingChains({ directors, sent }: LoopGuard): GuardChain[] {
  const rules = ADDRESS_FAMILIES.flatMap((family) => {
    const { ip, ttl } = SYNTAX[family];
    const services = [...matchAddresses(sent, family, 'daddr'), ...matchMarks(sent, family)];
    // The TTL is never raised, so a packet that loops all the same, as during a firewall reload, soon expires.
    return matchAny(`rt ${ip} nexthop`, inFamily(directors, family)).flatMap((director) =>
      services.map((service) => `${service} ${director} ${ttl} > ${FORWARDED_TTL} ${ttl} set ${FORWARDED_TTL}`),
    );
  });
  return rules.length === 0 ? [] : [{ name: 'to_directors', base: { hook: 'postrouting', priority: -150 }, rules }];
}

const serveHere = (match: string): string => `${match} goto serve_here`;

function receivingChains({ served, tunnelDevices }: LoopGuard): GuardChain[] {
  const services = ADDRESS_FAMILIES.flatMap((family) => [
    ...matchPorts(served, family),
    ...matchMarks(served, family),
    ...matchAddresses(served, family, 'daddr').map((match) => `${match} ${SYNTAX[family].errors}`),
  ]);
  if (services.length === 0) return [];
  const devices = tunnelDevices.map((device) => `"${device}"`);
  const forwarded = [
    ...ADDRESS_FAMILIES.map((family) => `${SYNTAX[family].ttl} <= ${FORWARDED_TTL}`),
    ...matchAny('iifname', devices),
  ];
  // A client on this node can have the virtual IP as its source, and no other server's reply would reach it.
  const ownClients = ADDRESS_FAMILIES.flatMap((family) => matchAddresses(served, family, 'saddr'));
  return [
    { name: 'toggle_hiding', rules: TOGGLE_RULES },
    { name: 'serve_here', rules: services.map((match) => `${match} meta priority set ${HIDDEN} goto toggle_hiding`) },
    ...hideFromIpvs('input', [
      // Nearly every packet is a client's, which one rule can recognise. Neither tunnels nor `lo` are Ethernet devices.
      ...ADDRESS_FAMILIES.map((family) => `${SYNTAX[family].ttl} > ${FORWARDED_TTL} meta iiftype ether accept`),
      ...[...forwarded, ...ownClients.map((match) => `iif lo ${match}`)].map(serveHere),
    ]),
    ...hideFromIpvs(
      'output',
      ownClients.map((match) => serveHere(`oif lo ${match}`)),
    ),
  ];
}

function hideFromIpvs(hook: keyof typeof AROUND_IPVS, rules: readonly string[]): GuardChain[] {
  const { before, after } = AROUND_IPVS[hook];
  return [
    { name: `${hook}_before_ipvs`, base: { hook, priority: before }, rules },
    {
      name: `${hook}_after_ipvs`,
      base: { hook, priority: after },
      rules: [`meta priority ${HIDDEN} meta priority set none goto toggle_hiding`],
    },
  ];
}

/** Builds the nftables chains of a guard. There are none if no director is a real server. */
export const buildGuardChains = (guard: LoopGuard): GuardChain[] => [
  ...sendingChains(guard),
  ...receivingChains(guard),
];
