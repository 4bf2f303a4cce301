import { Injectable } from '@nestjs/common';
import { readClaims } from '../databases/model/claims.js';
import { ServiceConditions } from '../databases/status/service-conditions.js';
import { Clock } from '../platform/config/clock.js';
import { readEntities } from '../platform/database/prepared.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { Transactor } from '../platform/database/transactor.js';
import type { SiteView } from '../sites/core/site.dto.js';
import { SiteViews } from '../sites/core/site-views.js';
import { readCurrentMonth } from '../sites/logs/traffic-rows.js';
import { SiteEntity } from '../sites/model/site.entity.js';
import type { AccountSiteView, AccountStatusView, AccountTotalView } from './account.dto.js';
import { type AccountEntity, type Plan, PlanEntity } from './model/account.js';
import { countHoldings, readHoldings } from './model/holdings.js';
import { describeExcess, type Totals } from './model/totals.js';

const toMegabytes = (bytes: readonly number[]): number => Math.ceil(bytes.reduce((sum, one) => sum + one, 0) / 2 ** 20);

/** Reads the usage, sites and logins of accounts, with the same number of queries for any number of accounts. */
@Injectable()
export class AccountStatuses {
  constructor(
    private readonly transactor: Transactor,
    private readonly siteViews: SiteViews,
    private readonly databases: ServiceConditions,
    private readonly clock: Clock,
  ) {}

  async read(accounts: readonly AccountEntity[]): Promise<AccountStatusView[]> {
    const { reader } = this.transactor;
    const ids = accounts.map(({ id }) => id);
    const plans = await readEntities(reader, PlanEntity, 'ORDER BY id');
    const totalsOf = countHoldings(await readHoldings(reader, ids));
    const rows = await readEntities(reader, SiteEntity, 'WHERE account_id = ANY ($1) ORDER BY id', [ids]);
    const accountIds = new Map(rows.map(({ id, accountId }) => [id, accountId ?? '']));
    const sites = Map.groupBy(await this.siteViews.views(rows, true), ({ id }) => accountIds.get(id) ?? '');
    const databaseBytes = await this.readDatabaseBytes([...accountIds.keys()]);
    const month = await readCurrentMonth(reader, this.clock.now(), [...accountIds.keys()]);
    const traffic = new Map(month.map(({ id, sentBytes, receivedBytes }) => [id, sentBytes + receivedBytes]));
    const sql = 'SELECT name, account_id AS "accountId" FROM app_user WHERE account_id = ANY ($1) ORDER BY id';
    const users = await rowsOf<{ name: string; accountId: string }>(reader, sql, [ids]);
    const logins = Map.groupBy(users, ({ accountId }) => accountId);
    return accounts.map(({ id, spec }) => {
      const own = sites.get(id) ?? [];
      // The plan comes from the given row and not from the database, so that a dry run shows the new plan.
      const plan = plans.find((one) => one.id === spec.plan) ?? null;
      const stored = toMegabytes(own.map((site) => (site.status.usedBytes ?? 0) + (databaseBytes.get(site.id) ?? 0)));
      const transferred = toMegabytes(own.map((site) => traffic.get(site.id) ?? 0));
      return {
        ...judgeUsage(plan, totalsOf(id), stored, transferred),
        sites: own.map(toAccountSite),
        logins: (logins.get(id) ?? []).map(({ name }) => name),
      };
    });
  }

  /** Returns the size of all databases of each site, by site id. */
  private async readDatabaseBytes(siteIds: readonly string[]): Promise<Map<string, number>> {
    const services = await this.databases.read();
    const bytes = new Map<string, number>();
    for (const { siteId, serviceId, name } of await readClaims(this.transactor.reader, 'database', siteIds))
      bytes.set(siteId, (bytes.get(siteId) ?? 0) + (services.get(serviceId ?? '')?.sizes.get(name) ?? 0));
    return bytes;
  }
}

function toAccountSite({ id, name, title, spec, status }: SiteView): AccountSiteView {
  const { state: health, reason, publicAddresses } = status;
  return { id, name, title, state: spec.state, health, reason, publicAddresses };
}

function judgeUsage(
  plan: Plan | null,
  totals: Totals,
  storedMegabytes: number,
  trafficMegabytes: number,
): Pick<AccountStatusView, 'usage' | 'excess'> {
  const show = (name: Exclude<keyof Totals, 'unlimitedQuotas'>): AccountTotalView => ({
    used: totals[name],
    limit: plan?.spec[name] ?? null,
  });
  const trafficLimit = plan?.spec.trafficMegabytes ?? null;
  const excess = describeExcess(plan, totals);
  if (plan !== null && trafficMegabytes > (trafficLimit ?? Infinity))
    excess.push(
      `The plan ${plan.name} includes ${trafficLimit} MiB of traffic, but the account has had ${trafficMegabytes} MiB this month.`,
    );
  const usage = {
    diskMegabytes: show('diskMegabytes'),
    storedMegabytes: { used: storedMegabytes, limit: plan?.spec.diskMegabytes ?? null },
    trafficMegabytes: { used: trafficMegabytes, limit: trafficLimit },
    sites: show('sites'),
    domains: show('domains'),
    databases: show('databases'),
    mailDomains: show('mailDomains'),
    mailboxes: show('mailboxes'),
    mailForwarders: show('mailForwarders'),
    uploadAccounts: show('uploadAccounts'),
    cronJobs: show('cronJobs'),
  };
  return { usage, excess };
}
