import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { createConnection, isIPv6 } from 'node:net';
import { posix } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { DomainError, messageOf } from '#libs/errors';
import {
  asWeName,
  EXPORT_ROOT,
  mountAt,
  NFS_PORT,
  nfsOptions,
  nfsSource,
  parseMounts,
  USE_ROOT,
  USING_PROGRAMS,
  type Mount,
  type MountStep,
} from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';
import { atOnce } from '../files/at-once.js';
import { missingPackagesOf } from '../command/installed.js';
import { hasSystemd } from '../systemd/system-state.js';
import { preventDirectoryDelegations } from './delegations.js';
import { NfsTransports } from './nfs-transports.js';
import { resetStalledConnections } from './stalled-connections.js';
import type { MountAnswer, MountPort, DiskSpace } from './storage-ports.js';
import { swapMountCommand } from './swap-mount.js';
import { errorOutputOf } from '../command/command-failed.js';

const MASKED_RPCBIND = '/etc/systemd/system/rpcbind.socket';
const REACH_MS = 2000;
const QUESTIONS_MS = 5000;
/** The timeout for mount(8). Mounting from a dead server hangs for a very long time, whatever the mount options say. */
const MOUNT_MS = 30_000;
const UNMOUNT_MS = 10_000;
/** How long to wait for a killed process. A process that is blocked in the kernel may survive SIGKILL. */
const GRACE_MS = 500;

export async function readMounts(): Promise<Mount[]> {
  const mounts = parseMounts(readFileSync('/proc/self/mountinfo', 'utf8'));
  const folders = [USE_ROOT, EXPORT_ROOT].map(async (folder) => {
    return [await atOnce(() => realpathSync.native(folder)).catch(() => folder), folder] as const;
  });
  return asWeName(mounts, new Map(await Promise.all(folders)));
}

/**
 * Unmounts normally if that succeeds soon, and lazily otherwise. After a lazy unmount, processes keep their open files.
 */
export async function unmount(runner: CommandRunner, target: string, isLazy = false): Promise<void> {
  const ways = isLazy ? [['-l', target]] : [[target], ['-l', target]];
  for (const args of ways) {
    const failure = await runner
      .run({ program: 'umount', args, timeoutMs: UNMOUNT_MS })
      .catch((error: unknown) => error);
    // A umount that was killed may still have succeeded.
    if (mountAt(await readMounts(), target) === undefined) return;
    if (args.length > 1 && failure instanceof Error) throw failure;
  }
}

/** Runs mount(8) and umount(8) as child processes with a time limit. */
export class LinuxMounts implements MountPort {
  /** Mount points whose check did not exit even when killed. No further check is started for them. */
  private readonly lost = new Set<string>();
  private readonly transports: NfsTransports;

  constructor(private readonly runner: CommandRunner) {
    this.transports = new NfsTransports(runner);
  }

  missingPackages(): Promise<readonly string[]> {
    return missingPackagesOf(USING_PROGRAMS);
  }

  list(): Promise<readonly Mount[]> {
    return readMounts();
  }

  async apply(step: MountStep): Promise<void> {
    switch (step.kind) {
      case 'bind':
        await this.prepare(step.target);
        await this.runner.run({ program: 'mount', args: ['--bind', step.from, step.target], timeoutMs: MOUNT_MS });
        return;
      case 'mount-nfs':
        await this.prepare(step.target);
        if (step.source.version === '3') await this.allowRpcbind();
        await this.mountFromAny(step.source, step.target);
        // The mount has loaded the module. A container cannot change its parameters, but can use the mount.
        await preventDirectoryDelegations().catch(() => undefined);
        return;
      case 'swap':
        await this.swap(step.from, step.target);
        return;
      case 'unmount':
        await this.unmount(step.target, step.isLazy);
        return;
    }
  }

  /** The locks of NFS 3 need rpcbind, which the setup masks. mount.nfs(8) starts it, and reports if it cannot. */
  private async allowRpcbind(): Promise<void> {
    if (!hasSystemd() || !existsSync(MASKED_RPCBIND)) return;
    await this.runner.run({ program: 'systemctl', args: ['unmask', 'rpcbind.socket', 'rpcbind.service'] });
  }

  async probe(targets: readonly string[], limitMs: number): Promise<ReadonlyMap<string, MountAnswer>> {
    if (targets.length === 0) return new Map();
    // Check all mounts with one process, as long as they all work.
    const free = targets.filter((target) => !this.lost.has(target));
    if (free.length === targets.length) {
      const together = await this.statMounts(free, limitMs);
      if (together.every(({ kind }) => kind === 'working')) return byTarget(targets, together);
    }
    const answers = targets.map(async (target): Promise<MountAnswer[]> =>
      this.lost.has(target) ? [HUNG] : this.statMounts([target], limitMs),
    );
    return byTarget(targets, (await Promise.all(answers)).flat());
  }

  reaches(server: string): Promise<boolean> {
    return new Promise((resolve) => {
      const socket = createConnection({ host: server, port: NFS_PORT, timeout: REACH_MS });
      const end = (isReached: boolean): void => {
        socket.destroy();
        resolve(isReached);
      };
      socket.once('connect', () => end(true));
      socket.once('timeout', () => end(false));
      socket.once('error', () => end(false));
    });
  }

  resetStalledConnections(server: string): Promise<boolean> {
    return resetStalledConnections(this.runner, `${isIPv6(server) ? `[${server}]` : server}:${NFS_PORT}`);
  }

  redirect(from: string, to: string): Promise<void> {
    return this.transports.redirect(from, to);
  }

  async fsidAt(server: string, path: string): Promise<string | null> {
    const { examine } = await import('#libs/node-nfs');
    const findings = await examine(server, posix.normalize(path), { deadlineMs: QUESTIONS_MS });
    return findings.find((finding) => finding.code === 'fsid')?.value ?? null;
  }

  /**
   * Creates the mount point. Its parent is on the local disk, but the mount point itself may be a hung mount and must
   * then not be touched.
   */
  private async prepare(target: string): Promise<void> {
    await mkdir(USE_ROOT, { recursive: true, mode: 0o755 });
    const isMounted = (await readMounts()).some((mount) => mount.target === target);
    if (!isMounted) await mkdir(target, { recursive: true, mode: 0o755 });
  }

  private async mountFromAny(
    { servers, path, version }: Extract<MountStep, { kind: 'mount-nfs' }>['source'],
    target: string,
  ): Promise<void> {
    const failures: string[] = [];
    for (const server of servers) {
      if (!(await this.reaches(server))) {
        failures.push(`${server} does not answer on port ${NFS_PORT}`);
        continue;
      }
      const type = version === '3' ? 'nfs' : 'nfs4';
      const args = ['-t', type, '-o', nfsOptions(version), nfsSource(server, path), target];
      try {
        await this.runner.run({ program: 'mount', args, timeoutMs: MOUNT_MS });
        return;
      } catch (error) {
        failures.push(messageOf(error));
      }
    }
    throw new DomainError('command-failed', `${failures.join('; ')}.`);
  }

  private async swap(from: string, target: string): Promise<void> {
    await this.runner.run(swapMountCommand(from, target)).catch((cause: unknown) => {
      // A timeout comes after the swap, while the kernel waits for the old server.
      if (cause instanceof DomainError && cause.code === 'command-timeout') return;
      const message = `The mount at ${target} could not be replaced: ${errorOutputOf(cause)}.`;
      throw new DomainError('command-failed', message, { cause });
    });
    this.lost.delete(target);
  }

  private async unmount(target: string, isLazy: boolean): Promise<void> {
    await unmount(this.runner, target, isLazy);
    this.lost.delete(target);
  }

  /** stat(2) answers from the kernel's cache; only statfs(2) asks the server. */
  private async statMounts(targets: readonly string[], limitMs: number): Promise<MountAnswer[]> {
    const args = ['-f', '-c', '%S %b %a', ...targets];
    const child = this.runner.run({ program: 'stat', args, timeoutMs: limitMs }).then(
      ({ stdout }) =>
        stdout
          .trim()
          .split('\n')
          .map((line): MountAnswer => ({ kind: 'working', room: parseDiskSpace(line) })),
      (error: unknown): MountAnswer[] =>
        error instanceof DomainError && error.code === 'command-timeout'
          ? [HUNG]
          : [{ kind: 'stale', words: errorOutputOf(error).replace(/^stat: /, '') }],
    );
    const patience = new AbortController();
    const late = wait(limitMs + GRACE_MS, null, { signal: patience.signal }).catch(() => null);
    const answer = await Promise.race([child, late]);
    patience.abort();
    if (answer !== null) return answer;
    for (const target of targets) this.lost.add(target);
    void child.then(() => {
      for (const target of targets) this.lost.delete(target);
    });
    return [HUNG];
  }
}

const HUNG: MountAnswer = { kind: 'hung' };

const byTarget = (targets: readonly string[], answers: readonly MountAnswer[]): Map<string, MountAnswer> =>
  new Map(targets.map((target, index) => [target, answers[index] ?? HUNG]));

/** Parses the block size, the total blocks, and the blocks available to unprivileged users. */
function parseDiskSpace(line: string): DiskSpace {
  const [block = 0, total = 0, free = 0] = line.split(' ').map(Number);
  return { totalBytes: block * total, freeBytes: block * free };
}
