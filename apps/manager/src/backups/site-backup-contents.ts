import { Injectable } from '@nestjs/common';
import { backupDirectory, type BackupList, backupList } from '#libs/contracts';
import { DomainError, messageOf, OwnerConflict, ownerMessageOf } from '#libs/errors';
import { MachineQuestions, QuestionFailed } from '../fleet/commands/machine-questions.js';
import type { Actor } from '../platform/actor/actor.js';
import { SitesService } from '../sites/core/sites.service.js';
import type { SiteEntity } from '../sites/model/site.entity.js';
import { isOwner } from './grant-limits.js';
import type { BackupDirectoryView, BrowseSiteBackup, SiteBackupsView, SiteBackupView } from './site-backup.dto.js';
import { type Holder, SiteHolders, toSiteParts } from './site-holders.js';
import { toSitePath } from './site-paths.js';
import { wordError } from '../platform/actor/audience.js';

const PATIENCE_MS = 55_000;

/** `times` says when each backup was made, by its name. */
type Listed = SiteBackupsView & { readonly times: Readonly<Record<string, string>> };

/** Asks the nodes which backups of a site exist, and what they contain. Only the nodes know that. */
@Injectable()
export class SiteBackupContents {
  constructor(
    private readonly sites: SitesService,
    private readonly holders: SiteHolders,
    private readonly questions: MachineQuestions,
  ) {}

  async list(actor: Actor, siteId: string): Promise<SiteBackupsView> {
    const site = await this.sites.getUnarchived(siteId);
    const { holders, warnings } = await this.holders.find(site, {});
    const listed = await this.queryHolders(actor, site, holders);
    return { backups: listed.backups, warnings: [...warnings, ...listed.warnings] };
  }

  async browse(actor: Actor, siteId: string, input: BrowseSiteBackup): Promise<BackupDirectoryView> {
    const { backup, offset = 0 } = input;
    const site = await this.sites.getUnarchived(siteId);
    const path = toSitePath(input.path ?? '', site.name, '/path');
    const { holders, warnings } = await this.holders.find(site, { databases: [] });
    const [holder] = holders;
    if (!holder?.store) throw new OwnerConflict(warnings.join(' '));
    const asking = this.questions.queryNode(actor, {
      ...addressTo(holder),
      type: 'backup.browse',
      kind: 'site.browse-backup',
      payload: { site: site.name, store: holder.store, backup, path, offset, hidesDestination: isOwner(actor) },
      title: `List files in the backup ${backup} of ${site.name}`,
    });
    const answer = await asking.catch((cause: unknown) => {
      const isMissing = cause instanceof QuestionFailed && cause.failureCode === 'not-found';
      throw new DomainError(isMissing ? 'not-found' : 'conflict', messageOf(cause), {
        cause,
        forOwner: ownerMessageOf(cause),
      });
    });
    const { entries, total } = backupDirectory.parse(answer);
    const end = offset + entries.length;
    return { path, entries, total, nextOffset: entries.length > 0 && end < total ? end : null };
  }

  async queryHolders(actor: Actor, site: SiteEntity, holders: readonly Holder[]): Promise<Listed> {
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
          const names = [...(list.databases[id] ?? []), ...(list.emptyDatabases?.[id] ?? [])];
          for (const backup of names) entryOf(backup).databases.push(name);
        }
      }),
    );
    // Names do not sort by time: a day is in the node's time zone, and says nothing about the hour.
    const timeOf = ({ name }: SiteBackupView): number => Date.parse(times[name] ?? name);
    return {
      times,
      backups: [...byName.values()].sort((one, other) => timeOf(other) - timeOf(one)),
      warnings: results.flatMap((result) => (result.status === 'rejected' ? wordError(result.reason) : [])),
    };
  }

  private async queryHolder(actor: Actor, site: SiteEntity, holder: Holder): Promise<BackupList> {
    const answer = await this.questions.queryNode(actor, {
      ...addressTo(holder),
      type: 'backup.list',
      kind: 'site.list-backups',
      payload: toSiteParts(actor, site, holder),
      title: `List the backups of ${site.name}`,
    });
    return backupList.parse(answer);
  }
}

const addressTo = ({ node }: Holder) => ({
  machineId: node.id,
  machineName: node.name,
  patienceMs: PATIENCE_MS,
  step: 'Read the repository',
});
