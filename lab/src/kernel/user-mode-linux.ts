import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { LabError } from '../errors.js';
import { withApt } from '../programs/apt.js';
import { mustRun } from '../programs/runner.js';
import type { ProgramRunner } from '../types.js';

const BUILD_TIMEOUT_MS = 30 * 60_000;

/**
 * Debian's User-Mode Linux has nftables only for bridges. This script builds the modules for the other families from the
 * source of the same version. Its arguments are the kernel program and the directory of the modules.
 */
const BUILD_NFTABLES = `mkdir source && cd source
tar --extract --file ../usr/src/linux-source-*.tar.xz --strip-components 1 \\
  --exclude '*/drivers/*.[ch]' --exclude '*/sound/*.[ch]' --exclude '*/Documentation/*.rst' --exclude '*.dts*'
"$1" --showconfig >.config
scripts/config -e NF_TABLES_INET -e NF_TABLES_NETDEV -e NF_TABLES_IPV4 -e NF_TABLES_IPV6 -e NF_TABLES_ARP \\
  -m NFT_FIB_IPV4 -m NFT_FIB_IPV6 -m NFT_FIB_INET -m NFT_REJECT_INET \\
  -e DEBUG_INFO_NONE -d DEBUG_INFO_DWARF_TOOLCHAIN_DEFAULT
make --silent ARCH=um olddefconfig
make --silent ARCH=um --jobs 2 modules_prepare
for module in netfilter/nf_tables netfilter/nft_fib netfilter/nft_fib_inet netfilter/nft_reject_inet \\
  ipv4/netfilter/nft_fib_ipv4 ipv6/netfilter/nft_fib_ipv6; do
  make --silent ARCH=um --jobs 2 KBUILD_MODPOST_WARN=1 "M=net/$(dirname $module)" "$(basename $module).ko"
  cp "net/$module.ko" "$2/kernel/net/$module.ko"
done`;

/** A Linux kernel that runs as an ordinary program. Without KVM, it is several times faster than QEMU. */
export interface UserModeLinux {
  readonly program: string;
  /** The directory that becomes `/lib/modules` in the guest. */
  readonly modulesPath: string;
}

const locate = (folder: string): UserModeLinux => ({
  program: join(folder, 'usr/bin/linux.uml'),
  modulesPath: join(folder, 'usr/lib/uml/modules'),
});

/** Returns Debian's User-Mode Linux. The first call downloads it into `cacheDir`, and takes a few minutes. */
export async function fetchUserModeLinux(runner: ProgramRunner, cacheDir: string): Promise<UserModeLinux> {
  const target = join(cacheDir, 'user-mode-linux');
  if (existsSync(target)) return locate(target);
  const work = `${target}-download`;
  const [kernelFolder, sourceFolder] = [join(work, 'kernel'), join(work, 'source')];
  const [kernelPackage = ''] = await withApt(runner, work, (apt) => apt.download(['user-mode-linux']));
  await mkdir(kernelFolder);
  await mustRun(runner, ['dpkg-deb', '--extract', kernelPackage, kernelFolder]);

  const source = sourcePackageOf(await mustRun(runner, ['dpkg-deb', '--field', kernelPackage, 'Built-Using']));
  const [sourcePackage = ''] = await withApt(runner, sourceFolder, (apt) => apt.download([source]));
  await mustRun(runner, ['dpkg-deb', '--extract', sourcePackage, sourceFolder], { timeoutMs: BUILD_TIMEOUT_MS });
  const { program, modulesPath } = locate(kernelFolder);
  const [release = ''] = await readdir(modulesPath);
  await mustRun(runner, ['sh', '-ec', BUILD_NFTABLES, 'build', program, join(modulesPath, release)], {
    cwd: sourceFolder,
    timeoutMs: BUILD_TIMEOUT_MS,
  });
  await rename(kernelFolder, target);
  await rm(work, { recursive: true });
  return locate(target);
}

/** Converts a `Built-Using` field such as `linux (= 6.1.176-1)` to the package with that kernel's source. */
export function sourcePackageOf(builtUsing: string): string {
  const [, version, series] = /\blinux \(= ((\d+\.\d+)[^)]*)\)/.exec(builtUsing) ?? [];
  if (version === undefined || series === undefined) {
    throw new LabError('lab-kernel-unavailable', `user-mode-linux does not name its kernel source: ${builtUsing}`);
  }
  return `linux-source-${series}=${version}`;
}
