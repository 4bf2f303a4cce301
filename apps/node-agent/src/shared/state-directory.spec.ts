import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { StateDirectory } from './state-directory.js';

it('keeps the last of several overlapping writes to one file', async () => {
  const directory = new StateDirectory(await mkdtemp(join(tmpdir(), 'state-')));
  onTestFinished(() => rm(directory.path, { recursive: true }));
  const texts = ['a long first text', 'a second text', 'the last'];

  await Promise.all(texts.map((text) => directory.write('state.json', text)));

  expect(await directory.read('state.json')).toBe('the last');
  expect(await readdir(directory.path)).toEqual(['state.json']);
});
