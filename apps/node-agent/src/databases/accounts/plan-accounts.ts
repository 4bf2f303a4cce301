import {
  type DatabaseServer,
  DEFAULT_USER_CONNECTIONS,
  type HostedDatabase,
  type HostedDatabaseUser,
  importUserOf,
  PASSWORD_HASH,
} from '#libs/contracts';
import { isIncomplete } from '../server/checkpoint-records.js';
import { quoteName } from '../server/sql.js';
import { type ObservedAccounts, OWNERS_TABLE, type Ownership } from './observe-accounts.js';

export type WantedAccounts = Pick<DatabaseServer, 'databases' | 'users' | 'purgedIds' | 'webmail'>;

export interface AccountStep {
  /** The id of the database or user. */
  readonly id: string;
  readonly description: string;
  readonly statements: readonly string[];
}

export interface AccountsPlan {
  readonly steps: readonly AccountStep[];
  readonly troubles: readonly { readonly id: string; readonly message: string }[];
}

export interface RunningImport {
  readonly passwordHash: string;
  readonly isRestore: boolean;
}

interface PlannedUser extends HostedDatabaseUser {
  /** Set during an import: the privileges on the site's other databases, to which the dump may refer. */
  readonly others?: ReadonlyMap<string, readonly string[]>;
}

const READING = ['SELECT', 'SHOW VIEW', 'LOCK TABLES'];
/** A database over its quota keeps these, so that its owner can make it smaller. */
const SHRINKING = ['DELETE', 'DROP', 'ALTER', 'EXECUTE', 'TRIGGER', 'EVENT', 'CREATE TEMPORARY TABLES'];
/** These can also add columns and definitions, so a database loses them if it goes on growing. */
const REDEFINING = ['ALTER', 'TRIGGER', 'EVENT'];
const GROWING = ['INSERT', 'UPDATE', 'CREATE', 'INDEX', 'REFERENCES', 'CREATE VIEW', 'CREATE ROUTINE', 'ALTER ROUTINE'];
const REFERRING = ['SELECT', 'SHOW VIEW', 'EXECUTE', 'REFERENCES'];
const OVERGROWTH_BYTES = 2 ** 30;
const NO_PASSWORD = `*${'0'.repeat(40)}`;

const accountOf = (user: string): string => `${quoteName(user)}@'%'`;
/** In a grant, an underscore matches any character unless it is escaped. */
export const patternOf = (database: string): string => quoteName(database.replaceAll('_', '\\_'));

const claim = (kind: string, { name, id, siteId }: Ownership & { readonly name: string }): string =>
  `REPLACE INTO ${OWNERS_TABLE} VALUES ('${kind}', '${name}', '${id}', '${siteId}')`;
const release = (kind: string, name: string): string =>
  `DELETE FROM ${OWNERS_TABLE} WHERE kind = '${kind}' AND name = '${name}'`;

/**
 * Plans the statements that give a server its databases and users. It never touches a database or user that the agent
 * did not create. `imports` is keyed by database id.
 */
export function planAccounts(
  wanted: WantedAccounts,
  observed: ObservedAccounts,
  imports: ReadonlyMap<string, RunningImport>,
  retiredUsers: readonly string[],
): AccountsPlan {
  const steps: AccountStep[] = [];
  const troubles: { id: string; message: string }[] = [];
  const purgedIds = new Set(wanted.purgedIds);
  const usable = new Map<string, HostedDatabase>();
  for (const database of wanted.databases) {
    const { id, name, siteId } = database;
    const owner = observed.ownedDatabases.get(name);
    if (owner !== undefined && purgedIds.has(owner.id)) {
      troubles.push({ id, message: `The purged database ${name} has not been deleted yet.` });
    } else if (owner === undefined ? observed.sizes.has(name) : owner.siteId !== siteId) {
      troubles.push({ id, message: `The server already has a database ${name}, which does not belong to this site.` });
    } else {
      usable.set(name, database);
      if (owner?.id === id && observed.sizes.has(name)) continue;
      const statements = [claim('database', database), `CREATE DATABASE IF NOT EXISTS ${quoteName(name)}`];
      steps.push({ id, description: `create the database ${name}`, statements });
    }
  }

  const importUsers = [...usable.values()].map((database) => toImportUser(database, imports.get(database.id), usable));
  // A site must not see a half-loaded database, and its writes would be lost if the load fails.
  const siteUsers = wanted.users.map((user) =>
    user.databases.some((name) => isIncomplete(observed.checkpoints, name)) ? { ...user, isLocked: true } : user,
  );
  const users = [...siteUsers, ...importUsers];
  const siteIds = new Map(users.map(({ name, siteId }) => [name, siteId]));
  for (const user of users) {
    const { id, name, siteId, passwordHash } = user;
    const owner = observed.ownedUsers.get(name);
    if (owner === undefined ? observed.userNames.has(name) : owner.siteId !== siteId) {
      troubles.push({ id, message: `The server already has a user ${name}, which does not belong to this site.` });
    } else if (PASSWORD_HASH.test(passwordHash)) {
      const statements = planUser(user, usable, observed);
      if (statements.length > 0) steps.push({ id, description: `set up the database user ${name}`, statements });
    } else {
      troubles.push({ id, message: `The password of ${name} cannot be read. Set it again.` });
    }
  }

  for (const name of retiredUsers) steps.push(...planRetirement(name, usable, observed));
  for (const [name, { id, siteId }] of observed.ownedUsers) {
    if (retiredUsers.includes(name)) continue;
    if (siteIds.get(name) === siteId || observed.checkpoints.some(({ keptIn }) => keptIn === name)) continue;
    const statements = [`DROP USER IF EXISTS ${accountOf(name)}`, disconnect(name), release('user', name)];
    steps.push({ id, description: `remove the database user ${name}`, statements });
  }
  for (const [name, { id }] of observed.ownedDatabases) {
    if (!purgedIds.has(id) || isIncomplete(observed.checkpoints, name)) continue;
    // Otherwise a foreign key to one of its tables stops the deletion halfway.
    const drop = `SET STATEMENT foreign_key_checks = 0 FOR DROP DATABASE IF EXISTS ${quoteName(name)}`;
    const statements = [drop, release('database', name)];
    steps.push({ id, description: `permanently delete the database ${name}`, statements });
  }
  return { steps, troubles };
}

/** The account keeps its privileges on a removed database too, which may be added again. Quotas still apply to it. */
function planRetirement(
  name: string,
  usable: ReadonlyMap<string, HostedDatabase>,
  observed: ObservedAccounts,
): AccountStep[] {
  const [owner, account] = [observed.ownedUsers.get(name), observed.accounts.get(name)];
  if (owner === undefined || account === undefined) return [];
  const kept = new Map<string, HostedDatabase>();
  for (const database of account.grants.keys()) {
    const ownership = observed.ownedDatabases.get(database);
    if (ownership !== undefined)
      kept.set(database, usable.get(database) ?? { ...ownership, name: database, quotaBytes: 0 });
  }
  const isReadOnly = [...account.grants.values()].flat().every((privilege) => READING.includes(privilege));
  const user = { ...owner, name, passwordHash: NO_PASSWORD, isLocked: true, isReadOnly, databases: [...kept.keys()] };
  const statements = planUser(user, kept, observed);
  const description = `lock the removed database user ${name}, which is still a definer`;
  return statements.length === 0 ? [] : [{ id: owner.id, description, statements }];
}

function toImportUser(
  database: HostedDatabase,
  running: RunningImport | undefined,
  usable: ReadonlyMap<string, HostedDatabase>,
): PlannedUser {
  const user = {
    id: database.id,
    siteId: database.siteId,
    name: importUserOf(database),
    passwordHash: running?.passwordHash ?? NO_PASSWORD,
    isLocked: running === undefined,
    isReadOnly: false,
    databases: [database.name],
  };
  if (running === undefined) return user;
  // A column whose default uses a sequence needs INSERT on it. An import does not get that, as it could not be undone.
  const privileges = running.isRestore ? [...REFERRING, 'INSERT'] : REFERRING;
  const others = [...usable.values()].filter(({ id, siteId }) => siteId === database.siteId && id !== database.id);
  return { ...user, others: new Map(others.map(({ name }) => [name, privileges])) };
}

const disconnect = (user: string): string => `KILL CONNECTION USER ${quoteName(user)}`;

function planUser(
  user: PlannedUser,
  usable: ReadonlyMap<string, HostedDatabase>,
  { accounts, sizes }: ObservedAccounts,
): string[] {
  const account = accountOf(user.name);
  const present = accounts.get(user.name);
  const { maxConnections = DEFAULT_USER_CONNECTIONS } = user;
  const login = `IDENTIFIED BY PASSWORD '${user.passwordHash}' WITH MAX_USER_CONNECTIONS ${maxConnections} ACCOUNT ${user.isLocked ? 'LOCK' : 'UNLOCK'}`;
  const isLoginChanged =
    present !== undefined && (present.passwordHash !== user.passwordHash || present.isLocked !== user.isLocked);
  const statements = present === undefined ? [claim('user', user), `CREATE USER ${account} ${login}`] : [];
  const isLimitChanged = present !== undefined && present.maxConnections !== maxConnections;
  if (isLoginChanged || isLimitChanged) statements.push(`ALTER USER ${account} ${login}`);
  // A site could otherwise add its users one by one, and keep the larger shares of the earlier ones open.
  const isOverLimit = isLimitChanged && present.openConnections > maxConnections;

  let hasLostPrivileges = false;
  for (const name of new Set([...user.databases, ...(user.others?.keys() ?? []), ...(present?.grants.keys() ?? [])])) {
    const database = user.databases.includes(name) ? usable.get(name) : undefined;
    const own = database?.siteId === user.siteId ? privilegesOf(user, database, sizes.get(name) ?? 0) : [];
    const needed = user.others?.get(name) ?? own;
    const held = present?.grants.get(name) ?? [];
    const [lacking, excess] = [
      needed.filter((one) => !held.includes(one)),
      held.filter((one) => !needed.includes(one)),
    ];
    if (lacking.length > 0) statements.push(`GRANT ${lacking.join(', ')} ON ${patternOf(name)}.* TO ${account}`);
    if (excess.length > 0) statements.push(`REVOKE ${excess.join(', ')} ON ${patternOf(name)}.* FROM ${account}`);
    hasLostPrivileges ||= excess.length > 0;
  }
  // An open connection keeps its login, and the privileges on its current database.
  return isLoginChanged || hasLostPrivileges || isOverLimit ? [...statements, disconnect(user.name)] : statements;
}

function privilegesOf({ isReadOnly, others }: PlannedUser, { quotaBytes }: HostedDatabase, bytes: number): string[] {
  if (isReadOnly) return READING;
  // An import is undone as a whole if it exceeds the quota.
  const isFull = others === undefined && quotaBytes > 0 && bytes > quotaBytes;
  if (isFull && bytes > 2 * quotaBytes + OVERGROWTH_BYTES)
    return [...READING, ...SHRINKING.filter((privilege) => !REDEFINING.includes(privilege))];
  return [...READING, ...SHRINKING, ...(isFull ? [] : GROWING)];
}
