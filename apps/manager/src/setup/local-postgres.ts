import { DomainError, messageOf } from '#libs/errors';
import { fault, type Finding, good, warning } from '#libs/installation';
import { WAIT_FOR_START_MS } from '../installation/database.js';
import type { Site } from '../installation/site.js';
import { retry } from '../platform/database/retry.js';

const WHAT = 'PostgreSQL';
/** Twice the manager's 22 connections, so that an old and a new process can overlap during a restart. */
const CONNECTIONS = 44;
const OLDEST = 15;
const NAME = /^[a-z_][a-z0-9_-]{0,62}$/;
const STARTING = /the database system is (starting up|not yet accepting connections|in recovery mode)/;
const STARTING_PAUSE_MS = 500;
const NOT_RUNNING = /failed: (No such file or directory|Connection refused)/;
const OTHER_SERVER = 'or use your own server with --database-url';

interface Server {
  readonly version: string;
  readonly number: number;
  readonly connections: number;
  readonly port: number;
  readonly sockets: string;
}

/** Debian's PostgreSQL on this host, administered as the user postgres through peer authentication. */
export class LocalPostgres {
  constructor(
    private readonly site: Site,
    private readonly waitForStartMs = WAIT_FOR_START_MS,
  ) {}

  async check(): Promise<Finding> {
    try {
      const { version, number, connections } = await this.server();
      if (number < OLDEST * 10_000) {
        return fault(WHAT, {
          found: `${version} is older than ${OLDEST}`,
          effect: 'The manager cannot use this version.',
          mend: 'Upgrade it (pg_upgradecluster), or choose another server with --database-url.',
        });
      }
      if (connections >= CONNECTIONS) return good(WHAT, `${version}, accepts ${connections} connections`);
      return warning(WHAT, {
        found: `it accepts only ${connections} connections`,
        effect: 'The manager uses up to 22, which may leave none for other clients.',
        mend: 'Set max_connections to 100 in postgresql.conf and restart PostgreSQL.',
      });
    } catch (error) {
      const words = messageOf(error);
      const missingCluster = NOT_RUNNING.test(words) ? await this.checkForCluster().catch(() => null) : null;
      return missingCluster ?? refused(words);
    }
  }

  /** Creates the role and the database if they are missing. Returns the database URL and a list of what was created. */
  async prepare(name: string): Promise<{ readonly url: string; readonly made: readonly string[] }> {
    // The name is interpolated into SQL, so it must be validated.
    if (!NAME.test(name)) throw new DomainError('invalid-input', `${name} is not a valid name for a PostgreSQL role.`);
    const { port, sockets } = await this.server();
    const made: string[] = [];
    if ((await this.query(`SELECT 1 FROM pg_roles WHERE rolname = '${name}'`)) === '') {
      await this.query(`CREATE ROLE "${name}" LOGIN`);
      made.push(`role ${name}`);
    }
    const encoding = await this.query(
      `SELECT pg_encoding_to_char(encoding) FROM pg_database WHERE datname = '${name}'`,
    );
    if (encoding === '') {
      // template0 allows any encoding, whatever locale the server was initialized with.
      await this.query(
        `CREATE DATABASE "${name}" OWNER "${name}" TEMPLATE template0 ENCODING 'UTF8' LC_COLLATE 'C' LC_CTYPE 'C.UTF-8'`,
      );
      made.push(`database ${name}`);
    } else if (encoding !== 'UTF8') {
      throw new DomainError('conflict', `The database ${name} has the encoding ${encoding}, but UTF8 is required.`, {
        hint: `If nothing in it is needed: runuser -u postgres -- dropdb ${name}. Then run setup again.`,
      });
    }
    const [socket = '/var/run/postgresql'] = sockets.split(',').map((directory) => directory.trim());
    const query = `host=${socket}${port === 5432 ? '' : `&port=${port}`}`;
    return { url: `postgres://${name}@/${name}?${query}`, made };
  }

  /**
   * Returns a fault if PostgreSQL has no cluster to start. Debian's package creates none, and still counts as installed,
   * if the host's default locale has not been generated.
   */
  private async checkForCluster(): Promise<Finding | null> {
    const { commands } = this.site;
    const clusters = await commands.run({ program: 'pg_lsclusters', args: ['--no-header'] });
    if (clusters.stdout.trim() !== '') return null;
    const { stdout } = await commands.run({ program: 'psql', args: ['--version'] });
    const [version = 'VERSION'] = /\d+/.exec(stdout) ?? [];
    return unusable(
      "it has no cluster, for example because the host's locale was missing when it was installed",
      `LC_ALL=C.UTF-8 pg_createcluster ${version} main --start, ${OTHER_SERVER}`,
    );
  }

  private async server(): Promise<Server> {
    const names = ['server_version', 'server_version_num', 'max_connections', 'port', 'unix_socket_directories'];
    const answer = await this.query(`SELECT ${names.map((name) => `current_setting('${name}')`).join(` || '|' || `)}`);
    const [version = '', number, connections, port, sockets = ''] = answer.split('|');
    return { version, number: Number(number), connections: Number(connections), port: Number(port), sockets };
  }

  private async query(statement: string): Promise<string> {
    const psql = ['psql', '-X', '-A', '-t', '-q', '-v', 'ON_ERROR_STOP=1', '-d', 'postgres', '-c', statement];
    const command = { program: 'runuser', args: ['-u', 'postgres', '--', ...psql] };
    const { stdout } = await retry(() => this.site.commands.run(command), {
      isTransient: (error) => STARTING.test(messageOf(error)),
      forMs: this.waitForStartMs,
      pauseMs: STARTING_PAUSE_MS,
    });
    return stdout.trim();
  }
}

const unusable = (found: string, advice: string): Finding =>
  fault(WHAT, { found, effect: 'The manager stores all its data there and cannot work without it.', mend: advice });

function refused(words: string): Finding {
  if (
    /user postgres does not exist|No such file or directory$|failed to execute|must install/m.test(words) &&
    !words.includes('on socket')
  ) {
    return unusable('it is not installed', `apt install postgresql, ${OTHER_SERVER}`);
  }
  if (STARTING.test(words)) {
    return unusable(
      'it is still starting',
      'Wait until pg_isready succeeds. The log in /var/log/postgresql shows the progress.',
    );
  }
  if (NOT_RUNNING.test(words)) return unusable('it is not running', `systemctl start postgresql, ${OTHER_SERVER}`);
  const advice = /authentication|password|pg_hba/.test(words)
    ? 'Allow peer authentication for the user postgres on the Unix socket'
    : 'Look for the cause in /var/log/postgresql';
  return unusable(/psql: error: (.+)/.exec(words)?.[1] ?? words, `${advice}, ${OTHER_SERVER}`);
}
