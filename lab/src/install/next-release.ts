import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import type { Machine } from './machine.js';
import { INSTALL_STATE, PROJECT } from './wishes.js';

const host = new Runner(new LocalPrograms());
const REPOSITORY = join(INSTALL_STATE, 'repository');

/** Raises the version in a package and in its programs, and writes the package to the working directory. */
const REPACK = String.raw`file=$(basename "$0" | sed "s/$OLD/$NEW/")
dpkg-deb --raw-extract "$0" content
sed -i "/^Version:/s/$OLD/$NEW/" content/DEBIAN/control
case $file in directorate-manager_*) sed -i "/^Depends:/s/$/$MORE/" content/DEBIAN/control ;; esac
find content -name node_modules -prune -o -name '*.mjs' -exec sed -i "s/ version: \"$OLD\",/ version: \"$NEW\",/" {} +
dpkg-deb --root-owner-group -Zzstd -z1 --build content "$file"
rm -r content`;

/**
 * Moves the packages `$@` into a repository, together with the dependencies that the machine lacks. Those are in apt's
 * cache, because the machine has no route to Debian.
 */
const PUBLISH = String.raw`rm -rf /srv/repository && mkdir -p /srv/repository /tmp/empty/partial
mv "$@" /srv/repository && cd /srv/repository
apt-get install -qq --print-uris --only-upgrade -o Dir::Cache::Archives=/tmp/empty ./*.deb >/tmp/needed
for file in $(grep "^'http" /tmp/needed | cut -d ' ' -f 2); do
  cp "/var/cache/apt/archives/$file" "$(echo "$file" | tr -d %)"
done
for file in *.deb; do
  dpkg-deb --field "$file"
  printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' "$file" "$(stat -c %s "$file")" "$(sha256sum "$file")"
done >Packages
echo 'deb [trusted=yes] file:/srv/repository ./' >/etc/apt/sources.list`;

export async function readVersion(): Promise<string> {
  return (JSON.parse(await readFile(join(PROJECT, 'package.json'), 'utf8')) as { version: string }).version;
}

/** Makes these packages the machine's only apt source. */
export async function publishPackages(packages: readonly string[], machine: Machine): Promise<void> {
  await machine.receive(packages);
  await publishFiles(
    packages.map((file) => basename(file)),
    machine,
  );
}

/** Makes these packages in root's home directory the machine's only apt source. */
export async function publishFiles(names: readonly string[], machine: Machine): Promise<void> {
  await machine.run(`set -e -- ${names.join(' ')}\n${PUBLISH}`);
}

export interface NextRelease {
  readonly version: string;
  readonly directory: string;
  readonly packages: readonly string[];
}

/** Repacks the packages as a later patch release, whose manager also depends on the package `dependency`. */
export async function buildNextRelease(
  packages: readonly string[],
  step: number,
  dependency: string,
): Promise<NextRelease> {
  const present = await readVersion();
  const version = present.replace(/\d+$/, (patch) => String(Number(patch) + step));
  await rm(REPOSITORY, { recursive: true, force: true });
  await mkdir(REPOSITORY);
  const env = { OLD: present.replaceAll('.', '[.]'), NEW: version, MORE: `, ${dependency}` };
  for (const file of packages)
    await mustRun(host, ['sh', '-ec', REPACK, file], { cwd: REPOSITORY, env, timeoutMs: 600_000 });
  return {
    version,
    directory: REPOSITORY,
    packages: (await readdir(REPOSITORY)).map((name) => join(REPOSITORY, name)),
  };
}
