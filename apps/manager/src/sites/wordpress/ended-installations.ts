import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import { CronJobs } from '../cron/cron-jobs.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';

const INTERVAL_MS = 5000;
const ACTOR: Actor = { ...SYSTEM_ACTOR, scopes: new Set(['sites:write']) };

/** Enables the cron job that an installation of WordPress has added once it succeeds, and removes the job if it fails. */
@Injectable()
export class EndedInstallations extends BackgroundLoop {
  constructor(
    private readonly cronJobs: CronJobs,
    private readonly changes: ChangesService,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, INTERVAL_MS);
  }

  async work(): Promise<void> {
    for (const { id, isInstalled } of await findWaitingJobs(this.transactor.reader)) {
      const change = isInstalled
        ? this.cronJobs.modification(ACTOR, id, { spec: { enabled: true } }, { kind: 'any' }, { dryRun: false })
        : this.cronJobs.removal(ACTOR, id, { kind: 'any' }, { dryRun: false });
      const work: typeof change.work = async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        if ((await findWaitingJobs(tx)).some((job) => job.id === id && job.isInstalled === isInstalled))
          return change.work(tx);
        throw new Error(`The cron job ${id} was left alone, because it or its installation has just changed`);
      };
      const title = isInstalled
        ? 'Enable the cron job of WordPress'
        : 'Delete the cron job of a failed WordPress installation';
      await this.changes.apply({ ...change, title, work });
    }
    this.sleepUntilChanged(['command']);
  }
}

/** A job is left alone if somebody has edited it, or while it is unknown whether an installation has succeeded. */
function findWaitingJobs(tx: EntityManager): Promise<{ id: string; isInstalled: boolean }[]> {
  return rowsOf(
    tx,
    `SELECT job.id, ended."isInstalled" FROM configuration_revision r
     JOIN command own ON own.operation_id = r.operation_id AND own.type = 'wordpress.install'
     JOIN configuration_object job ON job.from_revision = r.number AND job.type = 'cron-job' AND job.to_revision IS NULL
     JOIN site s ON s.id = job.body ->> 'site_id' AND s.state <> 'archived'
     CROSS JOIN LATERAL (
       SELECT bool_or(coalesce(later.outcome ->> 'outcome', '') = 'succeeded') AS "isInstalled",
         bool_and(coalesce(later.outcome ->> 'outcome', '') IN ('failed', 'refused')
           OR later.state = 'cancelled' AND later.attempts = 0) AS "hasFailed"
       FROM command later
       WHERE later.type = own.type AND later.created_at >= own.created_at AND later.payload ->> 'site' = s.name) ended
     WHERE r.action = 'site.install-wordpress'
       AND (ended."hasFailed" OR (ended."isInstalled" AND job.body -> 'spec' ->> 'enabled' = 'false'))`,
  );
}
