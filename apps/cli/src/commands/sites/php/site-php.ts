import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { duration, wholeNumber } from '../../../options.js';
import { megabytes } from '../../../output/sizes.js';

/** Resets a setting. Commander would turn a parser's null into an empty string. */
const DEFAULT = 'default';
type Setting<T> = T | typeof DEFAULT;

export interface PhpOptions {
  readonly phpVersion?: string;
  readonly phpMemory?: Setting<number>;
  readonly phpUpload?: Setting<number>;
  readonly phpTime?: Setting<number>;
  readonly phpInputVars?: Setting<number>;
  readonly phpOpcache?: Setting<number>;
  readonly phpSessions?: Setting<number>;
  readonly phpErrors?: boolean;
  readonly phpOpenBasedir?: boolean;
  readonly maxMemory?: number;
  readonly maxCpu?: number;
  readonly maxProcesses?: number;
  readonly maxWorkers?: number;
  readonly maxMails?: number;
  readonly maxDatabases?: number;
  readonly maxDatabaseConnections?: number;
}

const orDefault =
  (parse: (text: string) => number) =>
  (text: string): Setting<number> =>
    text === DEFAULT ? DEFAULT : parse(text);

/** Adds the flags for a site's PHP settings and limits. */
export const withPhpFlags = (command: Command): Command =>
  command
    .optionsGroup('PHP:')
    .option('--php-version <version>', 'PHP version, such as 8.2, or "default" for the newest')
    .option('--php-memory <size>', 'memory_limit, such as 256M, or "default"', orDefault(megabytes))
    .option('--php-upload <size>', 'largest upload, such as 512M, or "default"', orDefault(megabytes))
    .option('--php-time <duration>', 'max_execution_time, such as 2m, or "default"', orDefault(duration))
    .option('--php-input-vars <count>', 'max_input_vars, or "default"', orDefault(wholeNumber))
    .option('--php-opcache <size>', 'size of the OPcache, such as 256M, or "default"', orDefault(megabytes))
    .option('--php-sessions <duration>', 'lifetime of unused sessions, such as 4h, or "default"', orDefault(duration))
    .option('--php-errors', 'show PHP errors to visitors')
    .option('--no-php-errors', 'hide PHP errors from visitors')
    .option('--php-open-basedir', "limit PHP's file functions to the site's directory, which is slower")
    .option('--no-php-open-basedir', 'do not set open_basedir (the default on nodes with sandboxes)')
    .optionsGroup('Limits:')
    .option('--max-memory <size>', 'memory of PHP and cron jobs on each node, such as 1G', megabytes)
    .option('--max-cpu <percent>', 'CPU time on each node; 100 is one core, 0 is no limit', wholeNumber)
    .option('--max-processes <count>', 'processes on each node', wholeNumber)
    .option('--max-workers <count>', 'simultaneous PHP requests on each node', wholeNumber)
    .option('--max-mails <count>', 'mail recipients per hour on each node', wholeNumber)
    .option('--max-databases <size>', 'total quota up to which the owner may add databases; 0 is no limit', megabytes)
    .option('--max-database-connections <count>', "connections of all the site's database users", wholeNumber);

/** Returns the field `name` with the given values, or nothing if no value was given. */
function groupOf(name: string, values: Record<string, unknown>): object {
  const given = Object.entries(values).filter(([, value]) => value !== undefined);
  const fields = given.map(([field, value]) => [field, value === DEFAULT ? null : value] as const);
  return given.length === 0 ? {} : { [name]: Object.fromEntries(fields) };
}

export function phpSpecOf(options: PhpOptions): Pick<Schemas['SiteSpecPatch'], 'phpSettings' | 'limits'> {
  return {
    ...groupOf('phpSettings', {
      version: options.phpVersion,
      memoryLimitMegabytes: options.phpMemory,
      uploadLimitMegabytes: options.phpUpload,
      timeLimitSeconds: options.phpTime,
      maxInputVars: options.phpInputVars,
      opcacheMegabytes: options.phpOpcache,
      sessionLifetimeSeconds: options.phpSessions,
      displayErrors: options.phpErrors,
      openBasedir: options.phpOpenBasedir,
    }),
    ...groupOf('limits', {
      memoryMegabytes: options.maxMemory,
      cpuPercent: options.maxCpu,
      processes: options.maxProcesses,
      phpWorkers: options.maxWorkers,
      mailsPerHour: options.maxMails,
      databaseMegabytes: options.maxDatabases,
      databaseConnections: options.maxDatabaseConnections,
    }),
  };
}
