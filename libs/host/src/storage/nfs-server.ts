import { existsSync, readlinkSync } from 'node:fs';
import { mkdir, readdir, readFile } from 'node:fs/promises';
import { EXPORT_ROOT } from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';
import type { FilePort } from '../files/file-port.js';
import type { ModulePort } from '../network/network-port.js';
import { readMounts } from './linux-mounts.js';

const CONTROL = '/proc/fs/nfsd';
const UNIT = 'nfs-server.service';
/** It reads where its list of clients is when it starts, and keeps that open. The server's unit starts it. */
const TRACKING_UNIT = 'nfsdcld.service';
/**
 * At a boot systemd would start the server before the stores are mounted, and clients would be told that their files are gone. Now it waits for
 * the agent, and they wait, too.
 */
const WAITING_FILE = `/etc/systemd/system/${UNIT}.d/directorate.conf`;
const WAITING = `[Unit]\nConditionPathIsMountPoint=${EXPORT_ROOT}\n`;
/** As Debian's nfs.conf names it. */
const PIPES = '/run/rpc_pipefs';
const DAEMONS = ['rpc.mountd', 'nfsdcld'] as const;
const TIMEOUT_MS = 60_000;

/** Clients reclaim locks only from a server of the same name, and the kernel takes the host name of whoever starts it. */
const asHost = (name: string): string => `hostname ${name} && exec rpc.nfsd`;
const unitText = (name: string | undefined): string =>
  name === undefined
    ? WAITING
    : `${WAITING}[Service]\nExecStart=\nExecStart=/usr/bin/unshare --uts /bin/sh -c "${asHost(name)}"\n`;

const hasSystemd = (): boolean => existsSync('/run/systemd/system');
const textOf = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');

/** The kernel's NFS server with its two daemons: by systemd where it runs, else by hand. */
export class NfsServer {
  /** Was found running last: to look at all processes of a machine takes its time. */
  private mountDaemon: number | null = null;

  constructor(
    private readonly runner: CommandRunner,
    private readonly modules: ModulePort,
    private readonly files: FilePort,
  ) {}

  async isServing(): Promise<boolean> {
    const threads = Number.parseInt(await textOf(`${CONTROL}/threads`), 10);
    if (!(threads > 0)) return false;
    const isKnown = this.mountDaemon !== null && (await isDaemon(String(this.mountDaemon), ['rpc.mountd']));
    if (!isKnown) this.mountDaemon = (await findDaemons(['rpc.mountd']))[0] ?? null;
    return this.mountDaemon !== null;
  }

  /** Starts it, or anew: settings count from the start only. Clients wait meanwhile. */
  async start(name?: string): Promise<void> {
    if (hasSystemd()) {
      if ((await this.files.read(WAITING_FILE)) !== unitText(name)) {
        await this.files.write(WAITING_FILE, unitText(name));
        await this.run('systemctl', 'daemon-reload');
      }
      if (name !== undefined) await this.run('systemctl', 'stop', UNIT, TRACKING_UNIT);
      await this.run('systemctl', 'restart', UNIT);
      return;
    }
    await this.endByHand();
    await this.modules.load('nfsd');
    const mounts = await readMounts();
    const isMounted = (target: string): boolean => mounts.some((mount) => mount.target === target);
    if (!isMounted(CONTROL)) await this.run('mount', '-t', 'nfsd', 'nfsd', CONTROL);
    await mkdir(PIPES, { recursive: true });
    if (!isMounted(PIPES)) await this.run('mount', '-t', 'rpc_pipefs', 'rpc_pipefs', PIPES);
    await this.run('exportfs', '-ra');
    // Without it each start waits out the whole grace period for clients that nobody remembers.
    await this.run('nfsdcld');
    await this.run('rpc.mountd', '-N', '2', '-N', '3');
    await (name === undefined ? this.run('rpc.nfsd') : this.run('unshare', '--uts', 'sh', '-c', asHost(name)));
  }

  async stop(): Promise<void> {
    if (hasSystemd()) {
      const wasNamed = (await this.files.read(WAITING_FILE)) !== WAITING;
      await this.run('systemctl', 'stop', UNIT, ...(wasNamed ? [TRACKING_UNIT] : []));
      await this.files.remove(WAITING_FILE);
      await this.run('systemctl', 'daemon-reload');
    } else {
      await this.endByHand();
    }
    await this.run('exportfs', '-f').catch(() => undefined);
  }

  private async endByHand(): Promise<void> {
    if (Number.parseInt(await textOf(`${CONTROL}/threads`), 10) > 0) await this.run('rpc.nfsd', '0');
    for (const pid of await findDaemons(DAEMONS)) {
      try {
        process.kill(pid, 'SIGTERM');
      } catch {
        // It has ended meanwhile.
      }
    }
  }

  private async run(program: string, ...args: string[]): Promise<void> {
    await this.runner.run({ program, args, timeoutMs: TIMEOUT_MS });
  }
}

/** Processes of these names in our own network. */
async function findDaemons(names: readonly string[]): Promise<number[]> {
  const pids = (await readdir('/proc')).filter((entry) => /^\d+$/.test(entry));
  const found = await Promise.all(pids.map(async (pid) => ((await isDaemon(pid, names)) ? [Number(pid)] : [])));
  return found.flat();
}

/** Other machines may live on the same kernel: those have another network. */
async function isDaemon(pid: string, names: readonly string[]): Promise<boolean> {
  const name = (await textOf(`/proc/${pid}/comm`)).trim();
  return names.includes(name) && networkOf(pid) === networkOf('self');
}

function networkOf(pid: string): string | null {
  try {
    return readlinkSync(`/proc/${pid}/ns/net`);
  } catch {
    return null;
  }
}
