import type { DirectorVirtualService, MachineState } from '#libs/contracts';
import { canonicalAddress, virtualAddressesOf } from '#libs/domain';
import { isTunnelDevice, type PacketMark } from '#libs/net';
import type { OwnAddress } from '../../../machine/machine-facts.js';
import type { PathMarks } from '../health/path-marks.js';
import { checkableServers, pathName, type ProbedServer } from '../health/path-probes.js';

const LAST_PORT = 65_535;

export interface LocalDeliveryOptions {
  readonly document: () => MachineState | null;
  readonly ownAddresses: () => readonly OwnAddress[];
  readonly marks: Pick<PathMarks, 'markOf'>;
}

/**
 * Stops packets from looping between two directors that are also real servers. A director that does not hold a virtual
 * IP gets its packets only as a real server, and IPVS would balance them again, possibly back to the sender. So those
 * packets get the firewall mark of an internal service whose only server is this node. IPVS looks up a mark before an
 * address (ip_vs_service_find).
 *
 * The sysctl `backup_only` is no alternative. It turns IPVS off for all virtual IPs and for known connections whenever
 * a backup sync daemon runs, which it does on every director.
 */
export class LocalDelivery {
  constructor(private readonly options: LocalDeliveryOptions) {}

  /**
   * Maps the id of each service that another director may send to this node to this node's server in it. The result does not
   * change with a failover, so connections keep their internal service.
   */
  ownServers(): ReadonlyMap<string, ProbedServer> {
    const document = this.options.document();
    const servers = new Map<string, ProbedServer>();
    const services = document?.director?.virtualServices ?? [];
    if (document === null || services.length === 0) return servers;
    const served = new Set(
      document.realServer.flatMap((one) => ('virtualIp' in one ? canonicalAddress(one.virtualIp) : [])),
    );
    for (const { address } of document.addresses) served.delete(canonicalAddress(address));
    if (served.size === 0) return servers;
    const local = new Set(this.options.ownAddresses().map(({ address }) => canonicalAddress(address)));
    for (const service of services) {
      if (!virtualAddressesOf(service).some((address) => served.has(canonicalAddress(address)))) continue;
      const own = checkableServers(service).find(
        ({ address, config }) => config.forwardingMethod !== 'masquerading' && local.has(canonicalAddress(address)),
      );
      if (own !== undefined) servers.set(service.id, own);
    }
    return servers;
  }

  /** Returns the usual marks, changed so that packets to virtual IPs that another director holds stay on this node. */
  applyTo(usual: readonly PacketMark[]): readonly PacketMark[] {
    const servers = this.ownServers();
    if (servers.size === 0) return usual;
    const onWire = this.options.ownAddresses().filter(({ device }) => device !== 'lo' && !isTunnelDevice(device));
    const held = new Set(onWire.map(({ address }) => canonicalAddress(address)));
    const services = this.options.document()?.director?.virtualServices ?? [];
    let marks = usual;
    // As in IPVS, a service for all ports gets only what no other service has.
    for (const service of services.toSorted((one, other) => rankOf(one) - rankOf(other))) {
      const { key } = service;
      const server = servers.get(service.id);
      const mark = server === undefined ? undefined : this.options.marks.markOf(pathName(service.id, server.id));
      if (mark === undefined) continue;
      if (key.kind === 'firewall-mark') {
        const own = new Set(
          virtualAddressesOf(service)
            .map(canonicalAddress)
            .filter((one) => !held.has(one)),
        );
        marks = marks.map((one) =>
          one.mark === key.mark && own.has(canonicalAddress(one.address)) ? { ...one, mark } : one,
        );
      } else if (!held.has(canonicalAddress(key.address))) {
        const { protocol, address, port } = key;
        const range = { address, protocol, mark, from: port === 0 ? 1 : port, to: port === 0 ? LAST_PORT : port };
        marks = [...marks, ...unmarkedParts(range, marks)];
      }
    }
    return marks;
  }
}

const rankOf = ({ key }: DirectorVirtualService): number => (key.kind === 'address' && key.port === 0 ? 1 : 0);

/** Returns the parts of a range that have no mark yet, because nftables refuses overlapping ranges. */
function unmarkedParts(range: PacketMark, marks: readonly PacketMark[]): PacketMark[] {
  const taken = marks
    .filter(({ protocol, from, to }) => protocol === range.protocol && from <= range.to && to >= range.from)
    .filter(({ address }) => canonicalAddress(address) === canonicalAddress(range.address))
    .sort((one, other) => one.from - other.from);
  const parts: PacketMark[] = [];
  let from = range.from;
  for (const one of taken) {
    if (one.from > from) parts.push({ ...range, from, to: one.from - 1 });
    from = one.to + 1;
  }
  return from <= range.to ? [...parts, { ...range, from }] : parts;
}
