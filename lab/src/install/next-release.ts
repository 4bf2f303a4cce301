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
find content -name node_modules -prune -o -name '*.mjs' -exec sed -i "s/VERSION = \"$OLD\"/VERSION = \"$NEW\"/" {} +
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
  await machine.run(`set -e -- ${packages.map((file) => basename(file)).join(' ')}\n${PUBLISH}`);
}

/** Repacks the packages as the next patch release, makes that the machines' only apt source, and returns its version. */
export async function publishNextRelease(packages: readonly string[], machines: readonly Machine[]): Promise<string> {
  const version = await readVersion();
  const next = version.replace(/\d+$/, (patch) => String(Number(patch) + 1));
  await rm(REPOSITORY, { recursive: true, force: true });
  await mkdir(REPOSITORY);
  const options = { cwd: REPOSITORY, env: { OLD: version.replaceAll('.', '[.]'), NEW: next }, timeoutMs: 600_000 };
  for (const file of packages) await mustRun(host, ['sh', '-ec', REPACK, file], options);
  const repacked = (await readdir(REPOSITORY)).map((name) => join(REPOSITORY, name));
  for (const machine of machines) await publishPackages(repacked, machine);
  return next;
}
