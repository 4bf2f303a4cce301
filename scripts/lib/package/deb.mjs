import { createHash } from 'node:crypto';
import { chmodSync, lstatSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { run, tail } from '../process.mjs';
import { Refusal } from '../project.mjs';

/**
 * Builds a Debian package from a directory laid out like the installed system. Its DEBIAN/control must omit version,
 * architecture and size. The build is reproducible: dpkg-deb sorts the files and clamps their times to `epochSeconds`.
 */
export async function makeDeb(folder, { version, architecture, out, epochSeconds }) {
  compressManuals(folder);
  const files = filesOf(folder).filter((path) => !path.startsWith(join(folder, 'DEBIAN')));
  const kib = files.reduce((sum, path) => sum + Math.ceil(lstatSync(path).size / 1024), 0);
  const control = join(folder, 'DEBIAN/control');
  const [first, ...rest] = readFileSync(control, 'utf8').split('\n');
  const facts = [`Version: ${version}`, `Architecture: ${architecture}`, `Installed-Size: ${kib}`];
  writeFileSync(control, [first, ...facts, 'Maintainer: Directorate <root@localhost>', ...rest].join('\n'));
  writeFileSync(join(folder, 'DEBIAN/md5sums'), files.map((path) => sumOf(path, folder)).join(''));
  setModes(folder);

  const file = join(out, `${first.replace('Package: ', '')}_${version}_${architecture}.deb`);
  // Even at this fast level, xz packs Node.js smaller than zstd does in the same time. Using one thread keeps the output
  // independent of the number of CPUs.
  const args = ['--root-owner-group', '-Zxz', '-z1', '--threads-max=1', '--build', folder, file];
  const { status, output } = await run('dpkg-deb', args, { env: { SOURCE_DATE_EPOCH: String(epochSeconds) } });
  if (status !== 0) throw new Refusal(`dpkg-deb could not build ${file}:\n${tail(output)}`);
  return file;
}

const filesOf = (folder) =>
  readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => !entry.isDirectory())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();

function compressManuals(folder) {
  for (const path of filesOf(folder).filter((one) => /\/man\/man\d\/[^/]+\.\d$/.test(one))) {
    writeFileSync(`${path}.gz`, gzipSync(readFileSync(path), { level: 9 }));
    rmSync(path);
  }
}

const sumOf = (path, folder) =>
  lstatSync(path).isSymbolicLink()
    ? ''
    : `${createHash('md5').update(readFileSync(path)).digest('hex')}  ${relative(folder, path)}\n`;

/** Normalises file modes, which otherwise depend on the checkout's umask and on whether a bundle was overwritten. */
function setModes(folder) {
  chmodSync(folder, 0o755);
  for (const entry of readdirSync(folder, { withFileTypes: true, recursive: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isSymbolicLink()) continue;
    const isProgram = (lstatSync(path).mode & 0o100) !== 0 && !/\.[cm]js$/.test(path);
    chmodSync(path, entry.isDirectory() || isProgram ? 0o755 : 0o644);
  }
}
