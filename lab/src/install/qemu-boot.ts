import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import { cpioArchive, type CpioEntry, DIRECTORY_MODE, FILE_MODE, PROGRAM_MODE } from '../kernel/cpio.js';
import { cachedGuestKernel, type GuestKernel, installGuestKernel } from '../kernel/guest-kernel.js';
import { moduleOrder } from '../kernel/module-order.js';
import { bareGuestArgv } from '../qemu/arguments.js';
import type { BootMethod } from './own-kernel.js';
import { INSTALL_STATE } from './wishes.js';

const host = new Runner(new LocalPrograms());
/**
 * The modules needed to boot. ext4 requests crc32c_generic when it mounts a file system, although no dependency list
 * says so.
 */
const MODULES = ['virtio_pci', 'virtio_blk', 'virtio_net', 'crc32c_generic', 'ext4'];
const FOLDERS = ['bin', 'dev', 'proc', 'sys', 'new', 'm'];

async function fetchKernel(): Promise<GuestKernel> {
  const place = join(INSTALL_STATE, '..', 'kernel');
  await mkdir(place, { recursive: true });
  return (await cachedGuestKernel(place)) ?? (await installGuestKernel(host, place));
}

/** Boots Debian's standard kernel in QEMU. */
export const QEMU: BootMethod = {
  async prepareRoot({ root }) {
    const kernel = await fetchKernel();
    await cp(kernel.modulesPath, join(root, 'usr/lib/modules', kernel.release), { recursive: true });
    // Disable udev's interface naming, so that the network card keeps the name eth0.
    await mustRun(host, ['ln', '-sf', '/dev/null', join(root, 'etc/udev/rules.d/80-net-setup-link.rules')]);
  },

  async renderCommand({ folder, address }, disk, tap) {
    const kernel = await fetchKernel();
    const initramfs = join(folder, 'initramfs');
    await writeFile(initramfs, await initramfsOf(kernel, address));
    return [
      ...bareGuestArgv({ accelerator: 'tcg', kernelImage: kernel.image, initramfs, memoryMb: 3072 }),
      '-serial',
      `file:${join(folder, 'serial.log')}`,
      '-drive',
      `file=${disk},if=virtio,format=raw,cache=unsafe`,
      '-netdev',
      `tap,id=net0,ifname=${tap},script=no,downscript=no`,
      '-device',
      'virtio-net-pci,netdev=net0,romfile=',
    ];
  },
};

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
