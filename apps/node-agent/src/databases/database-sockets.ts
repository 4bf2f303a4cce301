import { createHash } from 'node:crypto';
import { chmod, mkdir } from 'node:fs/promises';
import { isIPv6 } from 'node:net';
import { dirname, join } from 'node:path';
import { DATABASE_RUN_DIRECTORY, type DatabaseSocket, databaseSocketPath } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { BackgroundProcesses, hasWaitingClient, missingPackagesOf, ProcessTree, writeWhole } from '#libs/host';
import type { Failure } from '../machine-state/part.js';
import {
  createDaemonHome,
  Daemon,
  type DaemonContext,
  type DaemonDefinition,
  type DaemonHome,
} from '../daemons/daemon.js';
import { askMainLoop, CHEAP_RESTART } from '../daemons/probe.js';
import { SupervisedProgram } from '../daemons/supervised-program.js';
import type { Clock } from '../shared/clock.js';
import { StateDirectory } from '../shared/state-directory.js';

export interface SocketsContext {
  readonly config: { readonly stateDir: string };
  readonly runDirectory?: string;
  readonly bootId: string;
  readonly clock: Clock;
  readonly random: () => number;
  readonly onService: DaemonContext['onChange'];
}

const STOP_SECONDS = 2;
const MOST_CONNECTIONS = 2000;
/** An older forwarder may stop after its successor has started, and must then leave the new socket in place. */
const LISTEN_OPTIONS = `fork,unlink-early,unlink-close=0,mode=666,backlog=1024,max-children=${MOST_CONNECTIONS},su=nobody`;
/** Without keepalives, a request that was waiting for a writer when its node died would wait until PHP ends it. */
const CONNECT_OPTIONS = 'nodelay,connect-timeout=10,keepalive,keepidle=3,keepintvl=1,keepcnt=10';

/** Forwards a Unix socket to each database service, so that `localhost` works for sites on every app server. */
export class DatabaseSockets {
  private readonly directory: StateDirectory;
  private readonly home: DaemonHome;
  private readonly prepared = new Set<string>();
  private forwarders = new Map<string, Daemon>();

  constructor(private readonly context: SocketsContext) {
    const { config, bootId, clock, random, onService } = context;
    this.directory = new StateDirectory(join(config.stateDir, 'database-sockets'));
    const processes = new BackgroundProcesses();
    this.home = createDaemonHome(this.directory.path, { processes, bootId, clock, random, onChange: onService });
  }

  load(): Promise<void> {
    return this.home.records.load();
  }

  async reconcile(sockets: readonly DatabaseSocket[]): Promise<Failure[]> {
    if (sockets.length === 0 && this.home.records.names().length === 0) return [];
    const concerns = sockets.map(({ serviceId }) => serviceId);
    if (sockets.length > 0 && (await missingPackagesOf({ socat: 'socat' })).length > 0) {
      const message = 'Sites cannot reach their databases, because a package is missing: apt install socat';
      return [{ subject: 'database sockets', message, concerns }];
    }
    const forwarders = new Map<string, Daemon>();
    for (const socket of sockets) {
      const path = databaseSocketPath(socket.serviceId, this.context.runDirectory ?? DATABASE_RUN_DIRECTORY);
      if (!this.prepared.has(path)) await this.prepare(path);
      const definition = defineForwarder(path, socket);
      forwarders.set(definition.name, this.forwarders.get(definition.name) ?? new Daemon(this.home, definition));
    }
    this.forwarders = forwarders;
    const failures: Failure[] = [];
    for (const forwarder of forwarders.values()) failures.push(...(await forwarder.run()));
    // An earlier agent may have started these, so only their names are known.
    for (const name of this.home.records.names().filter((recorded) => !forwarders.has(recorded))) {
      await new SupervisedProgram(name, this.home)
        .disable(STOP_SECONDS)
        .catch((error: unknown) => failures.push({ subject: `service ${name}`, message: messageOf(error) }));
    }
    return failures.map((failure) => ({ ...failure, concerns }));
  }

  /** The settings files next to the socket are for the command line programs that cron jobs run. */
  private async prepare(path: string): Promise<void> {
    const directory = dirname(path);
    await this.directory.prepare();
    await mkdir(directory, { recursive: true });
    for (const one of [dirname(directory), directory]) await chmod(one, 0o755);
    const settings = `mysqli.default_socket = ${path}\npdo_mysql.default_socket = ${path}\n`;
    await writeWhole(join(directory, 'database.ini'), settings, { mode: 0o644 });
    await writeWhole(join(directory, 'my.cnf'), `[client]\nsocket = ${path}\n`, { mode: 0o644 });
    this.prepared.add(path);
  }
}

/** The name depends on the arguments, so that a change of the target replaces the process. */
function defineForwarder(path: string, { host, port }: DatabaseSocket): DaemonDefinition {
  const target = isIPv6(host) ? `TCP6:[${host}]:${port}` : `TCP:${host}:${port}`;
  // Nothing is logged, because any site could fill the log by opening and dropping connections.
  const args = [
    '-lf',
    '/dev/null',
    '-b',
    '65536',
    `UNIX-LISTEN:${path},${LISTEN_OPTIONS}`,
    `${target},${CONNECT_OPTIONS}`,
  ];
  const name = `database-socket-${createHash('sha256').update(`${path} ${target}`).digest('hex').slice(0, 8)}`;
  const askLoop = askMainLoop();
  return {
    name,
    command: () => ({ argv: ['/usr/bin/socat', ...args] }),
    stopTimeoutSeconds: STOP_SECONDS,
    probe: {
      ...CHEAP_RESTART,
      excusedBy: 'main',
      // A test connection would reach the database, and MySQL blocks a host that keeps connecting without a login.
      ask: async (timeout, process) => {
        if ((await askLoop(timeout, process)) === 'answered' || !(await hasWaitingClient(path))) return 'answered';
        const isFull = (await (await ProcessTree.find(process)).pids()).length > MOST_CONNECTIONS;
        return isFull ? 'excused' : 'silent';
      },
    },
  };
}
