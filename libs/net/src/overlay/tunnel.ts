import { OVERLAY_PORT } from '#libs/contracts';
import { canonicalAddress, familyOf } from '#libs/domain';

/** The WireGuard device, which carries the VXLAN packets. */
export const TUNNEL_DEVICE = 'dwg0';
/** Keeps the way open through NAT and stateful firewalls, and notifies a peer of a changed address. */
const KEEPALIVE_SECONDS = 15;

/** A node's address on the WireGuard device. It exists only in that device's network namespace. */
export const tunnelAddressOf = (hostNumber: number): string => `10.0.0.${hostNumber}`;

export interface TunnelPeer {
  readonly publicKey: string;
  readonly allowedIps: string;
  /** Null until an endpoint is set or learned. */
  readonly endpoint: string | null;
}

export interface Tunnel {
  readonly publicKey: string;
  readonly port: number;
  readonly peers: readonly TunnelPeer[];
}

export interface DesiredTunnel {
  readonly publicKey: string;
  readonly keyFile: string;
  readonly peers: readonly {
    readonly publicKey: string;
    readonly hostNumber: number;
    readonly endpoints: readonly string[];
  }[];
}

/** Parses `wg show DEVICE dump`. The private key in its first field is not returned. */
export function parseTunnel(dump: string): Tunnel {
  const [[, publicKey = '', port = '0'] = [], ...peers] = dump
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.split('\t'));
  return {
    publicKey,
    port: Number(port),
    peers: peers.map(([key = '', , endpoint = '(none)', allowedIps = '']) => ({
      publicKey: key,
      allowedIps,
      endpoint: endpoint === '(none)' ? null : endpoint,
    })),
  };
}

export const renderEndpoint = (address: string): string =>
  familyOf(address) === 'ipv6' ? `[${canonicalAddress(address)}]:${OVERLAY_PORT}` : `${address}:${OVERLAY_PORT}`;

/**
 * Returns the arguments for `wg set DEVICE`, or none if nothing has to change. An endpoint is set only once, because
 * WireGuard replaces it with the address from which the peer's packets really come.
 */
export function planTunnel(desired: DesiredTunnel, observed: Tunnel): string[] {
  const removed = observed.peers.filter(({ publicKey }) => !desired.peers.some((one) => one.publicKey === publicKey));
  return [
    ...(observed.port === OVERLAY_PORT ? [] : ['listen-port', String(OVERLAY_PORT)]),
    ...(observed.publicKey === desired.publicKey ? [] : ['private-key', desired.keyFile]),
    ...removed.flatMap(({ publicKey }) => ['peer', publicKey, 'remove']),
    ...desired.peers.flatMap(({ publicKey, hostNumber, endpoints: [first = ''] }) => {
      const present = observed.peers.find((one) => one.publicKey === publicKey);
      const allowedIps = `${tunnelAddressOf(hostNumber)}/32`;
      if (present?.allowedIps === allowedIps && present.endpoint !== null) return [];
      const keepalive = ['persistent-keepalive', String(KEEPALIVE_SECONDS)];
      return ['peer', publicKey, 'allowed-ips', allowedIps, 'endpoint', renderEndpoint(first), ...keepalive];
    }),
  ];
}
