import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { listUnconfiguredPackages } from './unconfigured-packages.js';

it('lists a package until its first installation is complete, but not during its upgrade', async () => {
  const root = mkdtempSync(`${tmpdir()}/dtest-dpkg-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  const database = `${root}/var/lib/dpkg`;
  for (const directory of [database, `${root}/source/DEBIAN`]) mkdirSync(directory, { recursive: true });
  const control = 'Package: sample\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: none\n';
  writeFileSync(`${root}/source/DEBIAN/control`, control);
  execFileSync('dpkg-deb', ['--build', `${root}/source`, `${root}/sample.deb`]);
  const listAfter = async (...args: string[]): Promise<string[]> => {
    execFileSync('dpkg', [`--root=${root}`, '--log=/dev/null', ...args]);
    return [...(await listUnconfiguredPackages(database))];
  };
  expect(await listAfter('--unpack', `${root}/sample.deb`)).toEqual(['sample']);
  expect(await listAfter('--configure', 'sample')).toEqual([]);
  expect(await listAfter('--unpack', `${root}/sample.deb`)).toEqual([]);
});
