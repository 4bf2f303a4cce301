import { appendFile, cp, mkdir, readdir, writeFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import { fetchUserModeLinux, type UserModeLinux } from '../kernel/user-mode-linux.js';
import type { BootMethod } from './own-kernel.js';
import { INSTALL_STATE } from './wishes.js';

const host = new Runner(new LocalPrograms());
const MEMORY = '3072M';
/** Units that only cost time in a machine without hardware, a screen or a route to Debian. */
const MASKED_UNITS = [
  'getty@tty1.service',
  'getty-static.service',
  'systemd-udev-trigger.service',
  'ifupdown-pre.service',
  'apt-daily.timer',
  'apt-daily-upgrade.timer',
  'e2scrub_reap.service',
  'e2scrub_all.timer',
];

let fetched: Promise<UserModeLinux> | undefined;
const fetchKernel = (): Promise<UserModeLinux> => (fetched ??= fetchUserModeLinux(host, join(INSTALL_STATE, '..')));

/** Boots User-Mode Linux, which is fast enough for a manager but has only one CPU. */
export const USER_MODE_LINUX: BootMethod = {
  async prepareRoot({ root, address }) {
    const { modulesPath } = await fetchKernel();
    await cp(modulesPath, join(root, 'usr/lib/modules'), { recursive: true, verbatimSymlinks: true });
    for (const release of await readdir(modulesPath)) await mustRun(host, ['depmod', '--basedir', root, release]);
    await writeFile(join(root, 'etc/fstab'), '/dev/ubda / ext4 defaults 0 1\n');
    await writeFile(join(root, 'etc/resolv.conf'), '');
    await appendFile(
      join(root, 'etc/network/interfaces'),
      `auto vec0\niface vec0 inet static\n  address ${address}/24\n`,
    );
    for (const unit of MASKED_UNITS) {
      await mustRun(host, ['ln', '-sf', '/dev/null', join(root, 'etc/systemd/system', unit)]);
    }
    // Every wakeup is expensive here, and etcd has hundreds each second unless its timers may be merged.
    await mkdir(join(root, 'etc/systemd/system.conf.d'), { recursive: true });
    await writeFile(join(root, 'etc/systemd/system.conf.d/slack.conf'), '[Manager]\nTimerSlackNSec=4ms\n');
  },

  async renderCommand({ name, address, folder }, disk, tap) {
    const { program } = await fetchKernel();
    const number = Number(address.split('.').at(-1));
    const mac = `02:00:00:00:00:${number.toString(16).padStart(2, '0')}`;
    return [
      // The machine's memory is a file in TMPDIR.
      'env',
      'TMPDIR=/run',
      // Each system call switches between two processes of the host, which is cheaper if they share a CPU.
      'taskset',
      '--cpu-list',
      String(number % availableParallelism()),
      program,
      'seccomp=on',
      // User-Mode Linux 7.3 corrupts its memory when a process with an io_uring forks, as Node.js does.
      'sysctl.kernel.io_uring_disabled=2',
      // As in Debian's kernels. fsck and resize2fs need it.
      'bdev_allow_write_mounted=1',
      `mem=${MEMORY}`,
      `uml_dir=${folder}`,
      `umid=${name}`,
      `ubd0=${disk}`,
      'root=/dev/ubda',
      `vec0:transport=tap,ifname=${tap},depth=128,gro=1,mac=${mac}`,
      'con=null',
      'con0=null,fd:1',
      'ssl=null',
    ];
  },
};
