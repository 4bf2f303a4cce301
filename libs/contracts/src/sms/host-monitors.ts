import { z } from 'zod';
import { healthCheckSpec } from '../health-check.js';
import { id, line } from '../values.js';

export const HOST_MONITORS_MAX = 1000;
/** These kinds of check examine the node itself, and not another host. */
export const LOCAL_CHECK_KINDS: readonly string[] = ['program', 'file'];

/** A host that every SMS gateway's node checks. It is up if all checks pass. */
export const hostMonitor = z.object({
  id,
  host: line(253),
  checks: z
    .array(healthCheckSpec)
    .max(8)
    .refine((checks) => checks.every(({ kind }) => !LOCAL_CHECK_KINDS.includes(kind)), 'has a forbidden kind'),
});

/** A monitor is reported only when its state is known. `failure` is null if the host is up. */
export const observedHostMonitor = z.object({ id, failure: z.string().max(300).nullable() });

export type HostMonitor = z.infer<typeof hostMonitor>;
export type ObservedHostMonitor = z.infer<typeof observedHostMonitor>;
