import { z } from 'zod';
import { id, instant, line } from './values.js';

export const CRON_JOBS_PER_SITE = 100;
export const CRON_TIME_LIMIT_MAX_SECONDS = 86_400;
/** Only the end of a run's output is kept. */
export const CRON_OUTPUT_BYTES = 4096;
/** A run that could not start in time, for example during a failover of its store, may still start this much later. */
export const CRON_CATCH_UP_SECONDS = 600;

/** A cron job as the app servers get it. Every one of them gets every job, and they decide which one runs it. */
export const servedCronJob = z.object({
  id,
  /** Null if the job is disabled and runs only on request. An invalid schedule affects only this job. */
  schedule: line(200).nullable(),
  timeZone: line(64),
  /** When the job was created or enabled, or got this schedule. Earlier runs are not caught up. */
  scheduledSince: instant,
  /** A command line for `/bin/sh`, which runs as the site's user in the site's home directory. */
  command: line(1000).min(1),
  timeLimitSeconds: z.int().min(1).max(CRON_TIME_LIMIT_MAX_SECONDS),
  /** When a user last chose "run now". The run is reported with this time as `dueAt`. */
  runRequestedAt: instant.optional(),
  /** The runs that were due by this time are stopped, together with their background processes. */
  stopRequestedAt: instant.optional(),
});

/**
 * - `missed`: no node could start the run, for example because the site's store was unavailable.
 * - `lost`: the run was claimed, but its node failed before the run ended. It is not repeated.
 * - `skipped`: the previous run had not ended yet.
 * - `stopped`: a user stopped the run or suspended its site. Since message version 5.
 */
export const CRON_RUN_STATES = [
  'missed',
  'running',
  'lost',
  'skipped',
  'succeeded',
  'failed',
  'timed-out',
  'stopped',
] as const;
export type CronRunState = (typeof CRON_RUN_STATES)[number];

/**
 * What a node knows about one run. `jobId`, `dueAt` and `trigger` identify the run. Several nodes may report the same
 * run, in any order and more than once.
 */
export const cronRunReport = z.object({
  kind: z.literal('cron-run'),
  at: instant,
  siteId: id,
  jobId: id,
  dueAt: instant,
  trigger: z.enum(['schedule', 'request']),
  state: z.enum(CRON_RUN_STATES),
  /** The node that claimed the run. Null if the run was missed. A lost run is usually reported by another node. */
  nodeId: id.nullable(),
  startedAt: instant.nullable(),
  durationMs: z.int().min(0).nullable(),
  /** As a shell reports it: 128 plus the signal's number if a signal ended the command. */
  exitStatus: z.int().min(0).max(255).nullable(),
  /** The end of standard output and error, or the reason why the run was missed. */
  output: z
    .string()
    .max(CRON_OUTPUT_BYTES)
    .regex(/^(?:[\n\t]|\P{Cc})*$/u, 'has control characters'),
});

/** Whether a new report about a run is better informed than the known one. A running run reports its output repeatedly. */
export function supersedesRunState(reported: CronRunState, known: CronRunState): boolean {
  const rankOf = (state: CronRunState): number =>
    Math.min(CRON_RUN_STATES.indexOf(state), CRON_RUN_STATES.indexOf('skipped'));
  return rankOf(reported) > rankOf(known) || (reported === 'running' && known === 'running');
}

export type ServedCronJob = z.infer<typeof servedCronJob>;
export type CronRunReport = z.infer<typeof cronRunReport>;
