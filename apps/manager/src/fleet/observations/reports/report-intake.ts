import { Injectable, Logger } from '@nestjs/common';
import type { CronRunReport, EventReport, MachineReport, Report } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type EntityManager, QueryFailedError } from 'typeorm';
import { AlarmsService } from '../../../records/alarms/alarms.service.js';
import { CommandAnswers } from '../../commands/command-answers.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { EventsService } from '../../../records/events/events.service.js';
import type { Machine } from '../../machines/machine.js';
import { type ArrivedReport, StatisticsIntake } from '../../statistics/statistics-intake.js';
import { EventBudget } from './event-budget.js';
import { EventOverflow } from './event-overflow.js';
import { ObservationStore } from '../observation-store.js';
import { type InvalidReport, parseReport } from './parse-report.js';
import { RateLimit } from './rate-limit.js';
import { copyAlarm } from './copy-alarm.js';
import { ReportNews } from '../report-news.js';
import { type OriginDecision, originOf, ReportOrigins } from './report-origins.js';
import { lockForAnswers } from '../../commands/command-locks.js';

/** One entry of a node's report stream in Redis. */
export interface StreamEntry {
  readonly id: string;
  /** When the entry was written, by the manager's clock. */
  readonly at: Date;
  /** The JSON text, or null if the entry has an unexpected format. */
  readonly text: string | null;
}

/** Stores the cron runs that a node reported. Returns why some were refused, or null. */
type StoreCronRuns = (tx: EntityManager, machineId: string, runs: readonly CronRunReport[]) => Promise<string | null>;

const PROGRESS_PER_MINUTE = 120;

/** Stores what nodes report. Reports are untrusted: invalid ones are dropped and raise an alarm. */
@Injectable()
export class ReportIntake {
  private readonly logger = new Logger(ReportIntake.name);
  private readonly origins = new ReportOrigins();
  /** Pending alarm updates about copied machines, by node id. */
  private readonly copies = new Map<string, NonNullable<OriginDecision['news']>>();
  private readonly progress = new RateLimit(PROGRESS_PER_MINUTE, 60_000);
  private readonly budget = new EventBudget();
  private cronRuns: StoreCronRuns | null = null;

  constructor(
    private readonly transactor: Transactor,
    private readonly store: ObservationStore,
    private readonly answers: CommandAnswers,
    private readonly events: EventsService,
    private readonly alarms: AlarmsService,
    private readonly statistics: StatisticsIntake,
    private readonly news: ReportNews,
    private readonly overflow: EventOverflow,
  ) {}

  /** Called at startup by the module that has the cron jobs, which is in a higher layer. */
  storeCronRunsWith(store: StoreCronRuns): void {
    this.cronRuns = store;
  }

  /** Stores the entries and the new stream position in one transaction. */
  async storeReports(machine: Pick<Machine, 'id' | 'name'>, entries: readonly StreamEntry[]): Promise<void> {
    const parsed: { readonly entry: StreamEntry; readonly report: Report | InvalidReport }[] = [];
    for (const entry of entries) parsed.push({ entry, report: await parseReport(entry.text) });
    const own = parsed.filter(
      ({ entry, report }) => report.kind === 'machine' && this.isOwn(machine.id, report, entry.at),
    );
    const newest = own.at(-1);
    const answeredIds = parsed.flatMap(({ report }) =>
      report.kind === 'outcome' ? report.outcome.commandId : report.kind === 'progress' ? report.commandId : [],
    );
    const recordsEvents =
      this.copies.has(machine.id) || parsed.some(({ report }) => ['event', 'invalid'].includes(report.kind));
    const settle = await this.transactor.run(async (tx) => {
      await lockForAnswers(tx, machine.id, answeredIds, recordsEvents);
      const faults: string[] = [];
      const counted: ArrivedReport[] = [];
      const events: EventReport[] = [];
      const runs: CronRunReport[] = [];
      for (const { entry, report } of parsed) {
        if (report.kind === 'invalid') faults.push(`a report was refused because ${report.reason}`);
        else if (report.kind === 'event') events.push(report);
        else if (report.kind === 'cron-run') runs.push(report);
        else if (report.kind === 'statistics') counted.push({ report, arrivedAt: entry.at });
        else if (report.kind === 'machine') {
          if (entry === newest?.entry) await this.store.put(tx, machine.id, { report, observedAt: entry.at });
        } else if (!(await this.storeAnswer(tx, machine.id, report)))
          faults.push('an answer refers to no command sent to this node');
      }
      await tx.query(
        `INSERT INTO report_cursor (machine_id, entry_id) VALUES ($1, $2)
         ON CONFLICT (machine_id) DO UPDATE SET entry_id = excluded.entry_id`,
        [machine.id, entries.at(-1)?.id],
      );
      const settled = await this.storeStatistics(tx, machine.id, counted, faults);
      await this.storeCronRuns(tx, machine.id, runs, faults);
      await this.storeEvents(tx, machine, events, faults);
      await this.updateCopyAlarm(tx, machine);
      return settled;
    });
    settle?.();
    if (newest?.report.kind === 'machine') this.news.publishReport(machine.id, newest.report);
  }

  private isOwn(machineId: string, report: MachineReport, at: Date): boolean {
    const origin = originOf(report);
    const { isOwn, news } =
      report.held === undefined
        ? this.origins.attributeReport(machineId, origin, at)
        : this.origins.recordWaitingCopy(machineId, origin, report.held, at);
    if (news !== null) this.copies.set(machineId, news);
    return isOwn;
  }

  private async updateCopyAlarm(tx: EntityManager, { id, name }: Pick<Machine, 'id' | 'name'>): Promise<void> {
    const news = this.copies.get(id);
    if (news === undefined) return;
    this.copies.delete(id);
    if (news === 'gone') await this.alarms.clear(tx, 'copied-machine', id);
    else await this.alarms.raise(tx, copyAlarm({ type: 'node', id, name }, news));
  }

  /** Uses a savepoint, so that a failure to store statistics does not roll back the other reports. */
  private async storeStatistics(
    tx: EntityManager,
    machineId: string,
    counted: readonly ArrivedReport[],
    faults: string[],
  ): Promise<(() => void) | null> {
    if (counted.length === 0) return null;
    try {
      const settle = await tx.transaction((inner) => this.statistics.storeSamples(inner, machineId, counted));
      if (settle === null) faults.push('only directors may report statistics');
      return settle;
    } catch (error) {
      this.logger.warn(`Statistics of ${machineId} were dropped: ${messageOf(error)}`);
      return null;
    }
  }

  /** Uses a savepoint, so that a run which the database refuses does not keep the other reports from being stored. */
  private async storeCronRuns(
    tx: EntityManager,
    machineId: string,
    runs: readonly CronRunReport[],
    faults: string[],
  ): Promise<void> {
    const store = this.cronRuns;
    if (runs.length === 0 || store === null) return;
    try {
      const fault = await tx.transaction((inner) => store(inner, machineId, runs));
      if (fault !== null) faults.push(fault);
    } catch (error) {
      // Class 22 is "data exception". After any other error, such as a deadlock, the reports are read again.
      if (!(error instanceof QueryFailedError) || !String(Reflect.get(error, 'code')).startsWith('22')) throw error;
      faults.push(`cron runs could not be stored (${messageOf(error)})`);
    }
  }

  private async storeAnswer(
    tx: EntityManager,
    machineId: string,
    report: Extract<Report, { kind: 'outcome' | 'progress' }>,
  ): Promise<boolean> {
    if (report.kind === 'outcome') return this.answers.accept(tx, machineId, report.outcome);
    if (!this.progress.allows(machineId, Date.now())) return true;
    return this.answers.progress(tx, machineId, report);
  }

  private async storeEvents(
    tx: EntityManager,
    { id, name }: Pick<Machine, 'id' | 'name'>,
    events: readonly EventReport[],
    faults: string[],
  ): Promise<void> {
    const subject = { type: 'node', id, name } as const;
    for (const report of events) {
      const { event: type, severity, subject: about, message, steps } = report;
      if (this.budget.allows(id, Date.now())) {
        await this.events.record(tx, { type, severity, subject, message: `${about}: ${message}`, steps });
      } else this.overflow.count(subject, report);
    }
    const fault = faults[0];
    if (fault === undefined) return;
    await this.alarms.raise(tx, {
      code: 'invalid-reports',
      severity: 'warning',
      subject,
      message: `${name} sent reports that were dropped: ${fault}.`,
      hint: 'Install the same release of Directorate on the node and the manager. If they already match, treat the node as possibly compromised.',
    });
  }
}
