import { Injectable } from '@nestjs/common';
import { CRON_CATCH_UP_SECONDS, type CronRunState } from '#libs/contracts';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { namesIn } from '../../platform/common/names-in.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { raiseOrUpdateAlarm } from '../../records/alarms/raise-or-update-alarm.js';
import { ENDED } from './cron-runs.js';

const INTERVAL_MS = 15_000;
/** Gives the nodes time to report what happened while no manager was running. */
const FIRST_AFTER_MS = 60_000;
const CODE = 'site-cron';

interface FailingJob {
  readonly siteId: string;
  readonly site: string;
  readonly name: string;
  readonly state: CronRunState;
  readonly exitStatus: number | null;
}

/** Keeps an alarm raised for each site that has an enabled cron job whose last run failed, timed out or was lost. */
@Injectable()
export class CronWatch extends BackgroundLoop {
  constructor(
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, FIRST_AFTER_MS);
  }

  async work(): Promise<void> {
    await this.markOverdueRunsAsLost();
    const failing = Map.groupBy(await this.readFailingJobs(), ({ siteId }) => siteId);
    const raised = await this.alarms.raised(CODE);
    const parts = { alarms: this.alarms, transactor: this.transactor };
    for (const [siteId, [first, ...others]] of failing) {
      if (first !== undefined) await raiseOrUpdateAlarm(parts, toAlarm(first, others), raised.get(siteId));
    }
    for (const siteId of raised.keys()) {
      if (!failing.has(siteId)) await this.transactor.run((tx) => this.alarms.clear(tx, CODE, siteId));
    }
  }

  /** Other app servers report a lost run, but there may be none. A late report of the run's end still replaces this. */
  private async markOverdueRunsAsLost(): Promise<void> {
    await this.transactor.reader.query(
      `UPDATE cron_run r SET state = 'lost' FROM site_object job WHERE job.id = r.job_id AND r.state = 'running'
         AND coalesce(r.started_at, r.due_at) < now() - make_interval(secs => (job.spec ->> 'timeLimitSeconds')::int + $1)`,
      [CRON_CATCH_UP_SECONDS],
    );
  }

  private readFailingJobs(): Promise<FailingJob[]> {
    return rowsOf(
      this.transactor.reader,
      `SELECT s.id AS "siteId", s.name AS site, job.name, r.state, r.exit_status AS "exitStatus"
       FROM cron_run r JOIN site_object job ON job.id = r.job_id JOIN site s ON s.id = job.site_id
       WHERE r.state IN ('failed', 'timed-out', 'lost') AND s.state = 'active' AND (job.spec ->> 'enabled')::boolean
         AND NOT EXISTS (SELECT FROM cron_run WHERE job_id = r.job_id AND due_at > r.due_at AND state IN ${ENDED})
       ORDER BY job.name`,
    );
  }
}

function toAlarm({ siteId, site, name, state, exitStatus }: FailingJob, others: readonly FailingJob[]): NewAlarm {
  const failure = exitStatus === null ? 'failed' : `failed with exit status ${exitStatus}`;
  const outcome =
    state === 'lost' ? 'was lost with its node' : state === 'timed-out' ? 'reached its time limit' : failure;
  return {
    code: CODE,
    severity: 'warning',
    subject: { type: 'site', id: siteId, name: site },
    message: `The last run of the cron job ${name} of the site ${site} ${outcome}.${others.length === 0 ? '' : ` Also failing: ${namesIn(others)}.`}`,
    hint: "Read the output of the run on the site's page.",
  };
}
