import type pg from 'pg';
import { UNFINISHED_RESTORE } from '../../platform/database/interrupted-restore.js';

/** The prefix of the schemas that hold the tables from before a restore. The time of the restore follows it. */
const ASIDE = 'before_restore_';

export interface Aside {
  readonly stamp: string;
  readonly isFinished: boolean;
}

const schemaOf = (stamp: string): string => `"${ASIDE}${stamp}"`;

/** Formats a time as `20261221t061500`, which is valid in schema and directory names. */
export const stampOf = (time: Date): string => time.toISOString().slice(0, 19).replaceAll(/[-:]/g, '').toLowerCase();

/** Runs the statements in one transaction. */
async function together(client: pg.Client, ...statements: readonly string[]): Promise<void> {
  await client.query('BEGIN');
  try {
    for (const statement of statements) await client.query(statement);
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  }
}

/** Lists the schemas that restores have set aside, newest first. */
export async function asides(client: pg.Client): Promise<Aside[]> {
  const { rows } = await client.query<Aside>(
    `SELECT substr(nspname, ${ASIDE.length + 1}) AS stamp,
       coalesce(obj_description(oid, 'pg_namespace'), '') <> '${UNFINISHED_RESTORE}' AS "isFinished"
     FROM pg_namespace WHERE nspname ~ '^${ASIDE}[0-9]{8}t[0-9]{6}$' ORDER BY nspname DESC`,
  );
  return rows;
}

/**
 * Sets the current tables aside by renaming their schema, and creates an empty `public` schema. Renaming is instant,
 * however large the tables are.
 */
export const putAside = (client: pg.Client, stamp: string): Promise<void> =>
  together(
    client,
    `ALTER SCHEMA public RENAME TO ${schemaOf(stamp)}`,
    `COMMENT ON SCHEMA ${schemaOf(stamp)} IS '${UNFINISHED_RESTORE}'`,
    'CREATE SCHEMA public',
  );

/** Rolls back a failed restore. */
export const rollBackTables = (client: pg.Client, stamp: string): Promise<void> =>
  together(
    client,
    'DROP SCHEMA public CASCADE',
    `COMMENT ON SCHEMA ${schemaOf(stamp)} IS NULL`,
    `ALTER SCHEMA ${schemaOf(stamp)} RENAME TO public`,
  );

/** Swaps the tables that were set aside with those in use. */
export const exchange = (client: pg.Client, stamp: string): Promise<void> =>
  together(
    client,
    'ALTER SCHEMA public RENAME TO before_restore_exchange',
    `ALTER SCHEMA ${schemaOf(stamp)} RENAME TO public`,
    `ALTER SCHEMA before_restore_exchange RENAME TO ${schemaOf(stamp)}`,
    ...newTerm(schemaOf(stamp)),
  );

/** Completes a successful restore. */
export async function settle(client: pg.Client, stamp: string, hasFormer: boolean): Promise<void> {
  await together(
    client,
    ...newTerm(hasFormer ? schemaOf(stamp) : null),
    `COMMENT ON SCHEMA ${schemaOf(stamp)} IS NULL`,
  );
}

export async function forget(client: pg.Client, stamp: string): Promise<void> {
  await client.query(`DROP SCHEMA ${schemaOf(stamp)} CASCADE`);
}

/**
 * Returns the SQL statements that prepare a restored database for the next manager.
 *
 * Nodes obey the highest epoch that they have seen. The new epoch must therefore exceed the epochs of both the restored
 * and the replaced database, and also the current Unix time. The lease is cleared, because the manager that was active
 * at the time of the backup is no longer active.
 *
 * The sequence number of the manager's endpoints is a separate counter, which must also exceed any value that a node
 * has seen. Its column holds values only up to about 2 billion, so it counts the seconds since 2020 instead of Unix
 * time.
 */
function newTerm(former: string | null): string[] {
  const now = 'floor(extract(epoch FROM clock_timestamp()))';
  const others = former === null ? now : `${now}, (SELECT max(epoch) FROM ${former}.cluster)`;
  return [
    `UPDATE public.cluster SET epoch = greatest(epoch, ${others}) + 1,
       endpoints_sequence = greatest(endpoints_sequence, ${now} - 1577836800) + 1`,
    'UPDATE public.manager_lease SET holder = NULL',
    // The backup before a migration is made in the middle of a rolling upgrade, which must not undo a downgrade.
    `DO $$ BEGIN IF to_regclass('public.rolling_run') IS NOT NULL THEN
       UPDATE public.rolling_run SET is_restored = true WHERE state = 'running'; END IF; END $$`,
    // The finished steps of a restored run say nothing about the nodes as they are now.
    `DO $$ BEGIN IF to_regclass('public.ha_run') IS NOT NULL THEN DELETE FROM public.ha_run; END IF; END $$`,
    // An import that has finished since the backup must not replace the data of live sites a second time.
    `DO $$ BEGIN IF to_regclass('public.account_import') IS NOT NULL THEN
       UPDATE public.account_import SET state = 'cancelled' WHERE state IN ('reading', 'running'); END IF; END $$`,
    // The same holds for the restore of a site. It only finds out what has happened, and serves the site again.
    `DO $$ BEGIN IF to_regclass('public.site_restore') IS NOT NULL THEN
       UPDATE public.site_restore SET progress = progress - '{begunAt,commandId,awaited}'::text[] || jsonb_build_object(
         'steps', CASE terms -> 'databases' WHEN 'null' THEN '["undo", "release"]' ELSE '["settle"]' END::jsonb,
         'error', 'The manager was restored from a backup meanwhile, so check the site.')
       WHERE is_open AND NOT progress ? 'isCommitted'; END IF; END $$`,
    ...(former === null ? [] : [keepBackupCredentials(former)]),
  ];
}

/**
 * Credentials that were replaced after the backup no longer work, so the destination then stays as it was before the
 * restore. The detour through JSON copies the columns that both releases have.
 */
const keepBackupCredentials = (former: string): string =>
  `DO $$ DECLARE merged jsonb; BEGIN
     IF to_regclass('public.backup_destination') IS NULL OR to_regclass('${former}.backup_destination') IS NULL THEN RETURN; END IF;
     SELECT to_jsonb(restored) || to_jsonb(kept) INTO merged
       FROM public.backup_destination restored JOIN ${former}.backup_destination kept USING (id)
       WHERE kept.password <> restored.password AND kept.revision > restored.revision;
     IF merged IS NULL THEN RETURN; END IF;
     DELETE FROM public.backup_destination;
     INSERT INTO public.backup_destination SELECT * FROM jsonb_populate_record(NULL::public.backup_destination, merged);
   END $$`;

export interface Differences {
  /** Nodes whose configuration is newer than the restored one. */
  readonly ahead: readonly { readonly name: string; readonly has: number; readonly restored: number }[];
  /** Nodes and services that existed before the restore but are not in the backup. */
  readonly lostMachines: readonly string[];
  readonly lostServices: readonly string[];
  /** Nodes that were removed after the backup. */
  readonly returnedMachines: readonly string[];
}

/** Compares the restored database with the one that was set aside. */
export async function differences(client: pg.Client, stamp: string): Promise<Differences> {
  const former = schemaOf(stamp);
  const newest = (schema: string): string =>
    `(SELECT machine_id, max(revision)::int AS revision FROM ${schema}.machine_state GROUP BY machine_id)`;
  const ahead = await client.query<Differences['ahead'][number]>(
    `SELECT machine.name, had.revision AS has, coalesce(is_now.revision, 0) AS restored
     FROM public.machine JOIN ${newest(former)} had ON had.machine_id = machine.id
     LEFT JOIN ${newest('public')} is_now ON is_now.machine_id = machine.id
     WHERE had.revision > coalesce(is_now.revision, 0) ORDER BY machine.name`,
  );
  const missing = async (table: string, here: string, there: string): Promise<string[]> => {
    const { rows } = await client.query<{ name: string }>(
      `SELECT name FROM ${here}.${table} WHERE id NOT IN (SELECT id FROM ${there}.${table}) ORDER BY name`,
    );
    return rows.map(({ name }) => name);
  };
  return {
    ahead: ahead.rows,
    lostMachines: await missing('machine', former, 'public'),
    returnedMachines: await missing('machine', 'public', former),
    lostServices: await missing('virtual_service', former, 'public'),
  };
}
