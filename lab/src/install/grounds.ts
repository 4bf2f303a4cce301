import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { USUAL_PHP_EXTENSIONS } from '#libs/contracts';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import { BUILD_ENVIRONMENT } from './build-environment.js';
import { findNspawn, inRoot, provideRoot, type Say } from './debian-root.js';
import type { Base } from './machine.js';
import { INSTALL_STATE, PROJECT, type Wishes } from './wishes.js';

const host = new Runner(new LocalPrograms());
const MINUTE_MS = 60_000;

export const PHP_PACKAGES = ['fpm', ...Object.values(USUAL_PHP_EXTENSIONS)].map((name) => `php-${name}`);
/** Run this while the machine is a container. PHP's packages take many minutes to install in User-Mode Linux. */
export const INSTALL_PHP = `apt install --no-install-recommends ${PHP_PACKAGES.join(' ')}`;

/** Other packages that the manuals ask an admin to use. */
const BESIDE = [
  'curl',
  'openssl',
  'openssh-server',
  'ufw',
  'ldirectord',
  'redis-server',
  'etcd-server',
  'fence-agents',
  'needrestart',
  'nfs-kernel-server',
  'quota',
  ...PHP_PACKAGES,
  'systemd-resolved',
  'mariadb-server',
  'socat',
  'apache2-bin',
  'proftpd-core',
  'proftpd-mod-crypto',
  'msmtp',
  'restic',
  'drbd-utils',
  'keepalived',
  'wireguard-tools',
  'wireguard-go',
  'ethtool',
  'mariadb-backup',
  'nginx-light',
  'bubblewrap',
  'libarchive-tools',
  'knot',
  'postfix',
  'dovecot-imapd',
  'dovecot-pop3d',
  'dovecot-lmtpd',
  'dovecot-sieve',
  'rspamd',
  'adminer',
  'roundcube-core',
  'roundcube-plugins',
  'netplan.io',
  'network-manager',
];

/** The prerequisites of each run: Debian, the program that boots it, and our packages with their dependencies. */
export interface Grounds {
  readonly base: Base;
  readonly packages: readonly string[];
}

export async function prepare(
  { suite, packages: ready }: Pick<Wishes, 'suite' | 'packages'>,
  say: Say,
  further: readonly string[] = [],
): Promise<Grounds> {
  const root = await provideRoot(suite, say);
  const nspawn = await findNspawn();
  const packages = ready ?? (await buildPackages(say));
  const names = (await readdir(packages)).filter((name) => name.endsWith('.deb'));
  await download({ root, nspawn, packages, names, further }, say);
  const work = join(INSTALL_STATE, 'machines');
  await rm(work, { recursive: true, force: true });
  return { base: { root, nspawn, work }, packages: names.map((name) => join(packages, name)) };
}

async function buildPackages(say: Say): Promise<string> {
  say('Build the packages');
  const out = join(INSTALL_STATE, 'packages');
  await rm(out, { recursive: true, force: true });
  const argv = [process.execPath, 'scripts/package.mjs', '--out', out];
  await mustRun(host, argv, { cwd: PROJECT, env: BUILD_ENVIRONMENT, timeoutMs: 10 * MINUTE_MS });
  return out;
}

interface Download {
  readonly root: string;
  readonly nspawn: readonly string[];
  readonly packages: string;
  readonly names: readonly string[];
  /** Debian packages that only this run needs. */
  readonly further: readonly string[];
}

/** Downloads the packages' dependencies in advance, because the test machines have no route to Debian. */
async function download({ root, nspawn, packages, names, further }: Download, say: Say): Promise<void> {
  const apt = [...inRoot(nspawn, root), `--bind-ro=${packages}:/mnt`, 'apt-get'];
  const install = [
    ...apt,
    'install',
    '--yes',
    '--download-only',
    ...BESIDE,
    ...further,
    ...names.map((name) => `/mnt/${name}`),
  ];
  const options = { timeoutMs: 15 * MINUTE_MS };
  if ((await host.exec([...install, '--no-download'], options)).exitCode === 0) return;
  say('Download what the packages need');
  await mustRun(host, [...apt, 'update'], options);
  await mustRun(host, install, options);
}

/** Repacks the packages with a higher version number, to simulate a later build. */
export async function makeNewer(files: readonly string[], suffix = '+1'): Promise<string[]> {
  const out = join(INSTALL_STATE, 'newer');
  await rm(out, { recursive: true, force: true });
  await mkdir(out, { recursive: true });
  const made: string[] = [];
  for (const file of files.filter((one) => !basename(one).startsWith('directorate-runtime'))) {
    const folder = join(out, 'content');
    await mustRun(host, ['dpkg-deb', '--raw-extract', file, folder]);
    await mustRun(host, ['sed', '-i', `s/^Version: .*/&${suffix}/`, join(folder, 'DEBIAN/control')]);
    const newer = join(out, basename(file).replace(/_(.*)_/, `_$1${suffix}_`));
    await mustRun(host, ['dpkg-deb', '--root-owner-group', '-Zzstd', '-z1', '--build', folder, newer]);
    await rm(folder, { recursive: true });
    made.push(newer);
  }
  return made;
}

export async function megabytes(file: string): Promise<string> {
  return `${((await stat(file)).size / 1e6).toFixed(1)} MB`;
}
