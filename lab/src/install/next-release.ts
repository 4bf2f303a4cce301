import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import type { Machine } from './machine.js';
import { INSTALL_STATE, PROJECT } from './wishes.js';

const host = new Runner(new LocalPrograms());
const REPOSITORY = join(INSTALL_STATE, 'repository');

/** Raises the version in a package and in its programs, and adds the package to the index in the working directory. */
const REPACK = String.raw`file=$(basename "$0" | sed "s/$OLD/$NEW/")
dpkg-deb --raw-extract "$0" content
sed -i "/^Version:/s/$OLD/$NEW/" content/DEBIAN/control
find content -name node_modules -prune -o -name '*.mjs' -exec sed -i "s/VERSION = \"$OLD\"/VERSION = \"$NEW\"/" {} +
dpkg-deb --root-owner-group -Zzstd -z1 --build content "$file"
rm -r content
dpkg-deb --field "$file" >>Packages
printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' "$file" "$(stat -c %s "$file")" "$(sha256sum "$file")" >>Packages`;

/** Repacks the packages as the next patch release, makes that the machines' only apt source, and returns its version. */
export async function publishNextRelease(packages: readonly string[], machines: readonly Machine[]): Promise<string> {
  const { version } = JSON.parse(await readFile(join(PROJECT, 'package.json'), 'utf8')) as { version: string };
  const next = version.replace(/\d+$/, (patch) => String(Number(patch) + 1));
  await rm(REPOSITORY, { recursive: true, force: true });
  await mkdir(REPOSITORY);
  const options = { cwd: REPOSITORY, env: { OLD: version.replaceAll('.', '[.]'), NEW: next }, timeoutMs: 600_000 };
  for (const file of packages) await mustRun(host, ['sh', '-ec', REPACK, file], options);
  for (const machine of machines) {
    await mustRun(host, ['cp', '-r', REPOSITORY, machine.file('srv')], options);
    await machine.run(`echo 'deb [trusted=yes] file:/srv/repository ./' >/etc/apt/sources.list`);
  }
  return next;
}
