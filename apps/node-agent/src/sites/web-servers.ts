import { createHash } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import {
  MAIL_SUBMITTER_SCRIPT,
  PHP_LAUNCHER_SCRIPT,
  type BackgroundProcess,
  type SitePort,
  type WebPrograms,
} from '#libs/host';
import { HEALTH_PATH, mailDirectoryOf, type WebPlaces } from '#libs/sites';
import { type Failure, throwFirstFailure } from '../machine-state/part.js';
import { createDaemonHome, Daemon, type DaemonContext } from '../daemons/daemon.js';
import { askMainLoop, askSocket, CHEAP_RESTART, httpGet, type Probe } from '../daemons/probe.js';
import type { ServiceRecords } from '../daemons/service-records.js';
import type { ProcessPort } from '../daemons/supervised-program.js';
import { StateDirectory } from '../shared/state-directory.js';

export type ServerName = 'nginx' | 'php-launcher' | 'mail-submitter';

export interface ServerProcesses extends ProcessPort {
  signalLeader(target: BackgroundProcess, signal: 'SIGHUP' | 'SIGUSR2' | 'SIGQUIT'): Promise<void>;
  findByFile(file: string): Promise<BackgroundProcess | null>;
  isOutdated(process: Pick<BackgroundProcess, 'pid'>): Promise<boolean>;
}

export interface WebServersOptions extends DaemonContext {
  readonly port: SitePort;
  readonly processes: ServerProcesses;
  readonly places: WebPlaces;
}

interface Server {
  readonly file: string;
  /** The Perl program, for a server that is part of the agent. Such a server starts itself again on SIGUSR2. */
  readonly script?: string;
}

const SERVERS: Readonly<Record<ServerName, Server>> = {
  nginx: { file: 'nginx.conf' },
  'php-launcher': { file: 'php-launcher.conf', script: PHP_LAUNCHER_SCRIPT },
  'mail-submitter': { file: 'mail-submitter.conf', script: MAIL_SUBMITTER_SCRIPT },
};
const NAMES = Object.keys(SERVERS) as readonly ServerName[];
/** The PHP-FPM that served all sites in release 0.2. */
const SHARED_PHP = { name: 'php-fpm', file: 'php-fpm.conf' };
const LOADED = 'loaded.json';
const LOG_BYTES = 256 * 1024 * 1024;
const STOP_SECONDS = 10;
const POLL_MS = 50;
const RELEASE_MS = 100;

/**
 * Starts and supervises nginx, the PHP launcher and the mail submitter with the agent's own configuration, and reloads them without interrupting
 * service.
 */
export class WebServers {
  private readonly folder: StateDirectory;
  private readonly records: ServiceRecords;
  private readonly daemons: Readonly<Record<ServerName, Daemon>>;
  private readonly texts = new Map<ServerName, string | null>();
  private programs: WebPrograms = { nginx: null, phpFpm: new Map() };
  private sharedPhp: BackgroundProcess | null = null;
  private readonly wanted = new Set<ServerName>();
  /** For each server, the process and the hash of the configuration that it last loaded. */
  private loaded: Partial<Record<ServerName, string>> = {};

  constructor(private readonly options: WebServersOptions) {
    const { places } = options;
    const home = createDaemonHome(places.state, options);
    this.folder = new StateDirectory(places.state);
    this.records = home.records;
    const createDaemon = (name: ServerName, probe: Pick<Probe, 'ask' | 'excusedBy'>): Daemon =>
      new Daemon(home, {
        name,
        command: () => {
          const argv = this.commandOf(name, SERVERS[name].file);
          if (argv === null) throw new Error('the program is not installed');
          return { argv };
        },
        stopTimeoutSeconds: STOP_SECONDS,
        probe: { ...CHEAP_RESTART, ...probe },
        restartAfterUpdate: (process) => this.restartGracefully(name, process).then(() => 'restarted'),
      });
    const http = { host: '127.0.0.1', port: Number(places.http[0]?.split(':').at(-1)) };
    const submitter = { path: `${mailDirectoryOf(places)}/submit.sock` };
    this.daemons = {
      nginx: createDaemon('nginx', { ask: askSocket(http, httpGet(HEALTH_PATH)), excusedBy: 'all' }),
      // A connection to one of the launcher's sockets would start the PHP of a site.
      'php-launcher': createDaemon('php-launcher', { ask: askMainLoop(), excusedBy: 'main' }),
      'mail-submitter': createDaemon('mail-submitter', { ask: askSocket(submitter), excusedBy: 'main' }),
    };
  }

  async load(): Promise<void> {
    await this.records.load();
    const text = await this.folder.read(LOADED);
    this.loaded = text === null ? {} : (JSON.parse(text) as typeof this.loaded);
    for (const name of NAMES) {
      const { file } = SERVERS[name];
      const present = await this.folder.read(file);
      this.texts.set(name, present);
      if (present !== null && this.records.process(name) === null) {
        // The server may have been started just before the agent exited, too late to be recorded.
        const found = await this.options.processes.findByFile(this.folder.pathOf(file));
        if (found !== null) await this.records.setProcess(name, found);
      }
      // Keep a running server until the desired state is known.
      if (this.records.process(name) !== null) this.wanted.add(name);
    }
    if ((await this.folder.read(SHARED_PHP.file)) === null) return;
    // It serves until the launcher has taken over, and is not supervised.
    this.sharedPhp = await this.options.processes.findByFile(this.folder.pathOf(SHARED_PHP.file));
    await this.records.setProcess(SHARED_PHP.name, null);
    if (this.sharedPhp === null) await this.folder.remove(SHARED_PHP.file);
  }

  /** Lets the PHP-FPM that an agent of release 0.2 started finish its requests and exit. */
  async endSharedPhp(): Promise<void> {
    if (this.sharedPhp === null) return;
    await this.options.processes.signalLeader(this.sharedPhp, 'SIGQUIT');
    this.sharedPhp = null;
    await this.folder.remove(SHARED_PHP.file);
  }

  isRunning(name: ServerName): Promise<boolean> {
    return this.daemons[name].isRunning();
  }

  use(programs: WebPrograms): void {
    this.programs = programs;
  }

  /** Installs a configuration if the server's own test accepts it. Otherwise returns the server's error message. */
  async configure(
    name: ServerName,
    text: string,
  ): Promise<{ readonly hasChanged: boolean; readonly objection: string | null }> {
    if (this.texts.get(name) === text) return { hasChanged: false, objection: null };
    const { file, script } = SERVERS[name];
    const trial = `trial-${file}`;
    const [program, ...args] = this.commandOf(name, trial) ?? [];
    if (program === undefined) return { hasChanged: false, objection: `${name} is not installed` };
    await this.folder.write(trial, text);
    if (script !== undefined) await this.folder.write(`${name}.pl`, script);
    const objection = script === undefined ? await this.options.port.objection(program, ['-t', ...args]) : null;
    if (objection !== null) {
      await this.folder.remove(trial);
      return { hasChanged: false, objection };
    }
    await this.folder.replace(file, trial);
    this.texts.set(name, text);
    return { hasChanged: true, objection: null };
  }

  /**
   * Starts or reloads a server with its current configuration, and returns any failures. A server without a
   * configuration is not started.
   */
  async start(name: ServerName): Promise<readonly Failure[]> {
    if ((this.texts.get(name) ?? null) === null) return [];
    this.wanted.add(name);
    const former = this.records.process(name);
    const failures = await this.daemons[name].run();
    await this.reloadIfChanged(name, former);
    return failures;
  }

  /** Stops a server gracefully. Requests that are still open after `waitSeconds` are cut off. */
  async end(name: ServerName, waitSeconds = STOP_SECONDS): Promise<void> {
    const { processes, clock } = this.options;
    this.wanted.delete(name);
    const process = this.records.process(name);
    if (process !== null) {
      await processes.signalLeader(process, 'SIGQUIT');
      const untilMs = clock.monotonicMs() + waitSeconds * 1000;
      while ((await processes.isAlive(process)) && clock.monotonicMs() < untilMs) await clock.sleep(POLL_MS);
      // Forget the process, or the supervisor would treat its exit as a crash.
      if (!(await processes.isAlive(process))) await this.records.setProcess(name, null);
    }
    await this.daemons[name].stop();
  }

  /** Stops a server and removes its configuration, which may contain a password. */
  async discard(name: ServerName): Promise<void> {
    await this.end(name);
    await this.folder.remove(SERVERS[name].file);
    this.texts.delete(name);
  }

  /** Restarts any server that has exited or hangs. */
  async watch(): Promise<readonly Failure[]> {
    const failures: Failure[] = [];
    for (const name of this.wanted) failures.push(...(await this.daemons[name].run()));
    return failures;
  }

  async stop(): Promise<void> {
    this.wanted.clear();
    await this.endSharedPhp();
    for (const name of NAMES) {
      throwFirstFailure(await this.daemons[name].stop());
    }
    for (const { file } of Object.values(SERVERS)) await this.folder.remove(file);
    this.texts.clear();
  }

  /** Replaces all PHP-FPM masters, so that stuck workers block no new requests. Other workers finish theirs. */
  async freePools(): Promise<void> {
    const process = this.records.process('php-launcher');
    if (process !== null) await this.options.processes.signalLeader(process, 'SIGUSR2');
  }

  /** Restarts a server whose binary or libraries were replaced by an upgrade, because the old code may have a security hole. */
  async renew(): Promise<void> {
    for (const name of this.wanted) {
      for (const program of await this.daemons[name].programs())
        if (await this.options.processes.isOutdated(program)) await program.restartIfHarmless();
    }
  }

  accessLogBytes(): Promise<number> {
    return stat(join(this.folder.path, 'log/access.log')).then(({ size }) => size, () => 0); // prettier-ignore
  }

  /** Rotates large logs. A reload makes nginx reopen its logs as root. */
  async keepLogsSmall(): Promise<void> {
    const logs = ['access.log', 'error.log'].map((name) => join(this.folder.path, 'log', name));
    const moved = await Promise.all(logs.map((log) => this.options.port.putLogAside(log, LOG_BYTES)));
    const process = this.records.process('nginx');
    if (moved.includes(true) && process !== null) await this.options.processes.signalLeader(process, 'SIGHUP');
  }

  private async restartGracefully(name: ServerName, process: BackgroundProcess): Promise<void> {
    const { processes, clock } = this.options;
    if (name !== 'nginx') return processes.signalLeader(process, 'SIGUSR2');
    // nginx releases its ports immediately and exits once its open requests are done.
    await processes.signalLeader(process, 'SIGQUIT');
    await this.records.setProcess(name, null);
    await clock.sleep(RELEASE_MS);
  }

  private async reloadIfChanged(name: ServerName, former: BackgroundProcess | null): Promise<void> {
    const process = this.records.process(name);
    if (process === null) return;
    const digest = createHash('sha256')
      .update(this.texts.get(name) ?? '')
      .digest('hex');
    const state = `${process.pid} ${process.startTime} ${digest}`;
    if (this.loaded[name] === state) return;
    // A server that has just started has already read the configuration.
    const isOld = former?.pid === process.pid && former.startTime === process.startTime;
    if (isOld) await this.options.processes.signalLeader(process, 'SIGHUP');
    this.loaded = { ...this.loaded, [name]: state };
    await this.folder.write(LOADED, JSON.stringify(this.loaded));
  }

  /** Returns null if the server is not installed. */
  private commandOf(name: ServerName, file: string): readonly [string, ...string[]] | null {
    const path = this.folder.pathOf(file);
    if (SERVERS[name].script !== undefined) return ['/usr/bin/perl', this.folder.pathOf(`${name}.pl`), path];
    return this.programs.nginx === null ? null : [this.programs.nginx, '-c', path];
  }
}
