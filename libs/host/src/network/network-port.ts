import type { PathProbe } from '#libs/contracts';
import type { IpvsConnection } from '#libs/ipvs';
import type { DeviceAddress, MachineNetwork, NetworkStep } from '#libs/net';

/** How a packet would leave the host. */
export interface RouteAnswer {
  readonly device: string;
  /** Next hop; null when the target is on the link. */
  readonly via: string | null;
  readonly source: string | null;
}

export interface ProbedPath {
  readonly device: string;
  readonly address: string;
  readonly peerAddress: string;
}

/** Exchanges test packets with one peer. */
export interface PathProbeChannel {
  send(probes: readonly PathProbe[]): void;
  /** Lists the peer's packets that have arrived since the channel was opened. */
  listArrived(): PathProbe[];
  close(): void;
}

/** The host's network configuration. */
export interface NetworkPort {
  /**
   * Returns links, addresses, Directorate's rules and routes, and the values of the named settings, in which `*`
   * matches any device. GUE ports are read only on request, because that loads a kernel module.
   */
  observe(settings: readonly string[], also?: { readonly decapsulations: boolean }): Promise<MachineNetwork>;
  /** Applies one step. Throws a DomainError with the tool's error message. */
  apply(step: NetworkStep): Promise<void>;
  /**
   * Announces the address by gratuitous ARP (RFC 5227) or unsolicited neighbour advertisement (RFC 4861), now and again
   * shortly after.
   */
  announce(address: DeviceAddress): Promise<void>;
  /**
   * Returns the MAC of another host on the link that has the address, or null if none answers within a second. Uses an
   * ARP probe (RFC 5227) or duplicate address detection (RFC 4862).
   */
  probeNeighbour(address: string, device: string): Promise<string | null>;
  /**
   * Makes the clients of these TCP connections send a packet, which is answered with a reset if their server is gone.
   * Skips the connections to virtual IPs that this host does not have.
   */
  tickle(connections: readonly IpvsConnection[]): Promise<void>;
  routeTo(address: string): Promise<RouteAnswer | null>;
  /** True when a packet of `bytes` (IP header included) passes without fragments to the address. */
  passesUnfragmented(address: string, bytes: number): Promise<boolean>;
  /** Starts to listen for test packets that carry the token. Null if the device does not carry Ethernet frames. */
  openPathProbe(path: ProbedPath, token: Buffer): PathProbeChannel | null;
  readSetting(name: string): Promise<string | null>;
  /** Tests whether a setting is writable by writing back its current value. */
  canWriteSetting(name: string): Promise<boolean>;
}

/** Kernel modules. */
export interface ModulePort {
  /** Built-in modules count as `loaded`. */
  state(module: string): Promise<'loaded' | 'loadable' | 'missing'>;
  load(module: string): Promise<void>;
}
