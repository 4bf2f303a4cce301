import { Injectable } from '@nestjs/common';
import type { MachineReport } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { CommandAnswers } from '../commands/command-answers.js';
import { Clock } from '../../platform/config/clock.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Notifications } from '../../platform/database/notifications.js';
import { Transactor } from '../../platform/database/transactor.js';
import { MachineStatePublisher } from '../machine-documents/machine-state-publisher.js';
import { MachineStateRepository } from '../machine-documents/machine-state.repository.js';
import { changeKey, type PreparationChange } from '../machine-documents/order/preparation-change.js';
import { PreparationChangeRepository } from '../machine-documents/order/preparation-change.repository.js';
import { isFresh } from '../observations/freshness.js';
import { ObservationStore } from '../observations/observation-store.js';
import { ReportNews } from '../observations/report-news.js';
import { isFinished as hasEnded } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { FollowUpsRepository } from './follow-ups.repository.js';
import { hasLost, isFinished, type MachineProgress } from './machine-progress.js';

/** How often pending changes are polled. Polling is needed because notifications are lost when a connection breaks. */
const POLL_MS = 1000;

/**
 * The changes to nodes' preparations (their network setup as real servers) that can proceed, according to one read of
 * the database.
 */
interface ReadyChanges {
  readonly known: readonly PreparationChange[];
  readonly finished: readonly PreparationChange[];
  /** The preparations (network setup for a real server) that were in place on a node and have since been lost. */
  readonly lost: readonly PreparationChange[];
}

/**
 * Publishes the second phase of a change once the nodes have confirmed the first phase. When a real server is added,
 * the directors start sending it traffic only after its node has set up its network. When a real server is removed, its
 * node undoes that setup only after all directors have stopped sending it traffic. The progress is kept in the
 * database, so that another manager can continue.
 */
@Injectable()
export class FollowUps extends BackgroundLoop {
  /** The failures that each node reported last, serialised for comparison. */
  private readonly lastFailures = new Map<string, string>();
  /** Nodes with new failures that have not been checked yet. */
  private readonly suspects = new Set<string>();
  /** Nodes whose confirmation a change is waiting for. Null if not known yet. */
  private awaited: ReadonlySet<string> | null = null;
  private hasNews = true;

  constructor(
    private readonly changes: PreparationChangeRepository,
    private readonly repository: FollowUpsRepository,
    private readonly states: MachineStateRepository,
    private readonly publisher: MachineStatePublisher,
    private readonly answers: CommandAnswers,
    private readonly operations: OperationsService,
    private readonly store: ObservationStore,
    private readonly news: ReportNews,
    private readonly notifications: Notifications,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(POLL_MS, 0, 'Pending changes cannot be continued');
  }

  override onApplicationBootstrap(): void {
    this.notifications.listen('directorate_operation', () => this.call());
    this.news.listen((machineId, report) => this.handleReport(machineId, report));
    super.onApplicationBootstrap();
  }

  private handleReport(machineId: string, { failures, addresses }: MachineReport): void {
    const text = failures.length === 0 ? '' : JSON.stringify([failures, addresses]);
    const isNews = text !== (this.lastFailures.get(machineId) ?? '');
    this.lastFailures.set(machineId, text);
    if (isNews && text !== '') this.suspects.add(machineId);
    if (isNews || this.awaited?.has(machineId) !== false) this.call();
  }

  private call(): void {
    this.hasNews = true;
    this.runSoon();
  }

  protected async work(): Promise<void> {
    if (!this.hasNews && this.awaited?.size === 0 && this.suspects.size === 0) return;
    this.hasNews = false;
    try {
      await this.round();
    } catch (error) {
      this.awaited = null;
      throw error;
    }
  }

  private async round(): Promise<void> {
    const suspects = [...this.suspects];
    const wasAwaited = this.awaited === null || this.awaited.size > 0;
    while (canContinue(await this.findReadyChanges(this.transactor.reader, suspects))) {
      await this.transactor.run((tx) => this.continueOperation(tx, suspects));
    }
    for (const id of suspects) this.suspects.delete(id);
    if (!wasAwaited && this.awaited?.size === 0) return;
    const idle = await this.repository.idle(this.transactor.reader);
    for (const id of idle) await this.transactor.run((tx) => this.answers.endOperation(tx, id));
  }

  private async findReadyChanges(tx: EntityManager, suspects: readonly string[]): Promise<ReadyChanges> {
    const known = await this.changes.list(tx);
    const awaited = new Set(known.flatMap(({ machineId, directors }) => [machineId, ...Object.keys(directors)]));
    this.awaited = awaited;
    if (awaited.size === 0 && suspects.length === 0) return { known, finished: [], lost: [] };
    const oldest = known.flatMap(({ operationId }) => operationId ?? []).sort()[0] ?? '';
    const progress = await this.readProgress(tx, [...awaited, ...suspects], oldest);
    const finished = known.filter((change) => isFinished(change, (id) => progress.get(id) ?? null));
    return { known, finished, lost: await this.lostOn(tx, suspects, progress, known) };
  }

  /** Continues one operation. */
  private async continueOperation(tx: EntityManager, suspects: readonly string[]): Promise<void> {
    await this.states.takeTurn(tx);
    await this.repository.holdAnswers(tx);
    const { known, finished, lost } = await this.findReadyChanges(tx, suspects);
    const [first] = [...lost, ...finished];
    if (first === undefined) return;
    const { operationId } = first;
    const done = finished.filter((change) => change.operationId === operationId);
    const next = known.flatMap((change) => (done.includes(change) ? after(change) : change));
    await this.changes.replace(tx, known, [...next, ...lost]);
    const operation = operationId === null ? null : await this.operations.get(operationId, tx);
    if (operation === null || hasEnded(operation.state)) return this.publishAlone(tx, first);
    await this.publisher.publish(tx, operation.id, 'later');
    await this.answers.endOperation(tx, operation.id);
  }

  /**
   * Publishes the next phase under a new operation. This is needed if the operation that caused the change has already
   * finished, or if the change had no operation.
   */
  private async publishAlone(tx: EntityManager, { machineId, phase }: PreparationChange): Promise<void> {
    if ((await this.publisher.preview(tx)).length === 0) return;
    const [machine] = await this.repository.answered(tx, [machineId], '');
    const name = machine?.name ?? 'A node';
    const { id } = await this.operations.create(tx, {
      kind: 'node.follow',
      title: phase === 'failed' ? `${name}: adapt to its changed network setup` : `${name}: continue a pending change`,
      ...(machine === undefined ? {} : { subject: { type: 'node', id: machineId, name } }),
      actor: SYSTEM,
      steps: [],
    });
    await this.publisher.publish(tx, id, 'later');
  }

  private async lostOn(
    tx: EntityManager,
    suspects: readonly string[],
    progress: ReadonlyMap<string, MachineProgress>,
    known: readonly PreparationChange[],
  ): Promise<PreparationChange[]> {
    if (suspects.length === 0) return [];
    const documents = await this.states.newest(tx);
    const open = new Set(known.map(changeKey));
    return suspects.flatMap((machineId) => {
      const said = progress.get(machineId);
      const inPlace = (documents.get(machineId)?.realServer ?? []).filter(
        (preparation) => !open.has(changeKey({ machineId, preparation })),
      );
      return inPlace
        .filter((preparation) => said !== undefined && hasLost(said, preparation))
        .map((preparation) => ({ ...NOBODY_ASKED, machineId, preparation }));
    });
  }

  private async readProgress(
    tx: EntityManager,
    machineIds: readonly string[],
    since: string,
  ): Promise<Map<string, MachineProgress>> {
    const now = this.clock.now();
    const rows = await this.repository.answered(tx, machineIds, since);
    return new Map(
      rows.map(({ machineId, newest, done }) => {
        const seen = this.store.getLatest(machineId);
        const report = seen?.report ?? null;
        return [machineId, { newest, done: new Set(done), report, isFresh: isFresh(seen, now) }];
      }),
    );
  }
}

const NOBODY_ASKED = { phase: 'failed', revision: 0, directors: {}, operationId: null } as const;

const canContinue = ({ finished, lost }: ReadyChanges): boolean => finished.length + lost.length > 0;

/**
 * Returns what is left to track after a change to a node's network setup has finished. A setup that was added needs no
 * further tracking. A setup that no director needs any more is marked `departed`, so that the node's next configuration
 * omits it.
 */
const after = (change: PreparationChange): PreparationChange[] =>
  change.phase === 'departing' ? [{ ...change, phase: 'departed' }] : [];
