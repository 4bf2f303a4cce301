import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { ChangesService } from '../changes/changes.service.js';
import { CommandOutbox } from '../fleet/commands/command-outbox.js';
import { assertSiteIsIdle } from '../site-imports/model/open-imports.js';
import type { SiteEntity } from '../sites/model/site.entity.js';
import { SiteViews } from '../sites/core/site-views.js';
import { SitesService } from '../sites/core/sites.service.js';
import type { Actor } from '../platform/actor/actor.js';
import { Clock } from '../platform/config/clock.js';
import { lockUntilCommit } from '../platform/database/advisory-locks.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { Transactor } from '../platform/database/transactor.js';
import { OperationsService } from '../records/operations/operations.service.js';
import { FormerObjects } from './former-objects.js';
import { assertBelowDailyLimit, assertWithinQuota, isOwner } from './grant-limits.js';
import { classify, describePlan, describeWork, type Order, type PreparedOrder, type Sent } from './orders.js';
import { isPartial, nameBackupAt, nameParts, readRestoreRequest, RESTORE_BEGINS_WITHIN_MS } from './restore-terms.js';
import { findUndoableRestore } from './restores/site-restore.js';
import { canRestoreInSteps, SiteRestores } from './restores/site-restores.service.js';
import { fitToBackup } from './fit-to-backup.js';
import { SiteBackupContents } from './site-backup-contents.js';
import type { RestoreSiteBackup, SitePartsChoice } from './site-backup.dto.js';
import { type Holder, SiteHolders, toSiteParts } from './site-holders.js';
import { restartPhpAfter } from '../sites/model/cache-times.js';

/** Makes and restores the backups of a site. The nodes do the work. */
@Injectable()
export class SiteBackups {
  constructor(
    private readonly sites: SitesService,
    private readonly views: SiteViews,
    private readonly holders: SiteHolders,
    private readonly formerObjects: FormerObjects,
    private readonly contents: SiteBackupContents,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly restores: SiteRestores,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async create(actor: Actor, siteId: string, choice: SitePartsChoice): Promise<Sent> {
    const site = await this.sites.getUnarchived(siteId);
    const holders = await this.requireHolders(site, choice);
    const backup = nameBackupAt(this.clock.now());
    return this.send(actor, {
      type: 'backup.create',
      title: `Back up the site ${site.name}`,
      site,
      holders,
      backup,
      dryRun: false,
    });
  }

  async restore(actor: Actor, siteId: string, input: RestoreSiteBackup, dryRun: boolean): Promise<Sent> {
    const order = await this.prepareRestore(actor, siteId, input, dryRun);
    const { site, holders, terms = {} } = order;
    const addsFiles = isPartial(terms) || terms.restores !== 'pages';
    if (isOwner(actor) && addsFiles && holders.some(({ store }) => store !== null))
      assertWithinQuota(await this.views.view(site));
    return this.send(actor, order);
  }

  /** Restores the same parts as the site's last restore did, from the backup of what that one replaced. */
  async undo(actor: Actor, siteId: string, dryRun: boolean): Promise<Sent> {
    const { id, name } = await this.sites.getUnarchived(siteId);
    const last = await findUndoableRestore(this.transactor.reader, id);
    if (last === null) throw new OwnerConflict(`${name} has no restore that can be undone.`);
    const { files, databases, settings, requestedAt, backup, isUndo } = last.terms;
    const parts = {
      files: files !== null,
      databases: databases?.names ?? [],
      ...(files?.paths && { paths: files.paths }),
    };
    const order = await this.prepareRestore(actor, id, { ...parts, backup: last.progress.savedAs ?? '' }, dryRun);
    const title = `Undo the restore of the site ${name} from the backup ${backup}`;
    const settingsAt = settings === null ? undefined : requestedAt;
    return this.send(actor, { ...order, title, settingsAt, isUndo: true, isFree: !isUndo });
  }

  private async prepareRestore(
    actor: Actor,
    siteId: string,
    input: RestoreSiteBackup,
    dryRun: boolean,
  ): Promise<Order> {
    const { backup, zones = false, settings = true, discardDamaged: discardsDamaged = false } = input;
    const site = await this.sites.getUnarchived(siteId);
    const { choice, terms } = readRestoreRequest(input, site.name);
    const chosen = await this.requireHolders(site, choice, { mayBeNone: zones });
    // No node restores zones, but only the nodes know the time of the backup.
    const asked = chosen.length > 0 ? chosen : (await this.holders.find(site, {})).holders;
    const { backups, warnings, times } = await this.contents.queryHolders(actor, site, asked);
    if (warnings.length > 0) throw new OwnerConflict(warnings.join(' '));
    const { holders, skipped } = await fitToBackup(
      this.transactor.reader,
      backups,
      { site, holders: chosen, backup },
      input,
    );
    const title = `Restore ${isPartial(terms) || !choice.files ? 'parts of ' : ''}the site ${site.name} from the backup ${backup}`;
    const at = times[backup];
    const mail = { mail: terms.restores !== 'pages', mailboxes: terms.mailboxes };
    const objects = at === undefined ? undefined : { ...mail, siteId: site.id, at, zones };
    const [settingsAt, databasesAt] = [settings ? at : undefined, choice.databases === undefined ? at : undefined];
    return {
      type: 'backup.restore',
      title,
      site,
      holders,
      backup,
      dryRun,
      terms,
      discardsDamaged,
      objects,
      settingsAt,
      databasesAt,
      skipped,
    };
  }

  private async requireHolders(
    site: SiteEntity,
    choice: SitePartsChoice,
    { mayBeNone = false } = {},
  ): Promise<readonly Holder[]> {
    const { holders, warnings } = await this.holders.find(site, choice);
    if (warnings.length > 0) throw new OwnerConflict(warnings.join(' '));
    if (holders.length === 0 && !mayBeNone)
      throw new DomainError('invalid-input', 'Choose the files or at least one database.');
    return holders;
  }

  private async send(actor: Actor, order: Order): Promise<Sent> {
    const { type, title, site, holders, backup, dryRun, terms, isFree = false } = order;
    const subject = { type: 'site', id: site.id, name: site.name };
    const isInSteps = replacesWebData(order) && canRestoreInSteps(order);
    let prepared: PreparedOrder | undefined;
    const result = await this.changes.apply({
      actor,
      action: type,
      title,
      dryRun,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        await assertSiteIsIdle(tx, site);
        if (isOwner(actor) && !isFree) await assertBelowDailyLimit(tx, classify(order), site.name, this.clock.now());
        prepared = await (isInSteps ? this.restores.prepare(tx, actor, order) : this.prepareCommands(tx, actor, order));
        const parts = holders.flatMap((holder) => nameParts(holder, terms));
        return { subject, before: null, after: { backup, parts, objects: prepared.lines }, object: site };
      },
      announce: async (tx, operationId) => {
        for (const line of prepared?.logged ?? []) await this.operations.log(operationId, { line, note: line }, tx);
        await prepared?.start(operationId);
        return holders.length;
      },
    });
    return { ...result, preview: describePlan(order, prepared?.lines ?? []) };
  }

  /** Prepares a backup, or a restore that needs no steps, which each node carries out with a single command. */
  private async prepareCommands(tx: EntityManager, actor: Actor, order: Order): Promise<PreparedOrder> {
    const { site, objects, skipped = [] } = order;
    await assertNoOpenBackup(tx, site.name);
    const lines = [
      ...skipped.map(({ line }) => line),
      ...(objects === undefined ? [] : await this.formerObjects.restore(tx, actor, objects)),
    ];
    const start = async (operationId: string): Promise<void> => {
      await this.addCommands(tx, actor, operationId, order);
      if (replacesWebData(order)) await restartPhpAfter(tx, operationId, site.id);
    };
    return { lines, logged: lines, start };
  }

  /**
   * If two nodes restore, they take turns: the dumps are fetched as a trial, then the files are restored, and then the
   * databases. So if either part cannot be fetched, nothing is replaced.
   */
  private async addCommands(tx: EntityManager, actor: Actor, operationId: string, order: Order): Promise<void> {
    const { type, site, holders, backup, terms, discardsDamaged } = order;
    const commandFor = (holder: Holder, step = 'backup', work = describeWork(order, holder)) => ({
      machineId: holder.node.id,
      machineName: holder.node.name,
      operationId,
      step: { name: `${step}:${holder.node.name}`, title: `${work} on ${holder.node.name}` },
      payload: { ...toSiteParts(actor, site, holder), backup },
    });
    if (type === 'backup.create') {
      for (const holder of holders) await this.outbox.add(tx, { ...commandFor(holder), type });
      return;
    }
    const until = new Date(this.clock.now().getTime() + RESTORE_BEGINS_WITHIN_MS).toISOString();
    const [, databaseHolder] = holders;
    let waitsFor: string | null = null;
    if (databaseHolder !== undefined) {
      const trial = commandFor(databaseHolder, 'trial', 'Check that the dumps can be read');
      waitsFor = await this.outbox.add(tx, { ...trial, type, payload: { ...trial.payload, until, isTrial: true } });
    }
    for (const holder of holders) {
      const command = commandFor(holder);
      const payload = { ...command.payload, ...(holder.store !== null && terms), discardsDamaged, until };
      waitsFor = await this.outbox.add(tx, { ...command, type, payload, waitsFor });
    }
  }
}

/** One site must not fill the queue of a node. */
async function assertNoOpenBackup(tx: EntityManager, site: string): Promise<void> {
  const sql = `SELECT FROM command WHERE state IN ('pending', 'sent') AND type IN ('backup.create', 'backup.restore')
    AND payload->>'site' = $1`;
  if ((await rowsOf(tx, sql, [site])).length === 0) return;
  throw new OwnerConflict(`A backup or a restore of ${site} is running.`, { hint: 'Wait until that has finished.' });
}

/** Mail and DNS zones are not in any page or script. */
const replacesWebData = ({ type, holders, terms }: Order): boolean =>
  type === 'backup.restore' &&
  holders.some(({ store, databases }) => databases.length > 0 || (store !== null && terms?.restores !== 'mail'));
