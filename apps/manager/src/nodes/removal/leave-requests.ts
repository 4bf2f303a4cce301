import { Injectable, Logger, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import { decodeTime } from 'ulid';
import { LEAVING_NEWS_SECONDS, type LeavingNews, leavingNewsKey } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { ReportNews } from '../../fleet/observations/report-news.js';
import type { Operation } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { Clock } from '../../platform/config/clock.js';
import { RedisRuns } from '../../platform/redis/redis-runs.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { NodeTaskRepository } from '../tasks/node-task.repository.js';
import { RemovalStart } from './removal-start.js';

/** The result of a leave request: a removal operation, or a refusal. */
type Answer = { readonly operationId: string } | { readonly refusal: string };
const DRAIN_SECONDS = 60;

/** Handles `directorate-agent leave`: starts a normal removal of the node, and reports the progress back to it. */
@Injectable()
export class LeaveRequests implements OnModuleInit, OnApplicationShutdown {
  private readonly logger = new Logger(LeaveRequests.name);
  private readonly answers = new Map<string, Answer>();
  private readonly running = new Map<string, Promise<void>>();

  constructor(
    private readonly news: ReportNews,
    private readonly machines: MachineRepository,
    private readonly tasks: NodeTaskRepository,
    private readonly removals: RemovalStart,
    private readonly operations: OperationsService,
    private readonly runs: RedisRuns,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.news.listen((machineId, { leaveRequest, at }) => {
      if (leaveRequest === undefined || this.running.has(machineId)) return;
      const work = this.publishProgress(machineId, leaveRequest, at)
        // A failed attempt is retried when the node's next report arrives.
        .catch((error: unknown) =>
          this.logger.warn(`Cannot process the leave request of node ${machineId}, will retry: ${messageOf(error)}`),
        )
        .finally(() => this.running.delete(machineId));
      this.running.set(machineId, work);
    });
  }

  async onApplicationShutdown(): Promise<void> {
    await Promise.all(this.running.values());
  }

  private async publishProgress(machineId: string, requestId: string, reportedAt: string): Promise<void> {
    // A request's ID contains the time at which the node made it. Its age is right even if that node's clock is wrong.
    const ageMs = Date.parse(reportedAt) - decodeTime(requestId);
    const answer = this.answers.get(requestId) ?? (await this.begin(machineId, ageMs));
    this.answers.set(requestId, answer);
    const news = 'refusal' in answer ? refused(answer.refusal) : newsOf(await this.operations.get(answer.operationId));
    const text = JSON.stringify({ requestId, ...news } satisfies LeavingNews);
    await this.runs.redis.set(leavingNewsKey(machineId), text, 'EX', LEAVING_NEWS_SECONDS);
  }

  /** Starts the removal of the node. If a removal is already running, returns that removal's operation instead. */
  private async begin(machineId: string, requestAgeMs: number): Promise<Answer> {
    const [known] = (await this.tasks.running(machineId)).filter(({ kind }) => kind === 'remove');
    if (known !== undefined) return known;
    const { name, joinedAt } = await this.machines.get(machineId);
    // An unsupported agent that was left running can still report the request of an earlier membership.
    if (joinedAt !== null && requestAgeMs > this.clock.now().getTime() - joinedAt.getTime())
      return { refusal: `The request to leave is from before ${name} joined the cluster. Run the command again.` };
    const actor = { ...SYSTEM_ACTOR, userName: `root on ${name}` };
    try {
      const query = { force: false, drainSeconds: DRAIN_SECONDS, dryRun: false };
      const { operation } = await this.removals.begin(actor, machineId, { kind: 'any' }, query);
      if (operation === null) throw new Error('The removal has no operation');
      return { operationId: operation.id };
    } catch (error) {
      if (!(error instanceof DomainError)) throw error;
      return {
        refusal: `${error.message} Remove the node on the manager: directorate nodes remove ${name} --confirm ${name}`,
      };
    }
  }
}

const refused = (text: string): Omit<LeavingNews, 'requestId'> => ({ state: 'refused', text });

/** Summarizes the progress of the removal in one line. */
function newsOf({ state, steps, log, error }: Operation): Omit<LeavingNews, 'requestId'> {
  if (state === 'failed')
    return { state, text: `${error?.message ?? 'The removal failed.'} ${error?.hint ?? ''}`.trim() };
  const step = steps.find((one) => one.state === 'running');
  // While the removal waits, it logs what is left whenever that changes.
  const since = step?.name === 'wait' ? step.startedAt : null;
  const left = since === null ? undefined : log.findLast(({ at, isRoutine }) => at >= since && isRoutine !== true);
  const title = step?.title ?? 'Waiting for the manager';
  return { state: 'running', text: left === undefined ? title : `${title}: ${left.line}` };
}
