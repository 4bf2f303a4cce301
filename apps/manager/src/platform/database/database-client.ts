import pg from 'pg';
import type { DatabaseEndpoint, Target } from '#libs/config';
import { messageOf } from '#libs/errors';
import { type Attempt, attemptsOf, fits, type ServerRole } from './connection-attempts.js';
import { databaseTls } from './database-tls.js';
import { CONNECT_TIMEOUT } from './slow-start.js';
import { sqlStateOf } from './sql-state.js';

type Callback = ((error: Error) => void) | ((error: null, client: pg.Client) => void);
type ClientClass = new (config?: pg.ClientConfig) => pg.Client;

/** A successful attempt, and the target that its server satisfied. */
interface Way {
  readonly attempt: Attempt;
  readonly target: Target;
}

/**
 * How long a pool keeps an unused connection. With pg's default of ten seconds, the manager's periodic work would keep
 * starting new PostgreSQL processes, and prepare its statements again in each. Each idle process takes about 7 MB, so a
 * connection is kept only a little longer than the pause of work that runs every minute.
 */
export const IDLE_CONNECTION_MS = 75_000;

const ROLE = `SELECT pg_is_in_recovery() AS "isStandby", current_setting('default_transaction_read_only') = 'on' AS "isReadOnly"`;

/**
 * Returns a client class that connects as libpq does: to the first reachable host of the required kind, with TLS as
 * `sslmode` specifies. On its own, pg supports only one host and no TLS fallback.
 */
export function databaseClient(endpoint: DatabaseEndpoint): ClientClass {
  const all = attemptsOf(endpoint);
  const [only, ...others] = all.flat();
  const isPlain = others.length === 0 && endpoint.target === 'any';
  /** The host and TLS setting that last worked. After a failure, the search for a working combination starts again. */
  let known: Way | undefined = isPlain && only !== undefined ? { attempt: only, target: 'any' } : undefined;

  return class extends pg.Client {
    private readonly config: pg.ClientConfig;

    constructor(given: pg.ClientConfig = {}) {
      const { user, password, database } = endpoint;
      const config: pg.ClientConfig = {
        ...given,
        user,
        database,
        connectionTimeoutMillis: endpoint.connectTimeoutSeconds * 1000,
        ...(password === undefined ? {} : { password }),
      };
      super(config);
      this.config = config;
      // A server that shuts down can send its error right after it accepted the connection, before the pool listens.
      // Without a listener, that error would end the process. The first query fails instead.
      this.on('error', () => undefined);
    }

    override connect(): Promise<pg.Client>;
    override connect(callback: Callback): void;
    override connect(callback?: Callback): Promise<pg.Client> | void {
      const reached = this.reach().catch((error: unknown) => {
        throw messageOf(error) === CONNECT_TIMEOUT ? explainTimeout(endpoint, error) : error;
      });
      if (callback === undefined) return reached;
      const done = callback as (error: Error | null, client?: pg.Client) => void;
      reached.then(
        (client) => done(null, client),
        (error: unknown) => done(error instanceof Error ? error : new Error(messageOf(error))),
      );
    }

    private async reach(): Promise<pg.Client> {
      const way = (known ??= await findWorkingAttempt(endpoint, all, this.config));
      try {
        const { host, port, ssl } = optionsOf(endpoint, way.attempt);
        // The address is set here and not in the constructor, because the constructor cannot wait for the search for a
        // working host.
        Object.assign(this, { host, port, ssl });
        Object.assign(this.connection, { ssl });
        await super.connect();
        await assertFits(this, way.target);
        return this;
      } catch (error) {
        if (!isPlain) known = undefined;
        throw error;
      }
    }
  };
}

function explainTimeout({ database, hosts, connectTimeoutSeconds }: DatabaseEndpoint, cause: unknown): Error {
  const places = hosts.map(({ host, port }) => `${host} port ${port}`).join(' or ');
  const what = `The PostgreSQL database ${database} at ${places} accepted no connection within ${connectTimeoutSeconds} s`;
  return new Error(`${what} (${CONNECT_TIMEOUT})`, { cause });
}

const optionsOf = ({ tls }: DatabaseEndpoint, { place, isSecure }: Attempt): pg.ClientConfig => ({
  host: place.host,
  port: place.port,
  ssl: isSecure ? databaseTls(tls) : false,
});

/** Tries each attempt in order. Each gets its own connection, because a pg client can connect only once. */
async function findWorkingAttempt(
  endpoint: DatabaseEndpoint,
  all: readonly Attempt[][],
  config: pg.ClientConfig,
): Promise<Way> {
  const errors: unknown[] = [];
  const targets: Target[] = endpoint.target === 'prefer-standby' ? ['standby', 'any'] : [endpoint.target];
  for (const target of targets) {
    for (const attempts of all) {
      for (const attempt of attempts) {
        const error = await failureOf(endpoint, attempt, target, config);
        if (error === null) return { attempt, target };
        errors.push(error);
      }
      // Like libpq, stop after a rejected password. The next host would either reject the password too, or is a host
      // that should not see the password.
      if (sqlStateOf(errors.at(-1)).startsWith('28')) throw errors.at(-1);
    }
  }
  const last = errors.at(-1);
  if (endpoint.hosts.length === 1) throw last;
  const error = new Error(`No PostgreSQL host is usable: ${errors.map(messageOf).join('; ')}`, { cause: last });
  throw Object.assign(error, { code: sqlStateOf(last) });
}

async function failureOf(
  endpoint: DatabaseEndpoint,
  attempt: Attempt,
  target: Target,
  config: pg.ClientConfig,
): Promise<unknown> {
  const client = new pg.Client({ ...config, ...optionsOf(endpoint, attempt) });
  client.on('error', () => undefined);
  try {
    await client.connect();
    await assertFits(client, target);
    return null;
  } catch (error) {
    return error;
  } finally {
    await client.end().catch(() => undefined);
  }
}

async function assertFits(client: pg.Client, target: Target): Promise<void> {
  if (target === 'any') return;
  const { rows } = await client.query<ServerRole>(ROLE);
  const [role] = rows;
  if (role !== undefined && fits(target, role)) return;
  await client.end().catch(() => undefined);
  const kind = role?.isStandby === true ? 'a standby' : 'a primary';
  throw new Error(`${client.host} is ${kind}${role?.isReadOnly === true ? ', read-only' : ''}, not ${target}`);
}
