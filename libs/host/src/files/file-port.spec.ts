import { mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FakeFiles } from '#libs/testing';
import { type FilePort, LinuxFiles } from './file-port.js';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'directorate-files-'));
});
afterAll(async () => rm(folder, { recursive: true }));

describe.each<readonly [string, () => FilePort]>([
  [LinuxFiles.name, () => new LinuxFiles()],
  [FakeFiles.name, () => new FakeFiles()],
])('%s', (name, make) => {
  const files = make();
  const path = (file: string): string => join(folder, name, 'made', file);

  it('returns null for a missing file', async () => {
    expect(await files.read(path('missing'))).toBeNull();
    await expect(files.remove(path('missing'))).resolves.toBeUndefined();
  });

  it('replaces a file and removes it', async () => {
    await files.write(path('state'), 'first');
    await files.write(path('state'), 'ä second, longer text');
    expect(await files.read(path('state'))).toBe('ä second, longer text');
    await files.remove(path('state'));
    expect(await files.read(path('state'))).toBeNull();
  });

  it('keeps one complete text after concurrent writes', async () => {
    const texts = Array.from({ length: 20 }, (_, n) => String(n).repeat(50_000));
    await Promise.all(texts.map((text) => files.write(path('contended'), text)));
    expect(texts).toContain(await files.read(path('contended')));
  });
});

describe(LinuxFiles.name, () => {
  it('leaves no temporary file, and makes the file readable only by its owner', async () => {
    const path = join(folder, 'private', 'state');
    await new LinuxFiles().write(path, 'secret');
    expect(await readdir(join(folder, 'private'))).toEqual(['state']);
    expect((await stat(path)).mode & 0o777).toBe(0o600);
  });

  it('keeps the old file when the new one cannot be written, and leaves no temporary file', async () => {
    const path = join(folder, 'taken');
    const files = new LinuxFiles();
    await files.write(join(path, 'inside'), 'x');
    await expect(files.write(path, 'y')).rejects.toThrow(/EISDIR|directory/);
    expect((await readdir(folder)).filter((entry) => entry.startsWith('.'))).toEqual([]);
  });
});
