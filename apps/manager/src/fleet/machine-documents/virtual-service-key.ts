import {
  parsePorts,
  type AddressFamily,
  type NamedService,
  type PortRange,
  type Protocol,
  type ServicePackets,
  type VirtualServiceKey,
} from '#libs/domain';

/** The columns that identify a virtual service in the kernel. */
export interface KeyColumns {
  readonly kind: 'address' | 'firewall-mark' | 'ports';
  readonly family: AddressFamily;
  readonly protocol: Protocol | null;
  readonly address: string | null;
  readonly port: number | null;
  readonly firewallMark: string | null;
}

/** Adds the virtual IPs and ports of a service of the kind `ports`. */
export interface NameColumns extends KeyColumns {
  readonly addresses: readonly string[] | null;
  readonly ports: readonly string[] | null;
}

interface Packets extends ServicePackets {
  readonly addresses: string[];
  readonly ports: PortRange[];
}

/** Builds the kernel's key for a service from its columns. */
export function keyOf(row: KeyColumns): VirtualServiceKey {
  if (row.kind !== 'address') {
    return { kind: 'firewall-mark', family: row.family, mark: Number(row.firewallMark) };
  }
  const { protocol, address, port } = row;
  if (protocol === null || address === null || port === null)
    throw new Error('A service of the kind address needs a protocol, an address and a port');
  return { kind: row.kind, protocol, address, port };
}

/** The packets that directors mark for a service of the kind `ports`. */
export function packetsOf({ addresses, ports }: Pick<NameColumns, 'addresses' | 'ports'>): Packets | undefined {
  if (addresses === null || ports === null) return undefined;
  return { addresses: [...addresses], ports: ports.flatMap((text) => parsePorts(text) ?? []) };
}

/** Returns the key and the marked packets, which together identify a service in rules and configuration documents. */
export function namedService(row: NameColumns): NamedService & { readonly packets?: Packets } {
  const packets = packetsOf(row);
  return { key: keyOf(row), ...(packets === undefined ? {} : { packets }) };
}

/** Whether the virtual service handles this port. */
export function balances(service: NameColumns, port: number, wanted: 'tcp' | 'udp' = 'tcp'): boolean {
  const packets = packetsOf(service);
  if (packets !== undefined)
    return packets.ports.some(({ protocol, from, to }) => protocol === wanted && from <= port && port <= to);
  const key = keyOf(service);
  return key.kind === 'address' && key.protocol === wanted && (key.port === port || key.port === 0);
}
