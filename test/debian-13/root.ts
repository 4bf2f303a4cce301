import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../../lab/src/index.js';
import { findNspawn, inRoot, provideRoot, type Say } from '../../lab/src/install/debian-root.js';
import { INSTALL_STATE } from '../../lab/src/install/wishes.js';

const host = new Runner(new LocalPrograms());
const SLOW = { timeoutMs: 40 * 60_000 };

/** Returns a Debian root with these packages installed. It is kept until a run asks for other packages. */
export async function provideRootWith(suite: string, packages: readonly string[], say: Say): Promise<string> {
  const root = join(INSTALL_STATE, `${suite}-specs`);
  const stamp = join(root, 'installed-for-specs');
  const wanted = [...new Set(packages)].sort();
  if ((await readFile(stamp, 'utf8').catch(() => '')) === wanted.join('\n')) return root;
  const fresh = await provideRoot(suite, say);
  say(`Install ${wanted.length} packages in a copy of ${suite}`);
  await rm(root, { recursive: true, force: true });
  await mustRun(host, ['cp', '--archive', fresh, root], SLOW);
  await writeFile(join(root, 'usr/sbin/policy-rc.d'), '#!/bin/sh\nexit 101\n', { mode: 0o755 });
  const container = [...inRoot(await findNspawn(), root), '--as-pid2', '--setenv=DEBIAN_FRONTEND=noninteractive'];
  const apt = [...container, 'apt-get', '--yes', '--no-install-recommends', '-o', 'Dpkg::Options::=--force-unsafe-io'];
  for (const args of [['update'], ['install', ...wanted]]) await mustRun(host, [...apt, ...args], SLOW);
  await writeFile(stamp, wanted.join('\n'));
  return root;
}
