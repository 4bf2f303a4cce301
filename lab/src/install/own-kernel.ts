import { cp, mkdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import { commandLine, quoted } from '../programs/shell.js';

const host = new Runner(new LocalPrograms());
const DISK = '8G';
const MINUTE_MS = 60_000;

/** A container that is converted to a virtual machine with a kernel from Debian, which has IPVS, NFS and DRBD. */
export interface Emulated {
  readonly name: string;
  readonly address: string;
  /** The directory with the container's root file system. */
  readonly root: string;
  /** The directory for the virtual machine's disk image and SSH key. */
  readonly folder: string;
  /** The network namespace of the segment, from which the machine is reached. */
  readonly segment: string;
}

/** A way to run a virtual machine. */
export interface BootMethod {
  /** Adds the kernel's modules and settings to the container's files. */
  prepareRoot(machine: Emulated): Promise<void>;
  /** Returns the command that runs the machine with this disk image and tap device. */
  renderCommand(machine: Emulated, disk: string, tap: string): Promise<readonly string[]>;
}

export const diskOf = ({ folder }: Emulated): string => join(folder, 'disk.img');

export class OwnKernel {
  private constructor(
    private readonly machine: Emulated,
    readonly tap: string,
    /** The command that runs the machine until it is off. */
    readonly argv: readonly string[],
  ) {}

  /**
   * Creates a disk image with the container's files, the kernel's modules and an SSH key. The container must be
   * stopped.
   */
  static async writeImage(machine: Emulated, method: BootMethod): Promise<void> {
    const { root, folder } = machine;
    await method.prepareRoot(machine);
    await mustRun(host, ['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', join(folder, 'key')]);
    await mkdir(join(root, 'root/.ssh'), { recursive: true, mode: 0o700 });
    await cp(join(folder, 'key.pub'), join(root, 'root/.ssh/authorized_keys'));
    await mustRun(host, ['truncate', `--size=${DISK}`, diskOf(machine)]);
    await mustRun(host, ['mkfs.ext4', '-q', '-d', root, diskOf(machine)], { timeoutMs: 10 * MINUTE_MS });
  }

  /** Creates the machine's port at the switch. */
  static async plugIn(machine: Emulated, method: BootMethod): Promise<OwnKernel> {
    const { name, segment } = machine;
    const tap = `tap-${name}`;
    await mustRun(host, ['ip', '-n', segment, 'tuntap', 'add', tap, 'mode', 'tap']);
    await mustRun(host, ['ip', '-n', segment, 'link', 'set', tap, 'master', 'br0', 'up']);
    const command = await method.renderCommand(machine, diskOf(machine), tap);
    return new OwnKernel(machine, tap, ['ip', 'netns', 'exec', segment, ...command]);
  }

  /** Runs programs in the virtual machine through SSH. */
  get inside(): Runner {
    return new Runner(new LocalPrograms(), (argv) => [...this.ssh(), commandLine(argv)]);
  }

  async receive(file: string): Promise<void> {
    const line = `cat >${quoted(`/root/${basename(file)}`)}`;
    await mustRun(host, ['sh', '-c', 'file=$0; exec "$@" <"$file"', file, ...this.ssh(), line], {
      timeoutMs: 5 * MINUTE_MS,
    });
  }

  /** Ends the shared SSH connection, which does not notice that the machine has lost power. */
  async disconnect(): Promise<void> {
    await host.exec(this.ssh('-O', 'exit'));
  }

  private ssh(...flags: string[]): string[] {
    const { segment, folder, address, name } = this.machine;
    const options = [
      'StrictHostKeyChecking=no',
      'UserKnownHostsFile=/dev/null',
      'LogLevel=ERROR',
      'ConnectTimeout=20',
      // All commands share one connection, because a login takes seconds on an emulated machine.
      'ControlMaster=auto',
      `ControlPath=/run/ssh-${name}`,
      'ControlPersist=yes',
    ];
    const key = ['-i', join(folder, 'key'), ...options.flatMap((option) => ['-o', option])];
    return ['ip', 'netns', 'exec', segment, 'ssh', ...key, ...flags, `root@${address}`];
  }
}
