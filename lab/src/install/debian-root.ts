import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import { INSTALL_STATE } from './wishes.js';

const host = new Runner(new LocalPrograms());
const MINUTE_MS = 60_000;

export type Say = (line: string) => void;

/** Returns the root file system of a fresh Debian. The first call makes it. */
export async function provideRoot(suite: string, say: Say): Promise<string> {
  const root = join(INSTALL_STATE, suite);
  if (existsSync(root)) return root;
  say(`Make a Debian: ${suite}`);
  const unfinished = `${root}.new`;
  await rm(unfinished, { recursive: true, force: true });
  await mustRun(host, ['debootstrap', suite, unfinished], { timeoutMs: 20 * MINUTE_MS });
  await rename(unfinished, root);
  return root;
}

/**
 * Finds systemd-nspawn, or unpacks it from Debian's package, because installing it could change the host's own systemd.
 */
export async function findNspawn(): Promise<readonly string[]> {
  if (existsSync('/usr/bin/systemd-nspawn')) return ['systemd-nspawn'];
  const folder = join(INSTALL_STATE, 'nspawn');
  if (!existsSync(folder)) {
    const unfinished = `${folder}.new`;
    await rm(unfinished, { recursive: true, force: true });
    await mkdir(unfinished, { recursive: true });
    const names = ['systemd-container', 'libsystemd-shared'];
    await mustRun(host, ['apt-get', 'download', ...names], { cwd: unfinished, timeoutMs: 5 * MINUTE_MS });
    for (const file of await readdir(unfinished)) {
      await mustRun(host, ['dpkg-deb', '--extract', join(unfinished, file), unfinished]);
    }
    await rename(unfinished, folder);
  }
  const libraries = (await readdir(folder, { recursive: true })).filter((path) => path.includes('libsystemd-shared-'));
  const path = libraries.map((library) => join(folder, library, '..')).join(':');
  return ['env', `LD_LIBRARY_PATH=${path}`, join(folder, 'usr/bin/systemd-nspawn')];
}

/** The start of a command that runs a program in a root file system, on the host's network. */
export function inRoot(nspawn: readonly string[], root: string): string[] {
  const options = ['--register=no', '--keep-unit', '--console=pipe', '--quiet', '--resolv-conf=bind-host'];
  return [...nspawn, `--directory=${root}`, ...options];
}
