import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { RoleMoves } from '../roles/orders/role-moves.js';
import { roleAmong, RoleStatus } from '../roles/status/role-status.js';
import { ClusterFactsReader } from './cluster-facts.reader.js';
import { type Action, type Decision, decideStep } from './rules/decide-step.js';
import { changeStep, currentStep, type RollingRun, type Step } from './rules/run.js';
import { RunMaintenance } from './run-maintenance.js';
import { RunOrders } from './run-orders.js';
import { RunPackages } from './run-packages.js';
import { RunRecord } from './run-record.js';
import { RunRepository } from './run.repository.js';

const POLL_MS = 1000;

const RESTORED: Decision = {
  change: {},
  stop: {
    message: 'The database was restored from a backup that was made during this run.',
    hint: 'Cancel the run, and end the maintenance of nodes that it has left there.',
  },
};
const REMOVED: Decision = { change: { phase: 'skipped', detail: 'It is no longer a member of the cluster.' } };

/** Continues the rolling run. Its whole state is in the database, so any manager can pick it up. */
@Injectable()
export class RunWatch extends BackgroundLoop {
  private readonly startedAt: Date;

  constructor(
    private readonly runs: RunRepository,
    private readonly facts: ClusterFactsReader,
    private readonly maintenance: RunMaintenance,
    private readonly orders: RunOrders,
    private readonly packages: RunPackages,
    private readonly record: RunRecord,
    private readonly roles: RoleStatus,
    private readonly moves: RoleMoves,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(POLL_MS, POLL_MS, 'The rolling run cannot continue');
    this.startedAt = clock.now();
  }

  protected async work(): Promise<void> {
    const run = await this.runs.find();
    if (run?.state !== 'running') {
      this.sleepUntilChanged(['rolling_run']);
      return;
    }
    const step = currentStep(run);
    if (step === undefined) return this.store(run, null, { change: {} });
    const decision = await this.act(run, step, await this.decide(run, step));
    const isSame = JSON.stringify({ ...step, ...decision.change }) === JSON.stringify(step);
    if (isSame && decision.stop === undefined) return;
    await this.store(run, step, decision);
    if (decision.change.phase !== undefined) this.runSoon();
  }

  private async decide(run: RollingRun, step: Step): Promise<Decision> {
    if (run.isRestored) return RESTORED;
    // The drain is read first, so that the check for outages is the last thing before a command is sent.
    const isDraining = step.phase === 'draining' && step.needsMaintenance;
    const isInMaintenance = isDraining && (await this.maintenance.findOwner(step.nodeId)) !== null;
    const drain = isInMaintenance ? await this.maintenance.measureDrain(run.kind, step) : null;
    const order = step.phase === 'acting' && step.orderId !== null ? await this.operations.get(step.orderId) : null;
    const cluster = await this.facts.read([step.nodeId]);
    const [node] = cluster.nodes;
    if (node === undefined) return REMOVED;
    return decideStep({ run, step, cluster, node, drain, order, managerStartedAt: this.startedAt });
  }

  /** Carries out an action that has a transaction of its own. If the action is refused, the run stops. */
  private async act(run: RollingRun, step: Step, decision: Decision): Promise<Decision> {
    try {
      if (decision.action !== undefined) await this.carryOut(run, step, decision.action);
      return decision;
    } catch (error) {
      if (!(error instanceof DomainError) || error.code === 'unavailable') throw error;
      const message = `${step.name}: ${error.message}`;
      return {
        change: { detail: message },
        stop: decision.stop ?? { message, hint: 'Fix that, then resume the run.' },
      };
    }
  }

  private async carryOut({ kind }: RollingRun, step: Step, action: Action): Promise<void> {
    if (action.kind === 'start-maintenance') await this.maintenance.start(kind, step);
    if (action.kind === 'end-maintenance') await this.maintenance.end(step);
    if (action.kind === 'hand-back') {
      const role = roleAmong(await this.roles.roles(), action.roleId);
      await this.moves.begin(SYSTEM_ACTOR, role, { nodeId: step.nodeId, isDrill: false }, false);
    }
  }

  /** Stores a decision together with its command. A decision about a run that has changed meanwhile is dropped. */
  private async store(run: RollingRun, step: Step | null, { change, action, version, stop }: Decision): Promise<void> {
    await this.transactor.run(async (tx) => {
      const stored = await this.runs.lock(tx);
      const { operationId } = run;
      if (stored?.id !== run.id || stored.revision !== run.revision || operationId === null) return;
      let next = { ...run, version: version ?? run.version };
      if (step !== null) {
        const changed = { ...step, ...change };
        const order = action?.kind === 'order' ? { orderId: await this.orders.send(tx, run, changed) } : {};
        next = { ...next, steps: changeStep(run.steps, step.nodeId, { ...change, ...order }) };
        await this.record.noteStep(tx, operationId, step, changed);
      }
      const ending = endingOf(next, stop);
      if (ending !== null) next = { ...next, ...ending, isCancelling: false, finishedAt: this.clock.now() };
      await this.runs.save(tx, next);
      if (ending?.state === 'succeeded') await this.packages.markProven(tx, next);
      if (ending !== null) await this.record.close(tx, operationId, next);
    });
  }
}

function endingOf(run: RollingRun, stop: Decision['stop']): Pick<RollingRun, 'state' | 'failure'> | null {
  if (stop === 'cancelled') return { state: 'cancelled', failure: null };
  if (stop !== undefined) return { state: 'failed', failure: stop };
  return currentStep(run) === undefined ? { state: 'succeeded', failure: null } : null;
}
