import { access, chmod, mkdir, readdir, readFile, rename, rm } from 'node:fs/promises';
import { ARBITER_PORTS, type ArbiterSection, type Voter } from '#libs/contracts';
import { type BackgroundProcess, type ProcessUser, writeWhole } from '#libs/host';
import { createDaemonHome, Daemon, type DaemonContext } from '../../daemons/daemon.js';
import { throwFirstFailure } from '../../machine-state/part.js';
import { isMissing, type StateDirectory } from '../../shared/state-directory.js';
import { createEtcdProbe } from './etcd-probe.js';
import { ENFORCED_REVOCATIONS, EtcdRevocations } from './etcd-revocations.js';
import { asUser, etcdUser, handOver } from './etcd-user.js';
import { ETCD_ENV, ETCD_PROGRAM, hasEtcd } from './installed-etcd.js';
import { type Peer, peerOf, urlsOf } from './membership-plan.js';

export interface EtcdServerOptions extends DaemonContext {
  /** A directory of its own for etcd's data, certificates, process records and log. */
  readonly folder: StateDirectory;
}

const [ID, CA, DATA, DISCARDED] = ['arbiter-id', 'ca.pem', 'data', 'discarded'];
/** Certificate and key in one file. etcd reads it for each connection, so a renewal is atomic and needs no restart. */
const OWN = 'own.pem';
/** The revocation list, which etcd also reads for each connection. It refuses all of them if the file is missing. */
const CRL = 'revoked.pem';
/** The election timeout in seconds with which etcd was last started. Release 0.2 always used one second. */
const ELECTION = 'election-seconds';
const STOP_SECONDS = 3;
/** An etcd that waits for the CPU lets leases expire. Without the right to raise the priority, nice(1) only warns. */
const URGENT = ['/usr/bin/nice', '-n', '-10'] as const;
/**
 * The path by which etcd reaches its own directory. etcd is started in that directory, and cannot use the full path
 * because it may not traverse the agent's directory above.
 */
const HERE = '/proc/self/cwd';

/** A private etcd instance, separate from the distribution's service. It keeps running while the agent is stopped. */
export class EtcdServer {
  private readonly daemon: Daemon;
  private readonly revocations: EtcdRevocations;
  private section: ArbiterSection | null = null;
  private self: Voter | null = null;
  private user: ProcessUser | null = null;
  private args: readonly string[] = [];
  private electionSeconds = { wanted: 1, started: 1 };
  /** The id of the arbiter that the files belong to; null if there are no files. */
  private arbiterId: string | null = null;

  constructor(private readonly options: EtcdServerOptions) {
    const { path } = options.folder;
    this.revocations = new EtcdRevocations(options.folder, options.clock);
    // The restart after an update is up to `ArbiterPart`, because the voters must take turns.
    this.daemon = new Daemon(createDaemonHome(path, options), {
      name: 'etcd',
      command: () => ({
        argv: [...URGENT, ...asUser(this.user, [ETCD_PROGRAM, ...this.args])],
        env: ETCD_ENV,
        cwd: path,
        isUrgent: true,
      }),
      stopTimeoutSeconds: STOP_SECONDS,
      probe: createEtcdProbe(() => this.section && this.self && { section: this.section, self: this.self }),
    });
  }

  async load(): Promise<void> {
    await this.daemon.load();
    this.arbiterId = await this.options.folder.read(ID);
    const started = Number((await this.options.folder.read(ELECTION)) ?? 1);
    this.electionSeconds = { wanted: started, started };
  }

  async prepare(section: ArbiterSection): Promise<void> {
    const { id, tls, revocations, electionSeconds = 1 } = section;
    const { folder } = this.options;
    if (!hasEtcd()) throw new Error('this node is a voter, but etcd is not installed: apt install etcd-server');
    if (this.arbiterId !== id) await this.remove();
    const files = {
      [ID]: id,
      [CA]: tls.caPem,
      [OWN]: `${tls.certificatePem}\n${tls.keyPem}`,
      ...(revocations && { [CRL]: revocations.listPem }),
    };
    this.arbiterId = id;
    this.section = section;
    this.electionSeconds.wanted = electionSeconds;
    for (const [name, text] of Object.entries(files)) {
      if ((await folder.read(name)) === text) continue;
      await mkdir(folder.path, { recursive: true, mode: 0o711 });
      const owner = name === ID ? null : await etcdUser();
      await writeWhole(folder.pathOf(name), text, { mode: 0o600, ...(owner === null ? {} : { owner }) });
    }
  }

  isRunning(): Promise<boolean> {
    return this.daemon.isRunning();
  }

  /** etcd reads its election timeout only when it starts. */
  hasOutdatedTimes(): boolean {
    return this.electionSeconds.started !== this.electionSeconds.wanted;
  }

  /** An etcd that was started without a revocation list, as release 0.4 did, needs a restart to read one. */
  async ignoresRevocations(): Promise<boolean> {
    const process = this.section?.revocations === undefined ? null : await this.findProcess();
    if (process === null) return false;
    const command = await readFile(`/proc/${process.pid}/cmdline`, 'utf8').catch(() => '');
    return command.includes('--data-dir=') && !command.includes('--client-crl-file=');
  }

  async enforceRevocations(): Promise<void> {
    if (this.section !== null && this.self !== null)
      await this.revocations.enforce(this.section, listOwnLoopback(this.self));
  }

  findProcess(): Promise<BackgroundProcess | null> {
    return this.daemon.findProcess();
  }

  hasData(): Promise<boolean> {
    return exists(this.options.folder.pathOf(`${DATA}/member/wal`));
  }

  /** Starts etcd unless it is running. `peers` and `state` apply only while it has no data. */
  async run(
    self: Voter,
    peers: readonly Peer[] = [peerOf(self)],
    state: 'new' | 'existing' = 'existing',
  ): Promise<void> {
    await this.start(self, this.argsFor(self, peers, state, ARBITER_PORTS.client));
  }

  /**
   * Starts etcd as the only member, on a port that no candidate connects to. No role may be won until the epoch offset
   * has been raised (see `beginEra`).
   *
   * `--force-new-cluster` can drop entries from the log that are already in the database. A voter that joined by
   * replaying that log would hold different data for ever, and elect a second holder. So etcd needs a snapshot:
   * after its next start, it sends new voters its database instead of its log.
   */
  async runAside(self: Voter): Promise<void> {
    const args = this.argsFor(self, [peerOf(self)], 'existing', ARBITER_PORTS.aside);
    if (!(await this.hasSnapshot())) args.push('--snapshot-count=1');
    await this.start(self, [...args, '--force-new-cluster']);
  }

  async hasSnapshot(): Promise<boolean> {
    const names = await readdir(this.options.folder.pathOf(`${DATA}/member/snap`)).catch(() => []);
    return names.some((name) => name.endsWith('.snap'));
  }

  async stop(): Promise<void> {
    throwFirstFailure(await this.daemon.stop());
  }

  private async start(self: Voter, args: readonly string[]): Promise<void> {
    const { folder } = this.options;
    this.self = self;
    this.args = args;
    if (!(await this.isRunning())) {
      await chmod(folder.path, 0o711);
      await mkdir(folder.pathOf(DATA), { recursive: true, mode: 0o700 });
      if (this.hasOutdatedTimes()) {
        this.electionSeconds.started = this.electionSeconds.wanted;
        // A full disk must not keep etcd from starting.
        await folder.write(ELECTION, String(this.electionSeconds.started)).catch(() => undefined);
      }
      this.user = await etcdUser();
      const owned = [CA, OWN, DATA, ...(this.section?.revocations === undefined ? [] : [CRL])];
      if (this.user !== null) await handOver(this.user, ...owned.map((name) => folder.pathOf(name)));
    }
    throwFirstFailure(await this.daemon.run());
  }

  private argsFor(self: Voter, peers: readonly Peer[], state: 'new' | 'existing', clientPort: number): string[] {
    // Listen on all addresses, because etcd exits if a listed one is missing at its start.
    const listened = listOwnLoopback(self).length > 0 ? self.addresses : ['0.0.0.0'];
    const flags = {
      name: self.machineId,
      'data-dir': `${HERE}/${DATA}`,
      'listen-client-urls': urlsOf(listened, clientPort),
      'listen-peer-urls': urlsOf(listened, ARBITER_PORTS.peer),
      'advertise-client-urls': urlsOf(self.addresses, ARBITER_PORTS.client),
      'initial-advertise-peer-urls': peers.flatMap(({ name, peerURLs }) => (name === self.machineId ? peerURLs : [])),
      'initial-cluster': peers.flatMap(({ name, peerURLs }) => peerURLs.map((url) => `${name}=${url}`)),
      'initial-cluster-state': state,
      'initial-cluster-token': this.arbiterId,
      'election-timeout': this.electionSeconds.wanted * 1000,
      'heartbeat-interval': this.electionSeconds.wanted * 100,
      // Without pre-vote, a voter that was cut off forces an election when it returns.
      'pre-vote': true,
      // A peer may connect from an address that is not in its certificate, such as a virtual IP.
      'experimental-peer-skip-client-san-verification': true,
      'auto-compaction-mode': 'revision',
      'auto-compaction-retention': 1000,
      'snapshot-count': 5000,
      ...(this.section?.revocations && { 'client-crl-file': `${HERE}/${CRL}`, 'peer-crl-file': `${HERE}/${CRL}` }),
      logger: 'zap',
      // etcd logs many warnings a second while a peer is down.
      'log-level': 'error',
    };
    const tls = {
      'cert-file': `${HERE}/${OWN}`,
      'key-file': `${HERE}/${OWN}`,
      'trusted-ca-file': `${HERE}/${CA}`,
      'client-cert-auth': true,
    };
    return [...argsOf('--', flags), ...argsOf('--', tls), ...argsOf('--peer-', tls)];
  }

  /** Stops etcd and deletes its data atomically. */
  async forget(): Promise<void> {
    const { folder } = this.options;
    const [data, discarded] = [folder.pathOf(DATA), folder.pathOf(DISCARDED)];
    await folder.prepare();
    await this.stop();
    await rm(discarded, { recursive: true, force: true });
    if (await exists(data)) await rename(data, discarded);
    await rm(discarded, { recursive: true, force: true });
  }

  /** Removes everything except the log. Does nothing on a node where etcd never ran. */
  async remove(): Promise<void> {
    if (this.arbiterId === null) return;
    await this.forget();
    for (const name of [ELECTION, ENFORCED_REVOCATIONS, CRL, OWN, CA, ID]) await this.options.folder.remove(name);
    this.electionSeconds.started = 1;
    this.arbiterId = null;
  }
}

/** Agents that share a host use only their own loopback addresses. The list is empty for any other voter. */
const listOwnLoopback = ({ addresses }: Voter): readonly string[] =>
  addresses.every((address) => address.startsWith('127.')) ? addresses : [];

const argsOf = (prefix: string, flags: object): string[] =>
  Object.entries(flags).map(([flag, value]) => `${prefix}${flag}=${String(value)}`);

async function exists(path: string): Promise<boolean> {
  try {
    await access(path);
    return true;
  } catch (error) {
    if (isMissing(error)) return false;
    throw error;
  }
}
