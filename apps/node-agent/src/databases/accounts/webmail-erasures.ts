import type { DatabaseServer, WebmailErasure } from '#libs/contracts';
import { isIncomplete } from '../server/checkpoint-records.js';
import { quoteName, type Sql, type SqlRow } from '../server/sql.js';
import type { ObservedAccounts } from './observe-accounts.js';
import type { AccountStep } from './plan-accounts.js';

/**
 * Roundcube's host of a user is the id of the site, followed by the generation unless that is the first. A mailbox can
 * come back after its erasure, so a later login keeps the contacts.
 */
function isErased({ username, mail_host: host, used_at: usedAt }: SqlRow, erasure: WebmailErasure): boolean {
  const [siteId, generation = '1'] = (host ?? '').toUpperCase().split('-');
  return (
    siteId === erasure.siteId &&
    (erasure.address ?? username) === username &&
    (erasure.generation === null || erasure.generation === Number(generation)) &&
    Number(usedAt) * 1000 <= Date.parse(erasure.at)
  );
}

/** Finds the users that Roundcube must lose. Its foreign keys delete their contacts, signatures and settings. */
export async function findErasureSteps(
  sql: Sql,
  webmail: DatabaseServer['webmail'],
  observed: ObservedAccounts,
  imports: ReadonlyMap<string, unknown>,
): Promise<AccountStep[]> {
  const id = observed.ownedDatabases.get(webmail?.database ?? '')?.id;
  if (webmail === undefined || id === undefined) return [];
  const { database, erasures } = webmail;
  // A restore that is still running would load the contacts of a deleted user afterwards.
  if (imports.has(id) || isIncomplete(observed.checkpoints, database)) return [];
  const findTable = `SELECT 1 FROM information_schema.tables WHERE table_schema = ? AND table_name = 'users'`;
  if ((await sql(findTable, [database])).length === 0) return [];
  const table = `${quoteName(database)}.users`;
  const users = await sql(
    `SELECT user_id, username, mail_host, unix_timestamp(coalesce(last_login, created)) AS used_at FROM ${table}
     WHERE upper(substring_index(mail_host, '-', 1)) IN (''${', ?'.repeat(erasures.length)})`,
    erasures.map(({ siteId }) => siteId),
  );
  const userIds = users.flatMap((user) => (erasures.some((one) => isErased(user, one)) ? Number(user['user_id']) : []));
  if (userIds.length === 0) return [];
  const statements = [`DELETE FROM ${table} WHERE user_id IN (${userIds.join()})`];
  return [{ id, description: `erase the webmail contacts of deleted mailboxes (${userIds.length})`, statements }];
}
