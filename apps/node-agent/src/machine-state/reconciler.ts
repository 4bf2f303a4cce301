import type { MachinePartId, MachineState } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { EventSink } from '../shared/new-event.js';
import type { Clock } from '../shared/clock.js';
import type { Log, LogFields } from '../shared/log.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import type { DocumentStore } from './document.store.js';
import type { Failure, MachinePart, PartFailure, PartResult, PartWarning } from './part.js';

export interface ReconcilerOptions {
  readonly documents: Pick<DocumentStore, 'current' | 'currentOrigin'>;
  /** The membership whose document applies; null if the agent must not change anything now. */
  readonly member: () => { readonly machineId: string; readonly isLeaving: boolean } | null;
  readonly parts: readonly MachinePart[];
  readonly services: (wanted: MachineState['services']) => Promise<Failure[]>;
  readonly outbox: EventSink;
  readonly clock: Clock;
  readonly log: Log;
  readonly intervalMs: number;
  /** Called after each run, so that a report can be sent at once if something changed. */
  readonly onRun: (didChange: boolean) => void;
}

export interface ReconcilerState {
  /** Last revision that was applied without a failing step; 0 before the first. */
  readonly appliedRevision: number;
  /**
   * For each part, the last revision that it applied. The services and addresses that its failures list in `concerns`
   * are excepted.
   */
  readonly applied: Readonly<Partial<Record<MachinePartId, number>>>;
  readonly failures: readonly PartFailure[];
  readonly serviceFailures: readonly Failure[];
  readonly warnings: readonly PartWarning[];
  /** The steps taken since the current document arrived. */
  readonly steps: readonly string[];
}

const MAX_STEPS = 1000;

/** The results of one run, and the log fields of the command that caused it. */
interface Run {
  readonly results: readonly PartResult[];
  readonly serviceFailures: readonly Failure[];
  readonly origin: LogFields;
}

/**
 * Repeatedly makes the node match its document: observe, plan, apply. Runs never overlap, and a failure never ends the
 * loop.
 */
export class Reconciler {
  private readonly loop: WakeableLoop;
  /** For each part, the desired state of its last run without failures. */
  private readonly reached = new Map<string, string>();
  private current: ReconcilerState = {
    appliedRevision: 0,
    applied: {},
    failures: [],
    serviceFailures: [],
    warnings: [],
    steps: [],
  };
  private documentId = '';

  constructor(private readonly options: ReconcilerOptions) {
    const { clock, log, intervalMs } = options;
    this.loop = new WakeableLoop({ name: 'reconciling', intervalMs, clock, log, work: () => this.run() });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  state(): ReconcilerState {
    return this.current;
  }

  /** Runs at once. Resolves with the state after a run that started after this call. */
  async wake(): Promise<ReconcilerState> {
    await this.loop.wake();
    return this.current;
  }

  private async run(): Promise<void> {
    const member = this.options.member();
    const stored = this.options.documents.current();
    if (member === null) return;
    // After the node has joined again, it is left unchanged until its new document arrives.
    const isOwn = stored?.machineId === member.machineId;
    if (!isOwn && !member.isLeaving) return;
    const document = member.isLeaving ? null : stored;
    const isNews = this.forgetFormer(document);
    const origin = document === null ? {} : this.options.documents.currentOrigin();
    const tookMs: Record<string, number> = {};
    const results = await this.reconcileParts(document, origin, tookMs);
    const serviceFailures = await this.reconcileServices(document);
    if (isNews) this.options.log.info('document taken up', { ...origin, revision: document?.revision ?? 0, tookMs });
    this.conclude(document, { results, serviceFailures, origin });
  }

  /** Fills `tookMs` with the duration of each part by name, omitting parts that took no measurable time. */
  private async reconcileParts(
    document: MachineState | null,
    origin: LogFields,
    tookMs: Record<string, number>,
  ): Promise<PartResult[]> {
    const results: PartResult[] = [];
    for (const part of this.options.parts) {
      const beganMs = this.options.clock.monotonicMs();
      const result = await part.reconcile(document).catch((error: unknown): PartResult => ({
        aim: '',
        steps: [],
        failures: [{ subject: part.name, message: messageOf(error) }],
      }));
      if (this.reached.get(part.name) === result.aim) this.reportDrift(part, result);
      else this.logSteps(part, result, origin);
      if (result.failures.length === 0) this.reached.set(part.name, result.aim);
      results.push(result);
      const ms = Math.round(this.options.clock.monotonicMs() - beganMs);
      if (ms > 0) tookMs[part.name] = ms;
      if (part.isPrerequisite === true && result.failures.length > 0 && document !== null) break;
    }
    return results;
  }

  /** When the node leaves the cluster, the code that handles the departure stops its services. */
  private async reconcileServices(document: MachineState | null): Promise<Failure[]> {
    if (document === null) return [];
    return this.options
      .services(document.services)
      .catch((error: unknown) => [{ subject: 'services', message: messageOf(error) }]);
  }

  private reportDrift(part: MachinePart, { steps }: PartResult): void {
    if (steps.length === 0) return;
    this.options.log.warn('drift repaired', { part: part.name, steps });
    this.options.outbox.event({
      event: 'drift-repaired',
      severity: 'warning',
      subject: part.name,
      message: `The ${part.name} was changed outside Directorate and has been restored (steps: ${steps.length})`,
      steps,
    });
  }

  private logSteps(part: MachinePart, { steps }: PartResult, origin: LogFields): void {
    for (const step of steps.slice(0, MAX_STEPS)) this.options.log.info('step', { ...origin, part: part.name, step });
  }

  private conclude(document: MachineState | null, { results, serviceFailures, origin }: Run): void {
    const failures = results.flatMap(({ failures: own }, index) => {
      const part = this.options.parts[index]?.id;
      return own.map((failure) => ({ ...failure, ...(part === undefined ? {} : { part }) }));
    });
    const steps = results.flatMap((result) => result.steps);
    if (steps.length > 0)
      this.options.log.info('steps done', { ...origin, steps: steps.length, failures: failures.length });
    this.reportFailures(failures, origin);
    const before = this.current;
    this.current = {
      appliedRevision: failures.length === 0 ? (document?.revision ?? 0) : before.appliedRevision,
      applied: this.appliedBy(results, document?.revision ?? 0),
      failures,
      serviceFailures,
      warnings: results.flatMap(({ warnings = [] }) => warnings),
      steps: [...before.steps, ...steps].slice(-MAX_STEPS),
    };
    const changed =
      before.appliedRevision !== this.current.appliedRevision ||
      !isSame(before.applied, this.current.applied) ||
      steps.length > 0;
    this.options.onRun(
      changed || !isSame(before.failures, failures) || !isSame(before.serviceFailures, serviceFailures),
    );
  }

  private appliedBy(results: readonly PartResult[], revision: number): ReconcilerState['applied'] {
    const entries = this.options.parts.map(({ id }, index) => {
      const isDone = results[index]?.failures.every(({ concerns }) => concerns !== undefined) ?? false;
      return [id, isDone ? revision : (this.current.applied[id] ?? 0)] as const;
    });
    return Object.fromEntries(entries);
  }

  private reportFailures(failures: readonly Failure[], origin: LogFields): void {
    const known = new Set(this.current.failures.map((failure) => JSON.stringify(failure)));
    const fresh = failures.filter((one) => one.isPending !== true && !known.has(JSON.stringify(one)));
    for (const failure of fresh.slice(0, 20)) {
      this.options.log.error('a step failed', { ...origin, ...failure });
      this.options.outbox.event({
        event: 'apply-failed',
        severity: 'error',
        subject: failure.subject,
        message: failure.message,
        steps: [],
      });
    }
  }

  /**
   * Returns true if the document is new. In that case, clears the steps and lowers the applied revisions, because
   * nothing of a new document has been applied yet, whatever its revision.
   */
  private forgetFormer(document: MachineState | null): boolean {
    const id = document === null ? '' : `${document.machineId} ${document.epoch} ${document.revision}`;
    const isNews = id !== this.documentId;
    if (isNews) {
      const most = Math.max(0, (document?.revision ?? 1) - 1);
      const applied = Object.entries(this.current.applied).map(([part, revision]) => [part, Math.min(revision, most)]);
      this.current = {
        ...this.current,
        appliedRevision: Math.min(this.current.appliedRevision, most),
        applied: Object.fromEntries(applied) as ReconcilerState['applied'],
        steps: [],
      };
    }
    this.documentId = id;
    return isNews;
  }
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
