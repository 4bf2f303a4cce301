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

const INTERVAL_MS = 60_000;
const ACTOR: Actor = { ...SYSTEM_ACTOR, scopes: new Set(['sites:write']) };

/** Removes the cron jobs that failed installations of WordPress have added. */
@Injectable()
export class FailedInstallations extends BackgroundLoop {
  constructor(
    private readonly cronJobs: CronJobs,
    private readonly changes: ChangesService,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, INTERVAL_MS);
  }

  async work(): Promise<void> {
    for (const id of await findLeftoverJobs(this.transactor.reader)) {
      const removal = this.cronJobs.removal(ACTOR, id, { kind: 'any' }, { dryRun: false });
      const work: typeof removal.work = async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        if ((await findLeftoverJobs(tx)).includes(id)) return removal.work(tx);
        throw new Error(`The cron job ${id} was not removed, because it is no longer a leftover`);
      };
      await this.changes.apply({ ...removal, title: 'Delete the cron job of a failed WordPress installation', work });
    }
  }
}

/** A job stays if somebody has edited it, or if any installation since its creation may have succeeded. */
async function findLeftoverJobs(tx: EntityManager): Promise<string[]> {
  const rows = await rowsOf<{ id: string }>(
    tx,
    `SELECT job.id FROM configuration_revision r
     JOIN command own ON own.operation_id = r.operation_id AND own.type = 'wordpress.install'
     JOIN configuration_object job ON job.from_revision = r.number AND job.type = 'cron-job' AND job.to_revision IS NULL
     JOIN site s ON s.id = job.body ->> 'site_id' AND s.state <> 'archived'
     WHERE r.action = 'site.install-wordpress' AND own.outcome ->> 'outcome' IN ('failed', 'refused') AND NOT EXISTS (
       SELECT FROM command later WHERE later.type = own.type AND later.created_at >= own.created_at
         AND later.payload ->> 'site' = s.name AND coalesce(later.outcome ->> 'outcome', '') NOT IN ('failed', 'refused'))`,
  );
  return rows.map(({ id }) => id);
}
