import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import { BUILD_ENVIRONMENT } from './build-environment.js';
import { INSTALL_STATE, PROJECT } from './wishes.js';

const host = new Runner(new LocalPrograms());
const BUILD_TIMEOUT_MS = 40 * 60_000;

export interface BuiltRelease {
  readonly packages: readonly string[];
  readonly cliProgram: string;
}

/**
 * Returns an earlier release, such as `0.3`. The first call builds it from its commit, so it needs a clone with the
 * full history.
 */
export async function fetchRelease(release: string, say: (line: string) => void): Promise<BuiltRelease> {
  const target = join(INSTALL_STATE, `packages-${release}`);
  if (!existsSync(target)) {
    say(`Build the packages of ${release}`);
    await buildRelease(release, target);
  }
  const names = (await readdir(target)).filter((name) => name.endsWith('.deb'));
  return { packages: names.map((name) => join(target, name)), cliProgram: join(target, 'cli.mjs') };
}

async function buildRelease(release: string, target: string): Promise<void> {
  const description = await readFile(join(PROJECT, 'test/releases', release, 'release.json'), 'utf8');
  const { commit } = JSON.parse(description) as { commit: string };
  const checkout = `${target}-build`;
  await rm(checkout, { recursive: true, force: true });
  await mkdir(checkout, { recursive: true });
  const options = { cwd: checkout, env: BUILD_ENVIRONMENT, timeoutMs: BUILD_TIMEOUT_MS };
  await mustRun(host, ['git', 'clone', '--quiet', '--shared', '--no-checkout', PROJECT, '.'], options);
  await mustRun(host, ['git', 'checkout', '--quiet', commit], options);
  await mustRun(host, [process.execPath, 'scripts/package.mjs', '--out', 'packages'], options);
  await rename(join(checkout, 'dist/bundle/cli.mjs'), join(checkout, 'packages/cli.mjs'));
  await rename(join(checkout, 'packages'), target);
  await rm(checkout, { recursive: true });
}
