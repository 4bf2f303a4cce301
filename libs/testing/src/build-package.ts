import { randomBytes } from 'node:crypto';
import { chmod, mkdir, mkdtemp, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { SpawnRunner } from '#libs/host';

export interface PackageRecipe {
  /** What follows `directorate-` in the name of the package. */
  readonly part: 'runtime' | 'cli' | 'manager' | 'agent';
  readonly release: string;
  /** Replace or add fields of the control file. */
  readonly fields?: Readonly<Record<string, string>>;
  /** The path of the package's only file. Defaults to that of the part's program. */
  readonly path?: string;
  readonly contents?: Buffer;
  readonly compression?: 'xz' | 'zstd' | 'gzip' | 'none';
}

/** Builds a small package that is laid out like one of Directorate's, in a new directory below `parent`. */
export async function buildPackage(parent: string, recipe: PackageRecipe): Promise<string> {
  const { part, release, contents = randomBytes(2000), compression = 'xz' } = recipe;
  const { path = `usr/lib/directorate/${part}/${part === 'runtime' ? 'node' : `${part}.mjs`}` } = recipe;
  const fields = {
    Package: `directorate-${part}`,
    Version: part === 'runtime' ? `26.0.0+${release}` : release,
    Architecture: part === 'cli' ? 'all' : process.arch.replace('x64', 'amd64'),
    Maintainer: 'Directorate <root@localhost>',
    Description: 'a package for tests\n It has a second line.',
    ...recipe.fields,
  };
  const directory = await mkdtemp(join(parent, 'package-'));
  const root = join(directory, 'root');
  const control = Object.entries(fields).map(([name, value]) => `${name}: ${value}\n`);
  for (const [name, data] of Object.entries({ 'DEBIAN/control': control.join(''), [path]: contents })) {
    await mkdir(dirname(join(root, name)), { recursive: true });
    await writeFile(join(root, name), data);
  }
  await chmod(join(root, 'DEBIAN'), 0o755);
  const file = join(directory, `${fields.Package}_${fields.Version}_${fields.Architecture}.deb`);
  const args = ['--root-owner-group', `-Z${compression}`, '--build', root, file];
  await new SpawnRunner().run({ program: 'dpkg-deb', args, timeoutMs: 60_000 });
  return file;
}
