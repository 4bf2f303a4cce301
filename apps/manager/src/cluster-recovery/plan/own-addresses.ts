import { DNS_PORT, MAIL_PORTS } from '#libs/contracts';
import { familyOf, formatPorts, type PortRange } from '#libs/domain';
import { cutsNodeOff } from '../../load-balancing/services/node-address-rules.js';
import { portsOf } from '../../load-balancing/services/packets/entrances.js';
import { sharedPorts } from '../../load-balancing/services/packets/packet-rules.js';
import type { AddressPair, LostCluster, LostService } from './lost-cluster.js';
import type { AddressMoves } from './new-addresses.js';

export type ServiceChange = { readonly name: string } & (
  | { readonly kind: 'remove' }
  /** The service keeps only these of its old addresses. */
  | { readonly kind: 'narrow'; readonly addresses: readonly string[] }
  | { readonly kind: 'masquerade'; readonly removedServerIds: readonly string[]; readonly hasSorryChange: boolean }
);

/** What must change because addresses of the cluster become this host's own, where the rules of node addresses apply. */
export interface OwnAddressPlan {
  readonly services: readonly ServiceChange[];
  /** The pairs that remain, by their new addresses. */
  readonly pairs: readonly AddressPair[];
  readonly notes: readonly string[];
}

type Cluster = Pick<LostCluster, 'services' | 'listeners' | 'addressPairs'>;
type Server = LostService['servers'][number];

/** Ports at a new address that `user` needs. `origin` is the old address of a listener. */
interface Claim {
  readonly user: string;
  readonly address: string;
  readonly ports: readonly PortRange[];
  readonly origin?: string;
}

const toRanges = (protocol: PortRange['protocol'], ports: readonly number[]): PortRange[] =>
  ports.map((port) => ({ protocol, from: port, to: port }));

const LISTENER_PORTS = {
  sites: toRanges('tcp', [80, 443]),
  'DNS service': [...toRanges('tcp', [DNS_PORT]), ...toRanges('udp', [DNS_PORT])],
  'mail service': toRanges('tcp', Object.values(MAIL_PORTS)),
};

const listAddresses = ({ address, addresses }: LostService): readonly string[] =>
  addresses ?? (address === null ? [] : [address]);

/** `own` are the addresses of this host. The first one of each IP version takes the place of the lost real servers. */
export function planOwnAddresses(cluster: Cluster, moves: AddressMoves, own: readonly string[]): OwnAddressPlan {
  return new Planner(moves, own).plan(cluster);
}

class Planner {
  private readonly claims: Claim[] = [];
  private readonly notes: string[] = [];

  constructor(
    private readonly moves: AddressMoves,
    private readonly own: readonly string[],
  ) {}

  plan({ services, listeners, addressPairs }: Cluster): OwnAddressPlan {
    // What this host answers itself comes before the services that lead to other hosts.
    for (const { address, user } of listeners)
      this.claims.push({ user, address: this.toNew(address), ports: LISTENER_PORTS[user], origin: address });
    for (const service of services) this.claimHostPorts(service);
    return {
      services: services.flatMap((service) => this.planService(service) ?? []),
      pairs: this.planPairs(addressPairs),
      notes: this.notes,
    };
  }

  private toNew(address: string): string {
    return this.moves.get(address) ?? address;
  }

  private becomesOwn(address: string): boolean {
    return this.own.includes(this.toNew(address));
  }

  private isThisHost({ nodeId, address }: Server): boolean {
    return nodeId !== null || this.own.includes(address);
  }

  /** Whether this host answers for the server without the virtual service. */
  private isDirect(service: LostService, server: Server): boolean {
    const isOwn = listAddresses(service).every((one) => this.becomesOwn(one));
    return isOwn && this.isThisHost(server) && [0, service.port].includes(server.port);
  }

  private claimService(service: LostService): void {
    for (const address of listAddresses(service))
      this.claims.push({ user: `service ${service.name}`, address: this.toNew(address), ports: portsOf(service) });
  }

  private claimHostPorts(service: LostService): void {
    const balanced = service.servers.filter((server) => !this.isDirect(service, server));
    if (balanced.length === 0 && service.servers.length > 0) this.claimService(service);
    const address = this.own.find((one) => familyOf(one) === service.family);
    if (address === undefined) return;
    for (const { port } of balanced.filter((server) => this.isThisHost(server))) {
      const ports = portsOf(service).map((range) => (port === 0 ? range : { ...range, from: port, to: port }));
      this.claims.push({ user: `real server of ${service.name}`, address, ports });
    }
  }

  private planService(service: LostService): ServiceChange | null {
    const { name, servers, pool } = service;
    const note = (text: string): void => void this.notes.push(`The service ${name} ${text}`);
    const virtualIps = listAddresses(service).filter((one) => !this.becomesOwn(one));
    if (virtualIps.length === listAddresses(service).length) return null;
    if (virtualIps.length > 0) {
      note(
        `keeps only ${virtualIps.map((one) => this.toNew(one)).join(', ')}, because a service cannot have both virtual IPs and node addresses.`,
      );
      return { name, kind: 'narrow', addresses: virtualIps };
    }
    const direct = servers.filter((server) => this.isDirect(service, server));
    if (direct.length === servers.length) return { name, kind: 'remove' };
    const conflict = this.findConflict(service);
    if (conflict !== null) {
      note(`is removed, because ${conflict}. It needs an address of its own.`);
      return { name, kind: 'remove' };
    }
    this.claimService(service);
    if (direct.length > 0)
      note('loses the real servers that were nodes, because this host cannot balance its own port to itself.');
    const hasSorryChange = pool.sorryServers.some((one) => one.forwardingMethod !== 'masquerading');
    if (hasSorryChange || servers.some((one) => !this.isThisHost(one) && one.forwardingMethod !== 'masquerading'))
      note('changes to masquerading. Its real servers must send their replies through this host.');
    return { name, kind: 'masquerade', removedServerIds: direct.map(({ id }) => id), hasSorryChange };
  }

  private findConflict(service: LostService): string | null {
    if (cutsNodeOff(service)) return "it would cut off this host's SSH, panel, queue or agent";
    const addresses = listAddresses(service);
    for (const { user, address, ports, origin } of this.claims) {
      const shared = sharedPorts(portsOf(service), ports);
      // A service at the old address of the sites was their way in, and remains so.
      if (shared === null || addresses.some((one) => one === origin)) continue;
      if (addresses.some((one) => this.toNew(one) === address))
        return `${formatPorts(shared)} at ${address} is needed for the ${user}`;
    }
    return null;
  }

  private planPairs(pairs: readonly AddressPair[]): AddressPair[] {
    const kept: AddressPair[] = [];
    for (const pair of pairs) {
      const [ipv4, ipv6] = [this.toNew(pair.ipv4), this.toNew(pair.ipv6)];
      const rival = kept.find((one) => one.ipv4 === ipv4 || one.ipv6 === ipv6);
      const end = (reason: string): void =>
        void this.notes.push(
          `${ipv4} and ${ipv6} are no longer paired, because ${reason}. Check the AAAA records of their sites.`,
        );
      if (this.becomesOwn(pair.ipv4) !== this.becomesOwn(pair.ipv6)) end("only one of them is this host's own address");
      else if (rival === undefined) kept.push({ ipv4, ipv6 });
      else if (rival.ipv4 !== ipv4 || rival.ipv6 !== ipv6) end(`${rival.ipv4} is paired with ${rival.ipv6}`);
    }
    return kept;
  }
}
