import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { USUAL_PHP_EXTENSIONS } from '#libs/contracts';
import { LocalPrograms, mustRun, Runner } from '../index.js';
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

type Say = (line: string) => void;

/** The prerequisites of each run: Debian, the program that boots it, and our packages with their dependencies. */
export interface Grounds {
  readonly base: Base;
  readonly packages: readonly string[];
}

export async function prepare(
  { suite, packages: ready }: Pick<Wishes, 'suite' | 'packages'>,
  say: Say,
): Promise<Grounds> {
  const root = join(INSTALL_STATE, suite);
  if (!existsSync(root)) {
    say(`Make a Debian: ${suite}`);
    await makeRoot(suite, root);
  }
  const nspawn = await findNspawn();
  const packages = ready ?? (await buildPackages(say));
  const names = (await readdir(packages)).filter((name) => name.endsWith('.deb'));
  await download({ root, nspawn, packages, names }, say);
  const work = join(INSTALL_STATE, 'machines');
  await rm(work, { recursive: true, force: true });
  return { base: { root, nspawn, work }, packages: names.map((name) => join(packages, name)) };
}

async function makeRoot(suite: string, root: string): Promise<void> {
  const unfinished = `${root}.new`;
  await rm(unfinished, { recursive: true, force: true });
  await mustRun(host, ['debootstrap', suite, unfinished], { timeoutMs: 20 * MINUTE_MS });
  await rename(unfinished, root);
}

/**
 * Finds systemd-nspawn, or unpacks it from Debian's package, because installing it could change the host's own systemd.
 */
async function findNspawn(): Promise<readonly string[]> {
  if (existsSync('/usr/bin/systemd-nspawn')) return ['systemd-nspawn'];
  const folder = join(INSTALL_STATE, 'nspawn');
  if (!existsSync(folder)) {
    const unfinished = `${folder}.new`;
    await rm(unfinished, { recursive: true, force: true });
    await mkdir(unfinished, { recursive: true });
    const names = ['systemd-container', 'libsystemd-shared'];
    await mustRun(host, ['apt-get', 'download', ...names], { cwd: unfinished, timeoutMs: 5 * MINUTE_MS });
    for (const file of await readdir(unfinished)) {
      await mustRun(host, ['dpkg-deb', '--extract', join(unfinished, file), unfinished]);
    }
    await rename(unfinished, folder);
  }
  const libraries = (await readdir(folder, { recursive: true })).filter((path) => path.includes('libsystemd-shared-'));
  const path = libraries.map((library) => join(folder, library, '..')).join(':');
  return ['env', `LD_LIBRARY_PATH=${path}`, join(folder, 'usr/bin/systemd-nspawn')];
}

async function buildPackages(say: Say): Promise<string> {
  say('Build the packages');
  const out = join(INSTALL_STATE, 'packages');
  await rm(out, { recursive: true, force: true });
  const argv = [process.execPath, 'scripts/package.mjs', '--out', out];
  await mustRun(host, argv, { cwd: PROJECT, timeoutMs: 10 * MINUTE_MS });
  return out;
}

interface Download {
  readonly root: string;
  readonly nspawn: readonly string[];
  readonly packages: string;
  readonly names: readonly string[];
}

/** Downloads the packages' dependencies in advance, because the test machines have no route to Debian. */
async function download({ root, nspawn, packages, names }: Download, say: Say): Promise<void> {
  const inRoot = [...nspawn, `--directory=${root}`, '--register=no', '--keep-unit', '--console=pipe', '--quiet'];
  const apt = [...inRoot, `--bind-ro=${packages}:/mnt`, '--resolv-conf=bind-host', 'apt-get'];
  const install = [...apt, 'install', '--yes', '--download-only', ...BESIDE, ...names.map((name) => `/mnt/${name}`)];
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
