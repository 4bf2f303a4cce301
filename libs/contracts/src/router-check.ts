import { z } from 'zod';
import { ip } from './values.js';

export const ROUTER_CHECKS_MAX = 1024;

/** Addresses that the network may not let move. Their holder checks each one, even without `checksRouter`. */
export const doubtfulAddresses = z.array(ip).optional();

/** The result of the last check of an address on a node. It is kept after the address has moved to another node. */
export const routerCheckResult = z.object({
  address: ip,
  router: ip,
  isHeld: z.boolean(),
  isDelivered: z.boolean(),
  /** Whether the first check after the address arrived passed. A later pass may be the work of an admin. */
  hasFollowedMove: z.boolean(),
});

export const observedRouterCheck = z.object({
  /** Whether addresses have arrived that are not checked yet. */
  isPending: z.boolean(),
  results: z.array(routerCheckResult).max(ROUTER_CHECKS_MAX),
});

export type RouterCheckResult = z.infer<typeof routerCheckResult>;
export type ObservedRouterCheck = z.infer<typeof observedRouterCheck>;
