import { type FirewallSection, MEMBERS, PORTLESS_PROTOCOLS, type TrafficRule } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import { inFamily, renderSet } from '#libs/net';

export const TABLE = 'inet directorate_firewall';
export const REMOVE_TABLE = `add table ${TABLE}\ndelete table ${TABLE}\n`;

const FAMILIES = [
  { family: 'ipv4', ip: 'ip' },
  { family: 'ipv6', ip: 'ip6' },
] as const;
/** Chains of release 0.4. */
const FORMER_CHAINS = ['output_mangle', 'output_filter'];
const NUMBERS = { tcp: 6, udp: 17, sctp: 132, ...PORTLESS_PROTOCOLS };
const INCOMING = { remote: 'saddr', local: 'daddr', port: 'dport', device: 'iifname' };
const OUTGOING = { remote: 'daddr', local: 'saddr', port: 'sport', device: 'oifname' };

const renderPorts = (rules: readonly TrafficRule[]): string =>
  renderSet(rules.flatMap(({ ports }) => ports.map(({ from, to }) => (from === to ? from : `${from}-${to}`))));
const renderChain = (name: string, lines: readonly string[]): string =>
  `  chain ${name} {\n${lines.map((line) => `    ${line}\n`).join('')}  }\n`;

/** This includes an unrestricted panel, so that admins who block themselves cannot confirm over an open connection. */
const isGuarded = ({ kind, admitsGuests }: TrafficRule): boolean => kind === 'cluster' || admitsGuests === true;

/** Merges rules that differ only in their destinations or ports, so that a thousand services cost a few lookups. */
function mergeRules(rules: readonly TrafficRule[]): TrafficRule[] {
  const merge = (all: readonly TrafficRule[], field: 'ports' | 'destinations'): TrafficRule[] => {
    const groups = Map.groupBy(all, (rule) =>
      JSON.stringify({ ...rule, purpose: '', [field]: rule[field].length === 0 }),
    );
    return [...groups.values()].flatMap((group) =>
      group.slice(0, 1).map((first) => ({ ...first, [field]: group.map((rule) => rule[field]).flat() })),
    );
  };
  return merge(merge(rules, 'destinations'), 'ports');
}

/** Returns one match for each family that has both a source and a destination. An empty list matches every address. */
function matchAddresses(remote: readonly string[], local: readonly string[], direction = INCOMING): string[] {
  const sides = [[direction.remote, remote] as const, [direction.local, local] as const].filter(
    ([, all]) => all.length > 0,
  );
  if (sides.length === 0) return [''];
  return FAMILIES.flatMap(({ family, ip }) => {
    const own = sides.map(([field, all]) => [field, all.filter((one) => familyOf(one) === family)] as const);
    if (own.some(([, addresses]) => addresses.length === 0)) return [];
    return own.map(([field, addresses]) => `${ip} ${field} ${renderSet(addresses)} `).join('');
  });
}

/** The node itself is always a member, so the result is never empty, which would mean anyone. */
const listMembers = ({ members, movingAddresses }: FirewallSection): string[] => [
  '127.0.0.1',
  ...members,
  ...movingAddresses,
];

function renderRules(
  section: FirewallSection,
  rules: readonly TrafficRule[],
  verdict: string,
  direction = INCOMING,
): string[] {
  return mergeRules(rules).flatMap((rule) => {
    const device = rule.interface === undefined ? '' : `${direction.device} "${rule.interface}" `;
    const traffic =
      rule.ports.length === 0
        ? `meta l4proto ${NUMBERS[rule.protocol]}`
        : `${rule.protocol} ${direction.port} ${renderPorts([rule])}`;
    const sources = rule.sources.flatMap((source) => (source === MEMBERS ? listMembers(section) : source));
    return matchAddresses(sources, rule.destinations, direction).map(
      (match) => `${device}${match}${traffic} ${verdict}`,
    );
  });
}

/**
 * Accepts the services. All single ports that anyone may reach at an address share one set, so that a new connection
 * costs one lookup however many addresses there are.
 */
function renderServices(section: FirewallSection, rules: readonly TrafficRule[]): string[] {
  const isPlain = (rule: TrafficRule): boolean =>
    rule.sources.length === 0 &&
    rule.interface === undefined &&
    rule.destinations.length > 0 &&
    rule.ports.length > 0 &&
    rule.ports.every(({ from, to }) => from === to);
  const { plain = [], other = [] } = Object.groupBy(rules, (rule) => (isPlain(rule) ? 'plain' : 'other'));
  const lookups = [...Map.groupBy(plain, ({ protocol }) => protocol)].flatMap(([protocol, ofProtocol]) =>
    FAMILIES.flatMap(({ family, ip }) => {
      const endpoints = ofProtocol.flatMap(({ destinations, ports }) =>
        inFamily(destinations, family).flatMap((address) => ports.map(({ from }) => `${address} . ${from}`)),
      );
      return endpoints.length === 0 ? [] : `${ip} daddr . ${protocol} dport ${renderSet(endpoints)} accept`;
    }),
  );
  return [...lookups, ...renderRules(section, other, 'accept')];
}

/** The chains that judge a packet by the rules. `cluster` sees every packet to a cluster port, `fresh` only the first. */
function renderRuleChains(section: FirewallSection): string[] {
  const ofKind = (...kinds: TrafficRule['kind'][]): TrafficRule[] =>
    section.rules.filter(({ kind }) => kinds.includes(kind));
  const forGuests = section.rules.filter(({ admitsGuests }) => admitsGuests === true);
  // A service for a range of ports must not expose the cluster ports in that range. One that names such a port may.
  const clusterPorts = new Set(section.rules.filter(isGuarded).flatMap(({ ports }) => ports.map(({ from }) => from)));
  const named = ofKind('service')
    .map((rule) => ({ ...rule, ports: rule.ports.filter(({ from, to }) => from === to && clusterPorts.has(from)) }))
    .filter(({ ports }) => ports.length > 0);
  const unlessMember = matchAddresses(listMembers(section), []).map((match) => `${match}return`);
  const unlessBlocked = ofKind('block').length === 0 ? [] : ['jump blocked'];
  return [
    renderChain('blocked', [...unlessMember, ...renderRules(section, ofKind('block'), 'counter drop')]),
    renderChain('guest', [...unlessMember, ...FAMILIES.map(({ ip }) => `update @guests_${ip} { ${ip} saddr }`)]),
    renderChain(
      'knock',
      section.knockTokens.map((token) => `@th,64,128 0x${token} goto guest`),
    ),
    renderChain('cluster', [
      ...renderRules(section, ofKind('allow'), 'accept'),
      ...unlessBlocked,
      ...renderRules(section, [...ofKind('cluster'), ...named], 'accept'),
      ...forGuests.flatMap((rule) =>
        FAMILIES.map(({ ip }) => `${ip} saddr @guests_${ip} tcp dport ${renderPorts([rule])} accept`),
      ),
      'counter drop',
    ]),
    renderChain('fresh', [
      ...forGuests.map((rule) => `udp dport ${renderPorts([rule])} jump knock`),
      ...renderRules(section, ofKind('allow'), 'accept'),
      ...unlessBlocked,
      ...renderServices(section, ofKind('service')),
      ...section.marks.map((mark) => `meta mark ${mark} accept`),
      'counter drop',
    ]),
  ];
}

/** Matches the TCP packets that no guarded rule applies to. There are none if such a rule covers every port. */
function matchUnguardedTcp(guarded: readonly TrafficRule[]): string[] {
  const rules = guarded.filter(({ protocol }) => protocol === 'tcp');
  if (rules.some(({ ports }) => ports.length === 0)) return [];
  return [rules.length === 0 ? '' : `tcp dport != ${renderPorts(rules)} `];
}

function renderInput(section: FirewallSection, sshPorts: readonly number[]): string {
  const guarded = section.rules.filter(isGuarded).map((rule) => ({ ...rule, sources: [] }));
  // Every balanced packet passes this chain. The two shortcuts give most of them the verdict that they would get below.
  const shortcut = (rest: string): string[] => matchUnguardedTcp(guarded).map((match) => `${match}${rest}`);
  return renderChain('input', [
    // The last rule drops, and not the policy, so that SSH stays open if someone flushes the chain.
    'type filter hook input priority filter + 5; policy accept',
    ...shortcut('tcp flags & (syn | ack) != syn accept'),
    'iif lo accept',
    `tcp dport ${renderSet(sshPorts)} accept`,
    'frag frag-off != 0 accept comment "the first IPv6 fragment decides"',
    ...shortcut('tcp flags & (syn | ack) == syn goto fresh'),
    'meta l4proto { 1, 2, 58 } accept comment "ICMP, IGMP and ICMPv6"',
    'udp sport 67 udp dport 68 accept comment "DHCP"',
    'ip6 daddr fe80::/10 udp dport 546 accept comment "DHCPv6"',
    ...FAMILIES.map(({ ip }) => `${ip} saddr . udp sport . udp dport @asked_${ip} accept`),
    ...renderRules(section, guarded, 'goto cluster'),
    'tcp flags & (syn | ack) != syn accept',
    'sctp vtag != 0 accept',
    'goto fresh',
  ]);
}

/** Remembers the node's own UDP requests, so that their replies are accepted. */
function renderOutput(section: FirewallSection): string[] {
  const served = section.rules.filter(({ kind, protocol }) => protocol === 'udp' && kind !== 'block');
  return [
    renderChain('remember', [
      // Clients must not be able to fill the sets: leave out the packets that IPVS forwards, and a server's replies.
      'fib saddr type != local return',
      'ip daddr 127.0.0.0/8 return',
      ...renderRules(section, served, 'return', OUTGOING),
      ...FAMILIES.map(({ ip }) => `update @asked_${ip} { ${ip} daddr . udp dport . udp sport }`),
    ]),
    // This runs after NAT (-100), whose new destination sends the reply, and before IPVS (-98), where the reply can come
    // from the virtual IP. A packet that IPVS has redirected passes the hook again, with its new destination.
    renderChain('output', ['type filter hook output priority -99; policy accept', 'meta l4proto udp goto remember']),
  ];
}

/**
 * Renders input for `nft -f` that replaces the rules atomically, and keeps the contents of the sets. No rule uses
 * connection tracking (docs/adr/0055).
 */
export function renderTable(section: FirewallSection, sshPorts: readonly number[]): string {
  const sets = FAMILIES.flatMap(({ family, ip }) => [
    `  set guests_${ip} { type ${family}_addr; flags dynamic, timeout; timeout 5m; size 4096; }\n`,
    `  set asked_${ip} { type ${family}_addr . inet_service . inet_service; flags dynamic, timeout; timeout 1m; size 262144; }\n`,
  ]);
  const parts = [...sets, ...renderRuleChains(section), renderInput(section, sshPorts), ...renderOutput(section)];
  // Flushing keeps the chains, and even an empty one costs every packet time.
  const removals = FORMER_CHAINS.map((name) => `add chain ${TABLE} ${name}\ndelete chain ${TABLE} ${name}\n`);
  return `add table ${TABLE}\nflush table ${TABLE}\n${removals.join('')}table ${TABLE} {\n${parts.join('')}}\n`;
}

/** Adding an element again does not restart its timeout, so it is deleted in between. */
export function renderAdmission(addresses: readonly string[]): string {
  const elements = addresses.map(
    (one) => `element ${TABLE} guests_${familyOf(one) === 'ipv4' ? 'ip' : 'ip6'} { ${one} }`,
  );
  return elements.map((element) => `add ${element}\ndelete ${element}\nadd ${element}\n`).join('');
}
