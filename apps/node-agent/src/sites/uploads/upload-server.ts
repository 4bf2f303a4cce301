import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { NatAddress, TransferProtocol } from '#libs/contracts';
import { type BackgroundProcess, killProftpdSession, listProftpdSessions } from '#libs/host';
import { type ProftpdPlaces, renderProftpd, type UploadLogin } from '#libs/uploads';
import type { RestartOutcome, RunningProgram } from '../../daemons/running-program.js';
import { createDaemonHome, Daemon, type DaemonContext, type DaemonDefinition } from '../../daemons/daemon.js';
import { askSocket, CHEAP_RESTART } from '../../daemons/probe.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { AccountFiles } from './account-files.js';
import { RevokedSessions } from './revoked-sessions.js';
import { replaceFile } from '../../shared/run-files.js';

export interface UploadServerOptions extends DaemonContext {
  /** The directory for records and logs. */
  readonly state: string;
  /** The directory for configuration files, which a reboot empties. */
  readonly run: string;
  readonly ports: Readonly<Record<TransferProtocol, number>>;
  /** The directory under which the packages are installed. Only specs change it. */
  readonly usr: string;
}

const STARTED_WITH = 'started-with';
const STOP_SECONDS = 5;
/** Debian starts a plain FTP server for the node's own users when the package is installed. */
const NOT_INSTALLED =
  'ProFTPD is not installed: apt install proftpd-core proftpd-mod-crypto && systemctl disable --now proftpd';

/** The files that the servers of both protocols share. */
export const sharedPlaces = (run: string): Pick<ProftpdPlaces, 'blockList' | 'loginLog'> => ({
  blockList: `${run}/blocked`,
  loginLog: `${run}/private/logins.log`,
});

/** Runs ProFTPD for one protocol. Each has its own process, so that switching FTPS on or off ends no SFTP session. */
export class UploadServer {
  private readonly directory: StateDirectory;
  private readonly places: Omit<ProftpdPlaces, 'keyFiles'>;
  private readonly daemon: Daemon;
  private readonly accounts: AccountFiles;
  private readonly revoked = new RevokedSessions();
  /** The hash of the configuration and the keys, which the server reads only when it starts. */
  private startedWith: string | null = null;

  constructor(
    readonly protocol: TransferProtocol,
    private readonly options: UploadServerOptions,
  ) {
    const { state, run } = options;
    this.directory = new StateDirectory(`${state}/${protocol}`);
    this.places = {
      ...sharedPlaces(run),
      own: `${run}/private/${protocol}`,
      roots: `${run}/${protocol}-roots`,
      errorLog: this.directory.pathOf('errors.log'),
      transferLog: this.directory.pathOf('transfers.log'),
    };
    this.accounts = new AccountFiles(this.places);
    this.daemon = new Daemon(createDaemonHome(this.directory.path, options), this.defineDaemon());
  }

  async load(): Promise<void> {
    await this.daemon.load();
    this.startedWith = await this.directory.read(STARTED_WITH);
    if (this.startedWith !== null) await this.accounts.load();
  }

  /** Returns true if the accounts have changed. */
  async setLogins(logins: readonly UploadLogin[]): Promise<boolean> {
    return this.accounts.write(logins, (revoked) => this.revoked.end(this.daemon.recordedProcess(), revoked));
  }

  /** Keeps the server running with these private keys. Returns why it is not running, or null. */
  async run(keys: readonly string[], behindNat: readonly NatAddress[]): Promise<string | null> {
    const { protocol } = this;
    await this.revoked.check();
    const files = new Map(keys.map((key, index) => [`${this.places.own}/key-${index}`, key]));
    const places = { ...this.places, keyFiles: [...files.keys()] };
    files.set(this.configurationFile(), renderProftpd(protocol, this.options.ports[protocol], places, behindNat));
    const digest = createHash('sha256')
      .update(JSON.stringify([...files]))
      .digest('hex');
    if (digest !== this.startedWith) {
      await this.directory.prepare();
      await this.stop();
      await this.directory.write(STARTED_WITH, digest);
      this.startedWith = digest;
    }
    if (!(await this.daemon.isRunning())) {
      await this.killSessions();
      if (!this.isInstalled()) return NOT_INSTALLED;
      for (const [path, text] of files) await replaceFile(path, text);
    }
    const [failure] = await this.daemon.run();
    return failure?.message ?? null;
  }

  /** Stops the server, and removes everything except its logs. Returns false if it was not set up. */
  async remove(): Promise<boolean> {
    if (this.startedWith === null) return false;
    await this.stop();
    await this.accounts.remove();
    await this.directory.remove(STARTED_WITH);
    this.startedWith = null;
    return true;
  }

  programs(): Promise<RunningProgram[]> {
    return this.daemon.programs();
  }

  /** The next reconciliation starts the server again. */
  private async stopIfIdle(server: BackgroundProcess): Promise<RestartOutcome> {
    const sessions = await listProftpdSessions(server);
    if (sessions.some(({ login }) => login !== null)) {
      return { remedy: 'The agent restarts it as soon as no client is logged in. To hurry that, reboot this node.' };
    }
    await this.stop();
    return 'restarted';
  }

  private async stop(): Promise<void> {
    await this.killSessions();
    await this.daemon.stop();
  }

  /** Sessions that outlive their server could no longer be found when their account is deleted. */
  private async killSessions(): Promise<void> {
    const server = this.daemon.recordedProcess();
    if (server !== null) for (const session of await listProftpdSessions(server)) killProftpdSession(session);
  }

  private isInstalled(): boolean {
    return ['sbin/proftpd', 'lib/proftpd/mod_sftp.so'].every((file) => existsSync(`${this.options.usr}/${file}`));
  }

  private configurationFile(): string {
    return `${this.places.own}/proftpd.conf`;
  }

  private defineDaemon(): DaemonDefinition {
    const port = this.options.ports[this.protocol];
    return {
      name: this.protocol,
      title: `ProFTPD for ${this.protocol.toUpperCase()}`,
      command: () => ({
        // Without --quiet, each health check would add two lines to the log.
        argv: [`${this.options.usr}/sbin/proftpd`, '--nodaemon', '--quiet', '--config', this.configurationFile()],
        env: {
          // With a time zone that needs no file, the C library reads no /etc/localtime from a store.
          TZ: 'UTC0',
          // ProFTPD resolves the client's address despite UseReverseDNS, so a slow DNS server would delay each login.
          RES_OPTIONS: 'attempts:0',
        },
      }),
      stopTimeoutSeconds: STOP_SECONDS,
      ports: [port],
      isStartAwaited: true,
      logs: [this.places.errorLog, this.places.transferLog],
      probe: { ...CHEAP_RESTART, excusedBy: 'main', ask: askSocket({ host: '127.0.0.1', port }) },
      restartAfterUpdate: (server) => this.stopIfIdle(server),
    };
  }
}
