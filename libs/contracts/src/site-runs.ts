import { z } from 'zod';
import { id, line } from './values.js';

/** The limits of a command that is run in a site's sandbox through the API. */
export const SITE_RUN_LIMITS = {
  arguments: 1000,
  /** For all arguments together. The kernel accepts no longer single argument. */
  commandBytes: 128 * 1024 - 1,
  stdinBytes: 256 * 1024,
  outputBytes: 256 * 2 ** 20,
  timeoutSeconds: { default: 600, max: 3600 },
  /** A command waits while this much of its output is unread. One answer holds no more than twice as much. */
  unreadBytes: 2 ** 20,
  /** How long a request for output waits until there is some. */
  waitMs: 5000,
} as const;

export const RUN_STREAMS = ['stdout', 'stderr'] as const;
export const RUN_ENDINGS = ['exited', 'timed-out', 'output-limit', 'cancelled', 'revoked'] as const;

/** Starts a command. A node that already knows `runId` does not start it again. */
export const siteRunOrder = z.object({
  action: z.literal('start'),
  runId: id,
  siteId: id,
  command: z.array(z.string()).min(1).max(SITE_RUN_LIMITS.arguments),
  /** Absolute, or relative to the site's directory. */
  directory: z.string().max(4096),
  stdin: z.base64(),
  timeoutSeconds: z.int().min(1).max(SITE_RUN_LIMITS.timeoutSeconds.max),
  /** True for a site's owner, whose command may run only while the site's shell is allowed. */
  needsShell: z.boolean(),
});

export const siteRunRequest = z.discriminatedUnion('action', [
  siteRunOrder,
  /** Returns the output after the first `after` bytes, and lets the node forget those bytes. */
  z.object({ action: z.literal('read'), runId: id, after: z.int().min(0) }),
  z.object({ action: z.literal('cancel'), runId: id }),
]);

export const siteRunProgress = z.object({
  output: z.array(z.object({ stream: z.enum(RUN_STREAMS), data: z.base64() })),
  /** The value of `after` for the next request. */
  next: z.int().min(0),
  /** Null until the command has ended and all of its output is returned. */
  ending: z.object({ reason: z.enum(RUN_ENDINGS), exitStatus: z.int().min(0).max(255).nullable() }).nullable(),
});

/** A refusal means that the request had no effect. Only `read` returns progress. */
export const siteRunAnswer = z.object({
  refusal: z.object({ code: z.enum(['conflict', 'not-found', 'too-many-requests']), message: line(600) }).optional(),
  progress: siteRunProgress.optional(),
});

export type SiteRunOrder = z.infer<typeof siteRunOrder>;
export type SiteRunRequest = z.infer<typeof siteRunRequest>;
export type SiteRunProgress = z.infer<typeof siteRunProgress>;
export type SiteRunAnswer = z.infer<typeof siteRunAnswer>;
export type RunStream = (typeof RUN_STREAMS)[number];
export type RunEnding = NonNullable<SiteRunProgress['ending']>;
