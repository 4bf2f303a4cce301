import { chmod } from 'node:fs/promises';
import { dirname } from 'node:path';
import { DomainError } from '#libs/errors';
import { EXPORT_ROOT, type NfsServerIdentity } from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';
import type { FilePort } from '../files/file-port.js';

const UNIT = 'nfs-server.service';
/** nfsdcld opens its client database at startup and keeps it open. The NFS server's unit starts it. */
const TRACKING_UNIT = 'nfsdcld.service';
/**
 * At boot, systemd would start the server before the stores are mounted, and clients would get errors about missing
 * files. This drop-in makes the server, and thus its clients, wait for the agent.
 */
const WAITING = `[Unit]\nConditionPathIsMountPoint=${EXPORT_ROOT}\n`;

/**
 * Clients reclaim locks only from a server with the same name, and the kernel uses the host name of the process that
 * starts the server.
 */
export const asHost = (name: string): string => `hostname ${name} && exec rpc.nfsd`;
/** The first line of the drop-in for unreplicated stores. `stop` removes a drop-in that has it, and keeps any other. */
const UNREPLICATED = '# The stores are not replicated.\n';
const dropInText = (name: string, isReplicated = true): string =>
  `${isReplicated ? '' : UNREPLICATED}${WAITING}[Service]\nExecStart=\nExecStart=/usr/bin/unshare --uts /bin/sh -c "${asHost(name)}"\n`;
/** For unreplicated stores, release 0.4 wrote a drop-in that has only the text `WAITING`. */
const isUnreplicated = (dropIn: string): boolean => dropIn.startsWith(UNREPLICATED) || dropIn === WAITING;

/**
 * Controls the NFS server through systemd. The drop-in of a replicated store stays on both nodes for as long as the
 * replica exists, because a `daemon-reload` would delay each failover.
 */
export class NfsUnit {
  /** Whether this object has stopped the server, and has not started it since. */
  private isStopped = false;

  constructor(
    private readonly runner: CommandRunner,
    private readonly files: FilePort,
    private readonly dropIn = `/etc/systemd/system/${UNIT}.d/directorate.conf`,
  ) {}

  async start(
    { name, isReplicated }: Omit<NfsServerIdentity, 'store'>,
    whileStopped?: () => Promise<void>,
  ): Promise<void> {
    await this.installDropIn(dropInText(name, isReplicated));
    // A standby runs no server that anybody could be restarting, so its failover saves this call.
    if (!this.isStopped) await this.stopAfterPendingStart();
    await this.systemctl('stop', UNIT, TRACKING_UNIT);
    await whileStopped?.();
    this.isStopped = false;
    await this.systemctl('restart', UNIT);
  }

  async stop(): Promise<void> {
    const text = await this.files.read(this.dropIn);
    await this.systemctl('stop', UNIT, TRACKING_UNIT);
    this.isStopped = true;
    if (text !== null && isUnreplicated(text)) await this.removeDropIn();
  }

  /** Also stops what Debian starts at boot or when the package is installed, so that a failover need not. */
  async prepareStandby(name: string): Promise<void> {
    if (this.isStopped && (await this.files.read(this.dropIn)) === dropInText(name)) return;
    await this.systemctl('stop', UNIT, TRACKING_UNIT);
    this.isStopped = true;
    await this.installDropIn(dropInText(name));
  }

  async forgetName(): Promise<void> {
    const text = await this.files.read(this.dropIn);
    if (text !== null && !isUnreplicated(text)) await this.removeDropIn();
  }

  /** A plain stop would cancel a restart that an admin or a package's upgrade has begun, and make their command fail. */
  private async stopAfterPendingStart(): Promise<void> {
    try {
      await this.systemctl('stop', '--job-mode=fail', UNIT);
    } catch (error) {
      if (!(error instanceof DomainError) || error.code !== 'command-failed') throw error;
      // This joins the pending job, and returns when that has ended.
      await this.systemctl('start', UNIT).catch(() => undefined);
    }
  }

  private async installDropIn(text: string): Promise<void> {
    const isNew = (await this.files.read(this.dropIn)) !== text;
    if (isNew) await this.files.write(this.dropIn, text);
    // systemd warns of unit files that not everybody can read.
    await chmod(dirname(this.dropIn), 0o755);
    await chmod(this.dropIn, 0o644);
    if (!isNew) return;
    try {
      await this.systemctl('daemon-reload');
    } catch (error) {
      // Otherwise the next attempt would assume that systemd has read the file.
      await this.files.remove(this.dropIn);
      throw error;
    }
  }

  private async removeDropIn(): Promise<void> {
    await this.files.remove(this.dropIn);
    await this.systemctl('daemon-reload');
  }

  private async systemctl(...args: string[]): Promise<void> {
    await this.runner.run({ program: 'systemctl', args, timeoutMs: 60_000 });
  }
}
