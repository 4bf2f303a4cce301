import { setImmediate as nextTurn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { CRON_CATCH_UP_SECONDS, findPreviousRun } from '#libs/contracts';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { deleteOldRuns } from './cron-runs.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';

const INTERVAL_MS = 15 * 60_000;
/** A node may start a run late, and then needs time to report it. */
const GRACE_MS = (CRON_CATCH_UP_SECONDS + 300) * 1000;
const REASON = 'No app server has reported this run. They may all have been down at that time.';

interface Timing {
  readonly schedule: string;
  readonly timeZone: string;
}

/**
 * Records the newest run of a job as missed if no node has reported it or a later one. Nodes that were down cannot
 * report what they missed, and the job would otherwise look as if all was well. A late report replaces the record.
 */
@Injectable()
export class MissedRuns extends BackgroundLoop {
  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly rehearsal: Rehearsal,
  ) {
    super(INTERVAL_MS, INTERVAL_MS);
  }

  protected override isPaused(): boolean {
    return this.rehearsal.isOn;
  }

  async work(): Promise<void> {
    const due = await this.findDueTimes(new Date(this.clock.now().getTime() - GRACE_MS));
    // If the job or its site has changed since, the job may have been disabled or suspended when the run was due.
    const missed = await rowsOf<{ jobId: string }>(
      this.transactor.reader,
      `INSERT INTO cron_run (job_id, due_at, trigger, state, output)
       SELECT job.id, due.at, 'schedule', 'missed', $2 FROM site_object job JOIN site s ON s.id = job.site_id
       JOIN jsonb_to_recordset($1) due (schedule text, "timeZone" text, at timestamptz)
         ON due.schedule = job.spec ->> 'schedule' AND due."timeZone" = job.spec ->> 'timeZone'
       WHERE job.kind = 'cron-job' AND job.spec -> 'enabled' = 'true' AND s.state = 'active'
         AND greatest(job.updated_at, s.updated_at) < due.at
         AND NOT EXISTS (SELECT FROM cron_run WHERE job_id = job.id AND trigger = 'schedule' AND due_at >= due.at)
       ON CONFLICT DO NOTHING RETURNING job_id AS "jobId"`,
      [JSON.stringify(due), REASON],
    );
    for (const { jobId } of missed) await deleteOldRuns(this.transactor.reader, jobId);
  }

  private async findDueTimes(before: Date): Promise<(Timing & { readonly at: Date | null })[]> {
    const timings = await rowsOf<Timing>(
      this.transactor.reader,
      `SELECT DISTINCT spec ->> 'schedule' AS schedule, spec ->> 'timeZone' AS "timeZone"
       FROM site_object WHERE kind = 'cron-job'`,
    );
    const due = [];
    for (const timing of timings) {
      // There can be thousands of different schedules, and requests must be answered meanwhile.
      await nextTurn();
      due.push({ ...timing, at: findPreviousRun(timing.schedule, timing.timeZone, before) });
    }
    return due;
  }
}
