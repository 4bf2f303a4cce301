import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { findNextRun } from '#libs/contracts';
import { ASK_PROVIDER, OwnerConflict } from '#libs/errors';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { OwningSite } from '../objects/owning-site.js';
import { SiteObjects } from '../objects/site-objects.js';
import { cronJobApi, type CronJobStatusView } from './cron-job.dto.js';
import { type CronJob, type CronJobSpec, scheduledSinceOf, timingOf } from './cron-job.js';
import { readLastRuns } from './cron-runs.js';
import { wordFor } from '../../platform/actor/audience.js';

const STILL_RUNNING =
  'A run is in progress. It continues with the former settings until it ends, or until you stop it.';

/** Manages the cron jobs of sites. The app servers run them without the manager. */
@Injectable()
export class CronJobs extends SiteObjects<CronJob> {
  constructor(services: KindServices) {
    super(services, cronJobApi);
  }

  /** Builds the change that asks the app servers to run a job once. It creates no revision. */
  runRequest(actor: Actor, id: string, terms: ChangeTerms): Change<CronJob> {
    return {
      actor,
      ...terms,
      action: 'cron-job.run',
      title: 'Request a run of a cron job',
      work: async (tx) => {
        const job = await this.lock(tx, actor, id, { kind: 'any' });
        const obstacle = findObstacle(await this.readSite(tx, job), await hasAppServer(tx));
        if (obstacle !== null) throw new OwnerConflict(`The cron job ${job.name} cannot run. ${obstacle}`);
        return this.noteRequest(tx, job, 'runRequestedAt');
      },
    };
  }

  /** Builds the change that makes the app servers stop the processes of a job. It creates no revision. */
  stopRequest(actor: Actor, id: string, terms: ChangeTerms): Change<CronJob> {
    return {
      actor,
      ...terms,
      action: 'cron-job.stop',
      title: 'Stop the run of a cron job',
      work: async (tx) => this.noteRequest(tx, await this.lock(tx, actor, id, { kind: 'any' }), 'stopRequestedAt'),
    };
  }

  private async noteRequest(
    tx: EntityManager,
    job: CronJob,
    field: 'runRequestedAt' | 'stopRequestedAt',
  ): ReturnType<Change<CronJob>['work']> {
    const request = { [field]: this.services.clock.now().toISOString() };
    job.runtime = { ...job.runtime, ...request };
    await tx.query('UPDATE site_object SET runtime = $2 WHERE id = $1', [job.id, job.runtime]);
    return { subject: await this.subjectOf(tx, job), before: null, after: request, object: job };
  }

  override async hint({ id, spec }: CronJob): Promise<string | null> {
    const isRunning = (await readLastRuns(this.services.transactor.reader, [id])).get(id)?.state === 'running';
    return findCrontabHabit(spec.command) ?? (isRunning ? STILL_RUNNING : null);
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<CronJobSpec>,
    present: CronJob | null,
    job: CronJob,
  ): Promise<CronJobSpec> {
    const spec = await super.completeSpec(tx, written, present, job);
    const timing = timingOf(spec);
    const isSame = present !== null && timingOf(present.spec) === timing;
    const since = isSame ? scheduledSinceOf(present) : this.services.clock.now().toISOString();
    job.runtime = { ...job.runtime, scheduled: { timing, since } };
    return spec;
  }

  protected override async readStatuses(
    jobs: readonly CronJob[],
  ): Promise<(job: CronJob, site: OwningSite) => CronJobStatusView> {
    const { transactor, clock } = this.services;
    const lastRuns = await readLastRuns(
      transactor.reader,
      jobs.map(({ id }) => id),
    );
    const hasNode = await hasAppServer(transactor.reader);
    return ({ id, spec, runtime: { runRequestedAt } }, site) => {
      const blockedBy = findObstacle(site, hasNode);
      return {
        nextRunAt: spec.enabled && blockedBy === null ? findNextRun(spec.schedule, spec.timeZone, clock.now()) : null,
        blockedBy,
        runRequestedAt: runRequestedAt === undefined ? null : new Date(runRequestedAt),
        lastRun: lastRuns.get(id) ?? null,
      };
    };
  }
}

function findCrontabHabit(command: string): string | null {
  if (command.includes('\\%')) {
    return 'The command contains \\%. Unlike in a crontab, % needs no backslash here, and the shell gets the command unchanged.';
  }
  return command.includes('&>')
    ? 'The command contains &>, which only bash knows. /bin/sh would run the command in the background, and every run would succeed at once. Write >FILE 2>&1 instead.'
    : null;
}

function findObstacle({ name, state }: OwningSite, hasNode: boolean): string | null {
  if (state !== 'active') return `The site ${name} is ${state}.`;
  return hasNode ? null : wordFor('No node has the role app-server.', `No server can run it. ${ASK_PROVIDER}`);
}

async function hasAppServer(tx: EntityManager): Promise<boolean> {
  const sql = `SELECT FROM machine WHERE state = 'member' AND 'app-server' = ANY (roles) LIMIT 1`;
  return (await rowsOf(tx, sql)).length > 0;
}
