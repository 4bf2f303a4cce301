import { Inject, Injectable } from '@nestjs/common';
import { processEnvironment } from '#libs/config';
import { type Finding, runGuardedCheck } from '#libs/errors';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { checkDatabase } from './database-checks.js';
import { checkDisk, checkMemory, checkNode } from './machine-checks.js';
import { checkRedis } from './redis-checks.js';
import { checkNames } from './setting-checks.js';
import { checkBackups, checkCertificates, checkState } from './state-checks.js';

/**
 * The checks that the running manager can do without root privileges. The command `directorate-manager doctor` also
 * checks services, timers and ports.
 */
@Injectable()
export class OwnChecks {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly clock: Clock,
  ) {}

  async run(): Promise<Finding[]> {
    const { config } = this;
    const now = this.clock.now();
    const names = Object.keys(processEnvironment()).filter((name) => name.startsWith('DIRECTORATE_'));
    const parts: readonly (readonly [what: string, check: () => Promise<Finding[]>])[] = [
      ['Disk', async () => [await checkDisk('Disk', config.stateDir)]],
      ['Keys', () => checkState(config)],
      ['Certificates', () => checkCertificates(config, now)],
      ['PostgreSQL', () => checkDatabase(config, now)],
      ['Redis', () => checkRedis(config)],
      ['Backups', () => checkBackups(config, now)],
    ];
    const found = await Promise.all(parts.map(([what, check]) => runGuardedCheck(what, check)));
    return [checkNode(), checkMemory(), checkNames("the manager's environment", names), ...found.flat()];
  }
}
