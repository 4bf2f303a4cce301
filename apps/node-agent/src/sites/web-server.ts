import { createHash } from 'node:crypto';
import { type BackgroundProcess, hasHandledSignal, type SitePort, SURVIVE_FILE_SIZE_LIMIT } from '#libs/host';
import { Daemon, type DaemonHome } from '../daemons/daemon.js';
import { CHEAP_RESTART, type Probe } from '../daemons/probe.js';
import type { ProgramCommand, ProcessPort } from '../daemons/supervised-program.js';
import type { Failure } from '../machine-state/part.js';
import { Mutex } from '../shared/mutex.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { until } from '../shared/until.js';
import type { LoadedConfigurations } from './loaded-configurations.js';
import { type ChildLister, NginxReload, type ReloadOutcome } from './nginx-reload.js';
import type { StoreDetour } from './store-detour.js';

type ServerSignal = 'SIGHUP' | 'SIGUSR2' | 'SIGQUIT';

export interface ServerProcesses extends ProcessPort, ChildLister {
  signalLeader(target: BackgroundProcess, signal: ServerSignal): Promise<void>;
  findByFile(file: string): Promise<BackgroundProcess | null>;
  findBehindBubblewrap(process: BackgroundProcess): Promise<BackgroundProcess>;
  isOutdated(process: Pick<BackgroundProcess, 'pid'>): Promise<boolean>;
}

export interface ServerDefinition {
  readonly name: string;
  /** The Perl program, for a server that is part of the agent. Such a server starts itself again on SIGUSR2. */
  readonly script?: string;
  /** If true, the configuration is a script for Node.js. A new one runs beside the old one, which then exits. */
  readonly isNodeScript?: boolean;
  readonly probe: Pick<Probe, 'ask' | 'excusedBy'>;
  readonly killsWorkers?: boolean;
  /** Called before each start. Returns the command line that starts the server in place of `argv`. */
  readonly prepareStart?: (argv: ProgramCommand['argv']) => Promise<ProgramCommand['argv']>;
  /** Whether the server's socket is open. A start or a replacement waits for this to change. */
  readonly isListening?: () => Promise<boolean>;
  /** Lets requests wait while neither the former nor the new server listens. */
  readonly detour?: Pick<StoreDetour, 'holdRequestsDuring' | 'wasInterrupted'>;
}

/** What all web servers of a node share. */
export interface ServerHome extends DaemonHome {
  readonly port: SitePort;
  readonly processes: ServerProcesses;
  readonly directory: StateDirectory;
  /** Returns null if nginx is not installed. */
  readonly nginx: () => string | null;
  readonly loaded: LoadedConfigurations;
}

/** A reload of nginx that has not succeeded yet. */
interface OpenReload {
  /** What to record in `LoadedConfigurations` when it has succeeded. */
  readonly state: string;
  readonly attempt: NginxReload;
  /** Whether nginx has refused the same configuration before. */
  readonly isRetry: boolean;
}

const STOP_SECONDS = 10;
const START_SECONDS = 5;
const RELEASE_MS = 100;
/**
 * nginx needs a megabyte for a moment to read each `map`. Without this padding, glibc returns that memory to the kernel
 * every time, and the page faults take most of the time of a test or a reload.
 */
const NGINX_ENVIRONMENT = { MALLOC_TOP_PAD_: String(4 * 1024 * 1024) };

/** Keeps the memory of a Node.js with many short-lived objects small. */
const NODE_OPTIONS = ['--max-semi-space-size=2'];

/** One of the programs that serve sites. It has one configuration file, and reloads it without interrupting service. */
export class WebServer {
  readonly name: string;
  /** Whether the server should be running. */
  private isWanted = false;
  private readonly file: string;
  private readonly isNginx: boolean;
  private readonly daemon: Daemon;
  /** A store's nginx is also replaced from outside the reconciler. */
  private readonly mutex = new Mutex();
  private text: string | null = null;
  private openReload: OpenReload | null = null;

  constructor(
    private readonly home: ServerHome,
    private readonly definition: ServerDefinition,
  ) {
    const { name, probe, killsWorkers = false, prepareStart, script, isNodeScript = false } = definition;
    this.name = name;
    this.file = `${name}.${isNodeScript ? 'cjs' : 'conf'}`;
    this.isNginx = script === undefined && !isNodeScript;
    this.daemon = new Daemon(home, {
      name,
      command: async () => {
        const argv = this.commandOf(this.file);
        if (argv === null) throw new Error('the program is not installed');
        const prepared = (await prepareStart?.(argv)) ?? argv;
        if (!this.isNginx) return { argv: prepared, env: {} };
        return { argv: [...SURVIVE_FILE_SIZE_LIMIT, ...prepared], env: NGINX_ENVIRONMENT };
      },
      stopTimeoutSeconds: STOP_SECONDS,
      killsWorkers,
      isStartAwaited: script === undefined,
      probe: { ...CHEAP_RESTART, ...probe },
    });
  }

  async load(): Promise<void> {
    const { directory, records, processes } = this.home;
    const { name } = this.definition;
    this.text = await directory.read(this.file);
    if (this.text !== null && records.process(name) === null) {
      // The server may have been started just before the agent exited, too late to be recorded.
      const found = await processes.findByFile(directory.pathOf(this.file));
      if (found !== null) await records.setProcess(name, found);
    }
    // Keep a running server until the desired state is known.
    this.isWanted = records.process(name) !== null;
  }

  isRunning(): Promise<boolean> {
    return this.daemon.isRunning();
  }

  /** Installs a configuration if the server's own test accepts it. Otherwise returns the server's error message. */
  async configure(text: string): Promise<{ readonly hasChanged: boolean; readonly objection: string | null }> {
    if (this.text === text) return { hasChanged: false, objection: null };
    const { directory, port } = this.home;
    const { name, script } = this.definition;
    const trial = `trial-${this.file}`;
    const [program, ...args] = this.commandOf(trial) ?? [];
    if (program === undefined) return { hasChanged: false, objection: `${name} is not installed` };
    await directory.write(trial, text);
    if (script !== undefined) await directory.write(`${name}.pl`, script);
    const objection = this.isNginx ? await port.objection(program, ['-t', ...args], NGINX_ENVIRONMENT) : null;
    if (objection !== null) {
      await directory.remove(trial);
      return { hasChanged: false, objection };
    }
    await directory.replace(this.file, trial);
    this.text = text;
    return { hasChanged: true, objection: null };
  }

  /**
   * Starts or reloads the server with its current configuration, and returns any failures. A server without a
   * configuration is not started.
   */
  start(): Promise<readonly Failure[]> {
    return this.mutex.run(async () => {
      if (this.text === null) return [];
      this.isWanted = true;
      const former = this.daemon.recordedProcess();
      const failures = await this.daemon.run();
      await this.reloadIfChanged(this.text, former);
      if (this.daemon.recordedProcess()?.pid !== former?.pid) await this.waitUntilListening();
      return this.openReload?.isRetry === true ? [...failures, this.describeRefusedReload()] : failures;
    });
  }

  /** Restarts the server if it has exited or hangs. It also reports a refused reload, until `start` has repeated it. */
  watch(): Promise<readonly Failure[]> {
    return this.mutex.run(async () => {
      if (!this.isWanted) return [];
      const failures = await this.daemon.run();
      const isNewlyRefused = (await this.followReload()) === 'refused' && this.openReload?.isRetry === false;
      return isNewlyRefused ? [...failures, this.describeRefusedReload()] : failures;
    });
  }

  /** Whether nginx is still loading its configuration, or has refused to. */
  hasOpenReload(): Promise<boolean> {
    return this.mutex.run(async () => (await this.followReload()) !== 'loaded');
  }

  /** Starts a new nginx in place of the running one, which gets a few seconds to finish its requests. */
  async replace(): Promise<void> {
    const { processes, clock } = this.home;
    const former = await this.daemon.findProcess();
    if (former === null || !this.isWanted) return;
    await this.restartGracefully().finally(() => {
      void clock.sleep(STOP_SECONDS * 1000).then(() => processes.signal(former, 'SIGKILL'));
    });
  }

  /** Stops the server gracefully. Requests that are still open after `waitSeconds` are cut off. */
  async end(waitSeconds = STOP_SECONDS): Promise<void> {
    const { processes, records, clock } = this.home;
    this.isWanted = false;
    const process = this.daemon.recordedProcess();
    if (process !== null) {
      await this.signal('SIGQUIT');
      const hasExited = await until(async () => !(await processes.isAlive(process)), waitSeconds, clock);
      // Forget the process, or the supervisor would treat its exit as a crash.
      if (hasExited) await records.setProcess(this.name, null);
    }
    await this.daemon.stop();
  }

  /** Stops the server at once, and removes its configuration, which may contain a password. */
  async remove(): Promise<readonly Failure[]> {
    this.isWanted = false;
    const failures = await this.daemon.stop();
    if (failures.length > 0) return failures;
    await this.home.directory.remove(this.file);
    this.text = null;
    return [];
  }

  async signal(signal: ServerSignal): Promise<void> {
    const master = await this.findMaster();
    if (master !== null) await this.home.processes.signalLeader(master, signal);
  }

  /** Lists the master and its workers. */
  async listPids(): Promise<number[]> {
    const master = await this.findMaster();
    return master === null ? [] : [master.pid, ...(await this.home.processes.listChildren(master))];
  }

  /**
   * Restarts the server if an upgrade has replaced its binary or libraries, because the old code may have a security
   * hole. Also finishes a replacement that was interrupted.
   */
  async renew(): Promise<void> {
    const master = this.isWanted ? await this.findMaster() : null;
    if (master === null) return;
    if ((await this.definition.detour?.wasInterrupted()) === true) return this.replace();
    if (!(await this.home.processes.isOutdated(master))) return;
    if (this.definition.isNodeScript === true) return this.replace();
    if (this.definition.detour !== undefined) return this.restartGracefully();
    await (this.definition.script === undefined ? this.retire() : this.signal('SIGUSR2'));
  }

  private restartGracefully(): Promise<void> {
    const restart = async (): Promise<void> => {
      await this.retire();
      await this.start();
    };
    return this.definition.detour?.holdRequestsDuring(restart) ?? restart();
  }

  /** nginx releases its addresses at once, and exits when its open requests are done. The next start replaces it. */
  private retire(): Promise<void> {
    const { records, clock } = this.home;
    const { isListening, isNodeScript } = this.definition;
    return this.mutex.run(async () => {
      if (isNodeScript === true) return records.setProcess(this.name, null);
      await this.signal('SIGQUIT');
      await records.setProcess(this.name, null);
      if (isListening === undefined) await clock.sleep(RELEASE_MS);
      else await until(async () => !(await isListening()), STOP_SECONDS, clock);
    });
  }

  /** The caller goes on to send requests to the server, which would fail until then. */
  private async waitUntilListening(): Promise<void> {
    const { isListening } = this.definition;
    if (isListening === undefined) return;
    await until(async () => (await isListening()) || !(await this.isRunning()), START_SECONDS, this.home.clock);
  }

  private async findMaster(): Promise<BackgroundProcess | null> {
    const process = await this.daemon.findProcess();
    return process && this.home.processes.findBehindBubblewrap(process);
  }

  private async reloadIfChanged(text: string, former: BackgroundProcess | null): Promise<void> {
    const process = this.daemon.recordedProcess();
    if (process === null) return;
    const state = `${process.pid} ${process.startTime} ${createHash('sha256').update(text).digest('hex')}`;
    const { loaded } = this.home;
    const outcome = await this.followReload();
    const isSameReload = this.openReload?.state === state;
    if (loaded.has(this.name, state) || (isSameReload && outcome === 'running')) return;
    this.openReload = null;
    // A server that has just started has already read the configuration.
    const hasJustStarted = former?.pid !== process.pid || former.startTime !== process.startTime;
    if (!hasJustStarted && this.definition.isNodeScript === true) {
      await this.home.records.setProcess(this.name, null);
      await this.daemon.run();
      return this.reloadIfChanged(text, null);
    }
    const attempt = hasJustStarted ? null : await this.reload();
    if (attempt === null) return loaded.record(this.name, state);
    // Until the outcome is known, neither the former nor the new configuration counts as loaded.
    await loaded.record(this.name, '');
    this.openReload = { state, attempt, isRetry: isSameReload };
  }

  /** Returns null unless the server is an nginx, which can refuse a reload. */
  private async reload(): Promise<NginxReload | null> {
    const { processes, effects } = this.home;
    const master = await this.findMaster();
    if (master === null) return null;
    const attempt = this.definition.script === undefined ? await NginxReload.begin(processes, master) : null;
    await processes.signalLeader(master, 'SIGHUP');
    effects?.expect(
      `${this.name} has not loaded its new configuration yet.`,
      () => attempt?.hasEnded() ?? hasHandledSignal(master.pid, 'SIGHUP'),
      { isReload: true },
    );
    return attempt;
  }

  /** Records the open reload if it has succeeded. */
  private async followReload(): Promise<ReloadOutcome> {
    if (this.openReload === null) return 'loaded';
    const { attempt, state } = this.openReload;
    const outcome = await attempt.readOutcome();
    if (outcome !== 'loaded') return outcome;
    // Cleared first, so that a full disk does not fail every later watch.
    this.openReload = null;
    await this.home.loaded.record(this.name, state);
    return outcome;
  }

  private describeRefusedReload(): Failure {
    const log = this.home.directory.pathOf('log/error.log');
    const message = `${this.name} could not load the new configuration and keeps the previous one. The reason is in ${log}.`;
    return { subject: this.name, message };
  }

  /** Returns null if the server is not installed. */
  private commandOf(file: string): ProgramCommand['argv'] | null {
    const { directory } = this.home;
    const { name, script, isNodeScript } = this.definition;
    if (isNodeScript === true) return [process.execPath, ...NODE_OPTIONS, directory.pathOf(file)];
    if (script !== undefined) return ['/usr/bin/perl', directory.pathOf(`${name}.pl`), directory.pathOf(file)];
    const nginx = this.home.nginx();
    return nginx === null ? null : [nginx, '-c', directory.pathOf(file)];
  }
}
