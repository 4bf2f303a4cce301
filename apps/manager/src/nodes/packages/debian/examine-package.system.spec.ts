import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtemp, open, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { buildPackage, type PackageRecipe } from '#libs/testing';
import { examinePackage, type PackageFacts } from './examine-package.js';
import { PackageFault } from './package-fault.js';

const directory = await mkdtemp(join(tmpdir(), 'examine-package-'));
const examined = join(directory, 'examined.deb');
afterAll(() => rm(directory, { recursive: true }));

const build = async (recipe: Partial<PackageRecipe> = {}): Promise<Buffer> =>
  readFile(await buildPackage(directory, { part: 'agent', release: '1.2.3', ...recipe }));

/** Returns the facts, or the reason for the refusal. */
async function examine(contents: Buffer): Promise<PackageFacts | string> {
  await writeFile(examined, contents);
  await using file = await open(examined);
  return await examinePackage(file).catch((error: unknown) => {
    if (error instanceof PackageFault) return error.message;
    throw error;
  });
}

const unpackWithDpkg = (): Buffer[] =>
  ['--ctrl-tarfile', '--fsys-tarfile'].map((part) => execFileSync('dpkg-deb', [part, examined]));

describe.each(['xz', 'zstd', 'gzip'] as const)('a package that is compressed with %s', (compression) => {
  it('is identified by its content', async () => {
    // xz makes several chunks of this, and stores some of them uncompressed.
    const contents = Buffer.concat([randomBytes(200_000), Buffer.from(randomBytes(200_000).toString('hex'))]);
    expect(await examine(await build({ compression, part: 'runtime', contents }))).toMatchObject({
      name: 'directorate-runtime',
      version: '26.0.0+1.2.3',
      release: '1.2.3',
    });
  });

  it('is refused wherever it is cut off', async () => {
    const whole = await build({ compression });
    const property = fc.property(fc.integer({ min: 21, max: whole.length - 1 }), async (bytes) => {
      expect(await examine(whole.subarray(0, bytes))).toMatch(/^is truncated/);
    });
    await fc.assert(property);
  });

  it('is refused after any flipped bit, unless dpkg still reads the same files from it', async () => {
    const whole = await build({ compression, contents: Buffer.alloc(3000, 'a program') });
    const facts = await examine(whole);
    const intact = unpackWithDpkg();
    for (let at = 0; at < whole.length; at += 1) {
      const flipped = Buffer.from(whole);
      flipped.writeUInt8(whole.readUInt8(at) ^ (1 << (at % 8)), at);
      const outcome = await examine(flipped);
      if (typeof outcome !== 'string') expect([outcome, unpackWithDpkg()], `byte ${at}`).toEqual([facts, intact]);
    }
  }, 120_000);

  it('is refused if only its checksum can tell that a file has changed', async () => {
    const flipped = await build({ compression, contents: randomBytes(300_000) });
    flipped.writeUInt8(flipped.readUInt8(200_000) ^ 1, 200_000);
    expect(await examine(flipped)).toMatch(/^is damaged: its data\.tar/);
  });
});

describe(examinePackage.name, () => {
  it.each<[Partial<PackageRecipe>, string]>([
    [{ fields: { Package: 'nginx' } }, 'is not a package of Directorate: it contains "nginx"'],
    [{ fields: { Package: 'directorate-extra' } }, 'it contains "directorate-extra"'],
    [{ path: 'usr/bin/other' }, 'called directorate-agent, but lacks /usr/lib/directorate/agent/agent.mjs'],
    [{ fields: { Version: '1:1.2.3-1' } }, 'has the version "1:1.2.3-1"'],
    [{ part: 'runtime', fields: { Version: '26.0.0' } }, 'has the version "26.0.0"'],
    [{ fields: { Architecture: 'i386' } }, 'is for the architecture "i386"'],
    [{ compression: 'none' }, 'cannot be checked: its control.tar is not compressed'],
  ])('refuses %j', async (recipe, reason) => {
    expect(await examine(await build(recipe))).toContain(reason);
  });

  it('refuses what is no package', async () => {
    expect(await examine(Buffer.alloc(0))).toBe('is empty');
    expect(await examine(Buffer.from('<!doctype html><title>404</title>'))).toBe('is not a Debian package');
    expect(await examine(Buffer.concat([await build(), randomBytes(100)]))).toMatch(/^is damaged: the header/);
  });

  it('keeps the fields that direct a download out of the index', async () => {
    const fields = { Filename: '../other.deb', SHA256: '0', Depends: 'adduser,\n kmod' };
    const { control } = (await examine(await build({ fields }))) as PackageFacts;
    expect(control).toContain('Depends: adduser,\n kmod\n');
    expect(control).not.toMatch(/Filename|SHA256/);
  });
});
