import { Injectable } from '@nestjs/common';
import { importAnswer, type WordpressInstallation } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import type { Change } from '../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import { CronJobs } from '../cron/cron-jobs.service.js';
import { assertSiteIsIdle } from '../../site-imports/model/open-imports.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { SiteObjectEntity } from '../model/site-object.entity.js';
import type { SiteEntity } from '../model/site.entity.js';
import { SiteViews } from '../core/site-views.js';
import { SitesService } from '../core/sites.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { InstallWordpress } from './wordpress.dto.js';
import { restartPhpAfter } from '../model/cache-times.js';

const PATIENCE_MS = 30_000;
const ANY: Precondition = { kind: 'any' };
/**
 * WordPress would otherwise start its scheduled tasks from page views, and two nodes would run some of them twice.
 * `EndedInstallations` enables the job once its script exists.
 */
const CRON_JOB = {
  name: 'wp-cron',
  spec: { schedule: '*/5 * * * *', command: 'php html/wp-cron.php', enabled: false },
};

/** Has an app server install WordPress into a site. */
@Injectable()
export class WordpressInstallations {
  constructor(
    private readonly sites: SitesService,
    private readonly views: SiteViews,
    private readonly cronJobs: CronJobs,
    private readonly reports: Reports,
    private readonly questions: MachineQuestions,
    private readonly changes: ChangesService,
    private readonly outbox: CommandOutbox,
    private readonly services: KindServices,
  ) {}

  async begin(
    actor: Actor,
    siteId: string,
    input: InstallWordpress,
    dryRun: boolean,
  ): Promise<ChangeResult<SiteEntity>> {
    const site = await this.sites.getUnarchived(siteId);
    const payload = await this.buildOrder(site, input);
    const node = await this.findNodeWith(actor, input.source);
    const [action, subject] = ['site.install-wordpress', { type: 'site', id: siteId, name: site.name }];
    const { usesPageCache = true } = input;
    const after = { source: input.source, database: input.database, usesPageCache };
    // This runs under the lock, because the job of a failed installation may be removed at any moment.
    const work: Change<SiteEntity>['work'] = async (tx) => {
      if (!(await tx.existsBy(SiteObjectEntity, { siteId, kind: 'cron-job', name: CRON_JOB.name })))
        await this.cronJobs.creation(actor, { site: siteId, ...CRON_JOB }, { dryRun }).work(tx);
      const switching = this.sites.modification(actor, siteId, { spec: { usesPageCache } }, ANY, { dryRun });
      return { subject, before: null, after, object: (await switching.work(tx)).object.site };
    };
    const result = await this.changes.applyAll({
      actor,
      action,
      title: `Install WordPress in ${site.name}`,
      dryRun,
      subject,
      prepare: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        await assertSiteIsIdle(tx, site);
      },
      changes: [{ action, work }],
      announce: async (tx, operationId) => {
        const step = { name: `install:${node.name}`, title: `Install WordPress on ${node.name}` };
        await this.outbox.add(tx, {
          machineId: node.id,
          machineName: node.name,
          operationId,
          step,
          type: 'wordpress.install',
          payload,
        });
        await restartPhpAfter(tx, operationId, siteId);
        return 1;
      },
    });
    return { ...result, object: result.objects[0] ?? site };
  }

  private async buildOrder(site: SiteEntity, input: InstallWordpress): Promise<WordpressInstallation> {
    const { source, database, databaseUser = database, adminName = 'admin', adminEmail } = input;
    if (site.state !== 'active' || !site.php || site.documentRoot !== '')
      throw new DomainError('conflict', `WordPress needs an active site with PHP, whose document root is html itself.`);
    if (!(await this.owns(site, 'database', database)))
      throw invalidInput([{ pointer: '/database', message: `is not a database of ${site.name}` }]);
    if (!(await this.owns(site, 'database-user', databaseUser)))
      throw invalidInput([
        { pointer: '/databaseUser', message: `${databaseUser} is not a database user of ${site.name}` },
      ]);
    const { title, spec, status } = await this.views.view(site);
    const hasHttps = status.certificate !== null || status.automaticHttps.state !== 'off';
    return {
      site: site.name,
      store: spec.store,
      source,
      url: `${hasHttps ? 'https' : 'http'}://${(site.domains[0] ?? '').replace(/^\*\./, 'www.')}`,
      title: input.title ?? title,
      database,
      databaseUser,
      databasePassword: await this.services.encryptSecret(input.databasePassword),
      adminName,
      adminEmail,
      adminPassword: await this.services.encryptSecret(input.adminPassword),
    };
  }

  private owns({ id: siteId }: SiteEntity, kind: string, name: string): Promise<boolean> {
    return this.services.transactor.reader.existsBy(SiteObjectEntity, { siteId, kind, name });
  }

  /** Returns the first app server that reports this source in its import directory. */
  private async findNodeWith(actor: Actor, source: string): Promise<ReportingNode> {
    const nodes = (await this.reports.readAll()).filter(({ roles }) => roles.includes('app-server'));
    const ask = async (node: ReportingNode): Promise<ReportingNode> => {
      if (node.report === null) throw new Error(node.silence);
      const answer = await this.questions.queryNode(actor, {
        machineId: node.id,
        machineName: node.name,
        type: 'import.examine',
        kind: 'site.examine-import',
        patienceMs: PATIENCE_MS,
        payload: { domains: [], source: null, from: null },
        title: `List the import sources on ${node.name}`,
        step: 'Read the import directory',
      });
      const { folder, sources } = importAnswer.parse(answer);
      if (!sources.some(({ name }) => name === source)) throw new Error(`It is not in ${folder} on ${node.name}.`);
      return node;
    };
    return Promise.any(nodes.map(ask)).catch((error: unknown) => {
      const reasons = error instanceof AggregateError ? error.errors.slice(0, 3).map(messageOf) : [];
      throw new DomainError('conflict', [`No app server has ${source}.`, ...reasons].join(' '), {
        hint: 'Copy the archive into the import directory of one app server.',
      });
    });
  }
}
