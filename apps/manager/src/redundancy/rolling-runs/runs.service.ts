import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { fileNameOf } from '../../nodes/packages/stored-package.js';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import type { ResumeRollingRun, StartRollingRun } from './api/run-request.dto.js';
import { ClusterFactsReader } from './cluster-facts.reader.js';
import { findPackageFaults } from './rules/package-set.js';
import { planRun } from './rules/plan-run.js';
import { findOutages } from './rules/preparation.js';
import { restartStep } from './rules/restart-step.js';
import {
  changeStep,
  currentStep,
  DEFAULT_TERMS,
  type RollingRun,
  type RunTerms,
  runTitle,
  type Step,
} from './rules/run.js';
import { RunPackages } from './run-packages.js';
import { RunRecord } from './run-record.js';
import { RunRepository } from './run.repository.js';

/** A run, and in a dry run the reasons why it could not start. */
export type PlannedRun = RollingRun & { readonly obstacles?: readonly string[] };

type RunChange = (stored: RollingRun | null, tx: EntityManager) => Promise<RollingRun>;

/** Starts, cancels and resumes rolling runs. RunWatch does their work. */
@Injectable()
export class RunsService {
  constructor(
    private readonly runs: RunRepository,
    private readonly facts: ClusterFactsReader,
    private readonly packages: RunPackages,
    private readonly record: RunRecord,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly clock: Clock,
  ) {}

  async start(actor: Actor, input: StartRollingRun, dryRun: boolean): Promise<ChangeResult<PlannedRun>> {
    const { kind, nodeIds = null, version = null, packageIds = [], acceptOutage = false } = input;
    if (kind === 'reboot' && version !== null) throw new DomainError('invalid-input', 'Only an upgrade has a version.');
    if (kind === 'reboot' && packageIds.length > 0)
      throw new DomainError('invalid-input', 'Only an upgrade has packages.');
    const files = await this.packages.findAll(packageIds);
    const cluster = await this.facts.read(nodeIds);
    const unknownId = nodeIds?.find((id) => !cluster.nodes.some((node) => node.id === id));
    if (unknownId !== undefined) throw new DomainError('not-found', `The cluster has no member ${unknownId}.`);
    const terms = mergeTerms(DEFAULT_TERMS, input);
    const plan = planRun(cluster, { kind, version: files[0]?.release ?? version, terms });
    const packageFaults = findPackageFaults(files, version, cluster);
    const packages = files.map((one) => ({ id: one.id, fileName: fileNameOf(one), sha256: one.sha256 }));
    const obstacles = plan.steps.length === 0 ? ['The cluster has no nodes.'] : [...packageFaults, ...plan.obstacles];
    const createdAt = this.clock.now();
    const result = await this.change(actor, 'start', dryRun, async (stored, tx) => {
      assertNotRunning(stored);
      if (!dryRun) assertStartable(obstacles, acceptOutage ? [] : plan.steps);
      const identity = { id: newId(createdAt), revision: 0, createdAt, startedBy: recordedActor(actor) };
      const run = {
        ...identity,
        ...RUNNING,
        kind,
        terms,
        packages,
        version: plan.version,
        steps: plan.steps,
        operationId: null,
      };
      if (dryRun) return run;
      await this.packages.publish(tx, run);
      return this.open(tx, run, actor);
    });
    return { ...result, object: { ...result.object, obstacles } };
  }

  /** Asks a running run to stop, or dismisses a run that has failed. */
  cancel(actor: Actor, dryRun: boolean): Promise<ChangeResult<RollingRun>> {
    return this.change(actor, 'cancel', dryRun, (stored) => {
      const run = assertUnfinished(stored);
      return Promise.resolve(run.state === 'running' ? { ...run, isCancelling: true } : { ...run, state: 'cancelled' });
    });
  }

  async resume(actor: Actor, input: ResumeRollingRun, dryRun: boolean): Promise<ChangeResult<RollingRun>> {
    const seen = assertUnfinished(await this.runs.find());
    assertNotRunning(seen);
    await this.packages.assertPublished(seen);
    const step = currentStep(seen);
    const steps =
      step === undefined ? seen.steps : changeStep(seen.steps, step.nodeId, await this.restart(seen, step, input));
    return this.change(actor, 'resume', dryRun, (stored, tx) => {
      if (stored?.id !== seen.id || stored.revision !== seen.revision)
        throw new DomainError('conflict', 'The run was changed meanwhile.', {
          hint: 'Check its state, and try again.',
        });
      const run = { ...seen, ...RUNNING, steps, terms: mergeTerms(seen.terms, input) };
      return dryRun ? Promise.resolve(run) : this.open(tx, run, actor);
    });
  }

  private async restart(
    { kind }: RollingRun,
    step: Step,
    { skip, acceptOutage }: ResumeRollingRun,
  ): Promise<Partial<Step>> {
    const [node] = (await this.facts.read([step.nodeId])).nodes;
    if (skip === true) {
      const stays = (node?.maintenance ?? null) === null ? '' : ' It stays in maintenance.';
      return { phase: 'skipped', detail: `Skipped on request.${stays}` };
    }
    const accepted = acceptOutage === true && node !== undefined ? { outages: findOutages(kind, node, true) } : {};
    return { ...restartStep(step, this.clock.now()), ...accepted };
  }

  private async open(tx: EntityManager, run: RollingRun, actor: Actor): Promise<RollingRun> {
    return { ...run, operationId: await this.record.open(tx, run, recordedActor(actor)) };
  }

  private async change(
    actor: Actor,
    verb: string,
    dryRun: boolean,
    change: RunChange,
  ): Promise<ChangeResult<RollingRun>> {
    const result = await this.changes.store({
      actor,
      dryRun,
      action: `rolling-run.${verb}`,
      title: `Rolling run: ${verb}`,
      work: async (tx) => {
        const stored = await this.runs.lock(tx);
        const object = await this.runs.save(tx, await change(stored, tx));
        await this.record.clearAlarm(tx);
        const subject = { type: 'rolling-run', id: object.id, name: runTitle(object) };
        return { subject, before: stored?.id === object.id ? audited(stored) : null, after: audited(object), object };
      },
    });
    const { operationId } = result.object;
    return { ...result, operation: dryRun || operationId === null ? null : await this.operations.get(operationId) };
  }
}

const RUNNING = { state: 'running', isCancelling: false, isRestored: false, failure: null, finishedAt: null } as const;

const mergeTerms = (present: RunTerms, given: { readonly [Name in keyof RunTerms]?: RunTerms[Name] }): RunTerms => ({
  manual: given.manual ?? present.manual,
  drainSeconds: given.drainSeconds ?? present.drainSeconds,
  cutConnections: given.cutConnections ?? present.cutConnections,
  timeoutSeconds: given.timeoutSeconds ?? present.timeoutSeconds,
  settleSeconds: given.settleSeconds ?? present.settleSeconds,
});

function assertNotRunning(run: RollingRun | null): void {
  if (run?.state !== 'running') return;
  throw new DomainError(
    'conflict',
    `The rolling ${run.kind} that ${run.startedBy.userName} started is still running.`,
    {
      hint: 'Wait until it has ended, or cancel it.',
    },
  );
}

function assertUnfinished(run: RollingRun | null): RollingRun {
  if (run === null) throw new DomainError('not-found', 'No rolling reboot or upgrade has been started.');
  if (run.state === 'succeeded') throw new DomainError('conflict', `The rolling ${run.kind} has already finished.`);
  return run;
}

function assertStartable(obstacles: readonly string[], unaccepted: readonly Step[]): void {
  if (obstacles.length > 0) throw new DomainError('conflict', obstacles.join(' '));
  const outages = unaccepted.flatMap(({ name, outages: own }) => own.map(({ text }) => `${name}: ${text}`));
  if (outages.length === 0) return;
  throw new DomainError(
    'confirmation-required',
    outages.join(' '),
    advise`Leave these nodes out, or add redundancy first. To start anyway, ${actions.repeatWith('acceptOutage')}.`,
  );
}

const audited = ({ kind, state, isCancelling, version, packages, terms, steps }: RollingRun): object => ({
  kind,
  state,
  isCancelling,
  version,
  packages,
  terms,
  nodes: steps.map(({ name, phase, outages }) => ({ name, phase, acceptedOutages: outages.map(({ text }) => text) })),
});
