import { Injectable } from '@nestjs/common';
import { pickSiteSettings } from '#libs/kinds';
import { shownDomain } from '#libs/sites';
import { readAccounts } from '../../accounts/model/account.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { Clock } from '../../platform/config/clock.js';
import { type CertificateRecord, usesAutomaticHttps } from '../../https/model/automatic-certificate.js';
import { siteHttpsStatusOf } from '../../https/model/https-status.js';
import { readCertificateRecords, readThumbprint } from '../../https/model/read-certificates.js';
import { SiteMoveRepository } from '../../storage/model/site-move.repository.js';
import { toPageCacheStatus } from './page-cache-status.js';
import { readCacheCounts } from '../model/cache-counts.js';
import { PhpReports } from '../php/php-reports.js';
import { showRequestSettings } from '../request-rules/request-settings.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { forecastOf } from '../../storage/stores/forecast.js';
import { StoreUsage } from '../../storage/stores/store-usage.js';
import { readBackupTimes } from '../model/backup-times.js';
import { toBackupStatusView } from './backup-times.dto.js';
import { statusOfCertificate } from './certificate.js';
import { isStoppedByOperator } from './granted-change.js';
import type { CertificateStatusView, SitesQuery, SiteView } from './site.dto.js';
import type { SiteEntity } from '../model/site.entity.js';
import { ALL_DEFAULT_LIMITS } from '../model/site-totals.js';
import { addOutage, ServedSites, wordSiteCondition } from './site-status.js';
import { SiteHistory } from './site-history.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { AddressPairs } from './address-pairs.js';
import { readSiteNodeAddresses } from './site-addresses.js';
import { proofOf } from './public-records.js';
import { SiteAvailabilities } from './site-availabilities.js';
import { wordFor } from '../../platform/actor/audience.js';

/** Builds the API views of sites, with the same number of queries for any number of sites. */
@Injectable()
export class SiteViews {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly usage: StoreUsage,
    private readonly history: SiteHistory,
    private readonly moves: SiteMoveRepository,
    private readonly pairs: AddressPairs,
    private readonly availabilities: SiteAvailabilities,
    private readonly clock: Clock,
  ) {}

  async view(site: SiteEntity): Promise<SiteView> {
    const [view] = await this.views([site]);
    if (view === undefined) throw new Error('A site has no view');
    return view;
  }

  /** Returns the ids of the sites that the parameter `only` selects. */
  async select(only: NonNullable<SitesQuery['only']>): Promise<string[]> {
    const { reader } = this.transactor;
    if (only === 'moved') {
      const copied = await preparedRows<{ id: string }>(
        reader,
        'SELECT id FROM site WHERE name IN (SELECT name FROM site_copy)',
      );
      return [...copied.map(({ id }) => id), ...(await this.moves.open()).map(({ siteId }) => siteId)];
    }
    if (only === 'unavailable') {
      const judged = await this.availabilities.readAll(await this.reports.readAll());
      return judged.filter(({ availability }) => availability.cause !== null).map(({ id }) => id);
    }
    const active = await preparedRows<Pick<SiteEntity, 'id' | 'name' | 'state' | 'storeId' | 'virtualIp'>>(
      reader,
      `SELECT id, name, state, store_id AS "storeId", virtual_ip AS "virtualIp" FROM site WHERE state = 'active'`,
    );
    const machines = await this.reports.readAll();
    const served = new ServedSites(machines, await readSiteNodeAddresses(this.transactor.reader));
    const pairFaults = await this.pairs.findFaults(active, await readAddressBook(reader), machines);
    const judged = await this.availabilities.readAll(machines);
    const downIds = new Set(judged.filter(({ availability }) => availability.state === 'down').map(({ id }) => id));
    return active
      .filter(
        (site) => downIds.has(site.id) || served.readCondition(site).state !== 'up' || pairFaults.has(site.virtualIp),
      )
      .map(({ id }) => id);
  }

  /** `isBrief` leaves out the certificates' chains. */
  async views(sites: readonly SiteEntity[], isBrief = false): Promise<SiteView[]> {
    const machines = await this.reports.readAll();
    const served = new ServedSites(machines, await readSiteNodeAddresses(this.transactor.reader));
    const book = await readAddressBook(this.transactor.reader);
    const pairFaults = await this.pairs.findFaults(sites, book, machines);
    const judgeAvailability = await this.availabilities.prepare(sites, machines);
    const phpReports = new PhpReports(machines);
    const free = new Map(
      machines.flatMap(({ report }) => report?.stores ?? []).map(({ id, freeBytes }) => [id, freeBytes]),
    );
    const samples = await this.history.samples(sites.map(({ id }) => id));
    const outlook = ({ id, storeId, quotaBytes }: SiteEntity, usedBytes: number) =>
      forecastOf(
        samples.get(id) ?? [],
        Math.min(quotaBytes === 0 ? Infinity : quotaBytes - usedBytes, free.get(storeId) ?? Infinity),
      );
    const sql = 'SELECT id, name FROM store';
    const rows = await preparedRows<{ id: string; name: string }>(this.transactor.reader, sql);
    const stores = new Map(rows.map(({ id, name }) => [id, { name, used: this.usage.readBySite(id) }]));
    const moves = new Map((await this.moves.open()).map((move) => [move.siteId, move]));
    const copies = Map.groupBy(await this.moves.copiesOf(sites.map(({ name }) => name)), ({ name }) => name);
    const records = await readCertificateRecords(
      this.transactor.reader,
      sites.map(({ id }) => id),
    );
    const siteIds = sites.map(({ id }) => id);
    const backups = Map.groupBy(await readBackupTimes(this.transactor.reader, siteIds), ({ siteId }) => siteId);
    const cachedIds = sites.filter(({ usesPageCache }) => usesPageCache).map(({ id }) => id);
    const cacheCounts = await readCacheCounts(this.transactor.reader, cachedIds, this.clock.now());
    const hasAuthority = (await readThumbprint(this.transactor.reader)) !== null;
    const accountIds = sites.map(({ accountId }) => accountId);
    const accounts = new Map((await readAccounts(this.transactor.reader, accountIds)).map((one) => [one.id, one]));
    const storeName = (id: string): string => stores.get(id)?.name ?? '';
    return sites.map((site) => {
      const { id, name, tags, revision, createdAt, updatedAt, uid, domains, certificate } = site;
      const { quotaBytes, virtualIp, state, archivedAt } = site;
      const store = stores.get(site.storeId);
      const { usedBytes = null, usedFiles = null } = store?.used.get(name) ?? {};
      const availability = judgeAvailability(site);
      const condition = addOutage(
        wordSiteCondition(served.readCondition(site, pairFaults.get(virtualIp)), state),
        availability,
      );
      const move = moves.get(id);
      const account = accounts.get(site.accountId ?? '');
      return {
        id,
        name,
        tags,
        revision,
        createdAt,
        updatedAt,
        uid,
        title: titleOf(site),
        spec: {
          ...pickSiteSettings(site),
          domains,
          account: account?.name ?? null,
          store: store?.name ?? '',
          quotaBytes,
          virtualIp,
          phpSettings: site.phpSettings as SiteView['spec']['phpSettings'],
          limits: { ...ALL_DEFAULT_LIMITS, ...site.limits },
          requestSettings: showRequestSettings(site.requestSettings),
          state,
          certificate:
            certificate === null
              ? null
              : { chain: isBrief ? '' : certificate, key: null, redirect: site.redirectsToHttps },
        },
        status: {
          state: condition.state,
          reason: condition.reason,
          availability,
          unprovenDomains: domains.filter((domain) => Object.hasOwn(site.unprovenDomains, domain)),
          domainProof: proofOf({ accountId: site.accountId, siteId: id }),
          addresses: book.listPair(virtualIp),
          addressFault: pairFaults.has(virtualIp)
            ? wordFor(pairFaults.get(virtualIp) ?? null, 'The site is not served at one of its addresses.')
            : null,
          publicAddresses: book.listPublished(virtualIp),
          nodes: [...condition.nodes],
          php: { ...phpReports.readStatus(id), restartedAt: site.phpRestartedAt },
          pageCache: toPageCacheStatus(site, cacheCounts.get(id)),
          usedBytes,
          usedFiles,
          isSuspendedWithAccount: site.isSuspendedWithAccount,
          isStoppedByOperator: isStoppedByOperator(site),
          accountState: account?.spec.state ?? null,
          archivedAt,
          backup: toBackupStatusView(backups.get(id)),
          forecast: usedBytes === null ? null : outlook(site, usedBytes),
          certificate: certificateInUse(site, records.get(id)),
          automaticHttps: siteHttpsStatusOf(site, records.get(id), hasAuthority, this.clock.now()),
          move:
            move === undefined
              ? null
              : { operationId: move.operationId, store: storeName(move.toStore), phase: move.phase },
          copies: (copies.get(name) ?? []).map(({ storeId, since, until }) => ({
            store: storeName(storeId),
            since,
            until,
          })),
        },
      };
    });
  }
}

function certificateInUse(site: SiteEntity, record: CertificateRecord | undefined): CertificateStatusView | null {
  if (site.certificate !== null) return statusOfCertificate(site.certificate);
  if (!usesAutomaticHttps(site) || !record?.issued) return null;
  const { names, issuer, notBeforeMs, expiresAtMs } = record.issued;
  return { names: [...names], issuer, notBefore: new Date(notBeforeMs), expiresAt: new Date(expiresAtMs) };
}

/** The display name of a site: its first domain. */
export const titleOf = ({ domains }: Pick<SiteEntity, 'domains'>): string => shownDomain(domains[0] ?? '');
