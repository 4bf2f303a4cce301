import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mustRun } from '../process.mjs';
import { keepDirectory } from '../keep-directory.mjs';
import { PROJECT, Refusal, STATE } from '../project.mjs';

const KEPT = join(STATE, 'npm-packages');
const locate = ({ name, version }) => join(KEPT, `${name.replace('/', '+')}-${version}`);

export const isPackageKept = (wanted) => existsSync(locate(wanted));

/** Downloads an npm package for any architecture once, verifies its integrity hash, and returns its directory. */
export function npmPackage({ name, version, integrity }) {
  return keepDirectory(locate({ name, version }), async (work) => {
    await mustRun('npm', ['pack', `${name}@${version}`, '--json', '--pack-destination', work], work);
    const archive = join(work, `${name.replace('@', '').replace('/', '-')}-${version}.tgz`);
    const [kind, wanted] = integrity.split(/-(.*)/s);
    if (createHash(kind).update(readFileSync(archive)).digest('base64') !== wanted) {
      throw new Refusal(`${name} ${version} does not match the locked package: its ${kind} differs.`);
    }
    // Skip the header files of Node.js, of which there are four thousand.
    await mustRun('tar', ['-xzf', archive, '--no-same-owner', '--exclude=package/include'], work);
    return join(work, 'package');
  });
}

/** The version and integrity that package-lock.json has. */
export function locked(name) {
  const { packages } = JSON.parse(readFileSync(join(PROJECT, 'package-lock.json'), 'utf8'));
  const { version, integrity } = packages[`node_modules/${name}`];
  return { name, version, integrity };
}
