import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { DatabaseEndpoint } from '#libs/config';
import { DomainError, messageOf } from '#libs/errors';
import { pipeProgram, type ProcessUser, wrapCommand } from '#libs/host';
import { findProgram, inspectDump } from './postgres-versions.js';

const SCHEMA = 'public';
/**
 * Of the SMS journal, only the rows of `opt_out` are dumped. Restored messages would be sent a second time, but a person
 * who has answered STOP must get no message after a recovery either. pg_dump's patterns cannot say "all tables but one".
 */
const ONLY_OPT_OUTS = ['--schema=sms', '--exclude-table-data=sms.([^o]*|o[^p]*|opt_out_*)'];
/** Uploaded packages are many times larger than the configuration, and an admin can upload them again. */
export const WITHOUT_PACKAGES = `--exclude-table-data=${SCHEMA}.package_(file|chunk)`;
const DUMP_PARTS = {
  configuration: [`--schema=${SCHEMA}`],
  'sms-opt-outs': ['--schema=sms', '--table=opt_out', '--data-only'],
} as const;

/** Dumps the configuration and the SMS opt-outs in pg_dump's custom format, which every later PostgreSQL release can read. */
export async function dumpDatabase(
  endpoint: DatabaseEndpoint,
  output: (from: Readable) => Promise<void>,
): Promise<void> {
  const program = await findProgram('pg_dump', await readServerVersion(endpoint));
  const args = [
    '--format=custom',
    '--compress=6',
    `--schema=${SCHEMA}`,
    ...ONLY_OPT_OUTS,
    WITHOUT_PACKAGES,
    '--no-owner',
    '--no-privileges',
  ];
  await explained(pipeProgram({ program, args, environment: environmentOf(endpoint), output }), 'pg_dump');
}

/** Dumps all schemas, including the SMS journal. Runs as `user`, because PostgreSQL may use peer authentication. */
export async function dumpWholeDatabase(
  endpoint: DatabaseEndpoint,
  user: ProcessUser,
  output: (from: Readable) => Promise<void>,
): Promise<void> {
  const program = await findProgram('pg_dump', await readServerVersion(endpoint, user));
  const line = wrapCommand({ program, args: ['--format=custom', '--compress=1'] }, { user, deathSignal: 'KILL' });
  await explained(pipeProgram({ ...line, environment: environmentOf(endpoint), output }), 'pg_dump');
}

/** Loads a part of a dump in one transaction. Its schema or table must be empty. */
export async function loadDump(
  endpoint: DatabaseEndpoint,
  input: Readable,
  part: keyof typeof DUMP_PARTS = 'configuration',
): Promise<void> {
  const { leastVersion, dump } = await inspectDump(input);
  const serverVersion = await readServerVersion(endpoint);
  const program = await findProgram('pg_restore', Math.max(serverVersion, leastVersion));
  const args = ['--format=custom', ...DUMP_PARTS[part], '--no-owner', '--no-privileges'];
  const whole = ['--single-transaction', '--exit-on-error', `--dbname=${endpoint.database}`];
  const run = pipeProgram({ program, args: [...args, ...whole], environment: environmentOf(endpoint), input: dump });
  await explained(run, 'pg_restore').catch((cause: unknown) => {
    if (!messageOf(cause).includes('unrecognized configuration parameter')) throw cause;
    const hint =
      leastVersion > serverVersion
        ? `The backup was written by pg_dump ${leastVersion} or later. Upgrade the server with pg_upgradecluster, and restore again.`
        : `Install the package postgresql-client-${serverVersion} (apt.postgresql.org has all versions).`;
    throw new DomainError(
      'unavailable',
      `pg_restore is too new for the server, which runs PostgreSQL ${serverVersion}.`,
      { hint, cause },
    );
  });
}

/** Returns the server's major version. Any version of psql can ask for it. */
async function readServerVersion(endpoint: DatabaseEndpoint, user?: ProcessUser): Promise<number> {
  const psql = { program: 'psql', args: ['-XAtw', '-c', 'SHOW server_version_num'] };
  const line = user === undefined ? psql : wrapCommand(psql, { user, deathSignal: 'KILL' });
  let answer = '';
  const output = async (from: Readable): Promise<void> => {
    answer = await text(from);
  };
  await explained(pipeProgram({ ...line, environment: environmentOf(endpoint), output }), 'psql');
  return Math.floor(Number(answer) / 10_000);
}

/** Passes the connection settings as libpq variables instead of a URL, to keep the password out of the process list. */
function environmentOf(endpoint: DatabaseEndpoint): Record<string, string> {
  const { hosts, user, password, database, tls, target, connectTimeoutSeconds } = endpoint;
  const environment = {
    PGHOST: hosts.map(({ host }) => host).join(','),
    PGPORT: hosts.map(({ port }) => port).join(','),
    PGUSER: user,
    PGPASSWORD: password,
    PGDATABASE: database,
    PGSSLMODE: tls.mode,
    PGSSLROOTCERT: tls.rootCertificate,
    PGSSLCERT: tls.certificate,
    PGSSLKEY: tls.key,
    PGTARGETSESSIONATTRS: target,
    PGCONNECT_TIMEOUT: String(connectTimeoutSeconds),
    PGAPPNAME: 'directorate-backup',
  };
  const given = Object.entries(environment).filter((entry): entry is [string, string] => entry[1] !== undefined);
  return Object.fromEntries(given);
}

async function explained(run: Promise<void>, program: string): Promise<void> {
  try {
    await run;
  } catch (error) {
    if (!(error instanceof DomainError)) throw error;
    const { message } = error;
    if (/ENOENT|failed to execute|You must install/.test(message)) {
      throw new DomainError('unavailable', `${program} is not installed on this host.`, {
        hint: 'Install the package postgresql-client.',
        cause: error,
      });
    }
    if (/server version mismatch|unsupported version/.test(message)) {
      throw new DomainError('unavailable', `${program} is older than the server or than the backup: ${message}`, {
        hint: 'Install the postgresql-client package of the newer version (apt.postgresql.org has all versions).',
        cause: error,
      });
    }
    throw error;
  }
}
