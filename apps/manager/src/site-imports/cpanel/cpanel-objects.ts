import { Injectable } from '@nestjs/common';
import type { CpanelAccount } from '#libs/contracts';
import { nounOf } from '#libs/kinds';
import type { Change } from '../../changes/change.js';
import { CronJobs } from '../../sites/cron/cron-jobs.service.js';
import { ZoneImports } from '../../dns/zone-imports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { DatabaseUsers } from '../../databases/objects/database-users.service.js';
import { Databases } from '../../databases/objects/databases.service.js';
import { chooseImportedQuota, DEFAULT_QUOTA } from '../model/database-quota.js';

export interface PlannedObjects {
  readonly changes: Change<unknown>[];
  readonly notes: string[];
}

/** Plans the objects that a site needs for a cPanel account. Those that it has are kept, so an import can be repeated. */
@Injectable()
export class CpanelObjects {
  constructor(
    private readonly databases: Databases,
    private readonly users: DatabaseUsers,
    private readonly cronJobs: CronJobs,
    private readonly zones: ZoneImports,
    private readonly transactor: Transactor,
  ) {}

  async plan(actor: Actor, site: string, service: string, account: CpanelAccount): Promise<PlannedObjects> {
    const { reader } = this.transactor;
    const present = await rowsOf<{ kind: string; name: string }>(
      reader,
      'SELECT kind, name FROM site_object WHERE site_id = $1',
      [site],
    );
    const planned: PlannedObjects = { changes: [], notes: [...account.notes] };
    const services = { database: this.databases, 'database-user': this.users, 'cron-job': this.cronJobs };
    const add = (kind: keyof typeof services, name: string, spec: object): void => {
      if (present.some((one) => one.kind === kind && one.name === name))
        planned.notes.push(`The ${nounOf(kind)} ${name} exists already, and keeps its settings.`);
      else planned.changes.push(services[kind].creation(actor, { site, name, spec }, { dryRun: false }));
    };
    for (const name of account.databases) {
      // An agent of release 0.4 does not report the size.
      const bytes = account.dumpBytes?.[name];
      const quotaMegabytes = bytes === undefined ? 0 : chooseImportedQuota(bytes);
      // Without a quota, a small database gets the default, or a share of its account's disk space.
      add('database', name, { service, ...(quotaMegabytes !== DEFAULT_QUOTA && { quotaMegabytes }) });
    }
    const foreign = await this.findForeignUsers(site, account);
    for (const { name, passwordHash, databases, isReadOnly } of account.users) {
      if (foreign.has(name.toLowerCase()))
        planned.notes.push(`The database user ${name} was skipped, because another site has this name.`);
      else
        add('database-user', name, {
          password: passwordHash,
          databases,
          access: isReadOnly ? 'read-only' : 'read-write',
        });
    }
    for (const [index, job] of account.cronJobs.entries())
      add('cron-job', `cpanel-${index + 1}`, { ...job, enabled: false });
    if (account.cronJobs.length > 0)
      planned.notes.push('Imported cron jobs are disabled. Enable them when the former server no longer runs them.');
    const zones = await this.zones.plan(actor, site, account.zones ?? []);
    for (const domain of zones.addedDomains)
      planned.notes.push(
        `The zone ${domain} keeps its addresses. Remove its A record for @ when visitors should come here.`,
      );
    return { changes: [...planned.changes, ...zones.changes], notes: [...planned.notes, ...zones.notes] };
  }

  /** The account's own user has all its databases, so the first of several sites gets that user. */
  private async findForeignUsers(siteId: string, { users }: CpanelAccount): Promise<Set<string>> {
    const rows = await rowsOf<{ name: string }>(
      this.transactor.reader,
      `SELECT lower(name) AS name FROM database_claim
       WHERE kind = 'database-user' AND purged_at IS NULL AND site_id <> $1 AND lower(name) = ANY ($2)`,
      [siteId, users.map(({ name }) => name.toLowerCase())],
    );
    return new Set(rows.map(({ name }) => name));
  }
}
