import { ApiProperty } from '@nestjs/swagger';
import { CRON_RUN_STATES, type CronRunState, cronSchedule, cronTimeZone, servedCronJob } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';

export class CronRunSummaryView {
  /** When the run was scheduled or requested. */
  dueAt!: Date;

  @ApiProperty({ enum: ['schedule', 'request'], enumName: 'CronRunTrigger' })
  trigger!: 'schedule' | 'request';

  /**
   * `missed`: no node could start the run. `lost`: its node failed before the run ended; it is not repeated. `skipped`:
   * the previous run had not ended yet. `stopped`: a user stopped the run or suspended its site.
   */
  @ApiProperty({ enum: CRON_RUN_STATES, enumName: 'CronRunState' })
  state!: CronRunState;

  /** The name of the node that had the run. Null if the run was missed, or the node has been removed. */
  node!: string | null;

  startedAt!: Date | null;

  @ApiProperty({ type: 'integer', nullable: true })
  durationMs!: number | null;

  /** As a shell reports it: 128 plus the signal's number if a signal ended the command. */
  @ApiProperty({ type: 'integer', nullable: true })
  exitStatus!: number | null;
}

export class CronRunView extends CronRunSummaryView {
  /**
   * The last 4 KiB of standard output and error, also of a run in progress, or the reason why the run was missed. Null for users who may not change
   * the site.
   */
  output!: string | null;
}

export class CronRunsView {
  /** Newest first. */
  @ApiProperty({ type: [CronRunView] })
  items!: CronRunView[];
}

export class CronJobStatusView {
  /** Null if the job is disabled or blocked. */
  nextRunAt!: Date | null;

  /** Why the job cannot run at all, such as a suspension of its site. Null if it can. */
  blockedBy!: string | null;

  /** When a run was last requested. That run has this time as `dueAt`. */
  runRequestedAt!: Date | null;

  /** The run in progress, or else the newest run. */
  @ApiProperty({ type: CronRunSummaryView, nullable: true })
  lastRun!: CronRunSummaryView | null;
}

const kind = kindOf('cron-job');
const { command, timeLimitSeconds } = servedCronJob.shape;
const schemas = fieldSchemas(kind, { schedule: cronSchedule, timeZone: cronTimeZone, command, timeLimitSeconds });

export const cronJobApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { ...schemas, status: CronJobStatusView }),
  summaries: {
    create: "Adds a cron job to a site. Each run takes place on one of the cluster's app servers.",
    remove: 'Deletes a cron job and its runs, and stops its processes.',
  },
};
