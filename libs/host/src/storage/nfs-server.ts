import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { release } from 'node:os';
import { clientRecordsOf, type NfsServerIdentity, type ObservedStoreServer } from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';
import type { FilePort } from '../files/file-port.js';
import type { ModulePort } from '../network/network-port.js';
import { hasSystemd, isSystemStopping } from '../systemd/system-state.js';
import { preventWriteDelegations } from './delegations.js';
import { readMounts } from './linux-mounts.js';
import { moveClientRecords } from './linux-nfs-clients.js';
import { asHost, NfsUnit } from './nfs-unit.js';

const CONTROL = '/proc/fs/nfsd';
/** The path that Debian's nfs.conf uses. */
const PIPES = '/run/rpc_pipefs';
/** Where nfsdcld lists the clients of unreplicated stores. */
const NODE_RECORDS = '/var/lib/nfs/nfsdcld';
const DAEMONS = ['rpc.mountd', 'nfsdcld'] as const;
type Daemon = (typeof DAEMONS)[number];
const TIMEOUT_MS = 60_000;

const hasThreads = async (): Promise<boolean> =>
  Number.parseInt(await readFile(`${CONTROL}/threads`, 'utf8').catch(() => ''), 10) > 0;

/** Runs the kernel's NFS server and its two daemons, through systemd if that is running and directly otherwise. */
export class NfsServer {
  /** The daemons that have run since the last start. Their pids are cached, because scanning all processes is slow. */
  private readonly pids = new Map<Daemon, number>();
  private readonly unit: NfsUnit;

  constructor(
    private readonly runner: CommandRunner,
    private readonly modules: ModulePort,
    files: FilePort,
  ) {
    this.unit = new NfsUnit(runner, files);
  }

  async observe(): Promise<Pick<ObservedStoreServer, 'isServing' | 'hasLostDaemon'>> {
    const isServing = await hasThreads();
    return { isServing, hasLostDaemon: isServing && this.hasLostDaemon() };
  }

  /** Starts or restarts the server, which reads its settings only at startup. Clients wait in the meantime. */
  async start(identity: NfsServerIdentity): Promise<void> {
    const { name, store, isReplicated } = identity;
    await preventWriteDelegations(release());
    // Only the clients in nfsdcld's database may reclaim their locks. That database is on the store if the store is
    // replicated, and otherwise on the node, so it moves when a replica is added or removed. If the move fails, the
    // clients lose their locks, which is better than a server that does not start.
    const fetchRecords = (): Promise<void> =>
      (isReplicated
        ? moveClientRecords(NODE_RECORDS, clientRecordsOf(store), { replaces: false })
        : moveClientRecords(clientRecordsOf(store), NODE_RECORDS, { replaces: true })
      ).catch(() => undefined);
    await (hasSystemd() ? this.unit.start(identity, fetchRecords) : this.startByHand(name, fetchRecords));
    this.pids.clear();
  }

  async stop(): Promise<void> {
    // During a shutdown, systemd stops the unit only after the agent has handed the store over, so each would wait for
    // the other.
    const usesUnit = hasSystemd() && !(await isSystemStopping(this.runner).catch(() => false));
    await (usesUnit ? this.unit.stop() : this.endByHand());
    await this.run('exportfs', '-f').catch(() => undefined);
  }

  async prepareStandby(name: string): Promise<void> {
    if (hasSystemd()) await this.unit.prepareStandby(name);
  }

  async forgetName(): Promise<void> {
    if (hasSystemd()) await this.unit.forgetName();
  }

  private hasLostDaemon(): boolean {
    const isFirstCheck = this.pids.size === 0;
    if (!this.isRunning('rpc.mountd')) return true;
    // nfsdcld records which clients may reclaim their locks after a failover. It counts as lost only if it was seen
    // running, because an admin may have disabled it, and the agent would then restart the server forever.
    if (isFirstCheck) this.isRunning('nfsdcld');
    return this.pids.has('nfsdcld') && !this.isRunning('nfsdcld');
  }

  private isRunning(daemon: Daemon): boolean {
    const knownPid = this.pids.get(daemon);
    if (knownPid !== undefined && isDaemon(String(knownPid), [daemon])) return true;
    const [pid] = findDaemons([daemon]);
    if (pid !== undefined) this.pids.set(daemon, pid);
    return pid !== undefined;
  }

  private async startByHand(name: string, whileStopped: () => Promise<void>): Promise<void> {
    await this.endByHand();
    await whileStopped();
    await this.modules.load('nfsd');
    const mounts = await readMounts();
    const isMounted = (target: string): boolean => mounts.some((mount) => mount.target === target);
    if (!isMounted(CONTROL)) await this.run('mount', '-t', 'nfsd', 'nfsd', CONTROL);
    await mkdir(PIPES, { recursive: true });
    if (!isMounted(PIPES)) await this.run('mount', '-t', 'rpc_pipefs', 'rpc_pipefs', PIPES);
    await this.run('exportfs', '-ra');
    // Without nfsdcld, the server does not know its previous clients, and waits out the whole grace period at every
    // start.
    await this.run('nfsdcld');
    await this.run('rpc.mountd', '-N', '2', '-N', '3');
    await this.run('unshare', '--uts', 'sh', '-c', asHost(name));
  }

  private async endByHand(): Promise<void> {
    if (await hasThreads()) await this.run('rpc.nfsd', '0');
    for (const pid of findDaemons(DAEMONS)) {
      try {
        process.kill(pid, 'SIGTERM');
      } catch {
        // The process has already exited.
      }
    }
  }

  private async run(program: string, ...args: string[]): Promise<void> {
    await this.runner.run({ program, args, timeoutMs: TIMEOUT_MS });
  }
}

/** Finds the processes with these names in this network namespace. A failover waits for this, so it reads synchronously. */
function findDaemons(names: readonly string[]): number[] {
  return readdirSync('/proc').flatMap((pid) => (/^\d+$/.test(pid) && isDaemon(pid, names) ? [Number(pid)] : []));
}

/** Other nodes may share this kernel, but they have their own network namespace. */
function isDaemon(pid: string, names: readonly string[]): boolean {
  try {
    const networkOf = (process: string): string => readlinkSync(`/proc/${process}/ns/net`);
    return names.includes(readFileSync(`/proc/${pid}/comm`, 'utf8').trim()) && networkOf(pid) === networkOf('self');
  } catch {
    // The process has exited.
    return false;
  }
}
