import { type AddressFamily, familyOf, hostPrefixLength, isInNetwork, splitPrefix } from '#libs/domain';
import { z } from 'zod';
import { OVERLAY_DEVICE } from './addressing.js';

/** A route on which a director sends replies out. */
export interface Exit {
  readonly family: AddressFamily;
  /** A prefix, or a single address. Null for the default route. */
  readonly destination: string | null;
  readonly gateway: string | null;
  readonly device: string;
}

const nextHop = z.object({
  dev: z.string().optional(),
  gateway: z.string().optional(),
  /** A gateway of the other address family. */
  via: z.unknown().optional(),
});
const routesJson = z.array(
  nextHop.extend({
    dst: z.string(),
    type: z.string().optional(),
    metric: z.number().default(0),
    nexthops: z.array(nextHop).optional(),
  }),
);

const prefixLengthOf = (destination: string): number =>
  destination === 'default' ? 0 : Number(destination.split('/')[1] ?? 128);

/** Parses lists of `ip -json route show`, and returns the routes in the order in which the kernel prefers them. */
export function parseExits(lists: readonly string[], family: AddressFamily): Exit[] {
  const routes = lists
    .flatMap((text) => routesJson.parse(JSON.parse(text)))
    .filter(({ type, dst }) => type === undefined && !dst.startsWith('fe80:'))
    .sort((one, other) => prefixLengthOf(other.dst) - prefixLengthOf(one.dst) || one.metric - other.metric);
  const exits = new Map<string, Exit>();
  for (const route of routes) {
    const { dev = '', gateway = null, via } = route.nexthops?.[0] ?? route;
    const isUsable = via === undefined && /^[\w.-]+$/.test(dev) && dev !== OVERLAY_DEVICE && dev !== 'lo';
    if (isUsable && !exits.has(route.dst))
      exits.set(route.dst, { family, destination: route.dst === 'default' ? null : route.dst, gateway, device: dev });
  }
  return [...exits.values()];
}

/** Whether replies from a virtual IP can be sent out: by a default route, or to clients in the address's own network. */
export function hasExit(virtualIp: string, exits: readonly Exit[]): boolean {
  return exits.some(({ family, destination }) => {
    if (destination === null) return family === familyOf(virtualIp);
    const { address, prefixLength = hostPrefixLength(family) } = splitPrefix(destination);
    return prefixLength < hostPrefixLength(family) && isInNetwork(virtualIp, address, prefixLength);
  });
}
