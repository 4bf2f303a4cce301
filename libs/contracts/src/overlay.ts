import { z } from 'zod';
import { id, ip, line, name } from './values.js';

/** The UDP port on which the nodes exchange WireGuard packets. */
export const OVERLAY_PORT = 7485;
/** Nodes get the host numbers from 1 to this one. The higher ones are for addresses that move between nodes. */
export const OVERLAY_NODES_MAX = 199;
export const OVERLAY_PACKAGE = 'wireguard-tools';

const hostNumber = z.int().min(1).max(OVERLAY_NODES_MAX);
const publicKey = z.string().regex(/^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=$/);

const overlayPeer = z.object({
  nodeId: id,
  name,
  hostNumber,
  publicKey,
  /** The peer's addresses outside the overlay, in the order in which to try them. */
  endpoints: z.array(ip).min(1).max(16),
  isDirector: z.boolean(),
});

/** The cluster's own encrypted network: VXLAN over WireGuard. */
export const overlaySection = z.object({
  /** The network addresses of an IPv4 /24 and of an IPv6 /64. */
  networks: z.object({ ipv4: z.ipv4(), ipv6: z.ipv6() }),
  hostNumber,
  /** The other nodes, as far as they have reported their keys. */
  peers: z.array(overlayPeer).max(OVERLAY_NODES_MAX),
  /** Where the managers of a pair can be reached without the overlay. */
  managerAddresses: z.array(ip).max(32),
});

/** With `small-packets-only`, the peer answers pings, but not those of the overlay's full size. */
const OVERLAY_LINK_STATES = ['connecting', 'up', 'small-packets-only', 'down'] as const;

export const observedOverlay = z.object({
  publicKey,
  /** Why the overlay is not set up on this node. */
  fault: line(500).nullable(),
  links: z.array(z.object({ nodeId: id, name, state: z.enum(OVERLAY_LINK_STATES) })).max(OVERLAY_NODES_MAX),
});

export type OverlayPeer = z.infer<typeof overlayPeer>;
export type OverlaySection = z.infer<typeof overlaySection>;
export type ObservedOverlay = z.infer<typeof observedOverlay>;
