import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readSource } from './import-source.js';

describe('a hostile source', () => {
  let base: string;
  beforeEach(async () => void (base = await mkdtemp(join(tmpdir(), 'directorate-hostile-'))));
  afterEach(() => rm(base, { recursive: true }));

  /** Packs files with these names, in which each `@` stands for a hundred thousand dots. */
  async function pack(...names: string[]): Promise<string> {
    for (const name of names) {
      await mkdir(dirname(join(base, name)), { recursive: true });
      await writeFile(join(base, name), '');
    }
    const transform = `--transform=s/@/${'.'.repeat(100_000)}/g`;
    execFileSync('tar', ['-czf', join(base, 'source.tgz'), transform, '-C', base, ...names]);
    return join(base, 'source.tgz');
  }

  it('is refused if a name is longer than Linux allows', async () => {
    const source = await pack('index.html', `a${'@'.repeat(20)}`);
    await expect(readSource(source, { domains: [] })).rejects.toThrow('a path that is too long');
  });

  it('is listed although its names contain line separators', async () => {
    const { contents } = await readSource(await pack('html/index.html', 'html/a\u2028b\rc'), { domains: [] });
    expect(contents.within('html').files).toBe(2);
  });
});
