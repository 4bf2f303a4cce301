import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import type { MachinePlanView } from '../../changes/change.dto.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { assertNoTransfer } from '../../databases/objects/database-transfers.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { assertSiteIsIdle } from '../../site-imports/model/open-imports.js';
import type { SiteEntity } from '../model/site.entity.js';
import { SiteViews } from '../core/site-views.js';
import { SitesService } from '../core/sites.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { FormerObjects, type ObjectRestore } from './former-objects.js';
import { assertBelowDailyLimit, assertWithinQuota, isOwner, PAGES_PATH, type RunKind } from './grant-limits.js';
import { type FileTerms, isPartial, nameParts, readRestoreRequest } from './restore-terms.js';
import { SiteBackupContents } from './site-backup-contents.js';
import type { RestoreSiteBackup, SiteBackupView, SitePartsChoice } from './site-backup.dto.js';
import { assertCanRestoreParts, canRestoreParts, type Holder, SiteHolders, toSiteParts } from './site-holders.js';
import { restartPhpAfter } from '../model/cache-times.js';

const RESTORE_BEGINS_WITHIN_MS = 15 * 60_000;

interface Order {
  readonly type: 'backup.create' | 'backup.restore';
  readonly title: string;
  readonly site: SiteEntity;
  readonly holders: readonly Holder[];
  readonly backup: string;
  readonly dryRun: boolean;
  readonly terms?: FileTerms;
  readonly discardsDamaged?: boolean;
  readonly objects?: ObjectRestore | undefined;
}

/** `preview` says what each node does. */
type Sent = ChangeResult<SiteEntity> & { readonly preview: MachinePlanView[] };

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
    private readonly clock: Clock,
  ) {}

  async create(actor: Actor, siteId: string, choice: SitePartsChoice): Promise<Sent> {
    const site = await this.sites.getUnarchived(siteId);
    const holders = await this.requireHolders(site, choice);
    const backup = this.clock.now().toISOString().replace(/\.\d+/, '');
    return this.send(actor, {
      type: 'backup.create',
      title: `Back up the site ${site.name}`,
      site,
      holders,
      backup,
      dryRun: false,
    });
  }

  /** Nothing is restored unless the backup has every chosen part, because old files may not fit a current database. */
  async restore(actor: Actor, siteId: string, input: RestoreSiteBackup, dryRun: boolean): Promise<Sent> {
    const { backup, zones = false, discardDamaged: discardsDamaged = false } = input;
    const site = await this.sites.getUnarchived(siteId);
    const { choice, terms } = readRestoreRequest(input, site.name);
    const holders = await this.requireHolders(site, choice, { mayBeNone: zones });
    for (const holder of holders) if (holder.store !== null && isPartial(terms)) assertCanRestoreParts(holder);
    if (isOwner(actor) && choice.files) assertWithinQuota(await this.views.view(site));
    // No node restores zones, but only the nodes know the time of the backup.
    const asked = holders.length > 0 ? holders : (await this.holders.find(site, {})).holders;
    const { backups, warnings, times } = await this.contents.queryHolders(actor, site, asked);
    if (warnings.length > 0) throw new DomainError('conflict', warnings.join(' '));
    assertHasParts(backups, { site, holders, backup });
    const title = `Restore ${isPartial(terms) || !choice.files ? 'parts of ' : ''}the site ${site.name} from the backup ${backup}`;
    const at = times[backup];
    const mail = { mail: terms.restores !== 'pages', mailboxes: terms.mailboxes };
    const objects = at === undefined ? undefined : { ...mail, siteId: site.id, at, zones };
    const order = { title, site, holders, backup, dryRun, terms, discardsDamaged, objects };
    return this.send(actor, { ...order, type: 'backup.restore' });
  }

  private async requireHolders(
    site: SiteEntity,
    choice: SitePartsChoice,
    { mayBeNone = false } = {},
  ): Promise<readonly Holder[]> {
    const { holders, warnings } = await this.holders.find(site, choice);
    if (warnings.length > 0) throw new DomainError('conflict', warnings.join(' '));
    if (holders.length === 0 && !mayBeNone)
      throw new DomainError('invalid-input', 'Choose the files or at least one database.');
    return holders;
  }

  private async send(actor: Actor, order: Order): Promise<Sent> {
    const { type, title, site, holders, backup, dryRun, objects, terms } = order;
    const subject = { type: 'site', id: site.id, name: site.name };
    let lines: string[] = [];
    const result = await this.changes.apply({
      actor,
      action: type,
      title,
      dryRun,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        await assertSiteIsIdle(tx, site);
        if (isOwner(actor)) await assertBelowDailyLimit(tx, classify(order), site.name, this.clock.now());
        for (const { node } of holders) await assertNoTransfer(tx, node);
        lines = objects === undefined ? [] : await this.formerObjects.restore(tx, actor, objects);
        const parts = holders.flatMap((holder) => nameParts(holder, terms));
        return { subject, before: null, after: { backup, parts, objects: lines }, object: site };
      },
      announce: async (tx, operationId) => {
        for (const line of lines) await this.operations.log(operationId, line, tx);
        await this.addCommands(tx, actor, operationId, order);
        if (replacesWebData(order)) await restartPhpAfter(tx, operationId, site.id);
        return holders.length;
      },
    });
    const reason = `the backup ${backup} was requested`;
    const preview = holders.map((holder) => ({
      machineId: holder.node.id,
      name: holder.node.name,
      steps: [{ command: describeWork(order, holder), reason }],
    }));
    if (lines.length > 0)
      preview.push({ machineId: '', name: 'manager', steps: lines.map((command) => ({ command, reason })) });
    return { ...result, preview };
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
    if (databaseHolder !== undefined && canRestoreParts(databaseHolder)) {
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

/** Mail and DNS zones are not in any page or script. */
const replacesWebData = ({ type, holders, terms }: Order): boolean =>
  type === 'backup.restore' &&
  holders.some(({ store, databases }) => databases.length > 0 || (store !== null && terms?.restores !== 'mail'));

function classify({ terms, holders }: Order): RunKind {
  if (terms === undefined) return 'backup';
  if (terms.paths?.includes(PAGES_PATH)) return 'restore';
  return isPartial(terms) && holders.every(({ databases }) => databases.length === 0) ? 'partial-restore' : 'restore';
}

function assertHasParts(
  backups: readonly SiteBackupView[],
  { site, holders, backup }: Pick<Order, 'site' | 'holders' | 'backup'>,
): void {
  const found = backups.find(({ name }) => name === backup);
  const hint = `"directorate backups list ${site.name}" shows the backups and their contents.`;
  if (found === undefined)
    throw new DomainError('not-found', `There is no backup ${backup} of ${site.name}.`, { hint });
  const lacking = holders.flatMap(({ store, databases }) =>
    nameParts({
      store: found.hasFiles ? null : store,
      databases: databases.filter(({ name }) => !found.databases.includes(name)),
    }),
  );
  if (lacking.length === 0) return;
  const message = `The backup ${backup} does not have ${lacking.join(' and ')}. Nothing was restored.`;
  throw new DomainError('conflict', message, { hint: 'Choose another backup, or restore only the other parts.' });
}

const describeWork = ({ type, terms }: Order, holder: Holder): string =>
  `${type === 'backup.create' ? 'Back up' : 'Restore'} ${nameParts(holder, terms).join(' and ')}`;
