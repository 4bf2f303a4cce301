import { Injectable } from '@nestjs/common';
import type { ObservedStore } from '#libs/contracts';
import { preparedRows } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { forecastOf } from './forecast.js';
import { replicaSpec } from './replica-status.js';
import type { StoreBackupView, StoreView } from './store.dto.js';
import type { StoreEntity } from '../model/store.entity.js';
import { conditionOf } from './store-status.js';
import { UsageHistory } from './usage-history.js';
import { RoleSpares } from '../../fleet/availability/role-spares.js';
import { Clock } from '../../platform/config/clock.js';
import { judgeStoreAvailability, judgeStoreState } from './store-availability.js';

/** Builds the API views of stores, with the same number of queries for any number of stores. */
@Injectable()
export class StoreViews {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly roles: RoleSpares,
    private readonly clock: Clock,
    private readonly history: UsageHistory,
  ) {}

  async view(store: StoreEntity): Promise<StoreView> {
    const [view] = await this.views([store]);
    if (view === undefined) throw new Error('A store has no view');
    return view;
  }

  async views(stores: readonly StoreEntity[]): Promise<StoreView[]> {
    if (stores.length === 0) return [];
    const ids = stores.map(({ id }) => id);
    const machines = await this.reports.readAll();
    const samples = await this.history.samples(ids);
    const sites = await this.siteCounts(ids);
    const defaultId = await this.defaultId();
    const roles = this.roles.read();
    return stores.map((store) => {
      const condition = conditionOf(store, machines);
      const availability = judgeStoreAvailability(store, condition, machines, roles, this.clock.now());
      const { observed, room, mounts, replica = null, quotas = null } = condition;
      const { totalBytes = null, freeBytes = null } = room ?? {};
      const { id, name, tags, revision, createdAt, updatedAt } = store;
      const { kind, description, nodeId, sizeBytes, device, servers, path, nfsVersion, fsid } = store;
      return {
        id,
        name,
        tags,
        revision,
        createdAt,
        updatedAt,
        spec: {
          kind,
          description,
          nodeId,
          sizeBytes,
          device,
          servers,
          path,
          quotaPath: store.quotaPath,
          nfsVersion,
          fsid,
          replica: replicaSpec(store.replica),
          isDefault: id === defaultId,
        },
        status: {
          ...judgeStoreState(condition, availability),
          availability,
          totalBytes,
          freeBytes,
          mounts: [...mounts],
          sites: sites.get(id) ?? 0,
          usedBytes: totalBytes === null || freeBytes === null ? null : totalBytes - freeBytes,
          replica,
          quotas,
          backup: backupOf(observed?.backup),
          forecast: freeBytes === null ? null : forecastOf(samples.get(id) ?? [], freeBytes),
        },
      };
    });
  }

  private async siteCounts(ids: readonly string[]): Promise<Map<string, number>> {
    const sql = 'SELECT store_id AS id, count(*)::int AS count FROM site WHERE store_id = ANY ($1) GROUP BY store_id';
    const rows = await preparedRows<{ id: string; count: number }>(this.transactor.reader, sql, [ids]);
    return new Map(rows.map(({ id, count }) => [id, count]));
  }

  private async defaultId(): Promise<string | null> {
    const [row] = await preparedRows<{ id: string }>(
      this.transactor.reader,
      `SELECT id FROM store ${DEFAULT_FIRST} LIMIT 1`,
    );
    return row?.id ?? null;
  }
}

const backupOf = (backup: ObservedStore['backup']): StoreBackupView | null =>
  backup === undefined ? null : { state: backup.state, detail: backup.detail, lastAt: backup.at };

/** The first store in this order is the default store. */
export const DEFAULT_FIRST = 'ORDER BY is_default DESC, id';
