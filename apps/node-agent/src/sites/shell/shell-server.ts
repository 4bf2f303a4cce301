import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { type CommandRunner, findShellObstacle, renderConnectionScript, sandboxEntryOf } from '#libs/host';
import { renderSshd } from '#libs/uploads';
import { createDaemonHome, Daemon, type DaemonContext, type DaemonDefinition } from '../../daemons/daemon.js';
import { askSocket, CHEAP_RESTART } from '../../daemons/probe.js';
import type { RunningProgram } from '../../daemons/running-program.js';
import { replaceFile } from '../../shared/run-files.js';
import { StateDirectory } from '../../shared/state-directory.js';
import type { ShellPlaces } from './shell-files.js';

export interface ShellServerOptions extends DaemonContext, ShellPlaces {
  /** The directory for records and logs. It also has the one script that must be executable, which /run does not allow. */
  readonly state: string;
  readonly port: number;
  /** The directory under which OpenSSH is installed. Only specs change it. */
  readonly usr: string;
  readonly commands: CommandRunner;
}

const STARTED_WITH = 'started-with';
const STOP_SECONDS = 5;
const TRIAL_INTERVAL_MS = 30_000;
const NOT_INSTALLED = 'OpenSSH is not installed: apt install openssh-server';

/** Runs the sshd that listens for the owners of sites. Stopping it ends no session. */
export class ShellServer {
  private readonly directory: StateDirectory;
  private readonly daemon: Daemon;
  /** The hash of the files that the server reads only when it starts. */
  private startedWith: string | null = null;
  private failedTrial: { readonly fault: string; readonly atMs: number } | null = null;

  constructor(private readonly options: ShellServerOptions) {
    this.directory = new StateDirectory(options.state);
    this.daemon = new Daemon(createDaemonHome(options.state, options), this.defineDaemon());
  }

  async load(): Promise<void> {
    await this.daemon.load();
    this.startedWith = await this.directory.read(STARTED_WITH);
  }

  get isSetUp(): boolean {
    return this.startedWith !== null;
  }

  get isInstalled(): boolean {
    return existsSync(this.sshd);
  }

  /** Keeps the server running with these private host keys. Returns why it is not running, or null. */
  async run(hostKeys: readonly string[]): Promise<string | null> {
    const files = this.renderFiles(hostKeys);
    const digest = createHash('sha256').update(JSON.stringify(files)).digest('hex');
    if (digest !== this.startedWith) {
      await this.directory.prepare();
      await this.daemon.stop();
      await this.directory.write(STARTED_WITH, digest);
      this.startedWith = digest;
    }
    if (!(await this.daemon.isRunning())) {
      if (!this.isInstalled) return NOT_INSTALLED;
      for (const [path, text] of files) await replaceFile(path, text, path === this.connectionScript ? 0o700 : 0o600);
      await mkdir('/run/sshd', { recursive: true, mode: 0o755 });
      const fault = await this.tryLogin();
      if (fault !== null) return fault;
    }
    const [failure] = await this.daemon.run();
    return failure?.message ?? null;
  }

  async stop(): Promise<void> {
    if (!this.isSetUp) return;
    await this.daemon.stop();
    await this.directory.remove(STARTED_WITH);
    this.startedWith = null;
  }

  programs(): Promise<RunningProgram[]> {
    return this.daemon.programs();
  }

  private get sshd(): string {
    return `${this.options.usr}/sbin/sshd`;
  }

  private get connectionScript(): string {
    return this.directory.pathOf('start-connection.sh');
  }

  private get configurationFile(): string {
    return `${this.options.run}/private/sshd_config`;
  }

  private renderFiles(hostKeys: readonly string[]): (readonly [string, string])[] {
    const { run, usr, port, sandboxes } = this.options;
    const keys = hostKeys.map((key, index) => [`${run}/private/key-${index}`, key] as const);
    // Since OpenSSH 9.8, and so on Debian 13, a program of its own serves each connection.
    const sshdSession = `${usr}/lib/openssh/sshd-session`;
    const isSplit = existsSync(sshdSession);
    const configuration = renderSshd(port, {
      run,
      hostKeyFiles: keys.map(([path]) => path),
      sandboxEntry: sandboxEntryOf(sandboxes),
      sessionProgram: isSplit ? this.connectionScript : null,
    });
    return [
      ...keys,
      [this.connectionScript, renderConnectionScript(run, isSplit ? sshdSession : this.sshd)],
      [this.configurationFile, configuration],
    ];
  }

  private async tryLogin(): Promise<string | null> {
    const { clock, commands } = this.options;
    const { failedTrial } = this;
    if (failedTrial !== null && clock.monotonicMs() - failedTrial.atMs < TRIAL_INTERVAL_MS) return failedTrial.fault;
    const fault = await findShellObstacle(commands, this.connectionScript);
    this.failedTrial = fault === null ? null : { fault, atMs: clock.monotonicMs() };
    return fault;
  }

  private defineDaemon(): DaemonDefinition {
    const { port, loginLog } = this.options;
    const errorLog = this.directory.pathOf('errors.log');
    const args = ['-D', '-f', this.configurationFile, '-E', errorLog];
    return {
      name: 'shell',
      title: 'sshd for the shells of sites',
      // Before OpenSSH 9.8, sshd runs its argv[0] for each connection.
      command: () => ({
        argv: ['/bin/bash', '--norc', '-c', 'exec -a "$0" "$@"', this.connectionScript, this.sshd, ...args],
        env: {},
      }),
      stopTimeoutSeconds: STOP_SECONDS,
      ports: [port],
      isStartAwaited: true,
      logs: [errorLog, loginLog],
      probe: { ...CHEAP_RESTART, excusedBy: 'main', ask: askSocket({ host: '127.0.0.1', port }) },
      // The next reconciliation starts the server again.
      restartAfterUpdate: () => this.daemon.stop().then(() => 'restarted'),
    };
  }
}
