import { Injectable } from '@nestjs/common';
import { servedNames } from '#libs/sites';
import { preparedRows, readEntities } from '../platform/database/prepared.js';
import { Transactor } from '../platform/database/transactor.js';
import { readSiteCertificateRecords } from '../https/model/read-certificates.js';
import { Reports } from '../fleet/node-reports/reports.js';
import { StoreEntity } from '../storage/model/store.entity.js';
import { conditionOf } from '../storage/stores/store-status.js';
import { judgeStoreAvailability, judgeStoreState } from '../storage/stores/store-availability.js';
import { RoleSpares } from '../fleet/availability/role-spares.js';
import { Clock } from '../platform/config/clock.js';
import { type JudgedSite, SiteAvailabilities } from './core/site-availabilities.js';

export interface StoreMeasure {
  readonly store: string;
  /** Null if no node has reported on the store recently. */
  readonly isReady: boolean | null;
  readonly totalBytes: number | null;
  readonly freeBytes: number | null;
}

export interface SiteMeasure {
  readonly site: string;
  readonly usedBytes: number;
  /** The disk quota. 0 means no limit. */
  readonly quotaBytes: number;
}

export interface CertificateMeasure {
  readonly site: string;
  /** Null if the site has no certificate yet. */
  readonly expiresAtMs: number | null;
  readonly uncoveredNames: number;
}

/** Provides the state and disk usage of stores and sites, and their automatic certificates, for the metrics. */
@Injectable()
export class HostingMeasures {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly availabilities: SiteAvailabilities,
    private readonly roles: RoleSpares,
    private readonly clock: Clock,
  ) {}

  async readCertificates(): Promise<CertificateMeasure[]> {
    return (await readSiteCertificateRecords(this.transactor.reader)).map(({ site, domains, issued }) => ({
      site,
      expiresAtMs: issued?.expiresAtMs ?? null,
      uncoveredNames: servedNames(domains).filter((name) => issued?.names.includes(name) !== true).length,
    }));
  }

  async readAvailabilities(): Promise<JudgedSite[]> {
    return this.availabilities.readAll(await this.reports.readAll());
  }

  async read(): Promise<{ readonly stores: StoreMeasure[]; readonly sites: SiteMeasure[] }> {
    const stores = await readEntities(this.transactor.reader, StoreEntity, 'ORDER BY id');
    if (stores.length === 0) return { stores: [], sites: [] };
    const machines = await this.reports.readAll();
    const [roles, now] = [this.roles.read(), this.clock.now()];
    const seen = stores.map((store) => {
      const condition = conditionOf(store, machines);
      const availability = judgeStoreAvailability(store, condition, machines, roles, now);
      return { store, ...condition, ...judgeStoreState(condition, availability) };
    });
    const folders = seen.flatMap(({ store, observed }) =>
      (observed?.folders ?? []).map((folder) => ({ ...folder, storeId: store.id })),
    );
    const sql = `SELECT name, store_id AS "storeId", quota_bytes AS "quotaBytes" FROM site WHERE state <> 'archived'`;
    const rows = await preparedRows<{ name: string; storeId: string; quotaBytes: number }>(this.transactor.reader, sql);
    // Look quotas up by store and name, because a site that has moved may still have a directory on its previous store.
    const quotas = new Map(rows.map(({ name, storeId, quotaBytes }) => [`${storeId} ${name}`, quotaBytes]));
    return {
      stores: seen.map(({ store, state, room }) => ({
        store: store.name,
        isReady: state === 'unknown' ? null : state === 'ready',
        totalBytes: room?.totalBytes ?? null,
        freeBytes: room?.freeBytes ?? null,
      })),
      sites: folders.flatMap(({ name, storeId, usedBytes }) => {
        const quotaBytes = quotas.get(`${storeId} ${name}`);
        return quotaBytes === undefined ? [] : [{ site: name, usedBytes, quotaBytes }];
      }),
    };
  }
}
