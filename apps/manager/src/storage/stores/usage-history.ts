import { Injectable } from '@nestjs/common';
import { preparedRows } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { FORECAST_DAYS, type UsageSample } from './forecast.js';
import type { StoreSpace } from './store-status.js';

const KEPT_DAYS = 90;

/** Records the hourly disk usage of each store. */
@Injectable()
export class UsageHistory {
  constructor(private readonly transactor: Transactor) {}

  /** Keeps the first sample of each hour, and deletes samples that are older than three months. */
  async record(stores: readonly { readonly storeId: string; readonly room: StoreSpace | null }[]): Promise<void> {
    const told = stores.flatMap(({ storeId, room }) =>
      room === null ? [] : [{ storeId, totalBytes: room.totalBytes, used: room.totalBytes - room.freeBytes }],
    );
    if (told.length === 0) return;
    const added = await preparedRows(
      this.transactor.reader,
      `INSERT INTO store_usage (store_id, hour, used_bytes, total_bytes)
       SELECT id, date_trunc('hour', now()), used, total FROM unnest($1::text[], $2::float8[], $3::float8[]) t (id, used, total)
       WHERE EXISTS (SELECT FROM store WHERE store.id = t.id) ON CONFLICT DO NOTHING RETURNING store_id`,
      [told.map(({ storeId }) => storeId), told.map(({ used }) => used), told.map(({ totalBytes }) => totalBytes)],
    );
    if (added.length === 0) return;
    await preparedRows(
      this.transactor.reader,
      `DELETE FROM store_usage WHERE hour < now() - make_interval(days => ${KEPT_DAYS})`,
    );
  }

  /** Returns the samples of the last two weeks, by store id. */
  async samples(ids: readonly string[]): Promise<Map<string, UsageSample[]>> {
    const rows = await preparedRows<{ id: string; hour: number; used: number }>(
      this.transactor.reader,
      `SELECT store_id AS id, (extract(epoch FROM hour) / 3600)::float8 AS hour, used_bytes AS used FROM store_usage
       WHERE store_id = ANY ($1) AND hour > now() - make_interval(days => ${FORECAST_DAYS}) ORDER BY hour`,
      [ids],
    );
    const samples = new Map<string, UsageSample[]>(ids.map((id) => [id, []]));
    for (const { id, hour, used } of rows) samples.get(id)?.push({ hour, usedBytes: used });
    return samples;
  }
}
