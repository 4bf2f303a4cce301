import { Inject, Injectable } from '@nestjs/common';
import { MANAGER_SETTINGS, processEnvironment, VERSION } from '#libs/config';
import { findingText } from '#libs/errors';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { OwnChecks } from '../checks/own-checks.js';
import { RunningProcess } from '../process/running-process.js';
import { DiagnosisText, secretsOf } from './diagnosis-text.js';
import { MACHINE_FACTS } from './machine-facts.js';

/** Explains what this report lacks, and how to get the full one. */
const LACKING = [
  'The manager runs no programs and cannot read the journal, so this report lacks the states of services and timers, the log from before',
  'its start, and the logs of PostgreSQL and Redis. For a full report, run "directorate-manager diagnosis FILE" as root on its host.',
].join('\n');

/** The parts of the `directorate-manager diagnosis` report that the running manager is allowed to read. */
@Injectable()
export class OwnDiagnosis {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly checks: OwnChecks,
    private readonly process: RunningProcess,
    private readonly clock: Clock,
  ) {}

  async createReport(): Promise<string> {
    const { config } = this;
    const since = this.process.startedAt.toISOString();
    const head = `Directorate ${VERSION}, ${this.clock.now().toISOString()}, created by the manager that started at ${since}`;
    const text = new DiagnosisText(`${head}\n\n${LACKING}`);
    await text.add('Doctor', async () => (await this.checks.run()).map(findingText).join('\n'));
    await text.add('Settings', () => Promise.resolve(settings()));
    for (const [title, read] of MACHINE_FACTS) await text.add(title, () => read(config.stateDir));
    await text.addRecord(config);
    await text.add('Log of the manager', () => Promise.resolve(this.process.recentLines().join('\n')));
    return text.finish(await secretsOf(config, ['/etc/directorate/first-password']));
  }
}

function settings(): string {
  const environment = processEnvironment();
  return MANAGER_SETTINGS.flatMap((name) => {
    const value = environment[name];
    return value === undefined ? [] : [`${name}=${value}`];
  }).join('\n');
}
