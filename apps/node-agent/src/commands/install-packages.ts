import type { CommandPayload, PackageSet } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { INSTALL_LOG, type SystemPort } from '#libs/host';
import { CommandFailed, CommandRefused } from '../shared/command-errors.js';
import { lastLinesOf } from './system-commands.js';

export interface PackageParts {
  readonly system: SystemPort;
  readonly findMissing: () => Promise<readonly string[]>;
  readonly findMissingOf: (sets: readonly PackageSet[]) => Promise<readonly string[]>;
  /** Lists the units that Debian would start with a package, and that must not run. */
  readonly listUnwantedUnits: (name: string) => readonly string[];
  /** Lists the installed packages that apt would have to remove, such as Exim for Postfix. */
  readonly findConflicts: (packages: readonly string[]) => Promise<readonly string[]>;
  /** A running PHP does not load a new extension. */
  readonly restartPhp: () => Promise<void>;
}

/** Installs only those of the packages that the agent itself finds missing, so the command cannot install any other. */
export async function installPackages(
  { system, findMissing, findMissingOf, listUnwantedUnits, findConflicts, restartPhp }: PackageParts,
  { packages, sets = [] }: CommandPayload<'packages.install'>,
): Promise<{ readonly installed: readonly string[] }> {
  const listMissing = async (): Promise<string[]> => [
    ...new Set([...(await findMissing()).filter((name) => packages.includes(name)), ...(await findMissingOf(sets))]),
  ];
  const wanted = await listMissing();
  if (wanted.length === 0) return { installed: [] };
  if (!(await system.abilities()).includes('upgrade')) {
    const message = `The agent does not run from its Debian package under systemd. Run on the node: apt install ${wanted.join(' ')}`;
    throw new CommandRefused('unable', message);
  }
  // A broken source of other software is harmless: apt either finds the packages or fails.
  const listFault = await system.updatePackageLists().then(() => '', messageOf);
  const units = wanted.flatMap(listUnwantedUnits);
  const { hasSucceeded, output } = await system.installPackages(wanted, units);
  const conflicts = hasSucceeded ? [] : await findConflicts(wanted).catch(() => []);
  if (conflicts.length > 0) {
    const message = `The new packages conflict with installed ones, which the agent does not remove. If you no longer need those, run on the node: apt remove ${conflicts.join(' ')}`;
    throw new CommandFailed('install-failed', message, null);
  }
  if (!hasSucceeded || (await listMissing()).length > 0) {
    const message = `apt did not install everything: ${lastLinesOf(output)} (The full output is in ${INSTALL_LOG}.) ${listFault}`;
    throw new CommandFailed('install-failed', message, null);
  }
  if (wanted.some((name) => name.startsWith('php'))) await restartPhp();
  return { installed: wanted };
}
