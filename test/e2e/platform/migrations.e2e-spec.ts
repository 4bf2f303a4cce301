import 'reflect-metadata';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { dataSourceOptions } from '../../../apps/manager/src/platform/database/data-source-options.js';
import { KernelForms1797545300000 } from '../../../migrations/1797545300000-kernel-forms.js';
import { Stores } from '../harness/stores.js';

let stores: Stores;
let dataSource: DataSource;

/** Every column of our tables as one text, to compare schemas. */
const schema = async (): Promise<string[]> => {
  const rows = await dataSource.query<{ line: string }[]>(
    `SELECT table_name || '.' || column_name || ' ' || data_type || ' ' || is_nullable || ' ' || coalesce(column_default, '') AS line
     FROM information_schema.columns WHERE table_schema = 'public' AND table_name <> 'schema_migration' ORDER BY 1`,
  );
  return rows.map(({ line }) => line);
};

beforeAll(async () => {
  stores = await Stores.start({ isEmpty: true });
  dataSource = await new DataSource(dataSourceOptions(readManagerConfig(stores.environment()).database)).initialize();
});
afterAll(async () => {
  await dataSource.destroy();
  await stores.stop();
});

describe('migrations', () => {
  it('go up, all the way down, and up again to the same schema', async () => {
    const applied = await dataSource.runMigrations();
    const first = await schema();
    expect(first.length).toBeGreaterThan(100);
    for (const _migration of applied) await dataSource.undoLastMigration();
    expect(await schema()).toEqual([]);
    await dataSource.runMigrations();
    expect(await schema()).toEqual(first);
  });

  it('change nothing when they are repeated', async () => {
    expect(await dataSource.runMigrations()).toEqual([]);
  });

  it('let a restore load opt-outs without a scan for each, even if the statistics say that there are none', async () => {
    await dataSource.query('ANALYZE sms.opt_out_change');
    const counts = await dataSource.transaction(async (tx) => {
      await tx.query(
        `INSERT INTO sms.opt_out (number, reason) SELECT 447700000000 + n, '' FROM generate_series(1, 500) n`,
      );
      return tx.query<unknown>(`SELECT n_tup_ins::int AS written, seq_tup_read::int AS scanned
        FROM pg_stat_xact_user_tables WHERE relname = 'opt_out_change'`);
    });
    expect(counts).toEqual([{ written: 500, scanned: 0 }]);
  });

  it('drop only the values that no kernel accepts', async () => {
    const service = '01KCX4DJ00SERV1CE000000000';
    await dataSource.query(
      `INSERT INTO virtual_service (id, revision, name, kind, family, firewall_mark, scheduler, health, pool, overrides)
       VALUES ($1, 1, 'web', 'firewall-mark', 'ipv4', 1, 'rr', '{}', '{}', '{}')`,
      [service],
    );
    for (const [port, upper, lower] of [[1, 0, 80], [2, 100, 80]]) {
      await dataSource.query(
        `INSERT INTO real_server (id, revision, virtual_service_id, address, port, forwarding_method, weight, upper_threshold, lower_threshold)
         VALUES ($1, 1, $2, '10.0.0.1', $3, 'masquerading', 1, $4, $5)`,
        [`01KCX4DJ00SERVER000000000${port}`, service, port, upper, lower],
      );
    } // prettier-ignore
    const settled = async (kernel: Record<string, string>): Promise<unknown> => {
      await dataSource.query('UPDATE director_settings SET settings = $1', [{ kernel }]);
      await new KernelForms1797545300000().up(dataSource.createQueryRunner());
      const [row] = await dataSource.query<{ settings: { kernel: unknown } }[]>(
        'SELECT settings FROM director_settings',
      );
      return row?.settings.kernel;
    };
    const sound = { sync_ports: '4', sync_threshold: ' 3  50 ', sync_persist_mode: '1', drop_entry: '3' };
    expect(await settled(sound)).toEqual(sound);
    expect(await settled({ sync_threshold: '50 0' })).toEqual({ sync_threshold: '50 0' });
    expect(await settled({ sync_ports: '3', sync_threshold: '50 3', sync_persist_mode: '2', drop_entry: '3' })).toEqual(
      {
        sync_persist_mode: '1',
        drop_entry: '3',
      },
    );
    const servers = await dataSource.query<{ lower: number }[]>(
      'SELECT lower_threshold AS lower FROM real_server ORDER BY port',
    );
    expect(servers.map(({ lower }) => lower)).toEqual([0, 80]);
  });
});
