import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import { ChangesService } from '../changes/changes.service.js';
import { type Actor, recordedActor } from '../platform/actor/actor.js';
import { newId } from '../platform/common/new-id.js';
import { Clock } from '../platform/config/clock.js';
import { SecretCipher } from '../platform/secrets/secret-cipher.js';
import { AlarmsService } from '../records/alarms/alarms.service.js';
import { REDUNDANCY } from '../redundancy/model/settings.entity.js';
import type { ResumeHaRun, StartHaRun } from './api/ha-request.dto.js';
import { type HaRunView, toHaRunView } from './api/ha-run.dto.js';
import { listRunScopes } from './ha-actions.js';
import { HaPlanner, type Plan } from './ha-planner.js';
import { HaRunRepository } from './ha-run.repository.js';
import { DEFAULT_TIMEOUT_SECONDS, type HaRun, isDrill, resetStep } from './rules/run.js';

const RUNNING = { state: 'running', failure: null, finishedAt: null } as const;

/** Starts, cancels and resumes runs. `HaWatch` does their work. */
@Injectable()
export class HaRunsService {
  constructor(
    private readonly runs: HaRunRepository,
    private readonly planner: HaPlanner,
    private readonly changes: ChangesService,
    private readonly alarms: AlarmsService,
    private readonly cipher: SecretCipher,
    private readonly clock: Clock,
  ) {}

  async start(actor: Actor, input: StartHaRun, dryRun: boolean): Promise<HaRunView> {
    // Planning connects to the hosts of the join keys, which needs the same permissions as the run.
    if (input.joinKey !== undefined || input.witnessKey !== undefined) assertAllowed(actor, []);
    const latest = await this.runs.find();
    assertNotRunning(latest);
    const plan = await this.planner.plan(actor, input, latest);
    if (!dryRun) assertStartable(plan, input);
    assertAllowed(actor, plan.run.steps);
    const joinKeys: Record<string, string> = {};
    for (const { id, joinKey } of plan.hosts) joinKeys[id] = await this.cipher.encrypt(joinKey ?? '');
    const now = this.clock.now();
    const identity = { id: newId(now), revision: 0, createdAt: now.toISOString(), startedBy: recordedActor(actor) };
    const view = await this.change(actor, 'start', dryRun, (stored) => {
      assertNotRunning(stored);
      return {
        ...identity,
        ...plan.run,
        ...RUNNING,
        joinKeys,
        timeoutSeconds: input.timeoutSeconds ?? DEFAULT_TIMEOUT_SECONDS,
      };
    });
    return Object.assign(view, { obstacles: [...plan.obstacles], warnings: [...plan.warnings], network: plan.network });
  }

  cancel(actor: Actor, dryRun: boolean): Promise<HaRunView> {
    const ending = { state: 'cancelled', failure: null, finishedAt: this.clock.now().toISOString() } as const;
    return this.change(actor, 'cancel', dryRun, (stored) => ({ ...assertUnfinished(stored), ...ending }));
  }

  resume(actor: Actor, { skipDrill = false, timeoutSeconds }: ResumeHaRun, dryRun: boolean): Promise<HaRunView> {
    return this.change(actor, 'resume', dryRun, (stored) => {
      const run = assertUnfinished(stored);
      assertAllowed(actor, run.steps);
      assertNotRunning(run);
      const steps = run.steps.flatMap((step) =>
        step.isDone === true ? step : skipDrill && isDrill(step) ? [] : resetStep(step),
      );
      return {
        ...run,
        ...RUNNING,
        steps,
        startedBy: recordedActor(actor),
        timeoutSeconds: timeoutSeconds ?? run.timeoutSeconds,
      };
    });
  }

  private async change(
    actor: Actor,
    verb: string,
    dryRun: boolean,
    next: (stored: HaRun | null) => HaRun,
  ): Promise<HaRunView> {
    const { object } = await this.changes.store({
      actor,
      dryRun,
      action: `high-availability.${verb}`,
      title: `High availability: ${verb}`,
      work: async (tx) => {
        const stored = await this.runs.lock(tx);
        const run = await this.runs.save(tx, next(stored));
        await this.alarms.clear(tx, 'ha-stopped', REDUNDANCY.id);
        const subject = { type: 'high-availability', id: run.id, name: run.title };
        return { subject, before: stored?.id === run.id ? audited(stored) : null, after: audited(run), object: run };
      },
    });
    return toHaRunView(object);
  }
}

const audited = ({ state, steps }: HaRun): object => ({ state, steps: steps.map(({ title }) => title) });

function assertAllowed({ scopes }: Actor, steps: HaRun['steps']): void {
  const missing = listRunScopes(steps).filter((scope) => !scopes.has(scope));
  if (missing.length > 0)
    throw new DomainError('forbidden', `This run also needs these scopes: ${missing.join(', ')}.`);
}

function assertNotRunning(run: HaRun | null): void {
  if (run?.state !== 'running') return;
  throw new DomainError('conflict', `The run "${run.title}" has not ended yet.`, {
    hint: 'Wait for it, or cancel it.',
  });
}

function assertUnfinished(run: HaRun | null): HaRun {
  if (run === null) throw new DomainError('not-found', 'The setup of high availability has not been started.');
  if (run.state === 'succeeded') throw new DomainError('conflict', `The run "${run.title}" has already finished.`);
  return run;
}

function assertStartable({ obstacles, warnings }: Plan, { acceptWarnings }: StartHaRun): void {
  if (obstacles.length > 0) throw new DomainError('conflict', obstacles.join(' '), { hint: 'Nothing was changed.' });
  if (warnings.length === 0 || acceptWarnings === true) return;
  throw new DomainError(
    'node-test-failed',
    warnings.join(' '),
    advise`Fix the causes, or ${actions.repeatWith('acceptWarnings')}.`,
  );
}
