import { z } from 'zod';
import { AGENT_PORT, device } from '#libs/contracts';
import { MACHINE_ROLES, type MachineRole } from '#libs/domain';
import { absolutePath, addressList, pathList, portFrom, wordsOf } from './agent-fields.js';
import { type BackupPlace, parseBackupPlace } from './backup-place.js';
import { parsed } from './parsed.js';
import { readEnvironment, type Environment } from './environment.js';

/** How one node agent runs. Ports are TCP. */
export interface AgentConfig {
  /** Everything that the agent keeps, mode 0700. */
  readonly stateDir: string;
  /** Unix socket on which the running agent answers `status`, `setup` and `leave`; its file system must know sockets. */
  readonly controlSocket: string;
  /** What the machine offers before it is a member; then the manager's document decides. */
  readonly roles: readonly MachineRole[];
  readonly port: number;
  /** Own addresses for the join key, best first; empty: those of the interfaces. */
  readonly addresses: readonly string[];
  /** Port of the page on 127.0.0.1; 0 is off. */
  readonly pagePort: number;
  /** Folder with the catalogue of services, written by the node's admin; null: none. */
  readonly servicesDir: string | null;
  /** File into which a service of this machine writes how many jobs wait, told to directors as load; null: none. */
  readonly queueFile: string | null;
  /** Paths where hosting accounts live on this machine; a node must not have any when it joins. */
  readonly hostedData: readonly string[];
  /** Where admins put what shall be imported into sites. */
  readonly importsDir: string;
  /** Where a machine of a manager pair keeps the pair's database. */
  readonly pairDir: string;
  /** Settings of the manager on this machine, where there is one. */
  readonly managerSettingsFile: string;
  /** Network device for virtual IPs; null: the device of the first address. */
  readonly device: string | null;
  /** How this machine backs up the stores that it keeps; null: not at all. */
  readonly backup: StoreBackupConfig | null;
  readonly logLevel: 'debug' | 'info' | 'warn' | 'error';
}

export interface StoreBackupConfig {
  readonly to: BackupPlace;
  /** With the password that the copies are encrypted by; it is made when there is none. */
  readonly passwordFile: string;
  /** Null: the keys of root. */
  readonly sshKeyFile: string | null;
  /** Minutes after midnight, by this machine's clock. */
  readonly atMinute: number;
  readonly keptDays: number;
}

const timeOfDay = z
  .string()
  .regex(/^([01]?\d|2[0-3]):[0-5]\d$/, 'is not a time of day such as 02:30')
  .transform((text) => text.split(':').reduce((sum, part) => sum * 60 + Number(part), 0));

const agentEnvironment = z
  .object({
    DIRECTORATE_AGENT_DIR: absolutePath.default('/var/lib/directorate/agent'),
    DIRECTORATE_AGENT_SOCKET: absolutePath.nullable().default(null),
    DIRECTORATE_AGENT_ROLES: wordsOf(MACHINE_ROLES).default([]),
    DIRECTORATE_AGENT_PORT: portFrom(1).default(AGENT_PORT),
    DIRECTORATE_AGENT_ADDRESSES: addressList.default([]),
    DIRECTORATE_AGENT_PAGE_PORT: portFrom(0).default(7481),
    DIRECTORATE_AGENT_SERVICES_DIR: absolutePath.nullable().default(null),
    DIRECTORATE_AGENT_QUEUE_FILE: absolutePath.nullable().default(null),
    DIRECTORATE_AGENT_HOSTED_DATA: pathList.default([]),
    DIRECTORATE_AGENT_IMPORTS_DIR: absolutePath.default('/srv/imports'),
    DIRECTORATE_AGENT_PAIR_DIR: absolutePath
      // It stands in the settings of PostgreSQL, and in the path of a socket.
      .refine((path) => /^[\w./-]{1,80}$/.test(path), 'takes up to 80 letters, digits, dots, hyphens and slashes')
      .default('/var/lib/directorate-pair'),
    DIRECTORATE_AGENT_MANAGER_SETTINGS: absolutePath.default('/etc/directorate/manager.env'),
    DIRECTORATE_AGENT_DEVICE: device.nullable().default(null),
    DIRECTORATE_AGENT_BACKUP_TO: parsed(parseBackupPlace).nullable().default(null),
    DIRECTORATE_AGENT_BACKUP_PASSWORD_FILE: absolutePath.default('/etc/directorate/backup-password'),
    DIRECTORATE_AGENT_BACKUP_SSH_KEY_FILE: absolutePath.nullable().default(null),
    DIRECTORATE_AGENT_BACKUP_AT: timeOfDay.default(150),
    DIRECTORATE_AGENT_BACKUP_DAYS: z.coerce.number().int().min(1).max(3650).default(30),
    DIRECTORATE_LOG_LEVEL: z.enum(['debug', 'info', 'warn', 'error']).default('info'),
  })
  .transform((env): AgentConfig => ({
    stateDir: env.DIRECTORATE_AGENT_DIR,
    controlSocket: env.DIRECTORATE_AGENT_SOCKET ?? `${env.DIRECTORATE_AGENT_DIR}/agent.sock`,
    roles: env.DIRECTORATE_AGENT_ROLES,
    port: env.DIRECTORATE_AGENT_PORT,
    addresses: env.DIRECTORATE_AGENT_ADDRESSES,
    pagePort: env.DIRECTORATE_AGENT_PAGE_PORT,
    servicesDir: env.DIRECTORATE_AGENT_SERVICES_DIR,
    queueFile: env.DIRECTORATE_AGENT_QUEUE_FILE,
    hostedData: env.DIRECTORATE_AGENT_HOSTED_DATA,
    importsDir: env.DIRECTORATE_AGENT_IMPORTS_DIR,
    pairDir: env.DIRECTORATE_AGENT_PAIR_DIR,
    managerSettingsFile: env.DIRECTORATE_AGENT_MANAGER_SETTINGS,
    device: env.DIRECTORATE_AGENT_DEVICE,
    backup:
      env.DIRECTORATE_AGENT_BACKUP_TO === null
        ? null
        : {
            to: env.DIRECTORATE_AGENT_BACKUP_TO,
            passwordFile: env.DIRECTORATE_AGENT_BACKUP_PASSWORD_FILE,
            sshKeyFile: env.DIRECTORATE_AGENT_BACKUP_SSH_KEY_FILE,
            atMinute: env.DIRECTORATE_AGENT_BACKUP_AT,
            keptDays: env.DIRECTORATE_AGENT_BACKUP_DAYS,
          },
    logLevel: env.DIRECTORATE_LOG_LEVEL,
  }));

/** Settings of the node agent from its environment; every unfit variable is named in the error. */
export function readAgentConfig(environment: Environment): AgentConfig {
  return readEnvironment(agentEnvironment, environment);
}
