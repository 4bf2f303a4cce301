import { z } from 'zod';
import { observedStandby } from './database-standby.js';
import { backupStatus, directoryName } from './storage.js';
import { id, instant, ip, line, name, port } from './values.js';

/** The default TCP port of a database service. It is not 3306, which Debian's own MariaDB service uses. */
export const DATABASE_PORT = 7406;
/** The databases, accounts and tables that Directorate needs for itself have names that begin with this. */
export const OWN_SQL_PREFIX = 'directorate';

/** The directory in which an app server has a subdirectory for each database service. */
export const DATABASE_RUN_DIRECTORY = '/run/directorate-db';
/** The Unix socket that `localhost` means for the sites of a database service. */
export const databaseSocketPath = (serviceId: string, runDirectory = DATABASE_RUN_DIRECTORY): string =>
  `${runDirectory}/${serviceId}/mysqld.sock`;

const RESERVED = new RegExp(
  `^(${OWN_SQL_PREFIX}.*|mysql|sys|information_schema|performance_schema|root|public|none|debian-sys-maint)$`,
  'i',
);

/** The name of a site's database or database user. */
export const sqlName = z
  .string()
  .regex(
    /^[a-zA-Z0-9]([a-zA-Z0-9_-]{0,61}[a-zA-Z0-9])?$/,
    'must be 1 to 63 letters, digits, hyphens or underscores, and begin and end with a letter or digit',
  )
  .refine((text) => !RESERVED.test(text), 'is reserved for the database server');

/** A password as `mysql_native_password` stores it. */
export const PASSWORD_HASH = /^\*[0-9A-F]{40}$/;

export const databaseHost = z
  .string()
  .max(253)
  .refine(
    (text) => ip.safeParse(text).success || /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/i.test(text),
    'must be an IP address or a host name, without a port',
  );

export const hostedDatabase = z.object({
  /** Identifies the data. It stays the same if the database is removed and added again, until the data is purged. */
  id,
  siteId: id,
  name: sqlName,
  /** 0 means no limit. */
  quotaBytes: z.number().min(0),
});

/** The account that runs imports into a database, and is the definer of the views and routines that have no other. */
export const importUserOf = (database: Pick<HostedDatabase, 'id'>): string =>
  `${OWN_SQL_PREFIX}_${database.id.toLowerCase()}`;

/** What a user may have unless its entry says otherwise. */
export const DEFAULT_USER_CONNECTIONS = 100;
export const DATABASES_PER_USER = 100;

export const hostedDatabaseUser = z.object({
  id,
  siteId: id,
  name: sqlName,
  /** Matches `PASSWORD_HASH` by the time that a node gets it. The manager stores it encrypted. */
  passwordHash: z.string().max(1000),
  isLocked: z.boolean(),
  isReadOnly: z.boolean(),
  /** The names of the databases that the user may access. */
  databases: z.array(sqlName).max(DATABASES_PER_USER),
  /** The user's share of its site's connections. */
  maxConnections: z.int().min(1).optional(),
});

/** Erases the contacts and settings of the webmail users of a site that have not logged in since `at`. */
const webmailErasure = z.object({
  siteId: id,
  /** Null for all addresses. */
  address: line(254).nullable(),
  /** Null for all generations. */
  generation: z.int().min(1).nullable(),
  at: instant,
});

/** A database service that this node runs, or whose external server it manages. */
export const databaseServer = z.object({
  id,
  name,
  port: port.min(1),
  memoryMegabytes: z.int().min(1),
  /** Only these addresses may connect. */
  clientAddresses: z.array(ip).max(16_384),
  /** Set if the service runs under the writer role that has the service's id. */
  pair: z
    .object({
      /** Whether this node may begin with empty data if the role has never been held. */
      isFounder: z.boolean(),
      /** Whether this node may continue with outdated data if the last writer is no longer part of the service. */
      acceptsDataLoss: z.boolean(),
      partner: z.object({ machineId: id, name, address: ip }).nullable(),
    })
    .nullable(),
  external: z.object({ host: databaseHost, user: line(80), password: z.string().max(2000) }).nullable(),
  databases: z.array(hostedDatabase).max(50_000),
  users: z.array(hostedDatabaseUser).max(50_000),
  /** The data to delete. A database that is neither here nor in `databases` keeps its data, but has no users. */
  purgedIds: z.array(id).max(10_000),
  /** Set on the service with webmail's database, also while webmail is off. Known to agents since 0.5. */
  webmail: z.object({ database: sqlName, erasures: z.array(webmailErasure).max(10_000) }).optional(),
});

/** Where an app server forwards the Unix socket of a database service. */
export const databaseSocket = z.object({
  serviceId: id,
  host: databaseHost,
  port: port.min(1),
  /** Whether the app server tests the connection. An external server might block it for connecting without a login. */
  isProbed: z.boolean().optional(),
  /** True if the nodes run the server. A new address then leads to the same data, so open connections may stay. */
  isManaged: z.boolean().optional(),
});

export const observedDatabaseSocket = z.object({ serviceId: id, isReachable: z.boolean() });

export const observedDatabaseServer = z.object({
  id,
  state: z.enum(['serving', 'standby', 'starting', 'failed']),
  detail: line(500),
  /** Null unless the server is serving. */
  version: line(100).nullable(),
  /** Whether a standby has every confirmed write. */
  isProtected: z.boolean(),
  /** Present while this node replicates, and while it applies the rest after a failover. */
  standby: observedStandby.optional(),
  /** The free space on the file system of the data. Null for an external server. */
  freeBytes: z.number().min(0).nullable(),
  /** The databases that exist, including those that were removed but not purged. */
  sizes: z.array(z.object({ name: line(64), bytes: z.number().min(0) })).max(50_000),
  /** True if `sizes` is empty because the node has reported it recently. */
  isUsageOmitted: z.boolean().optional(),
  /** Absent if the node has no backup destination. */
  backup: backupStatus.optional(),
  /** The databases and users that could not be set up. */
  troubles: z.array(z.object({ id, message: line(300) })).max(100),
});

export const dumpFileName = z.string().regex(/^\w[\w.+-]{0,199}$/, 'must be the name of a file, without a path');

export const databaseDump = z.strictObject({ serviceId: id, database: sqlName });
export const databaseImport = z.strictObject({ serviceId: id, database: sqlName, file: dumpFileName });
/** A dump in the directory `dumps` of a site, which is written or loaded as one of the site's database users. */
export const siteDumpTransfer = databaseDump.extend({
  site: directoryName,
  store: directoryName,
  user: sqlName,
  password: z.string().max(2000),
  /** The dump to load. Null to write one. */
  file: dumpFileName.nullable(),
  /** After this time the node refuses to begin, so that a node that was down replaces no newer data. */
  until: instant,
  /** Set if the database's node has been sent `database.guard-import` with this id. */
  guard: z.strictObject({ id, importUser: line(80) }).optional(),
});
export const importGuard = databaseImport.extend({ guardId: id, user: sqlName, password: z.string().max(2000) });

export type HostedDatabase = z.infer<typeof hostedDatabase>;
export type HostedDatabaseUser = z.infer<typeof hostedDatabaseUser>;
export type WebmailErasure = z.infer<typeof webmailErasure>;
export type DatabaseServer = z.infer<typeof databaseServer>;
export type DatabaseSocket = z.infer<typeof databaseSocket>;
export type ObservedDatabaseServer = z.infer<typeof observedDatabaseServer>;
