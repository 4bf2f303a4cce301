import type { DirectorRealServer, DirectorVirtualService, RealServerPreparation, SorryServer } from '#libs/contracts';
import { isDeepStrictEqual } from 'node:util';
import { formatEndpoint } from '#libs/ipvs';
import type { ViewedVirtualService } from '../cluster-view.js';
import type { Preparations, Target } from '../real-server-preparations.js';
import type { Readiness } from './readiness.js';

type Awaited = NonNullable<DirectorVirtualService['awaited']>[number];

/** A server as directors should have it now (null to omit it), and the node that it is waiting for, if any. */
interface Served<S> {
  readonly server: S | null;
  readonly awaited: Awaited | null;
}

const takesVisitors = ({ adminState, config }: DirectorRealServer): boolean =>
  adminState === 'enabled' && config.weight > 0;

/** The fields that define how a director reaches a server. */
const wayOf = ({ nodeId, address, port, config }: DirectorRealServer): object => ({
  nodeId,
  address,
  port,
  forwardingMethod: config.forwardingMethod,
  tunnel: config.tunnel,
});

function byWayOf(server: DirectorRealServer, former: DirectorRealServer): DirectorRealServer {
  const { nodeId, address, port, config } = former;
  const { forwardingMethod, tunnel } = config;
  return { ...server, nodeId, address, port, config: { ...server.config, forwardingMethod, tunnel } };
}

/**
 * Decides what the directors may serve while some nodes are not ready. A node gets no traffic until it has confirmed
 * its network setup as a real server.
 */
export class ServedServices {
  constructor(
    private readonly preparations: Preparations,
    private readonly readiness: Readiness,
  ) {}

  limitToReady(wanted: ViewedVirtualService): ViewedVirtualService {
    if (this.readiness.isTakenOver(wanted)) return wanted;
    const former = this.readiness.formerOf(wanted);
    const service = this.withOpenAddresses(wanted, former);
    const servers = service.realServers.map((server) => this.serve(service, server, former));
    const sorry = service.pool.sorryServers.map((server) => this.serveSorry(service, server, former));
    const awaited = [...servers, ...sorry].flatMap((served) => served.awaited ?? []);
    if (awaited.length === 0) return service;
    const replaced = this.replaced(service, servers, former);
    return {
      ...service,
      realServers: [...servers.flatMap(({ server }) => server ?? []), ...replaced],
      pool: { ...service.pool, sorryServers: sorry.flatMap(({ server }) => server ?? []) },
      awaited: [
        ...awaited,
        ...replaced.map(({ id, config: { weight } }) => ({ id, node: awaited[0]?.node ?? '', weight })),
      ],
    };
  }

  /**
   * Returns the removed servers that must keep serving for now. If one change replaces all servers of a service, the
   * old servers keep serving until the first new server is ready. Servers that a later change removes are not kept in
   * this way.
   */
  private replaced(
    service: ViewedVirtualService,
    servers: readonly Served<DirectorRealServer>[],
    former: DirectorVirtualService | null,
  ): DirectorRealServer[] {
    if (former === null || servers.some(({ server }) => server !== null && takesVisitors(server))) return [];
    const places = new Set(service.realServers.map(formatEndpoint));
    const known = new Set(former.realServers.map(({ id }) => id));
    const isNew = servers.some(({ awaited }) => awaited !== null && !known.has(awaited.id));
    const isKept = ({ id }: DirectorRealServer): boolean =>
      isNew || former.awaited?.some((one) => one.id === id) === true;
    return former.realServers
      .filter((server) => !places.has(formatEndpoint(server)) && takesVisitors(server) && isKept(server))
      .filter((server) => server.nodeId === null || this.preparations.ofServer(server) !== null)
      .filter((server) => this.isReady(service, this.preparations.ofServer(server)));
  }

  /**
   * Holds back an address that was added to a service until one of the service's servers is ready for that address. The
   * service's existing addresses are unaffected.
   */
  private withOpenAddresses(
    service: ViewedVirtualService,
    former: DirectorVirtualService | null,
  ): ViewedVirtualService {
    const { packets } = service;
    const known = former?.packets?.addresses;
    if (packets === undefined || known === undefined) return service;
    const takers = service.realServers.filter(takesVisitors);
    const isOpen = (address: string): boolean => {
      if (known.includes(address) || takers.length === 0) return true;
      const alone = { ...service, packets: { ...packets, addresses: [address] } };
      return takers.some((server) => this.isReady(alone, this.preparations.ofServer(server)));
    };
    const addresses = packets.addresses.filter(isOpen);
    return addresses.length === 0 || addresses.length === packets.addresses.length
      ? service
      : { ...service, packets: { ...packets, addresses } };
  }

  private serve(
    service: ViewedVirtualService,
    server: DirectorRealServer,
    formerService: DirectorVirtualService | null,
  ): Served<DirectorRealServer> {
    const target = this.preparations.ofServer(server);
    if (target === null || !takesVisitors(server) || target.machine.isInMaintenance || this.isReady(service, target)) {
      return { server, awaited: null };
    }
    const awaited = { id: server.id, node: target.machine.name, weight: server.config.weight };
    const former = formerService?.realServers.find(({ id }) => id === server.id);
    if (former !== undefined && takesVisitors(former)) {
      if (isDeepStrictEqual(wayOf(former), wayOf(server))) {
        if (this.worksMeanwhile(service, target) && !this.hasFailed(service, target)) return { server, awaited: null };
      } else if (
        // While the node prepares for a new forwarding method, the server is kept on its old method. A change to
        // masquerading is the exception: the node then routes its replies through the director, which forwards them
        // only once it uses masquerading too.
        target.method !== 'masquerading' &&
        this.isReady(service, this.preparations.ofServer(former))
      ) {
        return { server: byWayOf(server, former), awaited };
      }
    }
    return { server: { ...server, config: { ...server.config, weight: 0 } }, awaited };
  }

  /**
   * Whether a server that already has traffic can keep it while its node adds to its setup. The active director needs
   * that setup only after a failover. If another program sets the firewall mark, the manager does not know which virtual
   * IPs the service uses, and the server may not need a new one at all.
   */
  private worksMeanwhile(service: ViewedVirtualService, { machine }: Target): boolean {
    return this.preparations.activeDirectorOf(service)?.id === machine.id || isForeignMark(service);
  }

  private serveSorry(
    service: ViewedVirtualService,
    server: SorryServer,
    formerService: DirectorVirtualService | null,
  ): Served<SorryServer> {
    const target = this.preparations.ofSorryServer(server);
    if (target === null || this.isReady(service, target)) return { server, awaited: null };
    const former = formerService?.pool.sorryServers.find(({ id }) => id === server.id) ?? null;
    const isAsBefore = former !== null && this.isReady(service, this.preparations.ofSorryServer(former));
    return {
      server: isAsBefore ? former : null,
      awaited: { id: server.id, node: target.machine.name, weight: server.weight },
    };
  }

  private isReady(service: ViewedVirtualService, target: Target | null): boolean {
    return target === null || this.missing(service, target).length === 0;
  }

  private missing(service: ViewedVirtualService, target: Target): RealServerPreparation[] {
    const needed = this.preparations.for(service, target);
    return needed.filter((preparation) => !this.readiness.isInPlace(target.machine.id, preparation));
  }

  private hasFailed(service: ViewedVirtualService, target: Target): boolean {
    const { id } = target.machine;
    return this.preparations.for(service, target).some((preparation) => this.readiness.hasFailed(id, preparation));
  }
}

const isForeignMark = ({ key, packets }: ViewedVirtualService): boolean =>
  key.kind === 'firewall-mark' && packets === undefined;
