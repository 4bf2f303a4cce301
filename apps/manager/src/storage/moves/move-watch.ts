import { Injectable } from '@nestjs/common';
import type { ObservedCopy } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { ReportNews } from '../../fleet/observations/report-news.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import { StoreEntity } from '../model/store.entity.js';
import { StoreUsage } from '../stores/store-usage.js';
import { MoveObserver, type Scene } from './move-observer.js';
import { MoveSteps, stepOf } from './move-steps.js';
import { type DecidedMove, decideTogether, groupsOf } from './together.js';
import { hasEnded, isPaused, type SiteMove } from '../model/site-move.js';
import { SiteMoveRepository } from '../model/site-move.repository.js';

const POLL_MS = 500;
const RELEASES_EVERY_MS = 60_000;

/** Drives the moves of each operation, one after the other or together. All of its state is in the database. */
@Injectable()
export class MoveWatch extends BackgroundLoop {
  private hasMoves = false;
  private releasedAtMs = 0;

  constructor(
    private readonly moves: SiteMoveRepository,
    private readonly sights: MoveObserver,
    private readonly steps: MoveSteps,
    private readonly usage: StoreUsage,
    private readonly operations: OperationsService,
    private readonly publisher: MachineStatePublisher,
    private readonly news: ReportNews,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(POLL_MS, POLL_MS, 'Site moves are delayed');
  }

  override onApplicationBootstrap(): void {
    // React to every report, so that a pause ends as soon as the last node has confirmed.
    this.news.listen(() => {
      if (this.hasMoves) this.runSoon();
    });
    super.onApplicationBootstrap();
  }

  async work(): Promise<void> {
    await this.releaseOld();
    const open = await this.moves.open();
    this.hasMoves = open.length > 0;
    if (open.length === 0) {
      this.sleepUntilChanged(['site_move'], () => this.isReleaseDue());
      return;
    }
    const groups = groupsOf(open);
    const scene = await this.readScene(groups.flat());
    for (const group of groups) {
      await this.advance(group, scene).catch((error: unknown) =>
        this.logger.warn(`The move of ${group.map(({ name }) => name).join(', ')} is delayed: ${messageOf(error)}`),
      );
    }
  }

  private async readScene(moves: readonly SiteMove[]): Promise<Scene> {
    const { reader } = this.transactor;
    const ids = moves.map(({ siteId }) => siteId);
    const sites = await readEntities(reader, SiteEntity, 'WHERE id = ANY ($1)', [ids]);
    return {
      machines: await this.sights.readReports(),
      stores: await readEntities(reader, StoreEntity, 'ORDER BY id'),
      sites: new Map(sites.map((site) => [site.id, site])),
      now: this.clock.now(),
    };
  }

  private async advance(group: readonly SiteMove[], scene: Scene): Promise<void> {
    const decided = decideTogether(group.map((move) => ({ move, sight: this.sights.observe(move, scene) })));
    const isWaiting = decided.every(({ decision }) => decision.kind === 'wait');
    // Do not write progress while sites are paused, because that would lengthen the pause.
    if (isWaiting && group.some(({ phase }) => isPaused(phase))) return;
    await this.transactor.run(async (tx) => {
      // Take the locks in the same order as a cancellation does, to avoid a deadlock.
      if (!isWaiting || group.length > 1) await lockUntilCommit(tx, 'hosting');
      // One of the moves may have been cancelled in the meantime.
      for (const { id, phase } of group) if ((await this.moves.lock(tx, id))?.phase !== phase) return;
      await (isWaiting ? this.reportProgress(tx, decided) : this.applyDecisions(tx, decided));
    });
    if (decided.some(({ decision }) => decision.kind === 'go')) this.runSoon();
  }

  /**
   * Applies the decisions for sites that move together. Such sites advance to the next phase, or abort their pause, all
   * at once. The first decision of that kind therefore applies to all of their moves.
   */
  private async applyDecisions(tx: EntityManager, decided: readonly DecidedMove[]): Promise<void> {
    const group = decided.map(({ move }) => move);
    const roundMs = Math.max(...decided.map(({ sight }) => sight.copy?.roundMs ?? 0));
    for (const { move, decision } of decided) {
      switch (decision.kind) {
        case 'wait':
          break;
        case 'go':
          if (decision.to === 'pausing') await this.steps.logExpectedPause(tx, move.operationId, roundMs);
          return this.steps.enter(tx, group, decision.to);
        case 'retreat':
          for (const { name } of group)
            await this.operations.log(
              move.operationId,
              `${name}: ${decision.reason} The site resumes on its current store.`,
              tx,
            );
          return this.steps.enter(tx, group, 'copying');
        case 'appoint':
          await this.steps.appoint(tx, move, decision.copierId);
          break;
        case 'fail':
          await this.steps.end(tx, move, { phase: 'failed', message: decision.message, hint: decision.hint });
      }
    }
  }

  /** Writes the progress of the moves to their operation, as text and as a percentage. */
  private async reportProgress(tx: EntityManager, decided: readonly DecidedMove[]): Promise<void> {
    const operationId = decided.find(({ sight }) => sight.copy !== null)?.move.operationId;
    if (operationId === undefined) return;
    let shares = 0;
    for (const { move, sight, decision } of decided) {
      const { copy } = sight;
      if (decision.kind !== 'wait' || copy === null) continue;
      const totalBytes = this.usage.readBySite(move.fromStore).get(move.name)?.usedBytes;
      const total = totalBytes === undefined ? '' : `, ${mebibytes(totalBytes)} in all`;
      const amount = `${mebibytes(copy.copiedBytes)} copied${total}`;
      shares += shareOf(copy);
      await this.operations.explain(operationId, stepOf(move), `${decision.detail} ${copy.percent} %, ${amount}.`, tx);
    }
    const all = await this.moves.endings(tx, operationId);
    const done = all.filter(({ phase }) => hasEnded(phase)).length;
    await this.operations.measure(operationId, (done * 100 + shares) / all.length, tx);
  }

  private isReleaseDue(): boolean {
    return this.clock.now().getTime() - this.releasedAtMs >= RELEASES_EVERY_MS;
  }

  private async releaseOld(): Promise<void> {
    if (!this.isReleaseDue()) return;
    this.releasedAtMs = this.clock.now().getTime();
    await this.transactor.run(async (tx) => {
      const names = await this.moves.release(tx, null);
      if (names.length === 0) return;
      const title = `Delete the old copies of ${names.slice(0, 3).join(', ')}${names.length > 3 ? ' and others' : ''}`;
      const { id } = await this.operations.create(tx, { kind: 'site.release', title, actor: SYSTEM, steps: [] });
      await this.publisher.publish(tx, id);
    });
  }
}

/** Converts the progress of a copy into a percentage of the whole move. */
const shareOf = ({ state, percent }: ObservedCopy): number =>
  state === 'copying' ? percent * 0.6 : state === 'comparing' ? 60 + percent * 0.3 : 90;

const mebibytes = (bytes: number): string => `${(bytes / 1024 ** 2).toFixed(bytes < 1024 ** 2 ? 1 : 0)} MiB`;
