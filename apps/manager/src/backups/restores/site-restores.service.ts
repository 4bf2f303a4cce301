import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { messagesVersionOf, RESTORE_STEPS_SINCE } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { assertDatabaseIsIdle } from '../../databases/objects/database-transfers.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { namesIn } from '../../platform/common/names-in.js';
import { Clock } from '../../platform/config/clock.js';
import { SiteViews } from '../../sites/core/site-views.js';
import { SitesService } from '../../sites/core/sites.service.js';
import { FormerObjects } from '../former-objects.js';
import { isOverQuota, isOwner } from '../grant-limits.js';
import type { Order, PreparedOrder } from '../orders.js';
import type { Holder } from '../site-holders.js';
import { FormerDatabases, type RevivedDatabase } from './former-databases.js';
import { planSettings, type SettingsPlan } from './former-settings.js';
import { planSteps } from './restore-course.js';
import { forgetOldRestores, type RestoreTerms, saveRestore } from './site-restore.js';

const NO_SETTINGS: SettingsPlan = { changes: null, lines: [] };
const STOP = 'Stop the site meanwhile, and end all its processes';
const SAVE = 'Back up what is replaced, so that the restore can be undone';

const listOutdated = (holders: readonly Holder[]): Holder['node'][] =>
  holders.map(({ node }) => node).filter(({ report }) => messagesVersionOf(report?.agentVersion) < RESTORE_STEPS_SINCE);

/**
 * Whether the nodes can carry out the steps of a restore. An older agent can still replace single paths, or databases,
 * with one command. It would restore only a part of a whole site, and could not change both together.
 */
export function canRestoreInSteps({ holders, terms }: Order): boolean {
  const outdated = listOutdated(holders);
  if (outdated.length === 0) return true;
  const hasPages = holders.some(({ store }) => store !== null) && terms?.restores !== 'mail';
  if (!hasPages || (terms?.paths !== undefined && holders.every(({ databases }) => databases.length === 0)))
    return false;
  const message = `The agent on ${namesIn(outdated)} is older than release 0.5, and cannot restore a whole site, or files together with databases. Nothing was restored.`;
  throw new DomainError('conflict', message, {
    hint: 'Update the agent, or restore single paths and the databases one after the other.',
    forOwner: 'The server can restore only single paths, or the databases, one after the other. Nothing was restored.',
  });
}

/** Begins the restores that replace files or databases. `RestoreWatch` drives them from there. */
@Injectable()
export class SiteRestores {
  constructor(
    private readonly sites: SitesService,
    private readonly views: SiteViews,
    private readonly formerObjects: FormerObjects,
    private readonly formerDatabases: FormerDatabases,
    private readonly reports: Reports,
    private readonly clock: Clock,
  ) {}

  /** Checks and plans a restore, which begins when `start` is called. The caller holds the lock `hosting`. */
  async prepare(tx: EntityManager, actor: Actor, order: Order): Promise<PreparedOrder> {
    const { site, holders, objects, databasesAt, skipped = [] } = order;
    for (const { id, name, serviceId } of holders.flatMap(({ databases }) => databases))
      await assertDatabaseIsIdle(tx, { id, name, siteId: site.id, spec: { service: serviceId ?? '' } });
    const settings = await this.planSettings(tx, actor, order);
    const former =
      databasesAt === undefined ? null : await this.formerDatabases.revive(tx, actor, site.id, databasesAt);
    const { revived = [], revival, lines: revivedLines = [] } = former ?? {};
    const { deferred, lines: objectLines = [] } =
      (objects && (await this.formerObjects.defer(tx, actor, objects))) ?? {};
    const lacking = skipped
      .filter(({ database }) => !revived.some(({ name }) => name === database))
      .map(({ line }) => line);
    const terms = {
      ...this.readTerms(actor, order, revived),
      settings: settings.changes,
      revival,
      objects: deferred,
      mayKeepCopies: !isOwner(actor) || !isOverQuota(await this.views.view(site)),
    };
    const progress = { steps: planSteps(terms), notes: [...settings.lines, ...revivedLines], warnings: [] };
    return {
      lines: [...settings.lines, ...lacking, ...revivedLines, ...objectLines, STOP, SAVE],
      logged: lacking,
      start: async (operationId) => {
        await forgetOldRestores(tx, site.id);
        await saveRestore(tx, { operationId, siteId: site.id, isOpen: true, hold: null, terms, progress });
      },
    };
  }

  /** Settings are restored only together with all files, because they may not fit the files that would stay. */
  private async planSettings(tx: EntityManager, actor: Actor, order: Order): Promise<SettingsPlan> {
    const { settingsAt, isUndo = false } = order;
    const { files } = this.readTerms(actor, order);
    if (files === null || files.paths !== undefined || settingsAt === undefined) return NO_SETTINGS;
    const site = await this.sites.get(order.site.id, tx);
    return planSettings({ tx, reports: this.reports, actor, site, isUndo }, settingsAt);
  }

  private readTerms(
    actor: Actor,
    order: Order,
    revived: readonly RevivedDatabase[] = [],
  ): Omit<RestoreTerms, 'settings' | 'mayKeepCopies'> {
    const { site, holders, backup, isUndo = false, discardsDamaged = false } = order;
    const { restores = 'pages', paths, mailboxes } = order.terms ?? {};
    const hasStore = holders.some(({ store }) => store !== null);
    const claims = [...holders.flatMap(({ databases }) => databases), ...revived];
    const sourceIds = Object.fromEntries(revived.map(({ id, sourceId }) => [id, sourceId]));
    const [ids, names] = [claims.map(({ id }) => id), claims.map(({ name }) => name)];
    return {
      site: site.name,
      backup,
      requestedAt: this.clock.now().toISOString(),
      files: hasStore && restores !== 'mail' ? { paths } : null,
      databases: claims[0] === undefined ? null : { serviceId: claims[0].serviceId ?? '', ids, names, sourceIds },
      mail: hasStore && restores !== 'pages' ? { mailboxes } : null,
      isUndo,
      isByOwner: isOwner(actor),
      discardsDamaged,
    };
  }
}
