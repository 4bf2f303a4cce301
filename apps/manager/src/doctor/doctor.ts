import type { Environment, ManagerConfig } from '#libs/config';
import { messageOf } from '#libs/errors';
import { asOwnerOf, fault, type Finding, runGuardedCheck, ownerOf } from '#libs/installation';
import { InvalidEnvironment } from '#libs/config';
import { checkDatabase } from '../administration/checks/database-checks.js';
import { checkDisk, checkMemory, checkNode } from '../administration/checks/machine-checks.js';
import { checkRedis } from '../administration/checks/redis-checks.js';
import { checkNames } from '../administration/checks/setting-checks.js';
import { checkBackups, checkCertificates, checkState } from '../administration/checks/state-checks.js';
import { checkClock } from '../installation/machine-checks.js';
import { settingsFileOf, type Site, siteConfig, storedSettings } from '../installation/site.js';
import { checkManager, checkServices } from './service-checks.js';

/** Checks everything that the manager depends on. A failing check does not prevent the others. */
export async function examine(site: Site, environment: Environment): Promise<Finding[]> {
  const machine = [
    checkNode(),
    checkMemory(),
    ...(await runGuardedCheck('Disk', async () => [await checkDisk('Disk', site.stateDir)])),
    ...(await runGuardedCheck('Clock', async () => [await checkClock(site)])),
  ];
  let config: ManagerConfig;
  try {
    config = await siteConfig(site, environment);
  } catch (error) {
    return [...machine, unreadable(site, error)];
  }
  /**
   * Run the checks as the manager's system user, because PostgreSQL and Redis accept connections from that user but not
   * from root.
   */
  const asManager = async (check: () => Promise<Finding[]>): Promise<Finding[]> =>
    asOwnerOf(await ownerOf(config.stateDir), check);
  return [
    ...machine,
    checkNames(settingsFileOf(site), [...(await storedSettings(site)).keys()]),
    ...(await runGuardedCheck('Keys', () => checkState(config))),
    ...(await runGuardedCheck('Certificates', () => checkCertificates(config, site.now()))),
    ...(await runGuardedCheck('PostgreSQL', () => asManager(() => checkDatabase(config, site.now())))),
    ...(await runGuardedCheck('Redis', () => asManager(() => checkRedis(config)))),
    ...(await runGuardedCheck('Manager', () => checkManager(site, config))),
    ...(await runGuardedCheck('Services', () => checkServices(site, config))),
    ...(await runGuardedCheck('Backups', () => checkBackups(config, site.now()))),
  ];
}

const unreadable = (site: Site, error: unknown): Finding =>
  fault('Settings', {
    found:
      error instanceof InvalidEnvironment && error.unset.includes('DATABASE_URL')
        ? 'this host has not been set up as a manager yet'
        : messageOf(error),
    effect: 'The manager does not start.',
    mend: `directorate-manager setup, or correct ${settingsFileOf(site)}`,
  });
