import { z } from 'zod';
import { instant, ip, line, name } from './values.js';

/** How directors tell each other that they live (VRRP, RFC 9568). */
export const ADVERT_TRANSPORTS = ['unicast', 'multicast'] as const;
/** Hundredths of a second on the wire, at most 40.95 s. */
export const advertMilliseconds = z.int().min(100).max(40_950).multipleOf(10);
export const routerId = z.int().min(1).max(255);

/** Virtual IPs that move together, and the directors that may carry them. */
export const failoverGroup = z.object({
  routerId,
  /** In the same order on all of them; the first one is in their adverts. */
  addresses: z
    .array(
      z.object({
        address: ip,
        prefixLength: z.int().min(1).max(128),
        /** True: somebody else put it on a director before it became ours. */
        adopted: z.boolean().optional(),
      }),
    )
    .min(1)
    .max(4096),
  /** This director takes them back whenever it can. */
  isPreferred: z.boolean(),
  /** Until then it does not take them, whatever becomes of the director that has them. */
  disabledUntil: instant.optional(),
  /** This director's own address, from which it sends adverts. */
  ownAddress: ip,
  others: z
    .array(z.object({ name, address: ip }))
    .min(1)
    .max(254),
});

/** Virtual IPs that directors carry among themselves: no manager is asked who has them. */
export const failoverSection = z.object({
  advertMilliseconds,
  transport: z.enum(ADVERT_TRANSPORTS),
  /** In maintenance it gives them away and takes none. */
  isHeld: z.boolean(),
  groups: z.array(failoverGroup).min(1).max(255),
});

/** How virtual IPs came to the director that tells it. What is null is not known. */
const virtualIpSwitch = z.object({
  routerId,
  /** The addresses, for people. */
  name: line(100),
  at: instant,
  from: name.nullable(),
  cause: z.enum(['start', 'failure', 'handover', 'fallback', 'preemption']),
  /** From the last advert of the former director until this one had announced the addresses. */
  gapMs: z.int().min(0).nullable(),
  connectionsKept: z.int().min(0).nullable(),
  connectionsLost: z.int().min(0).nullable(),
});
export const SWITCHES_TOLD = 16;

/** What a director says of the virtual IPs that it may carry. */
export const observedFailover = z.object({
  groups: z
    .array(z.object({ routerId, isCarried: z.boolean(), since: instant, isDisabled: z.boolean().optional() }))
    .max(255),
  /** Why it would not take over now, or should not have them; null: it is ready. */
  trouble: line(500).nullable(),
  /** Whether it knows the connections of the others. False: it is learning them. Null: not known. */
  isInSync: z.boolean().nullable().optional(),
  /** Whether adverts of each other director arrive; only one that has addresses sends any. */
  adverts: z
    .array(z.object({ name, address: ip, isHeard: z.boolean(), since: instant }))
    .max(1024)
    .optional(),
  /** The newest first. */
  switches: z.array(virtualIpSwitch).max(SWITCHES_TOLD).optional(),
});

export type VirtualIpSwitch = z.infer<typeof virtualIpSwitch>;
export type FailoverGroup = z.infer<typeof failoverGroup>;
export type FailoverSection = z.infer<typeof failoverSection>;
export type ObservedFailover = z.infer<typeof observedFailover>;
