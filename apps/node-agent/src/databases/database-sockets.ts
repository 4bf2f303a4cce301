import { createHash } from 'node:crypto';
import { chmod, mkdir } from 'node:fs/promises';
import { isIPv6 } from 'node:net';
import { dirname, join } from 'node:path';
import { DATABASE_RUN_DIRECTORY, type DatabaseSocket, databaseSocketPath } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { BackgroundProcesses, DATABASE_FORWARDER_SCRIPT, writeWhole } from '#libs/host';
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
/** How long a forwarder that was replaced keeps its open connections. A PHP request ends sooner. */
const OVERLAP_MS = 360_000;
const SCRIPT = 'forwarder.pl';

/** Forwards a Unix socket to each database service, so that `localhost` works for sites on every app server. */
export class DatabaseSockets {
  private readonly directory: StateDirectory;
  private readonly home: DaemonHome;
  private readonly prepared = new Set<string>();
  private forwarders = new Map<string, Daemon>();
  /** The replaced forwarders that may keep their open connections, by name. */
  private readonly overlaps = new Map<string, { readonly serviceId: string; readonly untilMs: number }>();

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
    const forwarders = new Map<string, Daemon>();
    for (const socket of sockets) {
      const path = databaseSocketPath(socket.serviceId, this.context.runDirectory ?? DATABASE_RUN_DIRECTORY);
      if (!this.prepared.has(path)) await this.prepare(path);
      const definition = defineForwarder(this.directory.pathOf(SCRIPT), path, socket);
      const { name } = definition;
      forwarders.set(name, this.forwarders.get(name) ?? (await this.replace(definition, path, socket)));
    }
    this.forwarders = forwarders;
    const failures: Failure[] = [];
    for (const forwarder of forwarders.values()) failures.push(...(await forwarder.run()));
    const nowMs = this.context.clock.monotonicMs();
    for (const [name, { serviceId, untilMs }] of this.overlaps)
      if (nowMs >= untilMs || !concerns.includes(serviceId)) this.overlaps.delete(name);
    // An earlier agent may have started these, so only their names are known.
    for (const name of this.home.records.names().filter((recorded) => !forwarders.has(recorded))) {
      if (this.overlaps.has(name)) continue;
      await new SupervisedProgram(name, this.home)
        .disable(STOP_SECONDS)
        .catch((error: unknown) => failures.push({ subject: `service ${name}`, message: messageOf(error) }));
    }
    return failures.map((failure) => ({ ...failure, concerns }));
  }

  /**
   * Prepares the forwarder for a socket's current target. Earlier forwarders of that socket are added to `overlaps` if
   * they lead to the same data, so that running queries can finish.
   */
  private async replace(definition: DaemonDefinition, path: string, socket: DatabaseSocket): Promise<Daemon> {
    const { serviceId, isManaged = false } = socket;
    const forwarder = new Daemon(this.home, definition);
    const listenerFile = `${serviceId}.listener`;
    const listener = await this.directory.read(listenerFile);
    const untilMs = this.context.clock.monotonicMs() + OVERLAP_MS;
    for (const name of this.home.records.names()) {
      if (name.startsWith(nameRoute(path, socket)) || (isManaged && name === listener))
        this.overlaps.set(name, { serviceId, untilMs });
    }
    this.overlaps.delete(definition.name);
    if (listener === definition.name) return forwarder;
    // If the service has returned to an earlier address, that forwarder may still run without its socket.
    if (listener !== null) await forwarder.stop();
    await this.directory.write(listenerFile, definition.name);
    return forwarder;
  }

  /** The settings files next to the socket are for the command line programs of sites on a node without sandboxes. */
  private async prepare(path: string): Promise<void> {
    const directory = dirname(path);
    await this.directory.prepare();
    await this.directory.write(SCRIPT, DATABASE_FORWARDER_SCRIPT);
    await mkdir(directory, { recursive: true });
    for (const one of [dirname(directory), directory]) await chmod(one, 0o755);
    const settings = `mysqli.default_socket = ${path}\npdo_mysql.default_socket = ${path}\n`;
    await writeWhole(join(directory, 'database.ini'), settings, { mode: 0o644 });
    await writeWhole(join(directory, 'my.cnf'), `[client]\nsocket = ${path}\n`, { mode: 0o644 });
    this.prepared.add(path);
  }
}

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8);

/** Names the forwarders of all releases for this socket and target. A change of the target replaces the process. */
function nameRoute(path: string, { host, port }: DatabaseSocket): string {
  const target = isIPv6(host) ? `TCP6:[${host}]:${port}` : `TCP:${host}:${port}`;
  return `database-socket-${digestOf(`${path} ${target}`)}`;
}

const defineForwarder = (script: string, path: string, socket: DatabaseSocket): DaemonDefinition => ({
  name: `${nameRoute(path, socket)}-${digestOf(DATABASE_FORWARDER_SCRIPT)}`,
  command: () => ({ argv: ['/usr/bin/perl', script, path, socket.host, String(socket.port)] }),
  stopTimeoutSeconds: STOP_SECONDS,
  // A test connection would reach the database, and MySQL blocks a host that keeps connecting without a login.
  probe: { ...CHEAP_RESTART, excusedBy: 'main', ask: askMainLoop() },
});
