import { z } from 'zod';
import { instant, ip, line, name } from './values.js';
import { uplinkIp } from './address-providers.js';
import { doubtfulAddresses } from './router-check.js';

/** How directors send each other their VRRP adverts (RFC 9568). */
export const ADVERT_TRANSPORTS = ['unicast', 'multicast'] as const;
/** VRRP encodes the interval in hundredths of a second, up to 40.95 s. */
export const advertMilliseconds = z.int().min(100).max(40_950).multipleOf(10);
export const routerId = z.int().min(1).max(255);

/** Virtual IPs that move together, and the directors that may carry them. */
export const failoverGroup = z.object({
  routerId,
  /** The virtual IPs, in the same order on all directors. Only the first address appears in the VRRP adverts. */
  addresses: z
    .array(
      z.object({
        address: ip,
        prefixLength: z.int().min(1).max(128),
        /** True if another program had assigned the address to a director before Directorate adopted it. */
        adopted: z.boolean().optional(),
        uplinkIp,
      }),
    )
    .min(1)
    .max(4096),
  /** This director takes the addresses back whenever it can (failback). */
  isPreferred: z.boolean(),
  /** The IPv4 addresses move together with a MAC address. */
  usesVirtualMac: z.boolean().optional(),
  /** Until this time the director does not take over, even if the current holder fails. */
  disabledUntil: instant.optional(),
  /** This director's own address, from which it sends adverts. */
  ownAddress: ip,
  others: z
    .array(z.object({ name, address: ip }))
    .min(1)
    .max(254),
});

/** Virtual IPs that fail over between directors without involving the manager. */
export const failoverSection = z.object({
  advertMilliseconds,
  transport: z.enum(ADVERT_TRANSPORTS),
  /** The holder checks that its router delivers packets for the virtual IPs. */
  checksRouter: z.boolean().optional(),
  doubtfulAddresses,
  /** True in maintenance: the director hands over its addresses and accepts none. */
  isHeld: z.boolean(),
  /** An address in the network that carries the connection sync by default. */
  syncNetworkIp: ip.optional(),
  groups: z.array(failoverGroup).min(1).max(255),
});

/** A director's report that virtual IPs have moved to it. A field is null if its value is unknown. */
const virtualIpSwitch = z.object({
  routerId,
  /** The addresses, for display. */
  name: line(100),
  at: instant,
  from: name.nullable(),
  cause: z.enum(['start', 'failure', 'handover', 'fallback', 'preemption']),
  /** The time from the previous director's last advert until this one had announced the addresses. */
  gapMs: z.int().min(0).nullable(),
  connectionsKept: z.int().min(0).nullable(),
  connectionsLost: z.int().min(0).nullable(),
});
export const REPORTED_SWITCHES_MAX = 16;

/** A director's report on the virtual IPs that it may carry. */
export const observedFailover = z.object({
  groups: z
    .array(z.object({ routerId, isCarried: z.boolean(), since: instant, isDisabled: z.boolean().optional() }))
    .max(255),
  /** Why the director cannot take over now or should not hold the addresses. Null if it is ready. */
  trouble: line(500).nullable(),
  /** Whether the director has the other directors' connections. False while it is syncing, null if unknown. */
  isInSync: z.boolean().nullable().optional(),
  /** Whether adverts arrive from each other director. Only a director that holds addresses sends them. */
  adverts: z
    .array(z.object({ name, address: ip, isHeard: z.boolean(), since: instant }))
    .max(1024)
    .optional(),
  /** The newest first. */
  switches: z.array(virtualIpSwitch).max(REPORTED_SWITCHES_MAX).optional(),
});

export type VirtualIpSwitch = z.infer<typeof virtualIpSwitch>;
export type FailoverGroup = z.infer<typeof failoverGroup>;
export type FailoverSection = z.infer<typeof failoverSection>;
export type ObservedFailover = z.infer<typeof observedFailover>;
