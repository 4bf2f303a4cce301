import { OWN_SQL_PREFIX } from '#libs/contracts';
import type { DefinitionSizes } from '../fairness/definition-sizes.js';
import { type CheckpointRecord, readCheckpoints } from '../server/checkpoint-records.js';
import { type Sql, type SqlAccess, withSql } from '../server/sql.js';

/** Lists the databases and users that the agent has created. It is in the server, so it fails over with the data. */
export const OWNERS_TABLE = `${OWN_SQL_PREFIX}.owners`;

export interface Ownership {
  readonly id: string;
  readonly siteId: string;
}

export interface ObservedAccount {
  readonly passwordHash: string;
  readonly isLocked: boolean;
  readonly maxConnections: number;
  readonly openConnections: number;
  /** The privileges on each database. */
  readonly grants: ReadonlyMap<string, readonly string[]>;
}

/** What a server has. The maps are keyed by name. */
export interface ObservedAccounts {
  readonly ownedDatabases: ReadonlyMap<string, Ownership>;
  readonly ownedUsers: ReadonlyMap<string, Ownership>;
  /** The size in bytes of every database. */
  readonly sizes: ReadonlyMap<string, number>;
  /** The users that have an account for any host. */
  readonly userNames: ReadonlySet<string>;
  /** The accounts for the host `%`. */
  readonly accounts: ReadonlyMap<string, ObservedAccount>;
  readonly checkpoints: readonly CheckpointRecord[];
}

export async function observeAccounts(sql: Sql, definitions: DefinitionSizes | null): Promise<ObservedAccounts> {
  const sizes = await readSizes(sql);
  for (const [name, bytes] of (await definitions?.measure(sql, [...sizes.keys()])) ?? [])
    sizes.set(name, (sizes.get(name) ?? 0) + bytes);
  const owners = await readOwners(sql);
  const ownedOf = (kind: string): Map<string, Ownership> =>
    new Map(
      owners
        .filter((row) => row['kind'] === kind)
        .map((row) => [row['name'] ?? '', { id: row['id'] ?? '', siteId: row['site_id'] ?? '' }]),
    );
  const users = await sql(`SELECT user, host, JSON_VALUE(priv, '$.authentication_string') AS hash,
    JSON_VALUE(priv, '$.account_locked') AS locked, JSON_VALUE(priv, '$.max_user_connections') AS most
    FROM mysql.global_priv`);
  const open = await sql(
    'SELECT BINARY user AS name, count(*) AS count FROM information_schema.processlist GROUP BY 1',
  );
  const openByUser = new Map(open.map(({ name, count }) => [name, Number(count)]));
  const grants = await readGrants(sql);
  const accounts = users
    .filter(({ host }) => host === '%')
    .map(({ user, hash, locked, most }): [string, ObservedAccount] => [
      user ?? '',
      {
        passwordHash: hash ?? '',
        isLocked: locked === '1' || locked === 'true',
        maxConnections: Number(most ?? 0),
        openConnections: openByUser.get(user) ?? 0,
        grants: grants.get(`'${user}'@'%'`) ?? new Map<string, string[]>(),
      },
    ]);
  return {
    ownedDatabases: ownedOf('database'),
    ownedUsers: ownedOf('user'),
    sizes,
    userNames: new Set(users.map(({ user }) => user ?? '')),
    accounts: new Map(accounts),
    checkpoints: await readCheckpoints(sql),
  };
}

async function readOwners(sql: Sql): ReturnType<Sql> {
  const tables = await sql(
    `SELECT 1 FROM information_schema.tables WHERE table_schema = '${OWN_SQL_PREFIX}' AND table_name = 'owners'`,
  );
  if (tables.length === 0) {
    await sql(`CREATE DATABASE IF NOT EXISTS ${OWN_SQL_PREFIX}`);
    await sql(`CREATE TABLE ${OWNERS_TABLE} (kind varchar(8), name varchar(64), id char(26), site_id char(26),
      PRIMARY KEY (kind, name)) ENGINE InnoDB COLLATE ascii_bin`);
  }
  return sql(`SELECT kind, name, id, site_id FROM ${OWNERS_TABLE}`);
}

/** Adds up the sizes of the files, because the statistics in `information_schema.tables` are far too low. */
async function readSizes(sql: Sql): Promise<Map<string, number>> {
  const files = await sql(`SELECT BINARY SUBSTRING_INDEX(name, '/', 1) AS directory, SUM(file_size) AS bytes
    FROM information_schema.innodb_sys_tablespaces GROUP BY 1`);
  const bytesIn = new Map(files.map(({ directory, bytes }) => [directory, Number(bytes)]));
  const names = (await sql('SHOW DATABASES')).map((row) => row['Database'] ?? '');
  return new Map(names.map((name) => [name, bytesIn.get(name.replaceAll('-', '@002d')) ?? 0]));
}

async function readGrants(sql: Sql): Promise<Map<string, Map<string, string[]>>> {
  const rows = await sql(`SELECT BINARY grantee AS account, BINARY table_schema AS pattern,
    GROUP_CONCAT(privilege_type) AS list FROM information_schema.schema_privileges GROUP BY 1, 2`);
  const grants = new Map<string, Map<string, string[]>>();
  for (const { account, pattern, list } of rows) {
    const own = grants.get(account ?? '') ?? new Map<string, string[]>();
    grants.set(account ?? '', own.set((pattern ?? '').replaceAll('\\_', '_'), (list ?? '').split(',')));
  }
  return grants;
}

/** Returns the ids of the databases and users that the agent has created on a server. */
export async function readOwnedIds(access: SqlAccess): Promise<Set<string>> {
  const rows = await withSql(access, (sql) => sql(`SELECT id FROM ${OWNERS_TABLE}`));
  return new Set(rows.map((row) => row['id'] ?? ''));
}
