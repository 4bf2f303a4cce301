import { z } from 'zod';
import { AGENT_PORT, device } from '#libs/contracts';
import { IPVS_DRIVERS, type IpvsDriver, MACHINE_ROLES, type MachineRole } from '#libs/domain';
import { absolutePath, addressList, pathList, portFrom, wordsOf } from './agent-fields.js';
import { type BackupPlace, parseBackupPlace } from './backup-place.js';
import { parsed } from './parsed.js';
import { readEnvironment, type Environment } from './environment.js';

/** How long backups are kept in a cluster without a backup schedule. */
export const DEFAULT_BACKUP_DAYS = 30;

/** The settings of the node agent. Ports are TCP. */
export interface AgentConfig {
  /** Directory with all of the agent's state, mode 0700. */
  readonly stateDir: string;
  /**
   * Unix socket on which the running agent answers `status`, `setup` and `leave`. Its file system must support sockets.
   */
  readonly controlSocket: string;
  /** Roles that the host suggests before it joins. Afterwards the manager's document decides. */
  readonly roles: readonly MachineRole[];
  readonly port: number;
  /** Addresses for the join key, best first. If empty, those of the interfaces are used. */
  readonly addresses: readonly string[];
  /** Port of the local page on 127.0.0.1; 0 disables it. */
  readonly pagePort: number;
  /** Keeps the cluster's firewall off on this node. */
  readonly isFirewallSuspended: boolean;
  /** Directory with the service catalogue, written by the node's admin. Null if there is none. */
  readonly servicesDir: string | null;
  /**
   * File in which a local service writes its number of waiting jobs, reported to directors as load. Null if there is
   * none.
   */
  readonly queueFile: string | null;
  /** Paths of existing hosting accounts on this host. The join test checks them for conflicts. */
  readonly hostedData: readonly string[];
  /** Directory with the programs that move addresses at a provider, written by the node's admin. */
  readonly providersDir: string;
  /** File in which the node's admin lists the programs and files that health checks may use. */
  readonly allowedChecksFile: string;
  /** Directory in which admins put files to import into sites. */
  readonly importsDir: string;
  /** Directory of the database on a node of a manager pair. */
  readonly pairDir: string;
  /** Directory with the data of the database services that this node runs. */
  readonly databasesDir: string;
  /** Settings file of the manager on this node, if there is one. */
  readonly managerSettingsFile: string;
  /** Network device for virtual IPs; null: the device of the first address. */
  readonly device: string | null;
  /** How a director reads and changes the IPVS table. `netlink` falls back to `ipvsadm` if it is unavailable. */
  readonly ipvsDriver: IpvsDriver;
  /** The device that resets this node after it has lost a tie-break. */
  readonly watchdogPath: string;
  readonly backup: StoreBackupConfig;
  readonly logLevel: 'debug' | 'info' | 'warn' | 'error';
}

export interface StoreBackupConfig {
  /** This node's own destination. Null uses the cluster's. */
  readonly to: BackupPlace | null;
  /** File with the password that encrypts the backups. It is created if it does not exist. */
  readonly passwordFile: string;
  /** Null uses root's SSH keys. */
  readonly sshKeyFile: string | null;
  /** Minutes after midnight, in this node's local time. */
  readonly atMinute: number;
  readonly keptDays: number;
}

const timeOfDay = z
  .string()
  .regex(/^([01]?\d|2[0-3]):[0-5]\d$/, 'is not a time of day such as 02:30')
  .transform((text) => text.split(':').reduce((sum, part) => sum * 60 + Number(part), 0));

/** The descriptions are the rows of the tables in docs/configuration.md and docs/backup-destinations.md. */
export const agentFields = z.object({
  DIRECTORATE_AGENT_DIR: absolutePath
    .default('/var/lib/directorate/agent')
    .describe('State directory (mode 0700): identity, last configuration, journal'),
  DIRECTORATE_AGENT_SOCKET: absolutePath.nullable().default(null).meta({
    description: 'Socket through which local commands reach the running agent',
    ifUnset: '`agent.sock` in the state directory',
  }),
  DIRECTORATE_AGENT_ROLES: wordsOf(MACHINE_ROLES)
    .default([])
    .describe('[Roles](deployment.md#node-roles) that the host offers before it joins'),
  DIRECTORATE_AGENT_PORT: portFrom(1).default(AGENT_PORT).describe('TLS port at which the manager reaches the agent'),
  DIRECTORATE_AGENT_ADDRESSES: addressList.default([]).meta({
    description: 'Addresses in the join key, comma-separated, preferred first',
    ifUnset: "the addresses of the host's interfaces",
  }),
  DIRECTORATE_AGENT_PAGE_PORT: portFrom(0)
    .default(7481)
    .describe('Port on 127.0.0.1 of a page that shows the join key. 0 disables it'),
  DIRECTORATE_AGENT_SERVICES_DIR: absolutePath
    .nullable()
    .default(null)
    .describe('Directory of the [service catalogue](#service-catalogue)'),
  DIRECTORATE_AGENT_QUEUE_FILE: absolutePath.nullable().default(null).describe('Path of the [queue file](#queue-file)'),
  DIRECTORATE_AGENT_HOSTED_DATA: pathList.default([]).meta({
    description: 'Directories in which the join test looks for hosting accounts',
    ifUnset: '[the usual directories](nodes.md#the-join-test)',
  }),
  DIRECTORATE_AGENT_PROVIDERS_DIR: absolutePath
    .default('/etc/directorate/address-providers')
    .describe('Directory of the programs of [address providers](address-providers.md)'),
  DIRECTORATE_AGENT_ALLOWED_CHECKS: absolutePath
    .default('/etc/directorate/allowed-checks')
    .describe('List of the [programs and files of checks](services.md#programs-and-files)'),
  DIRECTORATE_AGENT_IMPORTS_DIR: absolutePath
    .default('/srv/imports')
    .describe('Directory of archives to import into [sites](sites.md)'),
  DIRECTORATE_AGENT_PAIR_DIR: absolutePath
    // The path is restricted because it is used in PostgreSQL's settings and as part of a socket path.
    .refine((path) => /^[\w./-]{1,80}$/.test(path), 'must be at most 80 letters, digits, dots, hyphens and slashes')
    .default('/var/lib/directorate-pair')
    .describe('Directory for the database of a [manager pair](manager-pair.md)'),
  DIRECTORATE_AGENT_DATABASES_DIR: absolutePath
    // The path is restricted because it is used in MariaDB's settings and as part of a socket path.
    .refine((path) => /^[\w./-]{1,60}$/.test(path), 'must be at most 60 letters, digits, dots, hyphens and slashes')
    .default('/var/lib/directorate-db')
    .describe('Directory for the data of [database services](databases.md)'),
  DIRECTORATE_AGENT_MANAGER_SETTINGS: absolutePath
    .default('/etc/directorate/manager.env')
    .describe('Settings file of the manager on this host, if there is one'),
  DIRECTORATE_AGENT_DEVICE: device
    .nullable()
    .default(null)
    .meta({ description: 'Network interface for virtual IPs', ifUnset: 'the interface of the first address' }),
  DIRECTORATE_AGENT_IPVS_DRIVER: z
    .enum(IPVS_DRIVERS, `must be ${IPVS_DRIVERS.join(' or ')}`)
    .default('netlink')
    .describe('[How a director changes IPVS](#ipvs-driver): `netlink` or `ipvsadm`'),
  DIRECTORATE_AGENT_FIREWALL: z
    .enum(['on', 'off'], 'must be on or off')
    .default('on')
    .describe("With `off`, this node ignores the cluster's [firewall](firewall.md)"),
  DIRECTORATE_AGENT_WATCHDOG: absolutePath
    .default('/dev/watchdog')
    .describe('Watchdog device for the [tie-breaker](two-servers.md#tie-breaker)'),
  DIRECTORATE_AGENT_BACKUP_TO: parsed(parseBackupPlace)
    .nullable()
    .default(null)
    .meta({ description: 'A directory, or `sftp://user@host/directory`', ifUnset: "the cluster's destination" }),
  DIRECTORATE_AGENT_BACKUP_PASSWORD_FILE: absolutePath
    .default('/etc/directorate/backup-password')
    .describe('File that contains the password'),
  DIRECTORATE_AGENT_BACKUP_SSH_KEY_FILE: absolutePath
    .nullable()
    .default(null)
    .meta({ description: 'SSH key for the destination', ifUnset: "root's keys" }),
  DIRECTORATE_AGENT_BACKUP_AT: timeOfDay.prefault('02:30').describe('Time of day, if the cluster has no schedule'),
  DIRECTORATE_AGENT_BACKUP_DAYS: z.coerce
    .number()
    .int()
    .min(1)
    .max(3650)
    .default(DEFAULT_BACKUP_DAYS)
    .describe('Days to keep, if the cluster has no schedule'),
  DIRECTORATE_LOG_LEVEL: z
    .enum(['debug', 'info', 'warn', 'error'])
    .default('info')
    .describe('`debug`, `info`, `warn` or `error`'),
});

const agentEnvironment = agentFields.transform((env): AgentConfig => ({
  stateDir: env.DIRECTORATE_AGENT_DIR,
  controlSocket: env.DIRECTORATE_AGENT_SOCKET ?? `${env.DIRECTORATE_AGENT_DIR}/agent.sock`,
  roles: env.DIRECTORATE_AGENT_ROLES,
  port: env.DIRECTORATE_AGENT_PORT,
  addresses: env.DIRECTORATE_AGENT_ADDRESSES,
  pagePort: env.DIRECTORATE_AGENT_PAGE_PORT,
  servicesDir: env.DIRECTORATE_AGENT_SERVICES_DIR,
  queueFile: env.DIRECTORATE_AGENT_QUEUE_FILE,
  hostedData: env.DIRECTORATE_AGENT_HOSTED_DATA,
  providersDir: env.DIRECTORATE_AGENT_PROVIDERS_DIR,
  allowedChecksFile: env.DIRECTORATE_AGENT_ALLOWED_CHECKS,
  importsDir: env.DIRECTORATE_AGENT_IMPORTS_DIR,
  pairDir: env.DIRECTORATE_AGENT_PAIR_DIR,
  databasesDir: env.DIRECTORATE_AGENT_DATABASES_DIR,
  managerSettingsFile: env.DIRECTORATE_AGENT_MANAGER_SETTINGS,
  device: env.DIRECTORATE_AGENT_DEVICE,
  ipvsDriver: env.DIRECTORATE_AGENT_IPVS_DRIVER,
  isFirewallSuspended: env.DIRECTORATE_AGENT_FIREWALL === 'off',
  watchdogPath: env.DIRECTORATE_AGENT_WATCHDOG,
  backup: {
    to: env.DIRECTORATE_AGENT_BACKUP_TO,
    passwordFile: env.DIRECTORATE_AGENT_BACKUP_PASSWORD_FILE,
    sshKeyFile: env.DIRECTORATE_AGENT_BACKUP_SSH_KEY_FILE,
    atMinute: env.DIRECTORATE_AGENT_BACKUP_AT,
    keptDays: env.DIRECTORATE_AGENT_BACKUP_DAYS,
  },
  logLevel: env.DIRECTORATE_LOG_LEVEL,
}));

/** Reads the agent's settings from its environment. The error names every invalid variable. */
export function readAgentConfig(environment: Environment): AgentConfig {
  return readEnvironment(agentEnvironment, environment);
}
