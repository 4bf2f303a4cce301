import { Injectable } from '@nestjs/common';
import { durationText } from '#libs/domain';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import { Clock } from '../../../platform/config/clock.js';
import { Transactor } from '../../../platform/database/transactor.js';
import type { NewAlarm } from '../../../records/alarms/alarm.js';
import { AlarmsService } from '../../../records/alarms/alarms.service.js';
import { keepAlarms } from '../../../records/alarms/keep-alarms.js';
import type { Machine } from '../../machines/machine.js';
import { MachineRepository } from '../../machines/machine.repository.js';
import { isFresh } from '../freshness.js';
import { ObservationStore } from '../observation-store.js';
import { ReportNews } from '../report-news.js';
import { ClockOffset } from './clock-offset.js';
import { REPORTED_PROBLEMS } from './reported-problems.js';

const EVERY_MS = 60_000;

const toClockAlarm = (id: string, name: string, aheadMs: number): NewAlarm => ({
  code: 'node-clock',
  severity: 'warning',
  subject: { type: 'node', id, name },
  message: `The clock of ${name} is ${durationText(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'} the manager's.`,
  hint: 'Synchronise the clocks of the node and the manager, for example with: apt install chrony',
});

/** Raises and clears the alarms for the problems in the nodes' reports. */
@Injectable()
export class ReportedAlarmsWatch extends BackgroundLoop {
  private readonly lastReported = new Map<string, string>();
  private readonly clocks = new Map<string, ClockOffset>();

  constructor(
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    news: ReportNews,
  ) {
    super(EVERY_MS, EVERY_MS);
    news.listen((machineId, report) => {
      const problems = REPORTED_PROBLEMS.flatMap(({ describe }) => describe(report, '') ?? []);
      const text = problems.length === 0 ? undefined : JSON.stringify(problems);
      if (this.lastReported.get(machineId) === text) return;
      if (text === undefined) this.lastReported.delete(machineId);
      else this.lastReported.set(machineId, text);
      this.runSoon();
    });
    news.listen((machineId, { at }) => {
      const offset = this.clocks.get(machineId) ?? new ClockOffset();
      const verdicts = (): string => [offset.isDrifting(false), offset.isDrifting(true)].join();
      const before = verdicts();
      offset.addReport(new Date(at), store.getLatest(machineId)?.observedAt ?? clock.now());
      this.clocks.set(machineId, offset);
      if (verdicts() !== before) this.runSoon();
    });
  }

  protected async work(): Promise<void> {
    const machines = await this.machines.list();
    const isRunning = (id: string): boolean => isFresh(this.store.getLatest(id), this.clock.now());
    for (const { code, describe } of REPORTED_PROBLEMS) {
      const wanted = machines.flatMap(({ id, name }): NewAlarm[] => {
        const problem = describe(this.store.getLatest(id)?.report ?? {}, name, isRunning);
        return problem === null ? [] : [{ code, severity: 'warning', subject: { type: 'node', id, name }, ...problem }];
      });
      await keepAlarms({ alarms: this.alarms, transactor: this.transactor }, code, wanted);
    }
    await this.updateClockAlarms(machines);
  }

  private async updateClockAlarms(machines: readonly Machine[]): Promise<void> {
    const raised = await this.alarms.raised('node-clock');
    const wanted: NewAlarm[] = [];
    const unknownIds: string[] = [];
    for (const { id, name } of machines) {
      const offset = this.clocks.get(id) ?? new ClockOffset();
      if (offset.estimateMs === null) unknownIds.push(id);
      else if (offset.isDrifting(raised.has(id))) wanted.push(toClockAlarm(id, name, offset.estimateMs));
    }
    await keepAlarms({ alarms: this.alarms, transactor: this.transactor }, 'node-clock', wanted, unknownIds);
  }
}
