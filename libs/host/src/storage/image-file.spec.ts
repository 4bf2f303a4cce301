import { mkdtemp, rm, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { sizeImage } from './image-file.js';

const withoutLoops = { run: () => Promise.resolve({ exitCode: 0, stdout: '', stderr: '' }) };

it('does not promise the same free space to two images', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'directorate-images-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const { bavail, bsize } = await statfs(directory);
  const size = Math.floor(bavail * 0.7) * bsize;
  await sizeImage(withoutLoops, join(directory, 'one.img'), size);
  await expect(sizeImage(withoutLoops, join(directory, 'two.img'), size)).rejects.toThrow('MiB more');
  await sizeImage(withoutLoops, join(directory, 'one.img'), size + bsize);
});
