import type { WriterRole } from '#libs/contracts';
import { isInNetwork } from '#libs/domain';
import type { NetworkPort } from '#libs/host';
import { type RoleAddress, type RoleDriver, Stopwatch, type Term } from '#libs/redundancy';
import type { OwnAddress } from '../../machine/machine-facts.js';
import type { Clock } from '../../shared/clock.js';
import { Mutex } from '../../shared/mutex.js';
import type { Heartbeat } from '../heartbeats/heartbeats.js';

export interface SegmentChecksOptions {
  readonly network: Pick<NetworkPort, 'probeNeighbour' | 'routeTo'>;
  /** The addresses of devices that have a carrier, excluding the addresses of roles. */
  readonly baseAddresses: () => readonly OwnAddress[];
  readonly heartbeats: () => readonly Heartbeat[];
  /** Whether a node answers at none of these addresses. Settles within a fraction of a second. */
  readonly isSilent: (addresses: readonly string[]) => Promise<boolean>;
  readonly machineId: () => string | undefined;
  /** The nodes that have reported to the arbiter that they have no link in the role's network. */
  readonly nodesWithoutLink: (role: WriterRole) => readonly string[];
  /** Whether the address, in canonical form, is on a device that has a link. */
  readonly isAssigned: (address: string) => boolean;
  /** Puts back the addresses of roles that another program has removed. */
  readonly repairAddresses: () => Promise<void>;
  readonly clock: Pick<Clock, 'monotonicMs'>;
}

/** The network of one of this node's devices, with the pings of the other nodes in it. */
interface Segment {
  readonly own: OwnAddress;
  readonly pings: readonly Heartbeat[];
}

/** Documentation addresses (RFC 5737, RFC 3849), used only to find the default gateway. No packet is sent to them. */
const ELSEWHERE = { ipv4: '192.0.2.1', ipv6: '2001:db8::1' };

/** The time for two lost pings and an unanswered neighbour probe. */
const DEAFNESS_LAG_MS = 3000;
/** A holder with a dead port offers its role after one lease. After this many leases, no node is going to accept it. */
const LEAVING_LEASES = 3;

/** Checks what a lease cannot show: that a role's clients would reach this node, and no other host. */
export class SegmentChecks {
  private readonly lagsMs = new Map<string, number>();
  private readonly heldRoles = new Map<string, WriterRole>();
  private readonly guardedTerms = new WeakMap<Term, Term>();
  private readonly unlinkedRoleIds = new Set<string>();

  constructor(private readonly options: SegmentChecksOptions) {}

  /** How long it took to notice that the role's port is dead; null if the port worked at the last check. */
  deadPortLagMs({ id }: WriterRole): number | null {
    return this.lagsMs.get(id) ?? null;
  }

  /** Wraps a driver so that it also reports problems of the network segment. */
  around(driver: RoleDriver): RoleDriver {
    const prepareHandover = driver.prepareHandover?.bind(driver);
    return {
      standBy: async (role, view) => {
        this.recordLink(role);
        return (
          (await driver.standBy(role, view)) ??
          (await this.deadPort(role)) ??
          (view.isKnown && view.epoch === 0 ? this.foreignHolder(role) : null)
        );
      },
      serve: async (role, term) => {
        this.recordLink(role);
        const trouble = await driver.serve(role, this.guardRecord(role, term));
        return (await this.deadPort(role)) ?? trouble ?? this.missingAddress(role);
      },
      activate: (role, term) => driver.activate(role, this.guardRecord(role, term)),
      prepareHandover: prepareHandover && ((role, term) => prepareHandover(role, this.guardRecord(role, term))),
      describeBacklog: driver.describeBacklog?.bind(driver),
      findClientWait: driver.findClientWait?.bind(driver),
      // A node whose agent has stopped still replicates.
      dropStandby: async (role, standby) => {
        if (driver.dropStandby !== undefined && (await this.options.isSilent(standby.addresses)))
          await driver.dropStandby(role, standby);
      },
      deactivate: (role) => driver.deactivate(role),
      forget: (role) => driver.forget(role),
    };
  }

  /** Whether this node had no link in the role's network at the last check. */
  hasNoLink({ id }: WriterRole): boolean {
    return this.unlinkedRoleIds.has(id);
  }

  /** Runs before the driver's check, which may itself fail or hang because of the missing link. */
  private recordLink({ id, addresses }: WriterRole): void {
    const base = this.options.baseAddresses();
    if (addresses.every(({ address, uplinkIp }) => nextTo(uplinkIp ?? address, base) !== undefined))
      this.unlinkedRoleIds.delete(id);
    else this.unlinkedRoleIds.add(id);
  }

  /** A removed address is only a fault if it cannot be put back, because clients do not notice so short a gap. */
  private async missingAddress({ addresses }: WriterRole): Promise<string | null> {
    const { isAssigned, repairAddresses } = this.options;
    const isMissing = ({ address }: RoleAddress): boolean => !isAssigned(address);
    // The error is ignored here, because the agent's regular check of the node repeats the repair and logs its error.
    if (addresses.some(isMissing)) await repairAddresses().catch(() => undefined);
    const missing = addresses.find(isMissing);
    if (missing === undefined) return null;
    return `The address ${missing.address} is not on an interface with a link. See the agent's log for the cause.`;
  }

  /**
   * A holder whose own port is dead may still reach the arbiter through a second network. It would then remove its
   * silent standby from the record, although that standby has to take over. So the term refuses to write the record.
   */
  private guardRecord(role: WriterRole, term: Term): Term {
    this.heldRoles.set(role.id, role);
    // Drivers compare terms with ===, so a term must always get the same wrapper.
    return this.guardedTerms.getOrInsertComputed(term, () => {
      const writes = new Mutex();
      const portWatch = new Stopwatch(this.options.clock);
      const writeRecord = (record: string): Promise<void> =>
        writes.run(async () => {
          const held = this.heldRoles.get(role.id) ?? role;
          const fault = await this.deadPort(held, (segment) => this.isCutOff(segment));
          const unchangedMs = portWatch.msAt(fault !== null);
          if (fault !== null && unchangedMs < LEAVING_LEASES * held.leaseSeconds * 1000) throw new Error(fault);
          await term.writeRecord(record);
        });
      return { ...term, writeRecord };
    });
  }

  private async deadPort(
    role: WriterRole,
    isDead = (segment: Segment) => this.isDeaf(segment),
  ): Promise<string | null> {
    const base = this.options.baseAddresses();
    const ports = new Map<string, OwnAddress>();
    for (const address of role.addresses.map((one) => one.uplinkIp ?? one.address)) {
      const own = nextTo(address, base);
      if (own === undefined) {
        this.lagsMs.set(role.id, 0);
        return `No interface with a link is in the network of ${address}. Check the cable and the addresses.`;
      }
      if (!ports.has(own.device)) ports.set(own.device, own);
    }
    // The silence of a node that has no link itself says nothing about this node's port.
    const unlinkedIds = this.options.nodesWithoutLink(role);
    const pings = this.options
      .heartbeats()
      .filter(({ kind, machineId }) => kind === 'icmp' && !unlinkedIds.includes(machineId));
    for (const own of ports.values()) {
      const { here = [], elsewhere = [] } = Object.groupBy(pings, ({ address }) =>
        nextTo(address, base)?.device === own.device ? 'here' : 'elsewhere',
      );
      const aliveIds = new Set(elsewhere.flatMap(({ machineId, isHeard }) => (isHeard ? machineId : [])));
      // Missing replies alone prove nothing: all other nodes may be dead, and then this node is needed most.
      if (!here.some(({ machineId }) => aliveIds.has(machineId))) continue;
      if (await isDead({ own, pings: here })) {
        this.lagsMs.set(role.id, DEAFNESS_LAG_MS);
        return `Nothing answers on ${own.device}, although nodes on that network answer by another path. Check the cable and the switch port.`;
      }
    }
    this.lagsMs.delete(role.id);
    return null;
  }

  /** Whether this node receives nothing on a device. Lost pings are confirmed with ARP, because a firewall may drop pings. */
  private async isDeaf(segment: Segment): Promise<boolean> {
    if (segment.pings.some(({ isHeard }) => isHeard)) return false;
    return this.areSilent(await this.listNeighbours(segment), segment.own);
  }

  /**
   * Like `isDeaf`, but it ignores the last pings, because DRBD or MariaDB can notice a dead port before a ping does.
   * It is false if the standby is the only other host in the network: neither node then knows whose port is dead.
   */
  private async isCutOff(segment: Segment): Promise<boolean> {
    const neighbours = await this.listNeighbours(segment);
    return neighbours.length > 1 && this.areSilent(neighbours, segment.own);
  }

  private async listNeighbours({ own, pings }: Segment): Promise<string[]> {
    const route = await this.options.network.routeTo(own.address.includes(':') ? ELSEWHERE.ipv6 : ELSEWHERE.ipv4);
    const gateway = (route?.device === own.device ? route.via : null) ?? [];
    return [pings.map(({ address }) => address), gateway].flat();
  }

  /**
   * Whether none of the addresses answers ARP or neighbour discovery on the device. It returns false at the first answer,
   * because a store's or a database's writes can be waiting for the result.
   */
  private areSilent(addresses: readonly string[], { device }: OwnAddress): Promise<boolean> {
    return new Promise((resolve, reject) => {
      const probes = addresses.map(async (address) => {
        if ((await this.options.network.probeNeighbour(address, device)) !== null) resolve(false);
      });
      Promise.all(probes).then(() => resolve(true), reject);
    });
  }

  /**
   * Detects an address conflict before a role's first start. Only the regular probes, because two nodes that probe at
   * the same time would mistake each other for holders.
   */
  private async foreignHolder(role: WriterRole): Promise<string | null> {
    const { network, baseAddresses, machineId } = this.options;
    if (role.candidates[0]?.machineId !== machineId()) return null;
    const base = baseAddresses();
    const troubles = await Promise.all(
      role.addresses.map(async ({ address, uplinkIp }) => {
        // A provider's router may answer for every address that it routes.
        if (uplinkIp !== undefined) return null;
        const device = nextTo(address, base)?.device;
        const mac = device === undefined ? null : await network.probeNeighbour(address, device);
        return mac === null
          ? null
          : `Another host (${mac}) already uses ${address}. Remove the address from that host.`;
      }),
    );
    return troubles.find((trouble) => trouble !== null) ?? null;
  }
}

const nextTo = (address: string, base: readonly OwnAddress[]): OwnAddress | undefined =>
  base.find((own) => isInNetwork(address, own.address, own.prefixLength));
