import { Injectable } from '@nestjs/common';
import { messagesVersionOf } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { type AdvisedSite, SitesService } from '../core/sites.service.js';
import { markPagesPurged, markProcessesEnded } from '../model/cache-times.js';
import type { SiteEntity } from '../model/site.entity.js';
import { wordFor } from '../../platform/actor/audience.js';

const ACTIONS = { purge: 'site.purge-cache', restart: 'site.restart-php' } as const;
const REQUESTS_PER_MINUTE = 10;

interface CacheRequest {
  readonly actor: Actor;
  readonly site: SiteEntity;
  readonly dryRun: boolean;
  readonly action: (typeof ACTIONS)[keyof typeof ACTIONS];
  readonly title: string;
  readonly mark: typeof markPagesPurged;
  readonly advice: readonly string[];
}

const audited = ({ pagesPurgedAt, phpRestartedAt }: SiteEntity): object => ({
  pagesPurgedAt: pagesPurgedAt?.toISOString() ?? null,
  phpRestartedAt: phpRestartedAt?.toISOString() ?? null,
});

/** Purges a site's page cache, or restarts its PHP, on request. */
@Injectable()
export class SiteCaches {
  constructor(
    private readonly sites: SitesService,
    private readonly reports: Reports,
    private readonly changes: ChangesService,
  ) {}

  /** A site without the cache is not refused, so that one deployment script fits all sites. */
  async purgePages(actor: Actor, siteId: string, dryRun: boolean): Promise<ChangeResult<AdvisedSite>> {
    const site = await this.sites.getUnarchived(siteId);
    const title = `Purge the page cache of ${site.name}`;
    const advice = site.usesPageCache ? [] : [`The page cache of ${site.name} is off.`];
    return this.send({ actor, site, dryRun, action: ACTIONS.purge, title, mark: markPagesPurged, advice });
  }

  async restartPhp(actor: Actor, siteId: string, dryRun: boolean): Promise<ChangeResult<AdvisedSite>> {
    const site = await this.sites.getUnarchived(siteId);
    const advice = describeSurvivors(await this.reports.readAll());
    const title = `Restart PHP of ${site.name}`;
    return this.send({ actor, site, dryRun, action: ACTIONS.restart, title, mark: markProcessesEnded, advice });
  }

  private send({ site: { id, name }, mark, advice, ...frame }: CacheRequest): Promise<ChangeResult<AdvisedSite>> {
    const subject = { type: 'site', id, name };
    return this.changes.apply({
      ...frame,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        await assertBelowLimit(tx, frame.actor, { id, name });
        const before = audited(await this.sites.get(id, tx));
        await mark(tx, [id]);
        const site = await this.sites.get(id, tx);
        return { subject, before, after: audited(site), object: { revision: site.revision, site, advice } };
      },
    });
  }
}

/** An agent of release 0.4 replaces only PHP itself. */
const describeSurvivors = (nodes: readonly ReportingNode[]): string[] =>
  nodes
    .filter(
      ({ roles, report }) =>
        roles.includes('app-server') && report !== null && messagesVersionOf(report.agentVersion) < 5,
    )
    .map(({ name }) =>
      wordFor(
        `The agent on ${name} is older than release 0.5, so the site's other processes keep running there. To end them, suspend and resume the site.`,
        "The site's other processes may keep running. Ask your provider to end them.",
      ),
    );

/**
 * Each request sends a document to every app server, and makes the site slow for a moment. Users are counted
 * separately, so that an owner's runaway script does not lock out the operators.
 */
async function assertBelowLimit(
  tx: EntityManager,
  actor: Actor,
  { id, name }: Pick<SiteEntity, 'id' | 'name'>,
): Promise<void> {
  const [oldest] = await rowsOf<{ seconds: number }>(
    tx,
    `SELECT ceil(60 - extract(epoch FROM clock_timestamp() - created_at))::int AS seconds FROM operation
     WHERE subject_type = 'site' AND subject_id = $1 AND kind = ANY ($2) AND actor ->> 'userId' IS NOT DISTINCT FROM $3
       AND created_at BETWEEN clock_timestamp() - interval '1 minute' AND clock_timestamp() + interval '1 second'
     ORDER BY created_at DESC OFFSET ${REQUESTS_PER_MINUTE - 1} LIMIT 1`,
    [id, Object.values(ACTIONS), recordedActor(actor).userId],
  );
  if (oldest === undefined) return;
  const retryAfterSeconds = Math.max(1, oldest.seconds);
  throw new DomainError(
    'too-many-requests',
    `You have purged the cache or restarted PHP of ${name} ${REQUESTS_PER_MINUTE} times within a minute.`,
    { hint: `Try again in ${retryAfterSeconds} s.`, retryAfterSeconds },
  );
}
