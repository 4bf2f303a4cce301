import { isIP } from 'node:net';
import { z } from 'zod';
import { parseBackupPlace } from './backup-place.js';
import { parseDatabaseUrl } from './database-url.js';
import { type Environment, readEnvironment } from './environment.js';
import { parsed } from './parsed.js';
import { parseRedisUrl } from './redis-url.js';

const port = z.coerce.number().int().min(0).max(65_535);

const addressList = z.string().transform((text, context) => {
  const addresses = text.split(',').map((part) => part.trim());
  for (const address of addresses) {
    if (isIP(address) === 0)
      context.issues.push({ code: 'custom', message: `${address} is not an address`, input: text });
  }
  return addresses;
});

const yesOrNo = z.enum(['yes', 'no']).transform((word) => word === 'yes');

const networkList = z.string().transform((text, context) => {
  const networks = text.split(',').map((part) => part.trim());
  for (const network of networks) {
    const [address = '', length = '', ...rest] = network.split('/');
    const family = isIP(address);
    const isFit =
      family !== 0 && rest.length === 0 && /^\d{1,3}$/.test(length) && Number(length) <= (family === 4 ? 32 : 128);
    if (!isFit)
      context.issues.push({ code: 'custom', message: `${network} is not a network such as 10.0.0.0/8`, input: text });
  }
  return networks;
});

/** The descriptions are the rows of the table in docs/configuration.md. */
export const managerFields = z.object({
  DIRECTORATE_STATE_DIR: z
    .string()
    .min(1)
    .default('/var/lib/directorate')
    .describe('Directory for certificates and keys. Keep it private'),
  DATABASE_URL: parsed(parseDatabaseUrl).describe('`postgres://user:password@host/db`'),
  REDIS_URL: parsed(parseRedisUrl).describe('`redis://user:password@host:port`, or a Unix socket'),
  DIRECTORATE_HTTP_SOCKET: z.string().max(107).optional().describe('Plain HTTP on a Unix socket'),
  DIRECTORATE_HTTP_PORT: port.default(0).describe('Plain HTTP on 127.0.0.1, for a reverse proxy. 0 disables it'),
  DIRECTORATE_API_PORT: port.default(7443).describe('HTTPS port of the panel and the API. 0 disables it'),
  DIRECTORATE_API_ADDRESS: z.string().default('::').describe('Address on which the panel and the API listen'),
  DIRECTORATE_REDIS_TLS_PORT: port.default(7379).describe('TLS port at which agents reach Redis'),
  DIRECTORATE_JOURNAL_PORT: port.default(7444).describe('Port at which SMS gateways reach the message journal'),
  DIRECTORATE_MANAGER_ADDRESSES: addressList.optional().meta({
    description: 'Addresses at which agents reach the manager, comma-separated',
    ifUnset: "the addresses of the host's interfaces",
  }),
  DIRECTORATE_PANEL_DIR: z
    .string()
    .min(1)
    .optional()
    .meta({ description: 'Directory of the built panel', ifUnset: 'the panel that was built with the manager' }),
  DIRECTORATE_GUIDE_PATH: z
    .string()
    .regex(/^(\/[\w-]+)+\/?$/, 'is not a path such as /guide/')
    .optional()
    .describe('Link to the demo guide. Only the demo sets it'),
  DIRECTORATE_PACKAGES_DIR: z
    .string()
    .min(1)
    .default('/var/cache/directorate')
    .describe('Packages that the manager offers to new nodes'),
  DIRECTORATE_LOG_LEVEL: z
    .enum(['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'])
    .default('info')
    .describe('`trace`, `debug`, `info`, `warn`, `error`, `fatal` or `silent`'),
  DIRECTORATE_SESSION_IDLE_MINUTES: z.coerce
    .number()
    .int()
    .min(1)
    .max(1440)
    .default(60)
    .describe('Idle time after which a session ends'),
  DIRECTORATE_SESSION_HOURS: z.coerce
    .number()
    .int()
    .min(1)
    .max(720)
    .default(12)
    .describe('Maximum lifetime of a session'),
  DIRECTORATE_METRICS_ON_LOOPBACK: yesOrNo
    .prefault('no')
    .describe('`yes` serves `/metrics` to this host without a token'),
  DIRECTORATE_METRICS_MAX_SERVERS: z.coerce
    .number()
    .int()
    .min(0)
    .default(10_000)
    .describe('Real servers listed in `/metrics`. Further servers are only counted'),
  DIRECTORATE_WEBHOOK_NETWORKS: networkList
    .default([])
    .describe('Networks that webhooks may call, also by plain HTTP, such as `10.0.0.0/8,fd00::/8`'),
  DIRECTORATE_LOOKOUT_SECONDS: z.coerce
    .number()
    .int()
    .max(86_400)
    .refine((seconds) => seconds === 0 || seconds >= 15, 'must be 0 or at least 15')
    .default(120)
    .describe('Timeout of the [manager watchdog](monitoring.md#manager-watchdog). 0 disables it'),
  DIRECTORATE_REQUESTS_PER_MINUTE: z.coerce
    .number()
    .int()
    .min(1)
    .default(6000)
    .describe('Rate limit for each token or session'),
  DIRECTORATE_BACKUPS_KEPT: z.coerce
    .number()
    .int()
    .min(1)
    .max(1000)
    .default(14)
    .describe('Number of [nightly backups](backup.md) to keep'),
  DIRECTORATE_BACKUP_PASSPHRASE_FILE: z.string().startsWith('/').optional().meta({
    description: 'File whose first line encrypts the nightly backups',
    ifUnset: 'generated if there are copies',
  }),
  DIRECTORATE_BACKUP_COPY_TO: parsed(parseBackupPlace)
    .optional()
    .meta({ description: 'Directory or `sftp://user@host/directory` for copies', ifUnset: 'no copies' }),
  DIRECTORATE_BACKUP_SSH_KEY_FILE: z
    .string()
    .startsWith('/')
    .optional()
    .meta({ description: 'SSH key for `sftp://`', ifUnset: "the user's keys" }),
});

/** Names of all settings of the manager. */
export const MANAGER_SETTINGS: readonly string[] = Object.keys(managerFields.shape);

const managerEnvironment = managerFields.transform((env) => ({
  stateDir: env.DIRECTORATE_STATE_DIR,
  database: env.DATABASE_URL,
  redis: env.REDIS_URL,
  httpSocket: env.DIRECTORATE_HTTP_SOCKET,
  /** Plain HTTP on 127.0.0.1; 0 is off. */
  httpPort: env.DIRECTORATE_HTTP_PORT,
  /** HTTPS with the manager's certificate; 0 is off. */
  apiPort: env.DIRECTORATE_API_PORT,
  apiAddress: env.DIRECTORATE_API_ADDRESS,
  /** The port of Redis's TLS listener, which is announced to agents. */
  redisTlsPort: env.DIRECTORATE_REDIS_TLS_PORT,
  /** Port on which SMS gateways reach their journal; 0 is off. */
  journalPort: env.DIRECTORATE_JOURNAL_PORT,
  /** The manager's own addresses. If undefined, those of its network interfaces are used. */
  addresses: env.DIRECTORATE_MANAGER_ADDRESSES,
  /** Directory of the built panel. If undefined, the build's output directory is used. */
  panelDir: env.DIRECTORATE_PANEL_DIR,
  /** URL path at which the demo serves its guide, on the panel's address. Undefined outside the demo. */
  guidePath: env.DIRECTORATE_GUIDE_PATH,
  /** Directory with the Debian packages for new nodes. */
  packagesDir: env.DIRECTORATE_PACKAGES_DIR,
  logLevel: env.DIRECTORATE_LOG_LEVEL,
  /** A session ends after this long without a request. */
  sessionIdleMinutes: env.DIRECTORATE_SESSION_IDLE_MINUTES,
  /** A session ends after this long even if it is in use. */
  sessionHours: env.DIRECTORATE_SESSION_HOURS,
  /** Whether /metrics answers requests from this host without a token. */
  metricsOnLoopback: env.DIRECTORATE_METRICS_ON_LOOPBACK,
  /** Maximum number of real servers that /metrics lists, across all directors. The rest are only counted. */
  metricsMaxServers: env.DIRECTORATE_METRICS_MAX_SERVERS,
  /** Non-public networks that webhooks may be sent to, even without TLS. */
  webhookNetworks: env.DIRECTORATE_WEBHOOK_NETWORKS,
  /** How long the manager may be down before the nodes send an alarm; 0 disables the manager watchdog. */
  lookoutSeconds: env.DIRECTORATE_LOOKOUT_SECONDS,
  /** The rate limit for API requests, per token or session. */
  requestsPerMinute: env.DIRECTORATE_REQUESTS_PER_MINUTE,
  /** How many scheduled backups are kept. */
  backupsKept: env.DIRECTORATE_BACKUPS_KEPT,
  /** File with the passphrase that encrypts backups. If undefined, they are not encrypted. */
  backupPassphraseFile: env.DIRECTORATE_BACKUP_PASSPHRASE_FILE,
  /** Where each backup is copied to. If undefined, no copy is made. */
  backupCopyTo: env.DIRECTORATE_BACKUP_COPY_TO,
  /** SSH key for copying backups to another host. If undefined, root's keys are used. */
  backupSshKeyFile: env.DIRECTORATE_BACKUP_SSH_KEY_FILE,
}));

export type ManagerConfig = z.infer<typeof managerEnvironment>;

/** Reads the manager's settings from its environment. The error names every invalid variable. */
export function readManagerConfig(environment: Environment): ManagerConfig {
  return readEnvironment(managerEnvironment, environment);
}
