import { type DatabaseServer, importUserOf } from '#libs/contracts';
import type { Sql } from '../server/sql.js';
import type { ObservedAccounts } from './observe-accounts.js';

/** Reading only the definer does not open a view, so this is safe for root. */
const DEFINERS = `SELECT BINARY definer AS account FROM information_schema.views WHERE table_schema = ?
  UNION SELECT BINARY definer FROM information_schema.triggers WHERE event_object_schema = ?
  UNION SELECT BINARY definer FROM information_schema.routines WHERE routine_schema = ?
  UNION SELECT BINARY definer FROM information_schema.events WHERE event_schema = ?`;
/** The warnings with which the server leaves a locked table out of that list. */
const SKIPPED_TABLE = [1205, 1684];

/**
 * Lists the removed users whose accounts have to stay, locked. Views, triggers and routines run with the privileges of
 * the user that created them, and fail without its account.
 */
export async function listRetiredUsers(
  sql: Sql,
  { users, databases }: Pick<DatabaseServer, 'users' | 'databases'>,
  { ownedUsers, ownedDatabases, accounts, checkpoints }: ObservedAccounts,
): Promise<string[]> {
  const wantedNames = new Set([...users.map(({ name }) => name), ...databases.map(importUserOf)]);
  const isDefinerIn = async (database: string, user: string): Promise<boolean> => {
    // A failed import brings back the definitions that it has set aside.
    if (checkpoints.some(({ name }) => name === database)) return true;
    // One site's damaged definition must not stop the accounts of all sites.
    const rows = await sql(DEFINERS, [database, database, database, database]).catch(() => null);
    if (rows === null || rows.some(({ account }) => account === `${user}@%`)) return true;
    return (await sql('SHOW WARNINGS')).some((warning) => SKIPPED_TABLE.includes(Number(warning['Code'])));
  };
  const retired = new Set<string>();
  for (const [user, { siteId }] of ownedUsers) {
    if (wantedNames.has(user)) continue;
    for (const database of accounts.get(user)?.grants.keys() ?? [])
      if (ownedDatabases.get(database)?.siteId === siteId && (await isDefinerIn(database, user))) retired.add(user);
  }
  return [...retired];
}
