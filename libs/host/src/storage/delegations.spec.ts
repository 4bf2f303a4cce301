import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { preventDirectoryDelegations, preventWriteDelegations } from './delegations.js';

it.each([
  ['6.1.0-50-amd64', '1\n'],
  ['6.6.0', '0\n'],
  ['6.12.48+deb13-amd64', '0\n'],
  ['7.3.8', '0\n'],
])('on Linux %s, leaves the switch for file leases at %j', async (release, expected) => {
  const directory = await mkdtemp(join(tmpdir(), 'directorate-leases-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, 'leases-enable');
  await writeFile(path, '1\n');
  await preventWriteDelegations(release, path);
  expect(await readFile(path, 'utf8')).toBe(expected);
});

it('turns directory delegations off if the kernel has them', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'directorate-delegations-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, 'directory_delegations');
  await preventDirectoryDelegations(path);
  expect(await readdir(directory)).toEqual([]);
  await writeFile(path, 'Y\n');
  await preventDirectoryDelegations(path);
  expect(await readFile(path, 'utf8')).toBe('N\n');
});
