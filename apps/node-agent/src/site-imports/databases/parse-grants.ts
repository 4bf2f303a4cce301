import { z } from 'zod';
import { type CpanelAccount, PASSWORD_HASH, sqlName } from '#libs/contracts';

/** Matches the privileges, the database pattern, the user, its host and its password hash. */
const GRANT =
  /^GRANT ([A-Z, ]+) ON (?:\*|`([^`]{1,200})`)\.\* TO ['`]([^'`]+)['`]@['`]([^'`]+)['`](?: IDENTIFIED BY PASSWORD '([^']*)')?/gm;
const READING = new Set(['USAGE', 'SELECT', 'SHOW VIEW', 'LOCK TABLES']);
const logins = z.record(z.string(), z.record(z.string(), z.object({ pass_hash: z.string().nullish() })));

interface Grantee {
  hash: string | undefined;
  readonly readable: Set<string>;
  readonly writable: Set<string>;
}

/**
 * Reads the users of these databases from a backup's `mysql.sql` and `mysql.sql-auth.json`. cPanel repeats each user
 * for several hosts, and the pages use the one for `localhost`.
 */
export function parseGrants(
  grants: string,
  authJson: string,
  databases: readonly string[],
  usersWithKnownPassword: readonly string[] = [],
): Pick<CpanelAccount, 'users' | 'notes'> {
  const result: Pick<CpanelAccount, 'users' | 'notes'> = { users: [], notes: [] };
  const known = parseLogins(authJson);
  for (const [index, line] of grants.split('\n').entries()) {
    if (line.startsWith('GRANT ') && line.search(GRANT) === -1)
      result.notes.push(`Line ${index + 1} of mysql.sql was skipped, because it is not a grant on whole databases.`);
  }
  for (const [name, { hash, readable, writable }] of collectGrantees(grants, databases)) {
    if (readable.size === 0) continue;
    // With MySQL 8, the hash is only in the JSON file, in hexadecimal.
    const stored = known[name]?.['localhost']?.pass_hash ?? '';
    const passwordHash = [hash ?? '', stored, Buffer.from(stored, 'hex').toString()].find((one) =>
      PASSWORD_HASH.test(one),
    );
    if (passwordHash === undefined && usersWithKnownPassword.includes(name)) continue;
    if (!sqlName.safeParse(name).success)
      result.notes.push(`The database user ${name} was skipped, because this name is not allowed.`);
    else if (passwordHash === undefined) {
      result.notes.push(
        `The database user ${name} was skipped, because MariaDB cannot use its password hash. Add it with the password from the application's settings.`,
      );
    } else {
      // A user has one kind of access here, and must not be able to write where it could only read.
      const isReadOnly = writable.size === 0;
      result.users.push({ name, passwordHash, isReadOnly, databases: [...(isReadOnly ? readable : writable)] });
      if (!isReadOnly && writable.size < readable.size)
        result.notes.push(`The database user ${name} gets only the databases to which it could write.`);
    }
  }
  return result;
}

function collectGrantees(grants: string, databases: readonly string[]): Map<string, Grantee> {
  const grantees = new Map<string, Grantee>();
  for (const [, privileges = '', pattern, name = '', host, hash] of grants.matchAll(GRANT)) {
    if (host !== 'localhost') continue;
    const grantee = grantees.get(name) ?? { hash, readable: new Set(), writable: new Set() };
    grantees.set(name, grantee);
    grantee.hash ??= hash;
    if (pattern === undefined || privileges === 'USAGE') continue;
    for (const database of databases.filter((one) => matchesPattern(one, pattern))) {
      grantee.readable.add(database);
      if (privileges.split(', ').some((privilege) => !READING.has(privilege))) grantee.writable.add(database);
    }
  }
  return grantees;
}

/** The only wildcard that cPanel writes is a final `%`, for all databases of the account. */
function matchesPattern(database: string, pattern: string): boolean {
  const text = pattern.replaceAll('\\', '');
  return text.endsWith('%') ? database.startsWith(text.slice(0, -1)) : database === text;
}

/** Older backups lack the file. Each user that then has no hash gets a note. */
function parseLogins(json: string): z.infer<typeof logins> {
  try {
    return logins.parse(JSON.parse(json));
  } catch {
    return {};
  }
}
