import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { AccountSurvey } from '#libs/contracts';
import { servedNames } from '#libs/sites';
import { type Account, findAccount, findPlan, type Plan } from '../../../accounts/model/account.js';
import { readTotals } from '../../../accounts/model/holdings.js';
import { NO_TOTALS, type Totals } from '../../../accounts/model/totals.js';
import { readDatabaseServices } from '../../../databases/model/database-service.entity.js';
import { readDnsService } from '../../../dns/dns-service.entity.js';
import { Reports } from '../../../fleet/node-reports/reports.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { PhpReports } from '../../../sites/php/php-reports.js';
import { DomainClaim } from '../../../sites/core/domain-claim.js';
import type { SiteEntity } from '../../../sites/model/site.entity.js';
import { StoreEntity } from '../../../storage/model/store.entity.js';
import { conditionOf } from '../../../storage/stores/store-status.js';
import { DEFAULT_FIRST } from '../../../storage/stores/store-views.js';
import { readEntities } from '../../../platform/database/prepared.js';
import type { ImportChoices } from '../../model/account-import.js';

/** A site that has one of the account's domains. */
export interface PresentSite {
  readonly name: string;
  readonly domains: readonly string[];
  readonly accountId: string | null;
  readonly documentRoot: string;
  readonly usesApache: boolean;
  readonly phpVersion: string | null;
  /** The user of the account that the site was imported from. Null for any other site. */
  readonly formerUser: string | null;
  /** The latest import into the site, and when its source was made. */
  readonly importId: string | null;
  readonly sourceMadeAt: Date | null;
  /** Its objects, as `KIND NAME`. */
  readonly objects: readonly string[];
}

/** What the cluster has that matters to the plan of one import. */
export interface ImportFacts {
  readonly account: Account | null;
  readonly plan: Plan | null;
  readonly totals: Totals;
  readonly sites: readonly PresentSite[];
  readonly takenSiteNames: ReadonlySet<string>;
  /** The names of the account's databases and database users that sites have or had. */
  readonly claims: readonly { readonly kind: string; readonly name: string; readonly site: string | null }[];
  /** Those that all app servers have. */
  readonly phpVersions: readonly string[];
  readonly databaseServices: readonly { readonly id: string; readonly name: string }[];
  readonly hasMailService: boolean;
  readonly hasDnsService: boolean;
  /** Null if the store does not exist. */
  readonly store: { readonly name: string; readonly freeBytes: number | null } | null;
}

export async function findStore(tx: EntityManager, name: string | undefined): Promise<StoreEntity | undefined> {
  return (await readEntities(tx, StoreEntity, DEFAULT_FIRST, [])).find((store) => store.name === (name ?? store.name));
}

@Injectable()
export class ImportFactsReader {
  constructor(private readonly reports: Reports) {}

  async read(tx: EntityManager, survey: AccountSurvey, choices: ImportChoices): Promise<ImportFacts> {
    const nodes = await this.reports.readAll();
    const sites = await readPresentSites(tx, survey);
    // The account of an earlier import may have been renamed since.
    const formerId = sites.find(({ formerUser }) => formerUser === survey.user)?.accountId;
    const account = await findAccount(tx, choices.account ?? formerId ?? survey.user);
    const store = await findStore(tx, choices.store);
    const names = await rowsOf<{ name: string }>(tx, 'SELECT name FROM site_identity');
    return {
      account,
      plan: account === null ? await findPlan(tx, choices.plan ?? '') : account.plan,
      totals: account === null ? NO_TOTALS : await readTotals(tx, account.id),
      sites: await withoutYielding(tx, sites, survey, account?.id ?? null),
      takenSiteNames: new Set(names.map(({ name }) => name)),
      claims: await readClaims(tx, survey),
      phpVersions: new PhpReports(nodes).readStatus('').versions,
      databaseServices: await readDatabaseServices(tx),
      hasMailService: (await rowsOf(tx, 'SELECT FROM mail_service')).length > 0,
      hasDnsService: (await readDnsService(tx)) !== undefined,
      store:
        store === undefined ? null : { name: store.name, freeBytes: conditionOf(store, nodes).room?.freeBytes ?? null },
    };
  }
}

type StoredSite = PresentSite & Pick<SiteEntity, 'id' | 'unprovenDomains'>;

/** Leaves out the unproven names that the import would take from their sites. */
async function withoutYielding(
  tx: EntityManager,
  sites: readonly StoredSite[],
  { hosts }: AccountSurvey,
  accountId: string | null,
): Promise<PresentSite[]> {
  const wanted = hosts.flatMap(({ domains }) => domains);
  const claim = await DomainClaim.examine(tx, { kind: 'sale', accountId, siteId: null }, wanted);
  return sites.map(({ id: siteId, unprovenDomains, ...site }) => ({
    ...site,
    domains: site.domains.filter(
      (domain) => !claim.isYielding({ siteId, domain, origin: unprovenDomains[domain] ?? null }),
    ),
  }));
}

const readPresentSites = (tx: EntityManager, { hosts }: AccountSurvey): Promise<StoredSite[]> =>
  rowsOf(
    tx,
    `SELECT id, unproven_domains AS "unprovenDomains", name, domains,
       account_id AS "accountId", document_root AS "documentRoot", uses_apache AS "usesApache",
       php_settings ->> 'version' AS "phpVersion", former_user AS "formerUser", import_id AS "importId",
       source_made_at AS "sourceMadeAt",
       ARRAY(SELECT o.kind || ' ' || o.name FROM site_object o WHERE o.site_id = site.id) AS objects
     FROM site LEFT JOIN site_origin ON site_id = site.id
     WHERE id IN (SELECT site_id FROM site_domain WHERE domain = ANY ($1)) ORDER BY name`,
    [servedNames(hosts.flatMap(({ domains }) => domains))],
  );

const readClaims = (tx: EntityManager, { databases, databaseUsers }: AccountSurvey): Promise<ImportFacts['claims']> =>
  rowsOf(
    tx,
    `SELECT kind, lower(c.name) AS name, s.name AS site FROM database_claim c LEFT JOIN site s ON s.id = c.site_id
     WHERE purged_at IS NULL AND lower(c.name) = ANY ($1)`,
    [[...databases, ...databaseUsers].map(({ name }) => name.toLowerCase())],
  );
