import {
  commandEnvelope,
  commandPayloads,
  id,
  type CommandEnvelope,
  type CommandOutcome,
  type CommandType,
} from '#libs/contracts';
import { DomainError, messageOf, ownerMessageOf } from '#libs/errors';
import type { IdentityStore } from '../identity/identity.store.js';
import type { Clock } from '../shared/clock.js';
import type { Job } from '../queue/redis-session.js';
import type { Log, LogFields } from '../shared/log.js';
import { oneLine } from '../shared/one-line.js';
import { CommandFailed, CommandRefused } from '../shared/command-errors.js';
import { IS_REPEATABLE, type CommandContext, type CommandHandlers } from './command-handlers.js';
import type { CommandJournal } from './command-journal.js';

const MAX_RESULT_BYTES = 256 * 1024;

export interface CommandExecutorOptions {
  readonly journal: CommandJournal;
  readonly identity: IdentityStore;
  readonly handlers: CommandHandlers;
  readonly clock: Clock;
  readonly log: Log;
  readonly onProgress: (commandId: string, percent: number, message: string) => void;
  /** Called when the journal has an outcome to send. `ended` is set if the command has just finished. */
  readonly onOutcome: (ended?: { readonly type: CommandType; readonly outcome: CommandOutcome['outcome'] }) => void;
}

type Ending = Pick<CommandOutcome, 'outcome' | 'error' | 'result'>;

/**
 * Executes each command ID at most once, refuses outdated commands and those for other nodes, and journals every
 * outcome.
 */
export class CommandExecutor {
  private readonly inFlight = new Map<string, { readonly done: Promise<void>; readonly jobEnded: Promise<void> }>();
  /**
   * Outcomes of non-repeatable commands that could not be written, for example to a full disk. The write is retried
   * when the command is delivered again.
   */
  private readonly unwritten = new Map<string, CommandOutcome>();

  constructor(private readonly options: CommandExecutorOptions) {}

  /** At startup, marks unfinished commands that must not be repeated as `interrupted`. */
  async recover(): Promise<void> {
    for (const entry of this.options.journal.unfinished()) {
      if (entry.type === null || IS_REPEATABLE[entry.type]) continue;
      await this.options.journal.finish({
        commandId: entry.commandId,
        outcome: 'interrupted',
        repeated: false,
        error: { code: 'interrupted', message: 'The agent was stopped during this command, so its effect is unknown.' },
        result: null,
        startedAt: entry.startedAt,
        finishedAt: this.options.clock.now().toISOString(),
      });
    }
    this.options.onOutcome();
  }

  /** Handles one delivery of a command. Resolves when its outcome is in the journal, or when it releases its job. */
  async execute(job: Job): Promise<void> {
    const running = this.inFlight.get(job.id);
    if (running !== undefined) return running.jobEnded;
    const { promise: released, resolve: releaseJob }: PromiseWithResolvers<void> = Promise.withResolvers();
    const done = this.handleDelivery(job, releaseJob).finally(() => this.inFlight.delete(job.id));
    const jobEnded = Promise.race([done, released]);
    this.inFlight.set(job.id, { done, jobEnded });
    return jobEnded;
  }

  /** Resolves when no command is running, or after the timeout. */
  async idle(timeoutMs: number): Promise<void> {
    const timer = new AbortController();
    const late = this.options.clock.sleep(timeoutMs, timer.signal);
    await Promise.race([Promise.allSettled([...this.inFlight.values()].map(({ done }) => done)), late]);
    timer.abort();
  }

  private async handleDelivery({ id: jobId, data, operationId }: Job, releaseJob: () => void): Promise<void> {
    const { journal } = this.options;
    if (journal.hasOutcome(jobId)) {
      journal.askForRedelivery(jobId);
      this.options.onOutcome();
      return;
    }
    const unwritten = this.unwritten.get(jobId);
    if (unwritten !== undefined) {
      await journal.finish(unwritten);
      this.unwritten.delete(jobId);
      this.options.onOutcome();
      return;
    }
    const parsed = commandEnvelope.safeParse(data);
    if (!id.safeParse(jobId).success || (parsed.success && parsed.data.commandId !== jobId)) {
      this.options.log.warn('A job whose id is not its command id was dropped', { jobId: oneLine(jobId, 64) });
      return;
    }
    const startedAt = this.options.clock.now();
    const ending = parsed.success
      ? await this.run(parsed.data, startedAt, originOf(jobId, operationId), releaseJob)
      : refused('invalid-input', `The command cannot be read: ${parsed.error.issues[0]?.message ?? 'invalid'}`);
    const outcome: CommandOutcome = {
      commandId: jobId,
      ...ending,
      repeated: false,
      startedAt: startedAt.toISOString(),
      finishedAt: this.options.clock.now().toISOString(),
    };
    if (parsed.success && !IS_REPEATABLE[parsed.data.type]) this.unwritten.set(jobId, outcome);
    await journal.finish(outcome);
    this.unwritten.delete(jobId);
    if (parsed.success) this.options.onOutcome({ type: parsed.data.type, outcome: ending.outcome });
    else this.options.onOutcome();
  }

  private async run(
    envelope: CommandEnvelope,
    startedAt: Date,
    origin: LogFields,
    releaseJob: () => void,
  ): Promise<Ending> {
    const { identity, journal, log } = this.options;
    const { type, commandId } = envelope;
    const member = identity.member();
    if (member?.machineId !== envelope.machineId) {
      return refused('foreign-machine', 'The command is for another node');
    }
    if (!(await identity.acceptEpoch(envelope.epoch))) {
      return refused(
        'stale-epoch',
        `Epoch ${envelope.epoch} is outdated; this node has seen epoch ${identity.get().epoch}`,
      );
    }
    const payload = commandPayloads[type].safeParse(envelope.payload);
    if (!payload.success) {
      const [issue] = payload.error.issues;
      return refused('invalid-input', `${issue?.path.map(String).join('/') ?? ''}: ${issue?.message ?? 'not valid'}`);
    }
    const wasInterrupted = journal.unfinished().some((entry) => entry.commandId === commandId);
    await journal.start(commandId, type, startedAt);
    log.info('command started', { ...origin, type });
    const progress = (percent: number, message: string): void =>
      this.options.onProgress(commandId, percent, oneLine(message, 1000));
    const ending = await this.callHandler(type, payload.data, {
      commandId,
      origin,
      wasInterrupted,
      progress,
      releaseJob,
    });
    log.info('command ended', { ...origin, outcome: ending.outcome, error: ending.error?.message });
    return ending;
  }

  private async callHandler(type: CommandType, payload: unknown, context: CommandContext): Promise<Ending> {
    // The cast is safe: the payload was parsed with the schema of the same type that selects the handler.
    const handler = this.options.handlers[type] as (payload: unknown, context: object) => Promise<unknown>;
    try {
      return { outcome: 'succeeded', error: null, result: bounded(await handler(payload, context)) };
    } catch (error) {
      if (error instanceof CommandRefused) return refused(error.code, error.message);
      if (error instanceof CommandFailed) return failed(error.code, error.message, error.result);
      if (error instanceof DomainError) return failed(error.code, error.message, describeToOwner(type, error));
      return failed('internal', messageOf(error), null);
    }
  }
}

const originOf = (commandId: string, operationId: string | undefined): LogFields =>
  id.safeParse(operationId).success ? { operationId, commandId } : { commandId };

/** The commands that the owner of a site can start, and whose errors have been written with that in mind. */
const OWNER_COMMANDS: readonly CommandType[] = [
  'backup.browse',
  'backup.create',
  'backup.list',
  'backup.restore',
  'backup.restore-step',
  'database.guard-import',
  'database.site-dump',
  'mail.erase-mailbox',
  'mail.measure-mailboxes',
];

const describeToOwner = (type: CommandType, error: DomainError): { forOwner: string } | null =>
  OWNER_COMMANDS.includes(type) ? { forOwner: oneLine(ownerMessageOf(error), 2000) } : null;

function refused(code: string, message: string): Ending {
  return { outcome: 'refused', error: { code, message: oneLine(message, 2000) }, result: null };
}

function failed(code: string, message: string, result: unknown): Ending {
  return { outcome: 'failed', error: { code, message: oneLine(message, 2000) }, result: bounded(result) };
}

function bounded(result: unknown): unknown {
  const text = JSON.stringify(result ?? null);
  return Buffer.byteLength(text) <= MAX_RESULT_BYTES ? (result ?? null) : { tooLarge: Buffer.byteLength(text) };
}
