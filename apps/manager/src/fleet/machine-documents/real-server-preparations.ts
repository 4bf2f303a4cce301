import { isIPv6 } from 'node:net';
import type { RealServerPreparation } from '#libs/contracts';
import { canonicalAddress, type ForwardingMethod, isInNetwork, type Tunnel, virtualAddressesOf } from '#libs/domain';
import { familyOfKey } from '#libs/ipvs';
import { activeDirectorOfService, directorIpFor, directorsForAddress, directorsOf } from './active-director.js';
import type { ClusterView, ViewedMachine, ViewedVirtualService } from './cluster-view.js';
import { findProvider } from './routed-addresses.js';

const RULES_MAX = 16;

/** An address and port on a cluster node to which a service forwards packets. */
export interface Target {
  readonly machine: ViewedMachine;
  readonly address: string;
  readonly port: number;
  readonly method: ForwardingMethod;
  readonly tunnel: Tunnel | null;
}

/** Returns the virtual IPs of a service. A firewall mark may match any virtual IP of its address family. */
export function virtualIpsOf(service: ViewedVirtualService, view: ClusterView): readonly string[] {
  const named = virtualAddressesOf(service);
  if (named.length > 0) return named;
  const ofFamily = view.virtualIps.filter(({ address }) => isIPv6(address) === (familyOfKey(service.key) === 'ipv6'));
  return ofFamily.map(({ address }) => address);
}

type AnsweringPort = Pick<Extract<RealServerPreparation, { method: 'masquerading' }>, 'port' | 'protocol'>;

/**
 * Returns the ports from which a server replies. If there are many ports, the result is port 0, which stands for all of
 * the server's traffic and avoids a separate routing rule for each port.
 */
function answeringPorts({ key, packets }: ViewedVirtualService, port: number): AnsweringPort[] {
  const isFew = packets?.ports.every(({ from, to }) => from === to) === true && packets.ports.length <= RULES_MAX;
  if (isFew && port === 0) return packets.ports.map(({ protocol, from }) => ({ protocol, port: from }));
  return [{ port, protocol: key.kind === 'address' ? key.protocol : null }];
}

/** Returns the fields that describe a tunnel's encapsulation. The type ipip is the default and needs no fields. */
function encapsulationOf(tunnel: Tunnel | null): { encapsulation?: Tunnel['type']; port?: number } {
  if (tunnel === null || tunnel.type === 'ipip') return {};
  return { encapsulation: tunnel.type, ...(tunnel.type === 'gue' ? { port: tunnel.port } : {}) };
}

/** Computes the preparations for one view: the network setup that each node needs to act as a real server. */
export class Preparations {
  private readonly machines: ReadonlyMap<string, ViewedMachine>;
  private readonly byAddress: ReadonlyMap<string, ViewedMachine>;
  private readonly activeDirectors = new Map<string, ViewedMachine | null>();
  /** Virtual IPs that may fail over to another director at any time. */
  private readonly shared: ReadonlySet<string>;

  constructor(private readonly view: ClusterView) {
    this.shared = view.floatingAddresses ?? new Set();
    this.machines = new Map(view.machines.map((machine) => [machine.id, machine]));
    const placed = view.machines.flatMap((machine) =>
      machine.addresses.map(({ address }) => [address, machine] as const),
    );
    this.byAddress = new Map(placed.reverse());
  }

  /** Returns null if the server is not a cluster node. */
  ofServer(server: ViewedVirtualService['realServers'][number]): Target | null {
    const machine = this.machines.get(server.nodeId ?? '');
    const { address, port, config } = server;
    return machine === undefined
      ? null
      : { machine, address, port, method: config.forwardingMethod, tunnel: config.tunnel };
  }

  ofSorryServer(server: ViewedVirtualService['pool']['sorryServers'][number]): Target | null {
    const machine = this.byAddress.get(server.address);
    const { address, port, forwardingMethod: method } = server;
    return machine === undefined ? null : { machine, address, port, method, tunnel: null };
  }

  /** Lists the real servers and sorry servers of a service that are cluster nodes. */
  listTargets({ realServers, pool }: ViewedVirtualService): Target[] {
    return [
      ...realServers.flatMap((server) => this.ofServer(server) ?? []),
      ...pool.sorryServers.flatMap((server) => this.ofSorryServer(server) ?? []),
    ];
  }

  /**
   * Returns the network setup that a node needs as a real server of one service. The active director needs no such
   * setup, because IPVS delivers packets for a local address directly, whatever the forwarding method (see ipvsadm(8)).
   * The director still gets the setup if the service can fail over to another director.
   */
  for(service: ViewedVirtualService, { machine, address, port, method, tunnel }: Target): RealServerPreparation[] {
    const director = this.activeDirectorOf(service);
    if (director === null) return [];
    const isItself = director.id === machine.id;
    if (isItself && (method === 'masquerading' || !this.isShared(service))) return [];
    const { view } = this;
    const isAtNodeAddress =
      view.nodeAddresses?.some((one) => virtualAddressesOf(service).includes(one.address)) === true;
    // An undo can bring such a server back. Its node must never get the address of another node.
    if (isAtNodeAddress && method !== 'masquerading') return [];
    if (method === 'direct-routing') return virtualIpsOf(service, view).map((virtualIp) => ({ method, virtualIp }));
    if (method === 'tunneling') {
      return virtualIpsOf(service, view).map((virtualIp) => ({ method, virtualIp, ...encapsulationOf(tunnel) }));
    }
    const directorIp =
      this.movingNextHop(service, machine, address) ?? directorIpFor(address, director, view.virtualIps);
    const checkedBy = isAtNodeAddress ? this.listCheckers(address, [director, machine]) : [];
    return directorIp === null
      ? []
      : answeringPorts(service, port).map((answering) => ({
          method,
          address,
          ...answering,
          directorIp,
          ...(checkedBy.length > 0 && { checkedBy }),
        }));
  }

  /**
   * Returns the network setups that each node needs as a real server, by node ID and without duplicates. Sorry servers
   * are included, because they must be ready before they are needed.
   */
  ofServers(services: readonly ViewedVirtualService[]): Map<string, PreparationSet> {
    const all = new Map(this.view.machines.map(({ id }) => [id, new PreparationSet()]));
    for (const service of services) {
      const managers = service.realServers.flatMap((server) => this.ofManagers(server));
      for (const target of [...this.listTargets(service), ...managers])
        all.get(target.machine.id)?.add(...this.for(service, target));
    }
    return all;
  }

  /** Returns all network setups that each node needs, by node ID. */
  byMachine(services: readonly ViewedVirtualService[]): Map<string, PreparationSet> {
    const all = this.ofServers(services);
    // A provider keeps routing to the former holder for a while, which can forward only packets to a local address.
    for (const virtualIp of this.shared) {
      if (findProvider(virtualIp, this.view) === undefined) continue;
      for (const { id } of directorsForAddress(virtualIp, this.view))
        all.get(id)?.add({ method: 'direct-routing', virtualIp });
    }
    return all;
  }

  /** A real server at the address of a manager pair can be on either of its nodes. */
  private ofManagers(server: ViewedVirtualService['realServers'][number]): Target[] {
    const { quorumIp, quorumCarrierIds = [], machines, sections } = this.view;
    if (server.address !== quorumIp?.address || server.config.forwardingMethod !== 'direct-routing') return [];
    return machines
      .filter(({ id }) => quorumCarrierIds.includes(id) || sections?.get(id)?.['managerPair'] !== undefined)
      .flatMap(({ id }) => this.ofServer({ ...server, nodeId: id }) ?? []);
  }

  /** Lists the addresses from which further directors check a real server, for any of their services. */
  private listCheckers(server: string, except: readonly ViewedMachine[]): string[] {
    const { view } = this;
    const services = view.virtualServices.filter(({ realServers }) =>
      realServers.some(({ address }) => address === server),
    );
    return [...new Set(services.flatMap((service) => directorsOf(service, view)))]
      .filter((director) => !except.includes(director))
      .flatMap((director) => directorIpFor(server, director, view.virtualIps) ?? []);
  }

  private isShared(service: ViewedVirtualService): boolean {
    return virtualAddressesOf(service).some((address) => this.shared.has(canonicalAddress(address)));
  }

  /**
   * Picks a shared virtual IP as the next hop for a server's replies, so that the replies reach whichever director
   * holds that address. Returns null if the server's subnet has no shared virtual IP, or if the server has that address
   * itself.
   */
  private movingNextHop(service: ViewedVirtualService, machine: ViewedMachine, server: string): string | null {
    if (machine.roles.includes('director')) return null;
    const isNear = (virtualIp: string): boolean =>
      machine.addresses.some(
        ({ address, prefixLength }) =>
          isInNetwork(server, address, prefixLength) && isInNetwork(virtualIp, address, prefixLength),
      );
    const isOwn = (virtualIp: string): boolean =>
      this.view.virtualServices.some(
        (one) =>
          virtualIpsOf(one, this.view).includes(virtualIp) &&
          one.realServers.some(
            ({ nodeId, config }) => nodeId === machine.id && config.forwardingMethod !== 'masquerading',
          ),
      );
    const fitting = virtualAddressesOf(service).find(
      (address) => this.shared.has(canonicalAddress(address)) && isNear(address) && !isOwn(address),
    );
    return fitting ?? null;
  }

  activeDirectorOf(service: ViewedVirtualService): ViewedMachine | null {
    const known = this.activeDirectors.get(service.id);
    if (known !== undefined) return known;
    const activeDirector = activeDirectorOfService(service, this.view);
    this.activeDirectors.set(service.id, activeDirector);
    return activeDirector;
  }
}

/** The network setups that one node needs as a real server, without duplicates. */
export class PreparationSet {
  private readonly known = new Map<string, RealServerPreparation>();

  constructor(preparations: readonly RealServerPreparation[] = []) {
    this.add(...preparations);
  }

  add(...preparations: readonly RealServerPreparation[]): void {
    for (const preparation of preparations) this.known.set(nameOf(preparation), preparation);
  }

  has(preparation: RealServerPreparation): boolean {
    return this.known.has(nameOf(preparation));
  }

  /** Returns the network setups in a stable order. */
  list(): RealServerPreparation[] {
    return [...this.known.keys()].sort().flatMap((name) => this.known.get(name) ?? []);
  }
}

const FIELDS = ['method', 'virtualIp', 'encapsulation', 'address', 'port', 'protocol', 'directorIp'];

/**
 * Returns a key that identifies a preparation (a real server's network setup). The fields are listed in a fixed order,
 * because PostgreSQL's jsonb reorders them.
 */
export const nameOf = (preparation: RealServerPreparation): string => JSON.stringify(preparation, FIELDS);
