const TABLE = 'netdev directorate_gate';
/** The kernel counts in ticks of up to 10 ms, and an element with a timeout of no tick stays for ever. */
const SHORTEST_MS = 20;

const INGRESS = ['ip daddr @guarded4 ip daddr != @open4 drop', 'ip6 daddr @guarded6 ip6 daddr != @open6 drop'];
/** A neighbour advertisement has the address that it is about as its source. */
const EGRESS = [
  'arp saddr ip @guarded4 arp saddr ip != @open4 drop',
  'ip saddr @guarded4 ip saddr != @open4 drop',
  'ip6 saddr @guarded6 ip6 saddr != @open6 drop',
];

const versionOf = (address: string): number => (address.includes(':') ? 6 : 4);

export const LIST_TABLE = [`list table ${TABLE}`];
export const REMOVE_TABLE = [`add table ${TABLE}`, `delete table ${TABLE}`];

/** The table anew, with every gate shut. Linux answers for an address on any device, so all of them need the rules. */
export function tableLines(addresses: readonly string[], devices: readonly string[]): string[] {
  const chain = (name: string, hook: string, device: string, rules: readonly string[]): string[] => [
    `add chain ${TABLE} ${name} { type filter hook ${hook} device "${device}" priority 0; policy accept; }`,
    ...rules.map((rule) => `add rule ${TABLE} ${name} ${rule}`),
  ];
  return [
    ...REMOVE_TABLE,
    `add table ${TABLE}`,
    ...[4, 6].flatMap((version) => [
      `add set ${TABLE} guarded${version} { type ipv${version}_addr; }`,
      `add set ${TABLE} open${version} { type ipv${version}_addr; flags timeout; }`,
    ]),
    ...addresses.map((address) => `add element ${TABLE} guarded${versionOf(address)} { ${address} }`),
    ...devices.flatMap((device, index) => [
      ...chain(`in${index}`, 'ingress', device, INGRESS),
      ...chain(`out${index}`, 'egress', device, EGRESS),
    ]),
  ];
}

/** Deleting an element that is not there is an error, so it is added first. */
export const shutLines = (address: string): string[] =>
  ['add', 'delete'].map((verb) => `${verb} element ${TABLE} open${versionOf(address)} { ${address} }`);

/** For a gate that is shut: adding an element that is there does not prolong it. */
export const openLines = (address: string, forMs: number): string[] =>
  forMs >= SHORTEST_MS
    ? [`add element ${TABLE} open${versionOf(address)} { ${address} timeout ${Math.floor(forMs)}ms }`]
    : [];
