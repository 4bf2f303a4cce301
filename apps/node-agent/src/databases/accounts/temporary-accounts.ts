import { randomBytes } from 'node:crypto';
import { ulid } from 'ulid';
import { OWN_SQL_PREFIX } from '#libs/contracts';
import { assertWriter, type Sql, type SqlAccess, withSql } from '../server/sql.js';
import { OWNERS_TABLE } from './observe-accounts.js';
import { patternOf } from './plan-accounts.js';

/** The privileges on the databases of the site, and one further grant. */
const PURPOSES = {
  dump: ['SELECT, INSERT, SHOW VIEW, EXECUTE, EVENT', 'USAGE ON *.*'],
  /** Naming any definer is of no use to a function, because a function cannot create anything. */
  views: ['SELECT, INSERT, SHOW VIEW, EXECUTE, CREATE VIEW, DROP', 'SET USER ON *.*'],
} as const;
const PREFIX = `${OWN_SQL_PREFIX}_temporary_`;
/** An account of this age was left behind by a crash. */
const ABANDONED_MS = 2 * 86_400_000;
const STATEMENT_MS = 60_000;

/** The names sort by the time of their creation. */
const nameAccount = (atMs: number): string => PREFIX + ulid(atMs).toLowerCase();

/**
 * Runs `work` with an account for the sites that own these databases. MariaDB can call the functions in a view when it
 * merely shows or creates the view, with the privileges of the session. A session that reaches other sites, such as
 * root's, must therefore never open a view.
 */
export async function withTemporaryAccount<T>(
  admin: SqlAccess,
  purpose: keyof typeof PURPOSES,
  databases: readonly string[],
  work: (access: SqlAccess) => Promise<T>,
): Promise<T> {
  const [user, password] = [nameAccount(Date.now()), randomBytes(24).toString('hex')];
  const [privileges, furtherGrant] = PURPOSES[purpose];
  const create = async (sql: Sql): Promise<void> => {
    const abandoned = await sql('SELECT user FROM mysql.global_priv WHERE user BETWEEN ? AND ?', [
      PREFIX,
      nameAccount(Date.now() - ABANDONED_MS),
    ]);
    for (const row of abandoned) await sql(`DROP USER IF EXISTS ?@'%'`, [row['user'] ?? '']);
    await sql(`GRANT ${furtherGrant} TO ?@'%' IDENTIFIED BY ?`, [user, password]);
    const reached = await sql(
      `SELECT name FROM ${OWNERS_TABLE} WHERE kind = 'database' AND site_id IN
       (SELECT site_id FROM ${OWNERS_TABLE} WHERE kind = 'database' AND find_in_set(name, ?))`,
      [databases.join()],
    );
    for (const { name } of reached) await sql(`GRANT ${privileges} ON ${patternOf(name ?? '')}.* TO ?@'%'`, [user]);
  };
  try {
    await asWriter(admin, create);
    return await work({ ...admin, user, password });
  } finally {
    // A statement that waits for a lock would outlive its client and its account.
    await withSql(admin, (sql) => sql('KILL CONNECTION USER ?', [user])).catch(() => undefined);
    await asWriter(admin, (sql) => sql(`DROP USER IF EXISTS ?@'%'`, [user])).catch(() => undefined);
  }
}

const asWriter = (admin: SqlAccess, work: (sql: Sql) => Promise<unknown>): Promise<unknown> =>
  withSql(admin, (sql) => assertWriter(sql).then(() => work(sql)), STATEMENT_MS);
