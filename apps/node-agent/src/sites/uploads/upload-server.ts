import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { UploadProtocol } from '#libs/contracts';
import { killProftpdSession, listProftpdSessions, type SitePort } from '#libs/host';
import { type ProftpdPlaces, renderProftpd, type UploadLogin } from '#libs/uploads';
import type { RestartOutcome, RunningProgram } from '../../daemons/running-program.js';
import { PortConflict } from '../../daemons/port-conflict.js';
import type { ServiceDefinition } from '../../daemons/service-catalogue.js';
import { FrozenPrograms } from '../../daemons/frozen-programs.js';
import { ServiceRecords } from '../../daemons/service-records.js';
import { ServiceSupervisor, type ServiceSupervisorOptions } from '../../daemons/service-supervisor.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { AccountFiles } from './account-files.js';
import { RevokedSessions } from './revoked-sessions.js';
import { replaceFile } from '../../shared/run-files.js';
import { rotateIfLarge } from '../../shared/rotate-log.js';

export interface UploadServerOptions extends Pick<
  ServiceSupervisorOptions,
  'processes' | 'clock' | 'random' | 'onChange'
> {
  /** The directory for records and logs. */
  readonly state: string;
  /** The directory for configuration files, which a reboot empties. */
  readonly run: string;
  readonly ports: Readonly<Record<UploadProtocol, number>>;
  /** The directory under which the packages are installed. Only specs change it. */
  readonly usr: string;
  readonly host: Pick<SitePort, 'holders'>;
  readonly bootId: string;
}

const STARTED_WITH = 'started-with';
const STOP_SECONDS = 5;
const LOG_MAX_BYTES = 32 * 1024 * 1024;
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
  private readonly records: ServiceRecords;
  private readonly supervisor: ServiceSupervisor;
  private readonly accounts: AccountFiles;
  private readonly revoked = new RevokedSessions();
  /** The hash of the configuration and the keys, which the server reads only when it starts. */
  private startedWith: string | null = null;
  private readonly conflict: PortConflict;

  constructor(
    readonly protocol: UploadProtocol,
    private readonly options: UploadServerOptions,
  ) {
    const { state, run, bootId, processes, clock, random, onChange } = options;
    this.directory = new StateDirectory(`${state}/${protocol}`);
    this.places = {
      ...sharedPlaces(run),
      own: `${run}/private/${protocol}`,
      roots: `${run}/${protocol}-roots`,
      errorLog: this.directory.pathOf('errors.log'),
      transferLog: this.directory.pathOf('transfers.log'),
    };
    this.conflict = new PortConflict(options.ports[protocol], options.host, clock);
    this.accounts = new AccountFiles(this.places);
    this.records = new ServiceRecords(this.directory, bootId);
    const services = new Map([[protocol, this.definition()]]);
    const catalogue = { read: () => Promise.resolve({ services, faults: [] }) };
    const stateDir = this.directory.path;
    this.supervisor = new ServiceSupervisor({
      frozen: new FrozenPrograms(clock),
      records: this.records,
      catalogue,
      stateDir,
      processes,
      clock,
      random,
      onChange,
    });
  }

  async load(): Promise<void> {
    await this.records.load();
    this.startedWith = await this.directory.read(STARTED_WITH);
    if (this.startedWith !== null) await this.accounts.load();
  }

  /** Returns true if the accounts have changed. */
  async setLogins(logins: readonly UploadLogin[]): Promise<boolean> {
    return this.accounts.write(logins, (revoked) => this.revoked.end(this.records.process(this.protocol), revoked));
  }

  /** Keeps the server running with these private keys. Returns why it is not running, or null. */
  async run(keys: readonly string[]): Promise<string | null> {
    const { protocol } = this;
    await this.revoked.check();
    const files = new Map(keys.map((key, index) => [`${this.places.own}/key-${index}`, key]));
    const places = { ...this.places, keyFiles: [...files.keys()] };
    files.set(this.configurationFile(), renderProftpd(protocol, this.options.ports[protocol], places));
    const digest = createHash('sha256')
      .update(JSON.stringify([...files]))
      .digest('hex');
    if (digest !== this.startedWith) {
      await this.directory.prepare();
      await this.stop();
      await this.directory.write(STARTED_WITH, digest);
      this.startedWith = digest;
    }
    if (!(await this.isRunning())) {
      await this.killSessions();
      const obstacle = await this.findObstacle();
      if (obstacle !== null) return obstacle;
      for (const [path, text] of files) await replaceFile(path, text);
    }
    for (const log of [this.places.errorLog, this.places.transferLog]) await rotateIfLarge(log, LOG_MAX_BYTES);
    const [failure] = await this.supervisor.reconcile([{ name: protocol, enabled: true }]);
    return failure === undefined ? null : `ProFTPD ${failure.message}`;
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

  async programs(): Promise<RunningProgram[]> {
    const running = await this.supervisor.running();
    const name = `ProFTPD for ${this.protocol.toUpperCase()}`;
    return running.map(({ pid }) => ({ name, pid, restartIfHarmless: () => this.stopIfIdle() }));
  }

  /** The next reconciliation starts the server again. */
  private async stopIfIdle(): Promise<RestartOutcome> {
    const server = this.records.process(this.protocol);
    const sessions = server === null ? [] : await listProftpdSessions(server);
    if (sessions.some(({ login }) => login !== null)) {
      return { remedy: 'The agent restarts it as soon as no client is logged in. To hurry that, reboot this node.' };
    }
    await this.stop();
    return 'restarted';
  }

  private async stop(): Promise<void> {
    await this.killSessions();
    await this.supervisor.reconcile([{ name: this.protocol, enabled: false }]);
  }

  /** Sessions that outlive their server could no longer be found when their account is deleted. */
  private async killSessions(): Promise<void> {
    const server = this.records.process(this.protocol);
    if (server !== null) for (const session of await listProftpdSessions(server)) killProftpdSession(session);
  }

  private async isRunning(): Promise<boolean> {
    const server = this.records.process(this.protocol);
    return server !== null && (await this.options.processes.isAlive(server));
  }

  private async findObstacle(): Promise<string | null> {
    const { usr } = this.options;
    const isInstalled = ['sbin/proftpd', 'lib/proftpd/mod_sftp.so'].every((file) => existsSync(`${usr}/${file}`));
    return isInstalled ? this.conflict.find() : NOT_INSTALLED;
  }

  private configurationFile(): string {
    return `${this.places.own}/proftpd.conf`;
  }

  private definition(): ServiceDefinition {
    return {
      name: this.protocol,
      // Without --quiet, each health check would add two lines to the log.
      argv: [`${this.options.usr}/sbin/proftpd`, '--nodaemon', '--quiet', '--config', this.configurationFile()],
      env: {
        // With a time zone that needs no file, the C library reads no /etc/localtime from a store.
        TZ: 'UTC0',
        // ProFTPD resolves the client's address despite UseReverseDNS, so a slow DNS server would delay each login.
        RES_OPTIONS: 'attempts:0',
      },
      cwd: '/',
      stopTimeoutSeconds: STOP_SECONDS,
    };
  }
}
