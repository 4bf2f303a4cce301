import type { Readable } from 'node:stream';
import type { DatabaseEndpoint } from '#libs/config';
import { DomainError } from '#libs/errors';
import { pipeProgram, type ProcessUser, wrapCommand } from '#libs/host';

const SCHEMA = 'public';

/** Writes the database as pg_dump's custom format, which every later release of PostgreSQL reads. */
export function dumpDatabase(endpoint: DatabaseEndpoint, output: (from: Readable) => Promise<void>): Promise<void> {
  const args = ['--format=custom', '--compress=6', `--schema=${SCHEMA}`, '--no-owner', '--no-privileges'];
  return explained(pipeProgram({ program: 'pg_dump', args, environment: environmentOf(endpoint), output }), 'pg_dump');
}

/** With all schemas, so with the journal of SMS, too; PostgreSQL may know the `user` by peer log-in. */
export function dumpWholeDatabase(
  endpoint: DatabaseEndpoint,
  user: ProcessUser,
  output: (from: Readable) => Promise<void>,
): Promise<void> {
  const line = wrapCommand(
    { program: 'pg_dump', args: ['--format=custom', '--compress=1'] },
    { user, deathSignal: 'KILL' },
  );
  return explained(pipeProgram({ ...line, environment: environmentOf(endpoint), output }), 'pg_dump');
}

/** Fills the empty schema with a dump, wholly or not at all. */
export function loadDump(endpoint: DatabaseEndpoint, input: Readable): Promise<void> {
  const args = ['--format=custom', `--schema=${SCHEMA}`, '--no-owner', '--no-privileges'];
  const whole = ['--single-transaction', '--exit-on-error', `--dbname=${endpoint.database}`];
  return explained(
    pipeProgram({ program: 'pg_restore', args: [...args, ...whole], environment: environmentOf(endpoint), input }),
    'pg_restore',
  );
}

/** What libpq reads instead of a URL; no password stands in the list of processes. */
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
      throw new DomainError('unavailable', `This machine has no ${program}.`, {
        hint: 'Install the package postgresql-client.',
        cause: error,
      });
    }
    if (/server version mismatch|unsupported version/.test(message)) {
      throw new DomainError('unavailable', `${program} is older than the server or than the backup: ${message}`, {
        hint: 'Install the package postgresql-client of the newer version (apt.postgresql.org has all of them).',
        cause: error,
      });
    }
    throw error;
  }
}
