import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type BackupList, backupList, type RestoredFiles, type SiteParts } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import type { MachinePlanView } from '../../changes/change.dto.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { assertNoTransfer } from '../../databases/objects/database-transfers.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import { assertSiteIsIdle } from '../../site-imports/model/open-imports.js';
import type { SiteEntity } from '../model/site.entity.js';
import { SiteViews } from '../core/site-views.js';
import { SitesService } from '../core/sites.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { FormerObjects, type ObjectRestore } from './former-objects.js';
import { assertBelowDailyLimit, assertWithinQuota } from './grant-limits.js';
import type { RestoreSiteBackup, SiteBackupsView, SiteBackupView, SitePartsChoice } from './site-backup.dto.js';
import { type Holder, SiteHolders } from './site-holders.js';

const LIST_PATIENCE_MS = 55_000;
const RESTORE_BEGINS_WITHIN_MS = 15 * 60_000;

interface Order {
  readonly type: 'backup.create' | 'backup.restore';
  readonly title: string;
  readonly site: SiteEntity;
  readonly holders: readonly Holder[];
  readonly backup: string;
  readonly dryRun: boolean;
  readonly terms?: { readonly restores: RestoredFiles; readonly discardsDamaged: boolean };
  readonly objects?: ObjectRestore | undefined;
}

/** `times` says when each backup was made, by its name. */
type Listed = SiteBackupsView & { readonly times: Readonly<Record<string, string>> };

const FILE_PARTS: Readonly<Record<RestoredFiles, string>> = {
  pages: 'the files',
  mail: 'the mail',
  'pages-and-mail': 'the files with any mail',
};

/** `preview` says what each node does. */
type Sent = ChangeResult<SiteEntity> & { readonly preview: MachinePlanView[] };

/** Lists, makes and restores the backups of a site. The nodes do the work, and only they know which backups exist. */
@Injectable()
export class SiteBackups {
  constructor(
    private readonly sites: SitesService,
    private readonly views: SiteViews,
    private readonly holders: SiteHolders,
    private readonly formerObjects: FormerObjects,
    private readonly questions: MachineQuestions,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly clock: Clock,
  ) {}

  async list(actor: Actor, siteId: string): Promise<SiteBackupsView> {
    const site = await this.sites.getUnarchived(siteId);
    const { holders, warnings } = await this.holders.find(site, {});
    const listed = await this.queryHolders(actor, site, holders);
    return { backups: listed.backups, warnings: [...warnings, ...listed.warnings] };
  }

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
    const { backup, files = true, mail = false, zones = false } = input;
    const site = await this.sites.getUnarchived(siteId);
    // The mailboxes are among the site's files.
    const choice = { files: files || mail, ...(input.databases && { databases: input.databases }) };
    const holders = await this.requireHolders(site, choice, { mayBeNone: zones });
    if (!actor.scopes.has('sites:write') && choice.files) assertWithinQuota(await this.views.view(site));
    // No node restores zones, but only the nodes know the time of the backup.
    const asked = holders.length > 0 ? holders : (await this.holders.find(site, {})).holders;
    const { backups, warnings, times } = await this.queryHolders(actor, site, asked);
    if (warnings.length > 0) throw new DomainError('conflict', warnings.join(' '));
    assertHasParts(backups, { site, holders, backup });
    const title = `Restore the site ${site.name} from the backup ${backup}`;
    const terms = { restores: chooseFiles(files, mail), discardsDamaged: input.discardDamaged === true };
    const at = times[backup];
    const objects = at === undefined ? undefined : { siteId: site.id, at, mail, zones };
    return this.send(actor, { type: 'backup.restore', title, site, holders, backup, dryRun, terms, objects });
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

  private async queryHolders(actor: Actor, site: SiteEntity, holders: readonly Holder[]): Promise<Listed> {
    const times: Record<string, string> = {};
    const byName = new Map<string, SiteBackupView>();
    const entryOf = (name: string): SiteBackupView => {
      const entry = byName.get(name) ?? { name, hasFiles: false, databases: [] };
      byName.set(name, entry);
      return entry;
    };
    const results = await Promise.allSettled(
      holders.map(async (holder) => {
        const list = await this.queryHolder(actor, site, holder);
        Object.assign(times, list.times);
        for (const backup of list.files) entryOf(backup).hasFiles = true;
        for (const { id, name } of holder.databases) {
          for (const backup of list.databases[id] ?? []) entryOf(backup).databases.push(name);
        }
      }),
    );
    return {
      times,
      backups: [...byName.values()].sort((one, other) => (one.name < other.name ? 1 : -1)),
      warnings: results.flatMap((result) => (result.status === 'rejected' ? messageOf(result.reason) : [])),
    };
  }

  private async queryHolder(actor: Actor, site: SiteEntity, holder: Holder): Promise<BackupList> {
    const answer = await this.questions.queryNode(actor, {
      machineId: holder.node.id,
      machineName: holder.node.name,
      type: 'backup.list',
      kind: 'site.list-backups',
      patienceMs: LIST_PATIENCE_MS,
      payload: toSiteParts(site, holder),
      title: `List the backups of ${site.name}`,
      step: 'Read the repository',
    });
    return backupList.parse(answer);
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
        if (!actor.scopes.has('sites:write')) await assertBelowDailyLimit(tx, type, site.name, this.clock.now());
        for (const { node } of holders) await assertNoTransfer(tx, node);
        lines = objects === undefined ? [] : await this.formerObjects.restore(tx, actor, objects);
        const parts = holders.flatMap((holder) => nameParts(holder, terms?.restores));
        return { subject, before: null, after: { backup, parts, objects: lines }, object: site };
      },
      announce: async (tx, operationId) => {
        for (const line of lines) await this.operations.log(operationId, line, tx);
        for (const holder of holders) await this.addCommand(tx, operationId, order, holder);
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

  private async addCommand(tx: EntityManager, operationId: string, order: Order, holder: Holder): Promise<void> {
    const { id: machineId, name: machineName } = holder.node;
    const { type, site, backup, terms } = order;
    const title = `${describeWork(order, holder)} on ${machineName}`;
    const command = { machineId, machineName, operationId, step: { name: `backup:${machineName}`, title } };
    const payload = { ...toSiteParts(site, holder), backup };
    const until = new Date(this.clock.now().getTime() + RESTORE_BEGINS_WITHIN_MS).toISOString();
    if (type === 'backup.create') await this.outbox.add(tx, { ...command, type, payload });
    else await this.outbox.add(tx, { ...command, type, payload: { ...payload, ...terms, until } });
  }
}

function assertHasParts(
  backups: readonly SiteBackupView[],
  { site, holders, backup }: Pick<Order, 'site' | 'holders' | 'backup'>,
): void {
  const found = backups.find(({ name }) => name === backup);
  const hint = `"directorate sites backups list ${site.name}" shows the backups and their contents.`;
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

function chooseFiles(pages: boolean, mail: boolean): RestoredFiles {
  if (!mail) return 'pages';
  return pages ? 'pages-and-mail' : 'mail';
}

const toSiteParts = ({ name }: SiteEntity, { store, databases }: Holder): SiteParts => ({
  site: name,
  store,
  databaseIds: databases.map(({ id }) => id),
});

const nameParts = ({ store, databases }: Omit<Holder, 'node'>, files: RestoredFiles = 'pages'): string[] => [
  ...(store === null ? [] : [FILE_PARTS[files]]),
  ...databases.map(({ name }) => `the database ${name}`),
];

const describeWork = ({ type, terms }: Order, holder: Holder): string =>
  `${type === 'backup.create' ? 'Back up' : 'Restore'} ${nameParts(holder, terms?.restores).join(' and ')}`;
