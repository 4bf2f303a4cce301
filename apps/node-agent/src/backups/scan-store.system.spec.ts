import { execFileSync } from 'node:child_process';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { scanStore } from './scan-store.js';

/** Relative steps reach any depth, although a whole path may have only 4,096 bytes. */
const NEST = `chdir shift; for (1 .. 200) { mkdir 'd' x 250; chdir 'd' x 250 } open my $file, '>', 'a'; truncate $file, 2 ** 31`;

it('counts a file at any depth, and keeps only the start of its path', async () => {
  const root = await mkdtemp(join(tmpdir(), 'directorate-scan-'));
  onTestFinished(() => void execFileSync('rm', ['-rf', root]));
  execFileSync('perl', ['-e', NEST, root]);
  const [scanned] = await scanStore(root, [], new AbortController().signal);
  expect(scanned?.skipped.map(({ length }) => length)).toEqual([4096]);
});
