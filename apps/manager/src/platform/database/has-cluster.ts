import type pg from 'pg';

/** Whether the schema has the manager's tables. */
export async function hasCluster(client: pg.Client): Promise<boolean> {
  const { rows } = await client.query<{ isThere: boolean }>(
    `SELECT to_regclass('public.cluster') IS NOT NULL AS "isThere"`,
  );
  return rows[0]?.isThere === true;
}
