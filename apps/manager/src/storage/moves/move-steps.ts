import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { durationText } from '#libs/domain';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import type { OperationStep } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { hasEnded, type MovePhase, type SiteMove } from '../model/site-move.js';
import { SiteMoveRepository } from '../model/site-move.repository.js';
import { StoreEntity } from '../model/store.entity.js';
import { imminentPauseMs } from './move-forecast.js';
import { markPhpRestarted } from '../../sites/model/cache-times.js';

/** Why a move ended without moving its site. */
export interface MoveEnd {
  readonly phase: 'failed' | 'cancelled';
  readonly message: string;
  readonly hint: string;
}

const LINES: Readonly<Partial<Record<MovePhase, string>>> = {
  copying: 'is being copied while it is served',
  pausing: 'is paused: static files are still served, and PHP requests wait',
  finishing: 'has stopped writing; the last changes are being copied',
  switching: 'is identical on both stores; the nodes are switching',
  resuming: 'is resuming on the other store',
};

const STEP = 'move:';
export const stepOf = ({ name }: Pick<SiteMove, 'name'>): string => `${STEP}${name}`;

/**
 * Advances a move to its next phase. The new phase and the nodes' new configuration documents are written in one
 * transaction.
 */
@Injectable()
export class MoveSteps {
  constructor(
    private readonly moves: SiteMoveRepository,
    private readonly operations: OperationsService,
    private readonly publisher: MachineStatePublisher,
  ) {}

  /**
   * Advances the moves in `group`, which all belong to one operation, to a phase. The nodes receive all of these moves
   * in one configuration update.
   */
  async enter(tx: EntityManager, group: readonly SiteMove[], phase: MovePhase): Promise<void> {
    const operationId = group[0]?.operationId;
    if (operationId === undefined) return;
    await lockUntilCommit(tx, 'hosting');
    await this.moves.enter(tx, group, phase);
    for (const move of group) {
      if (phase === 'copying') {
        await this.moves.expect(tx, move);
        await this.operations.begin(operationId, stepOf(move), tx);
      }
      if (phase === 'resuming') await this.moves.settle(tx, move);
      if (phase === 'moved') await this.conclude(tx, move);
    }
    if (phase === 'resuming')
      await markPhpRestarted(
        tx,
        group.map(({ siteId }) => siteId),
      );
    if (phase === 'moved') return this.endOperation(tx, operationId);
    const line = LINES[phase];
    if (line !== undefined) await this.operations.log(operationId, `${subjectOf(group)} ${line}.`, tx);
    await this.publish(tx, operationId, group);
  }

  /** Logs the expected length of the pause, based on a timed round of copying these files. */
  async logExpectedPause(tx: EntityManager, operationId: string, roundMs: number): Promise<void> {
    const pauseMs = imminentPauseMs(roundMs, await this.moves.measuredPauses(tx));
    const line = `A round of copying takes ${durationOf(roundMs)}: expect a pause of about ${durationOf(pauseMs)}.`;
    await this.operations.log(operationId, line, tx);
  }

  /** Makes this node do the copying from now on. */
  async appoint(tx: EntityManager, move: SiteMove, copierId: string): Promise<void> {
    await lockUntilCommit(tx, 'hosting');
    await this.moves.appoint(tx, move, copierId);
    await this.publish(tx, move.operationId, [move]);
  }

  /** Ends a failed or cancelled move. The site stays on its store, and the copied files are deleted. */
  async end(tx: EntityManager, move: SiteMove, { phase, message, hint }: MoveEnd): Promise<void> {
    await lockUntilCommit(tx, 'hosting');
    await this.moves.enter(tx, [move], phase);
    await this.moves.dropArrival(tx, move);
    await this.operations.failStep(move.operationId, stepOf(move), `${message} ${hint}`, tx);
    // A move that was still waiting is in no node's configuration, so the nodes need no update when it ends.
    if (move.phase !== 'waiting') await this.publisher.publish(tx, move.operationId);
    await this.endOperation(tx, move.operationId);
  }

  private async publish(tx: EntityManager, operationId: string, group: readonly SiteMove[]): Promise<void> {
    const published = await this.publisher.publish(tx, operationId);
    const revisions = published.map(({ machineId, revision }) => [machineId, revision] as const);
    await this.moves.await(tx, group, Object.fromEntries(revisions));
  }

  private async conclude(tx: EntityManager, move: SiteMove): Promise<void> {
    const { operationId, name, keptDays, fromStore } = move;
    const own = (await this.moves.endings(tx, operationId)).find((one) => one.name === name);
    const isLeftOutside = await tx.existsBy(StoreEntity, { id: fromStore, kind: 'external' });
    const ofOurs = keptDays === 0 ? 'the former copy is deleted' : `the former copy is kept for ${keptDays} days`;
    const kept = isLeftOutside ? 'the former copy stays on the external NFS server until you delete it there' : ofOurs;
    const detail = `Moved with a pause of ${durationOf(own?.pauseMs ?? 0)}; ${kept}.`;
    await this.operations.complete(operationId, stepOf(move), detail, tx);
    await this.operations.log(operationId, `${name}: ${detail}`, tx);
  }

  private async endOperation(tx: EntityManager, operationId: string): Promise<void> {
    const endings = await this.moves.endings(tx, operationId);
    const ended = endings.filter(({ phase }) => hasEnded(phase));
    await this.operations.measure(operationId, (ended.length / endings.length) * 100, tx);
    if (ended.length < endings.length) return;
    const left = ended.filter(({ phase }) => phase !== 'moved');
    const sites = ended.map(({ name, phase, pauseMs }) => ({ name, phase, pauseMs }));
    const { steps } = await this.operations.get(operationId, tx);
    if (left.length === 0) return this.operations.succeed(operationId, { sites }, tx, stayingOf(steps));
    const code = left.every(({ phase }) => phase === 'cancelled') ? 'cancelled' : 'command-failed';
    const [first] = left;
    const why = steps.find(({ name }) => name === stepOf(first ?? { name: '' }))?.detail ?? '';
    const others =
      left.length === 1 ? '' : ` ${left.length - 1} more were not moved either; see their steps for the reasons.`;
    const message = `${first?.name ?? ''}: ${why}${others}`;
    await this.operations.fail(operationId, { code, message, hint: null }, tx);
  }
}

/** Describes the sites that were skipped in a whole-store move. Returns null if there are none. */
function stayingOf(steps: readonly OperationStep[]): string | null {
  const [first, ...others] = steps.filter(({ name, state }) => name.startsWith(STEP) && state === 'skipped');
  if (first === undefined) return null;
  const more =
    others.length === 0 ? '' : ` ${others.length} more were not moved either; see their steps for the reasons.`;
  return `${first.name.slice(STEP.length)} stays: ${first.detail ?? ''}${more}`;
}

const subjectOf = (group: readonly SiteMove[]): string =>
  group.length > 1 ? `Each of ${group.length} sites` : (group[0]?.name ?? '');

const durationOf = (ms: number): string => (ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : durationText(ms));
