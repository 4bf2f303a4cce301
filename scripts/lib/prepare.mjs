import { existsSync, readdirSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { areDependenciesInstalled, installDependencies } from './dependencies.mjs';
import { build, isBuilt } from './build.mjs';
import { canReachDebian, hasKernelIpvs, installPackages, missingPackages } from './packages.mjs';
import { canReachPackages, refuseOtherSystems, refuseTooLittleDisk } from './preflight.mjs';
import { makeStateFolder, Refusal, STATE } from './project.mjs';

/** The free space in GiB that a run needs, and the extra space for each item that is not yet installed. */
const DISK_GIB = { run: 0.5, dependencies: 0.8, packages: 1.0, kernel: 0.9 };

/** Whether an earlier run has downloaded the kernel of the guest. */
function hasGuestKernel() {
  const folder = join(STATE, 'kernel');
  return existsSync(folder) && readdirSync(folder).some((name) => /^kernel-\d/.test(name));
}

/** Finds what has to be installed first, and refuses if that is not possible. Changes nothing. */
async function findMissing(packages) {
  refuseOtherSystems();
  const needsGuest = packages !== null && !hasKernelIpvs(release());
  const missing = packages === null ? [] : missingPackages({ withGuest: needsGuest, more: packages });
  const needsDependencies = !areDependenciesInstalled();
  const needsKernel = needsGuest && !hasGuestKernel();
  refuseTooLittleDisk(
    DISK_GIB.run +
      (needsDependencies ? DISK_GIB.dependencies : 0) +
      (missing.length > 0 ? DISK_GIB.packages : 0) +
      (needsKernel ? DISK_GIB.kernel : 0),
  );
  if (missing.length > 0 && process.getuid() !== 0) {
    throw new Refusal(
      `The packages ${missing.join(' ')} are missing and only root can install them: install them, or start as root.`,
    );
  }
  if ((missing.length > 0 || needsKernel) && !(await canReachDebian())) {
    const what =
      missing.length > 0
        ? `The packages ${missing.join(' ')} are missing`
        : "Debian's kernel has not been downloaded yet";
    throw new Refusal(
      `${what} and no Debian package source can be reached: connect this machine to the network for the first start.`,
    );
  }
  if (needsDependencies && !(await canReachPackages())) {
    throw new Refusal(
      'The npm dependencies are missing and their source cannot be reached: connect this machine to the network for the first start.',
    );
  }
  return { missing, needsDependencies };
}

/**
 * Installs the Debian packages that are missing. Unlike `prepare`, it never builds, so a run that is under way keeps its
 * programs even if somebody edits the sources.
 */
export async function prepareDebian(steps, packages) {
  const { missing } = await findMissing(packages);
  if (missing.length > 0)
    await steps.step(
      'Install Debian packages',
      () => installPackages(missing),
      () => missing.join(' '),
    );
}

/**
 * Brings Debian packages, npm dependencies and the build up to date; a second run does nothing. `packages` are needed
 * in addition to those of a cluster. With null, no Debian package is needed at all.
 *
 * @param {import('./steps.mjs').Steps} steps
 * @param {{ package: string, anyOf: string[] }[] | null} packages
 */
export async function prepare(steps, packages = []) {
  const { missing, needsDependencies } = await steps.step('Check this machine', async () => {
    const found = await findMissing(packages);
    makeStateFolder();
    return found;
  });
  // The build needs no Debian package, so apt works in the background meanwhile.
  const installing = missing.length > 0 ? installPackages(missing) : null;
  const installed = Promise.allSettled([installing]);
  try {
    if (needsDependencies) await steps.step('Install npm dependencies', installDependencies);
    if (!isBuilt()) await steps.step('Build', build);
    if (installing !== null)
      await steps.step(
        'Install Debian packages',
        () => installing,
        () => missing.join(' '),
      );
  } finally {
    // An interrupted dpkg would need a repair by hand.
    await installed;
  }
}
