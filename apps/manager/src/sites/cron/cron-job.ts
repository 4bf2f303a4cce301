import type { EntityManager } from 'typeorm';
import { CRON_JOBS_PER_SITE, type ServedCronJob, type ServedSite } from '#libs/contracts';
import type { KindOf, SpecOf } from '#libs/kinds';
import { readEntities } from '../../platform/database/prepared.js';
import { SiteObjectEntity } from '../model/site-object.entity.js';
import type { SiteEntity } from '../model/site.entity.js';

export type CronJobSpec = SpecOf<KindOf<'cron-job'>>;

interface CronJobRuntime {
  /** Since when the job has had the timing that `timingOf` gave for it. */
  readonly scheduled: { readonly timing: string; readonly since: string };
  readonly runRequestedAt: string;
  readonly stopRequestedAt: string;
}

export interface CronJob extends SiteObjectEntity {
  spec: CronJobSpec;
  runtime: Partial<CronJobRuntime>;
}

/** The settings that decide when a job is due, as one comparable value. */
export const timingOf = ({ enabled, timeZone, schedule }: CronJobSpec): string => `${enabled} ${timeZone} ${schedule}`;

/** An undo writes the spec without the runtime. If that changed the timing, the time of the undo counts. */
export const scheduledSinceOf = ({ spec, runtime: { scheduled }, updatedAt }: CronJob): string =>
  scheduled?.timing === timingOf(spec) ? scheduled.since : updatedAt.toISOString();

/** Reads the cron jobs for the entries of these sites in the nodes' documents. Only active sites run jobs. */
export async function readServedCronJobs(
  tx: EntityManager,
  sites: readonly SiteEntity[],
): Promise<Map<string, Pick<ServedSite, 'cronJobs'>>> {
  const siteIds = sites.filter(({ state }) => state === 'active').map(({ id }) => id);
  const clause = `WHERE kind = 'cron-job' AND site_id = ANY ($1) ORDER BY id`;
  const jobs = (await readEntities(tx, SiteObjectEntity, clause, [siteIds])) as CronJob[];
  return new Map(
    [...Map.groupBy(jobs, ({ siteId }) => siteId)].map(([siteId, own]) => [
      siteId,
      // Undoing deletions can take a site over the limit, and nodes would refuse a document with more jobs.
      { cronJobs: own.slice(0, CRON_JOBS_PER_SITE).map(toServedJob) },
    ]),
  );
}

function toServedJob(job: CronJob): ServedCronJob {
  const { enabled, schedule, timeZone, command, timeLimitSeconds } = job.spec;
  const { runRequestedAt, stopRequestedAt } = job.runtime;
  return {
    id: job.id,
    schedule: enabled ? schedule : null,
    timeZone,
    scheduledSince: scheduledSinceOf(job),
    command,
    timeLimitSeconds,
    ...(runRequestedAt === undefined ? {} : { runRequestedAt }),
    ...(stopRequestedAt === undefined ? {} : { stopRequestedAt }),
  };
}
