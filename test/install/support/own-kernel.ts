import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { type LabProcess, LocalPrograms, mustRun, Runner } from '../../../lab/src/index.js';
import { cpioArchive, type CpioEntry, DIRECTORY_MODE, FILE_MODE, PROGRAM_MODE } from '../../../lab/src/kernel/cpio.js';
import { cachedGuestKernel, type GuestKernel, installGuestKernel } from '../../../lab/src/kernel/guest-kernel.js';
import { moduleOrder } from '../../../lab/src/kernel/module-order.js';
import { commandLine, quoted } from '../../../lab/src/programs/shell.js';
import { bareGuestArgv } from '../../../lab/src/qemu/arguments.js';
import { INSTALL_STATE } from './wishes.js';

const host = new Runner(new LocalPrograms());
/**
 * The modules needed to boot. ext4 requests crc32c_generic when it mounts a file system, although no dependency list
 * says so.
 */
const MODULES = ['virtio_pci', 'virtio_blk', 'virtio_net', 'crc32c_generic', 'ext4'];
const FOLDERS = ['bin', 'dev', 'proc', 'sys', 'new', 'm'];
const DISK = '8G';
const MINUTE_MS = 60_000;

/** A container that is converted to a virtual machine with Debian's kernel, which has IPVS. */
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

export class OwnKernel {
  private constructor(
    private readonly machine: Emulated,
    private readonly argv: readonly string[],
  ) {}

  /**
   * Creates a disk image with the container's files, the kernel's modules and an SSH key. The container must be
   * stopped.
   */
  static async install(machine: Emulated): Promise<OwnKernel> {
    const { name, root, folder, segment } = machine;
    const place = join(INSTALL_STATE, '..', 'kernel');
    await mkdir(place, { recursive: true });
    const kernel = (await cachedGuestKernel(place)) ?? (await installGuestKernel(host, place));
    await cp(kernel.modulesPath, join(root, 'usr/lib/modules', kernel.release), { recursive: true });
    await mustRun(host, ['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', join(folder, 'key')]);
    await mkdir(join(root, 'root/.ssh'), { recursive: true, mode: 0o700 });
    await cp(join(folder, 'key.pub'), join(root, 'root/.ssh/authorized_keys'));
    // Disable udev's interface naming, so that the network card keeps the name eth0.
    await mustRun(host, ['ln', '-sf', '/dev/null', join(root, 'etc/udev/rules.d/80-net-setup-link.rules')]);
    const disk = join(folder, 'disk.img');
    await mustRun(host, ['truncate', `--size=${DISK}`, disk]);
    await mustRun(host, ['mkfs.ext4', '-q', '-d', root, disk], { timeoutMs: 10 * MINUTE_MS });
    const initramfs = join(folder, 'initramfs');
    await writeFile(initramfs, await initramfsOf(kernel, machine.address));

    const tap = `tap-${name}`;
    await mustRun(host, ['ip', '-n', segment, 'link', 'delete', name]);
    await mustRun(host, ['ip', '-n', segment, 'tuntap', 'add', tap, 'mode', 'tap']);
    await mustRun(host, ['ip', '-n', segment, 'link', 'set', tap, 'master', 'br0', 'up']);
    const hardware = { accelerator: 'tcg', kernelImage: kernel.image, initramfs, memoryMb: 3072 } as const;
    return new OwnKernel(machine, [
      'ip',
      'netns',
      'exec',
      segment,
      ...bareGuestArgv(hardware),
      '-serial',
      `file:${join(folder, 'serial.log')}`,
      '-drive',
      `file=${disk},if=virtio,format=raw,cache=unsafe`,
      '-netdev',
      `tap,id=net0,ifname=${tap},script=no,downscript=no`,
      '-device',
      'virtio-net-pci,netdev=net0,romfile=',
    ]);
  }

  boot(): Promise<LabProcess> {
    return host.spawn(this.argv, { logFile: join(this.machine.folder, 'console.log') });
  }

  /** Runs programs in the virtual machine through SSH. */
  get inside(): Runner {
    return new Runner(new LocalPrograms(), (argv) => [...this.ssh, commandLine(argv)]);
  }

  async receive(file: string): Promise<void> {
    const line = `cat >${quoted(`/root/${basename(file)}`)}`;
    await mustRun(host, ['sh', '-c', 'file=$0; exec "$@" <"$file"', file, ...this.ssh, line], { timeoutMs: MINUTE_MS });
  }

  private get ssh(): string[] {
    const { segment, folder, address } = this.machine;
    const options = ['StrictHostKeyChecking=no', 'UserKnownHostsFile=/dev/null', 'LogLevel=ERROR', 'ConnectTimeout=20'];
    const key = ['-i', join(folder, 'key'), ...options.flatMap((option) => ['-o', option])];
    return ['ip', 'netns', 'exec', segment, 'ssh', ...key, `root@${address}`];
  }
}

async function initramfsOf({ release, modulesPath }: GuestKernel, address: string): Promise<Buffer> {
  const list = (name: string): Promise<string> => readFile(join(modulesPath, name), 'utf8');
  const files = moduleOrder(await list('modules.dep'), await list('modules.builtin'), MODULES);
  const modules = await Promise.all(
    files.map(async (file): Promise<CpioEntry> => {
      return { path: `m/${basename(file)}`, mode: FILE_MODE, content: await readFile(join(modulesPath, file)) };
    }),
  );
  const init = `#!/bin/busybox sh
B=/bin/busybox
$B mount -t devtmpfs devtmpfs /dev
$B mount -t proc proc /proc
$B mount -t sysfs sysfs /sys
echo "Linux ${release}" >/dev/console
${files.map((file) => `$B insmod /m/${basename(file)}`).join('\n')}
$B mount -t ext4 /dev/vda /new
$B ip address add ${address}/24 dev eth0
$B ip link set eth0 up
for dir in dev proc sys; do $B mount --move /$dir /new/$dir; done
exec $B switch_root /new /sbin/init
`;
  return cpioArchive([
    ...FOLDERS.map((path) => ({ path, mode: DIRECTORY_MODE })),
    { path: 'bin/busybox', mode: PROGRAM_MODE, content: await readFile('/bin/busybox') },
    { path: 'init', mode: PROGRAM_MODE, content: Buffer.from(init) },
    ...modules,
  ]);
}
