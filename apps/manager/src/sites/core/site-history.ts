import { Injectable } from '@nestjs/common';
import { preparedRows } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { FORECAST_DAYS, type UsageSample } from '../../storage/stores/forecast.js';

interface DirectoryUsage {
  readonly storeId: string;
  readonly name: string;
  readonly usedBytes: number;
}

/** Records the daily disk usage of each site. */
@Injectable()
export class SiteHistory {
  constructor(private readonly transactor: Transactor) {}

  /** Keeps the first sample of each day, and only for the site's current store. */
  async record(folders: readonly DirectoryUsage[]): Promise<void> {
    if (folders.length === 0) return;
    const added = await preparedRows(
      this.transactor.reader,
      `INSERT INTO site_usage (site_id, day, used_bytes)
       SELECT site.id, date_trunc('day', now()), used FROM unnest($1::text[], $2::text[], $3::float8[]) t (store, name, used)
       JOIN site ON site.name = t.name AND site.store_id = t.store ON CONFLICT DO NOTHING RETURNING site_id`,
      [
        folders.map(({ storeId }) => storeId),
        folders.map(({ name }) => name),
        folders.map(({ usedBytes }) => usedBytes),
      ],
    );
    if (added.length === 0) return;
    await preparedRows(
      this.transactor.reader,
      `DELETE FROM site_usage WHERE day < now() - make_interval(days => ${FORECAST_DAYS})`,
    );
  }

  /** Returns the samples of the last two weeks, by site id. */
  async samples(ids: readonly string[]): Promise<Map<string, UsageSample[]>> {
    const rows = await preparedRows<{ id: string; samples: UsageSample[] }>(
      this.transactor.reader,
      `SELECT site_id AS id, json_agg(json_build_object('hour', extract(epoch FROM day) / 3600, 'usedBytes', used_bytes)) AS samples
       FROM site_usage WHERE site_id = ANY ($1) GROUP BY site_id`,
      [ids],
    );
    return new Map(rows.map(({ id, samples }) => [id, samples]));
  }
}
