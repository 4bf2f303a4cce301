import { cp, mkdtemp, readFile, rm, symlink } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SCHEDULERS } from '#libs/domain';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import { withAptSuite } from '../programs/apt.js';
import { bareGuestArgv } from '../qemu/arguments.js';
import { kernelPackageName } from './package.js';
import { PRODUCT_OPTIONS } from './user-mode-config.js';

const host = new Runner(new LocalPrograms());
const SLOW = { timeoutMs: 600_000 };
/** What the product can use beyond the options with which the whole cluster is tested. */
const FURTHER_OPTIONS = [
  // Debian 12 has no kernel with `twos`. The manager refuses a scheduler that a director lacks.
  ...SCHEDULERS.filter((name) => name !== 'twos').map((name) => `IP_VS_${name.toUpperCase()}`),
  ...`IP_VS_PROTO_SCTP IP_VS_FTP IP_VS_PE_SIP IPV6_TUNNEL NET_IPGRE IPV6_GRE NET_FOU IPV6_FOU BONDING VLAN_8021Q TUN
    NFT_LOG NF_LOG_SYSLOG XFS_FS XFS_QUOTA`.split(/\s+/),
];
const PROGRAMS = [
  ...'ip modprobe ipvsadm nft mke2fs drbdmeta exportfs rpc.mountd rpc.nfsd'
    .split(' ')
    .map((name) => `/usr/sbin/${name}`),
  '/lib/drbd/drbdsetup-84',
];

/** Adds this host's programs to the unpacked kernel package, and packs both into an initramfs. */
async function writeInitramfs(root: string, release: string, file: string): Promise<void> {
  const copy = (from: string, to = from): Promise<void> => cp(from, join(root, to), { dereference: true });
  for (const program of PROGRAMS) await copy(program, `/usr/sbin/${basename(program)}`);
  const libraries = (await mustRun(host, ['ldd', ...PROGRAMS])).match(/\/\S+(?= \(0x)/g);
  for (const path of [...new Set(libraries), '/bin/busybox', '/etc/netconfig']) await copy(path);
  await copy(join(import.meta.dirname, 'cloud-kernel-init.sh'), 'init');
  if (!existsSync(join(root, 'lib/modules'))) await symlink('../usr/lib/modules', join(root, 'lib/modules'));
  await mustRun(host, ['depmod', '--basedir', root, release], SLOW);
  await mustRun(host, ['sh', '-c', 'find . | busybox cpio -o -H newc >"$0"', file], { cwd: root, ...SLOW });
}

describe.each(['bookworm', 'trixie'])("Debian's cloud kernel in %s", { timeout: 2 * SLOW.timeoutMs }, (suite) => {
  let directory: string;
  let root: string;
  let release: string;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'cloud-kernel-'));
    root = join(directory, 'root');
    await withAptSuite(host, directory, suite, async (apt) => {
      const name = kernelPackageName(await apt.show('linux-image-cloud-amd64')) ?? '';
      release = name.replace('linux-image-', '');
      await mustRun(host, ['dpkg-deb', '--extract', ...(await apt.download([name])), root], SLOW);
    });
  }, SLOW.timeoutMs);

  afterAll(() => rm(directory, { recursive: true, force: true }));

  it('has every option that the product uses', async () => {
    const config = await readFile(join(root, `boot/config-${release}`), 'utf8');
    const isMissing = (option: string): boolean => !config.includes(`\nCONFIG_${option}=`);
    expect([...PRODUCT_OPTIONS, ...FURTHER_OPTIONS].filter(isMissing)).toEqual([]);
  });

  it('boots, balances a request, replicates a disk, shares it by NFS, and creates the overlay devices', async () => {
    const [kernelImage, initramfs] = [join(root, `boot/vmlinuz-${release}`), join(directory, 'initramfs')];
    await writeInitramfs(root, release, initramfs);
    const qemu = bareGuestArgv({ accelerator: 'tcg', kernelImage, initramfs, memoryMb: 1024 });
    const log = join(directory, 'console.log');
    await mustRun(host, [...qemu, '-serial', `file:${log}`], SLOW);
    const output = await readFile(log, 'utf8');
    expect(output.match(/(?<=works: )\w+/g), output).toEqual(['ipvs', 'drbd', 'nfs', 'overlay']);
  });
});
