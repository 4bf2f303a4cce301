import { firewallNetwork, PORTLESS_PROTOCOLS, type TrafficRule } from '#libs/contracts';
import { type AddressFamily, familyOf, hostPrefixLength, isInNetwork, splitPrefix } from '#libs/domain';

type Range = TrafficRule['ports'][number];

/** New connections that a firewall should accept. A missing address stands for all addresses of the family. */
export interface Flow {
  readonly family: AddressFamily;
  readonly protocol: TrafficRule['protocol'];
  readonly ports: Range | undefined;
  readonly source: string | undefined;
  readonly destination: string | undefined;
  readonly device: string;
  /** The host whose packets are meant, even if the rule should name no source. It decides the zone. */
  readonly sender: string | undefined;
}

/** A rule of another firewall. A missing field matches everything. */
export interface ForeignRule {
  readonly accepts: boolean;
  readonly family?: string | undefined;
  /** A name or a number. */
  readonly protocol?: string | undefined;
  /** Such as `80,443,50000-50999`. A range may also have a colon. */
  readonly ports?: string | undefined;
  readonly source?: string | undefined;
  readonly destination?: string | undefined;
  readonly device?: string | undefined;
}

/** An active firewall that Directorate does not manage. */
export interface ForeignFirewall {
  readonly name: string;
  accepts(flow: Flow): boolean;
  /** Returns the shell commands that make it accept these flows. */
  listCommands(flows: readonly Flow[]): string[];
}

export const formatRange = ({ from, to }: Range, separator: string): string =>
  from === to ? `${from}` : `${from}${separator}${to}`;

const NUMBERS: Readonly<Record<string, number>> = {
  tcp: 6,
  udp: 17,
  sctp: 132,
  ipencap: 4,
  ipv4: 4,
  ...PORTLESS_PROTOCOLS,
};
export const toProtocolNumber = (protocol: string): number => NUMBERS[protocol] ?? Number(protocol);

/** False if `outer` is not an address or a network, such as the name of an ipset. */
export function containsNetwork(outer: string | undefined, inner: string | undefined, family: AddressFamily): boolean {
  if (outer === undefined) return true;
  if (!firewallNetwork.safeParse(outer).success || familyOf(outer) !== family) return false;
  const { address, prefixLength = hostPrefixLength(family) } = splitPrefix(outer);
  if (inner === undefined) return prefixLength === 0;
  const part = splitPrefix(inner);
  return (part.prefixLength ?? Infinity) >= prefixLength && isInNetwork(part.address, address, prefixLength);
}

export const matchesDevice = (pattern: string, device: string): boolean =>
  /[+*]$/.test(pattern) ? device.startsWith(pattern.slice(0, -1)) : pattern === device;

function containsPorts(text: string, wanted: Range | undefined): boolean {
  return text.split(',').some((range) => {
    const [from = 0, to = from] = range.split(/[:-]/).map(Number);
    return wanted !== undefined && from <= wanted.from && wanted.to <= to;
  });
}

/** Returns the first rule that matches the whole flow. */
export const findRule = (rules: readonly ForeignRule[], flow: Flow): ForeignRule | undefined =>
  rules.find(
    ({ family = flow.family, protocol = flow.protocol, device = flow.device, ports, source, destination }) =>
      family === flow.family &&
      toProtocolNumber(protocol) === toProtocolNumber(flow.protocol) &&
      matchesDevice(device, flow.device) &&
      (ports === undefined || containsPorts(ports, flow.ports)) &&
      containsNetwork(source, flow.sender, flow.family) &&
      containsNetwork(destination, flow.destination, flow.family),
  );
