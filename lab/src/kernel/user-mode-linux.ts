import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LabError } from '../errors.js';
import { withAptSuite } from '../programs/apt.js';
import { mustRun } from '../programs/runner.js';
import type { ProgramRunner } from '../types.js';
import { USER_MODE_CONFIG } from './user-mode-config.js';

/**
 * Since Linux 6.16, User-Mode Linux can use seccomp instead of ptrace, and then starts programs about four times as
 * fast. Debian's own builds of it lack the nftables families that the product needs.
 */
const SUITE = 'trixie-backports';
const BUILD_TIMEOUT_MS = 60 * 60_000;

/** Builds the source package `$1` with the options in `options`, and installs the result into `kernel`. */
const BUILD = `dpkg-deb --extract "$1" package && mkdir source && cd source
tar --extract --file ../package/usr/src/linux-source-*.tar.xz --strip-components 1 \\
  --exclude '*/drivers/gpu/*.[ch]' --exclude '*/drivers/net/ethernet/*.[ch]' \\
  --exclude '*/drivers/net/wireless/*.[ch]' --exclude '*/sound/*.c' --exclude '*.dts*'
make --silent ARCH=um KCONFIG_ALLCONFIG=../options allnoconfig
make --silent ARCH=um --jobs "$(nproc)"
make --silent ARCH=um INSTALL_MOD_PATH=../kernel modules_install
cp linux ../kernel/linux`;

/** A Linux kernel that runs as an ordinary program. Without KVM, it is several times faster than QEMU. */
export interface UserModeLinux {
  readonly program: string;
  /** The directory that becomes `/lib/modules` in the guest. */
  readonly modulesPath: string;
}

/** Returns User-Mode Linux. The first call builds it from Debian's source into `cacheDir`, and takes several minutes. */
export async function fetchUserModeLinux(runner: ProgramRunner, cacheDir: string): Promise<UserModeLinux> {
  const configHash = createHash('sha256').update(USER_MODE_CONFIG).digest('hex').slice(0, 8);
  const target = join(cacheDir, `user-mode-linux-${configHash}`);
  if (!existsSync(target)) await buildKernel(runner, target);
  return { program: join(target, 'linux'), modulesPath: join(target, 'lib/modules') };
}

async function buildKernel(runner: ProgramRunner, target: string): Promise<void> {
  const work = `${target}-build`;
  const [sourcePackage = ''] = await withAptSuite(runner, work, SUITE, async (apt) =>
    apt.download([sourcePackageOf(await apt.show('linux-source'))]),
  );
  await writeFile(join(work, 'options'), USER_MODE_CONFIG);
  await mustRun(runner, ['sh', '-ec', BUILD, 'build', sourcePackage], { cwd: work, timeoutMs: BUILD_TIMEOUT_MS });
  await rename(join(work, 'kernel'), target);
  await rm(work, { recursive: true });
}

/** Finds the package with the newest kernel source in the description of the metapackage `linux-source`. */
export function sourcePackageOf(description: string): string {
  const [, name] = /^Depends: (linux-source-[\d.]+)/m.exec(description) ?? [];
  if (name === undefined) {
    throw new LabError('lab-kernel-unavailable', `linux-source does not name its kernel source: ${description}`);
  }
  return name;
}
