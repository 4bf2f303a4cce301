import { join } from 'node:path';
import { type Environment, type ManagerConfig, readManagerConfig, withPairDatabase } from '#libs/config';
import { type CommandRunner, type Owner, parseSettings, readIfThere, SpawnRunner } from '#libs/installation';

/** The directories of an installed manager, and the means to run commands on its host. */
export interface Site {
  /** Holds the settings of the manager and of its Redis. */
  readonly settingsDir: string;
  readonly stateDir: string;
  /** Holds the sockets; emptied by a reboot. */
  readonly runDir: string;
  readonly commands: CommandRunner;
  readonly now: () => Date;
  /** The environment of the admin's shell, which says where the command line keeps its login. */
  readonly environment?: Environment;
}

/** The paths that the Debian packages use. */
export const installedSite = (): Site => ({
  settingsDir: '/etc/directorate',
  stateDir: '/var/lib/directorate',
  runDir: '/run/directorate',
  commands: new SpawnRunner(),
  now: () => new Date(),
});

export const settingsFileOf = ({ settingsDir }: Site): string => join(settingsDir, 'manager.env');
export const redisFileOf = ({ settingsDir }: Site): string => join(settingsDir, 'redis.conf');

/** File permissions that let the manager's group read a file but not change it. */
export const readableFor = ({ gid }: Owner): { mode: number; owner: { uid: number; gid: number } } => ({
  mode: 0o640,
  owner: { uid: process.getuid?.() ?? 0, gid },
});

/** Reads the settings file. The result is empty if the file does not exist. */
export async function storedSettings(site: Site): Promise<Map<string, string>> {
  const file = settingsFileOf(site);
  return parseSettings((await readIfThere(file)) ?? '', file);
}

/** Reads the manager's settings. The environment takes precedence over the settings file. */
export async function siteConfig(site: Site, environment: Environment): Promise<ManagerConfig> {
  const stored = Object.fromEntries(await storedSettings(site));
  const given = Object.fromEntries(
    Object.entries(environment).filter(([, value]) => value !== undefined && value !== ''),
  );
  return withPairDatabase(readManagerConfig({ DIRECTORATE_STATE_DIR: site.stateDir, ...stored, ...given }));
}
