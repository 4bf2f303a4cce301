import type { CommandPayload, PackageSet } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { INSTALL_LOG, type SystemPort } from '#libs/host';
import { CommandFailed, CommandRefused } from '../shared/command-errors.js';
import { lastLinesOf } from './system-commands.js';

export interface PackageParts {
  readonly system: SystemPort;
  readonly findMissing: () => Promise<readonly string[]>;
  readonly findMissingOf: (sets: readonly PackageSet[]) => Promise<readonly string[]>;
  /** A running PHP does not load a new extension. */
  readonly restartPhp: () => Promise<void>;
}

/** The services that Debian starts with these packages. They would occupy the ports of the agent's own servers. */
const UNWANTED_UNITS: Readonly<Record<string, string | readonly string[]>> = {
  'dovecot-imapd': 'dovecot.service',
  'etcd-server': 'etcd.service',
  knot: 'knot.service',
  // Version 10.11.18 also enables the socket, which starts the service for anyone who connects to port 3306.
  'mariadb-server': ['mariadb.service', 'mariadb.socket'],
  'proftpd-core': 'proftpd.service',
  postfix: 'postfix.service',
  rspamd: 'rspamd.service',
};

/** Installs only those of the packages that the agent itself finds missing, so the command cannot install any other. */
export async function installPackages(
  { system, findMissing, findMissingOf, restartPhp }: PackageParts,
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
  const units = wanted.flatMap((name) => UNWANTED_UNITS[name] ?? []);
  const { hasSucceeded, output } = await system.installPackages(wanted, units);
  if (!hasSucceeded || (await listMissing()).length > 0) {
    const message = `apt did not install everything: ${lastLinesOf(output)} (The full output is in ${INSTALL_LOG}.) ${listFault}`;
    throw new CommandFailed('install-failed', message, null);
  }
  if (wanted.some((name) => name.startsWith('php'))) await restartPhp();
  return { installed: wanted };
}
