import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { actions, advise } from '#libs/errors';
import type { ChangeResult } from '../../../changes/changes.service.js';
import type { Actor } from '../../../platform/actor/actor.js';
import { SYSTEM_ACTOR } from '../../../platform/actor/system-actor.js';
import { OperationsService } from '../../../records/operations/operations.service.js';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import { type Move, NO_ORDERS, readOrders, writeOrders } from '../../model/orders.js';
import { roleAmong } from '../status/role-status.js';
import { listDelays, roleViews } from '../status/role-views.js';
import { type RolesSnapshot, roleReportIn } from '../status/roles-snapshot.js';
import { awaitsRouterCheck, judgeMove, stepOf } from './judge-move.js';
import { OrderChanges, type OrderedRole } from './order-changes.js';
import { chooseSuccessor, type Wish } from './pre-check.js';

/**
 * Runs handovers and drills. Their whole state is kept in the database, so that another manager can continue a move,
 * for example when the role being moved is that of the active manager.
 */
@Injectable()
export class RoleMoves {
  constructor(
    private readonly changes: OrderChanges,
    private readonly operations: OperationsService,
  ) {}

  begin(actor: Actor, role: WriterRoleView, wish: Wish, dryRun: boolean): Promise<ChangeResult<OrderedRole>> {
    const { isDrill } = wish;
    return this.changes.apply({
      actor,
      role,
      dryRun,
      action: isDrill ? 'writer-role.drill' : 'writer-role.handover',
      title: isDrill ? `Drill the failover of ${role.name}` : `Hand the role ${role.name} over`,
      decide: (snapshot) => {
        const all = roleViews(snapshot);
        const present = roleAmong(all, role.id);
        const { nodeId, name } = chooseSuccessor(present, wish, all);
        const way = { to: { nodeId, name }, fromEpoch: present.epoch, back: isDrill ? present.holder : null };
        return {
          move: { ...way, isDrill, orderedAt: snapshot.now.toISOString(), by: actor.userName, operationId: null },
        };
      },
      announce: async (tx, operationId) => {
        await this.attach(tx, role.id, operationId);
        return 0;
      },
    });
  }

  /**
   * Continues a move once the nodes' reports show its outcome. After the first half of a drill, the role is handed
   * back. In every other case the move ends.
   */
  async advance(snapshot: RolesSnapshot, roleId: string, move: Move, role: WriterRoleView | undefined): Promise<void> {
    const ending = judgeMove(move, role, snapshot.now);
    const { operationId, back, to, isDrill } = move;
    if (operationId === null) return;
    if (ending === null) {
      const delays = role === undefined ? [] : listDelays(role);
      if (delays.length > 0) await this.operations.explain(operationId, stepOf(move), delays.join(' '));
      return;
    }
    if (isDrill && ending.failure === null && awaitsRouterCheck(snapshot, move, role?.addresses ?? [])) return;
    // The role returns first, so that a failed drill does not leave it where no client reaches it.
    const failure = ending.failure ?? (isDrill && back === null ? (role?.addressFault ?? null) : null);
    const at = snapshot.now.toISOString();
    const { name = roleId, epoch = 0 } = role ?? {};
    const arrived = roleReportIn(snapshot, to.nodeId, roleId)?.switches.find((one) => one.epoch === epoch);
    if (ending.failure === null && arrived?.isMeasuring === true) return;
    const gapMs = ending.failure === null ? (arrived?.gapMs ?? null) : null;
    const longest = gapMs === null ? {} : { gapMs: Math.max(gapMs, move.gapMs ?? 0) };
    const next =
      failure === null && back !== null
        ? { ...move, ...longest, to: back, back: null, fromEpoch: epoch, orderedAt: at }
        : null;
    const arrival = `${to.name} holds the role in epoch ${epoch}${gapMs === null ? '' : `. Clients saw a pause of ${gapMs} ms`}.`;
    // Withdraw the handover order even if the move failed. Otherwise the agents would carry out the order as soon as
    // the target node becomes ready, even days later.
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      role: { id: roleId, name },
      dryRun: false,
      action: 'writer-role.follow',
      title: next === null ? `Finish the handover of ${name}` : `Send ${name} back after its drill`,
      decide: () => ({ move: next, ...(isDrill && next === null ? { lastDrill: { at, failure, ...longest } } : {}) }),
      announce: async (tx) => {
        if (failure === null) await this.operations.complete(operationId, stepOf(move), arrival, tx);
        if (next === null) await this.end(tx, operationId, failure);
        else await this.operations.begin(operationId, stepOf(next), tx);
        return 0;
      },
    });
  }

  /**
   * Links the move to its operation. From then on, the operation ends when the move has an outcome, and not already
   * when the nodes have applied their new configuration.
   */
  private async attach(tx: EntityManager, roleId: string, operationId: string): Promise<void> {
    const { move, ...others } = (await readOrders(tx)).get(roleId) ?? NO_ORDERS;
    if (move === null) throw new Error(`The role ${roleId} has no move for operation ${operationId}`);
    await writeOrders(tx, roleId, { ...others, move: { ...move, operationId } });
    await this.operations.addStep(tx, operationId, { name: 'there', title: `${move.to.name} takes over the role` });
    if (move.back !== null)
      await this.operations.addStep(tx, operationId, { name: 'back', title: `${move.back.name} takes the role back` });
    await this.operations.begin(operationId, 'there', tx);
  }

  private async end(tx: EntityManager, operationId: string, failure: string | null): Promise<void> {
    for (const { name, finishedAt } of (await this.operations.get(operationId, tx)).steps) {
      if (name.startsWith('apply:') && finishedAt === null)
        await this.operations.skip(operationId, name, 'The node has not answered.', tx);
    }
    if (failure === null) return this.operations.succeed(operationId, null, tx);
    const advice = advise`The handover was cancelled. See where the role is now ${actions.call('writerRoles.list')}.`;
    return this.operations.fail(operationId, { code: 'command-failed', message: failure, ...advice }, tx);
  }
}
