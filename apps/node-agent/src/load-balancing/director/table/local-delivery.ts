import type { DirectorVirtualService, MachineState } from '#libs/contracts';
import { canonicalAddress, virtualAddressesOf } from '#libs/domain';
import { isTunnelDevice, type PacketMark } from '#libs/net';
import type { OwnAddress } from '../../../machine/machine-facts.js';
import type { Clock } from '../../../shared/clock.js';
import type { PathMarks } from '../health/path-marks.js';
import { checkableServers, pathName, type ProbedServer } from '../health/path-probes.js';
import { rangeOfKey, uncoveredParts } from './port-ranges.js';

/** After an upgrade, the other directors get this long to apply their loop guards. */
const OVERLAP_MS = 60_000;

export interface LocalDeliveryOptions {
  readonly document: () => MachineState | null;
  readonly ownAddresses: () => readonly OwnAddress[];
  readonly marks: Pick<PathMarks, 'markOf'>;
  readonly clock: Clock;
}

/**
 * Stands in for the loop guard while the manager or a director is older than 0.4. A director that does not hold a
 * virtual IP gives its packets the firewall mark of an internal service whose only server is this node. That does not
 * help while two directors hold the address, or if a synced connection entry names another server.
 */
export class LocalDelivery {
  private neededAtMs = -Infinity;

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
    const [isGuarded, nowMs] = [document.servingDirectors !== undefined, this.options.clock.monotonicMs()];
    if (isGuarded && nowMs - this.neededAtMs > OVERLAP_MS) return servers;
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
    if (!isGuarded && servers.size > 0) this.neededAtMs = nowMs;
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
        marks = [...marks, ...uncoveredParts({ ...rangeOfKey(key), mark }, marks)];
      }
    }
    return marks;
  }
}

const rankOf = ({ key }: DirectorVirtualService): number => (key.kind === 'address' && key.port === 0 ? 1 : 0);
