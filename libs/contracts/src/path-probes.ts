import { z } from 'zod';
import { ip } from './values.js';

/**
 * The test packets between two hosts.
 *
 * - `broadcast`: an ARP probe. An address moves by gratuitous ARP only where broadcasts arrive.
 * - `frame`: a visitor's packet for a foreign address, sent to the peer's MAC, as in direct routing.
 * - `tunnel`: the same packet inside IPIP.
 * - `overlay`: UDP to the overlay's port.
 * - `foreign-source`: the same datagram from an address that is not the sender's, as a real server's reply is.
 */
const pathProbe = z.enum(['broadcast', 'frame', 'tunnel', 'overlay', 'foreign-source']);
export type PathProbe = z.infer<typeof pathProbe>;

/** Marks the packets of one test. It has the length of a MAC, so that it fits into an ARP probe. */
const token = z.string().regex(/^[0-9a-f]{12}$/);

/** The manager takes both hosts through these steps. */
export const pathProbeStep = z.discriminatedUnion('step', [
  z.object({ step: z.literal('listen'), token, peerAddresses: z.array(ip).max(16) }),
  z.object({ step: z.literal('send'), token, isAnswer: z.boolean() }),
  z.object({ step: z.literal('finish'), token }),
]);
export type PathProbeStep = z.infer<typeof pathProbeStep>;

/** One host's end of a network that leads to its peer. */
const pathEnd = z.object({
  address: ip,
  peerAddress: ip,
  /** Whether the host's routes lead to the peer without a router. */
  isOnLink: z.boolean(),
  /** Whether the host's default route uses the same device. */
  isUplink: z.boolean(),
  arrived: z.array(pathProbe).max(8),
});
export type PathEnd = z.infer<typeof pathEnd>;

export const pathProbeAnswer = z.object({ ends: z.array(pathEnd).max(16) });
