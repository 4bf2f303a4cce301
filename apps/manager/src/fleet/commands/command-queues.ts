import { Injectable, Logger, type OnApplicationShutdown } from '@nestjs/common';
import { Queue } from 'bullmq';
import {
  COMMAND_JOB,
  COMMAND_QUEUE,
  redisPrefix,
  reportsTaken,
  reportStream,
  type CommandEnvelope,
} from '#libs/contracts';
import { RedisRuns } from '../../platform/redis/redis-runs.js';
import type { Command } from './command.js';

/** The per-node command queues in Redis, each with its own key prefix. Every call may fail and is safe to retry. */
@Injectable()
export class CommandQueues implements OnApplicationShutdown {
  private readonly logger = new Logger(CommandQueues.name);
  private readonly queues = new Map<string, Queue>();
  /** The document command that was last queued for each node. */
  private readonly lastDocuments = new Map<string, Pick<CommandEnvelope, 'commandId' | 'epoch'>>();

  constructor(private readonly runs: RedisRuns) {
    this.runs.onConnected(() => this.reopen());
  }

  /**
   * Queues a command. A command that is already in the queue keeps its position, but its envelope is replaced, because
   * the new envelope may carry a later epoch.
   */
  async put(envelope: CommandEnvelope, { operationId, attempts }: Command): Promise<void> {
    await this.use(envelope.machineId, async (queue) => {
      const waiting = attempts > 1 ? await queue.getJob(envelope.commandId) : undefined;
      await waiting?.updateData(envelope);
      await queue.add(COMMAND_JOB, envelope, {
        jobId: envelope.commandId,
        removeOnComplete: true,
        removeOnFail: true,
        // Agents read the operation ID from here, and name it in their logs.
        telemetry: { metadata: operationId },
      });
    });
    const { type, machineId, commandId, epoch } = envelope;
    if (type === 'machine-state.apply') this.lastDocuments.set(machineId, { commandId, epoch });
  }

  /** True if this document command is still in the queue with this epoch, so that it need not be written again. */
  async holdsDocument({ id, machineId }: Command, epoch: number): Promise<boolean> {
    const last = this.lastDocuments.get(machineId);
    if (last?.commandId !== id || last.epoch !== epoch) return false;
    return this.use(machineId, async (queue) => (await this.runs.redis.exists(queue.toKey(id))) === 1);
  }

  /** Removes a command from the queue. Returns false if it is already running, and rejects if Redis is unreachable. */
  async withdrawCommand(machineId: string, commandId: string): Promise<boolean> {
    return this.use(machineId, async (queue) => {
      const job = await queue.getJob(commandId);
      return job === undefined || (await queue.remove(commandId)) === 1;
    });
  }

  /** Deletes all of a node's data from Redis. */
  async forget(machineId: string): Promise<void> {
    await this.use(machineId, (queue) => queue.obliterate({ force: true }));
    await this.runs.redis.del(reportStream(machineId), reportsTaken(machineId));
    await this.queues.get(machineId)?.close();
    this.queues.delete(machineId);
    this.lastDocuments.delete(machineId);
  }

  async onApplicationShutdown(): Promise<void> {
    await this.reopen();
  }

  private async use<T>(machineId: string, work: (queue: Queue) => Promise<T>): Promise<T> {
    if (this.runs.redis.status !== 'ready') throw new Error('Redis is unreachable');
    const queue = this.queues.get(machineId) ?? this.open(machineId);
    try {
      return await work(queue);
    } catch (error) {
      // A queue object whose connection broke during initialisation stays unusable, so discard it.
      this.queues.delete(machineId);
      await queue.close().catch(() => undefined);
      throw error;
    }
  }

  private open(machineId: string): Queue {
    const queue = new Queue(COMMAND_QUEUE, {
      connection: this.runs.redis,
      prefix: redisPrefix(machineId),
      skipMetasUpdate: true,
      skipVersionCheck: true,
    });
    queue.on('error', (error: Error) => this.logger.debug(`Queue of ${machineId}: ${error.message}`));
    this.queues.set(machineId, queue);
    return queue;
  }

  private async reopen(): Promise<void> {
    const queues = [...this.queues.values()];
    this.queues.clear();
    await Promise.all(queues.map((queue) => queue.close().catch(() => undefined)));
  }
}
