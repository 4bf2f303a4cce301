import { type JobsOptions, Worker } from 'bullmq';
import { Redis, type RedisOptions } from 'ioredis';
import { COMMAND_QUEUE, redisPrefix, type Report } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { ReportSink } from '../reports/report-outbox.js';
import { ReportStream } from './report-stream.js';

/** How a node connects to its queue. The server is verified by the name in its certificate, never by its address. */
export interface RedisAccess {
  readonly address: string;
  readonly port: number;
  readonly serverName: string;
  readonly caPem: string;
  readonly certificatePem: string;
  readonly keyPem: string;
  readonly username: string;
  readonly password: string;
  readonly machineId: string;
}

/** A command as the queue delivers it. `operationId` is the operation that the manager says it belongs to. */
export interface Job {
  readonly id: string;
  readonly data: unknown;
  readonly operationId?: string | undefined;
}
export type JobHandler = (job: Job) => Promise<void>;

const CONNECT_TIMEOUT_MS = 5000;
/** If a Redis command gets no reply for this long, the server or the route to it is considered down. */
const ANSWER_TIMEOUT_MS = 10_000;
const CLOSE_TIMEOUT_MS = 2000;
/**
 * The errors that end a session. They include BUSY and LOADING, because a worker that gets these errors at startup
 * never recovers (BullMQ sends INFO only once).
 */
const ENDS_SESSION = /NOAUTH|WRONGPASS|NOPERM|BUSY|LOADING|Connection is closed|ECONN|EPIPE/;

function redisOptions(access: RedisAccess): Omit<RedisOptions, 'replyMapping'> {
  return {
    // With protocol 3, the server could redirect ioredis to another host by a maintenance notice.
    protocol: 2,
    host: access.address,
    port: access.port,
    username: access.username,
    password: access.password,
    tls: {
      ca: access.caPem,
      cert: access.certificatePem,
      key: access.keyPem,
      servername: access.serverName,
      minVersion: 'TLSv1.2',
    },
    connectTimeout: CONNECT_TIMEOUT_MS,
    keepAlive: 5000,
    lazyConnect: true,
    // A lost connection ends the session; the next session may use another address and other credentials.
    retryStrategy: () => null,
    maxRetriesPerRequest: null,
    enableOfflineQueue: true,
  };
}

/**
 * One connection to the queue. It authenticates once, ends at the first error, and never reconnects. A BullMQ worker
 * receives commands (at least once), and reports go to the node's stream over the same client.
 */
export class RedisSession implements ReportSink {
  /** Resolves with the reason when the session is over. */
  readonly ended: Promise<string>;
  private worker: Worker | null = null;
  private readonly end: (reason: string) => void;
  private isOver = false;
  private readonly reports: ReportStream;

  private constructor(
    private readonly client: Redis,
    private readonly access: RedisAccess,
  ) {
    this.reports = new ReportStream(client, access.machineId);
    ({ promise: this.ended, resolve: this.end } = Promise.withResolvers<string>());
  }

  /**
   * Connects, authenticates and, unless `onJob` is null, starts receiving commands. Rejects with the server's error
   * message.
   */
  static async open(
    access: RedisAccess,
    onJob: JobHandler | null,
    onFault: (message: string) => void,
  ): Promise<RedisSession> {
    const client = new Redis(redisOptions(access));
    let lastFault: unknown;
    client.on('error', (error: unknown) => (lastFault = error));
    // BullMQ duplicates this client for its worker, and removes its error listener when it closes that copy. Without a
    // listener, ioredis prints a stack trace for any later error.
    const duplicate = client.duplicate.bind(client);
    client.duplicate = (override) => duplicate(override).on('error', () => undefined);
    const session = new RedisSession(client, access);
    try {
      await client.connect();
      await withTimeout(client.ping(), ANSWER_TIMEOUT_MS);
    } catch (error) {
      client.disconnect();
      throw new Error(`${access.address} port ${access.port}: ${messageOf(lastFault ?? error)}`, { cause: error });
    }
    client.on('end', () => session.abandon(`the connection was closed: ${messageOf(lastFault ?? 'by the server')}`));
    if (onJob !== null) session.work(onJob, onFault);
    return session;
  }

  hasSpace(kind: Report['kind']): Promise<boolean> {
    return withTimeout(this.reports.hasSpace(kind), ANSWER_TIMEOUT_MS);
  }

  countUnreadRuns(): Promise<number> {
    return withTimeout(this.reports.countUnreadRuns(), ANSWER_TIMEOUT_MS);
  }

  write(report: Report): Promise<void> {
    return withTimeout(this.reports.write(report), ANSWER_TIMEOUT_MS);
  }

  read(key: string): Promise<string | null> {
    return withTimeout(this.client.get(key), ANSWER_TIMEOUT_MS);
  }

  abandon(reason: string): void {
    if (this.isOver) return;
    this.isOver = true;
    this.end(reason);
  }

  /** Closes the worker and both connections. A running command continues, and its outcome stays in the journal. */
  async close(): Promise<void> {
    this.abandon('closed');
    const closing = this.worker?.close(true) ?? Promise.resolve();
    await withTimeout(closing, CLOSE_TIMEOUT_MS).catch(() => undefined);
    this.client.disconnect();
  }

  private work(onJob: JobHandler, onFault: (message: string) => void): void {
    const processJob = ({ id = '', data, opts }: { id?: string; data: unknown; opts: JobsOptions }): Promise<void> =>
      onJob({ id, data, operationId: opts.telemetry?.metadata });
    const worker = new Worker(COMMAND_QUEUE, processJob, {
      connection: this.client,
      prefix: redisPrefix(this.access.machineId),
      // More than the long commands that the manager sends at once, so that they never delay a document.
      concurrency: 16,
      // The job of a crashed agent may be delivered again soon and any number of times, because the command journal
      // makes repetition harmless.
      lockDuration: 10_000,
      stalledInterval: 5000,
      maxStalledCount: 1_000_000,
      drainDelay: 5,
      runRetryDelay: 1000,
      removeOnComplete: { count: 0 },
      removeOnFail: { count: 0 },
    });
    worker.on('error', (error) => {
      onFault(error.message);
      if (ENDS_SESSION.test(error.message)) this.abandon(error.message);
    });
    // BullMQ emits this event when either of its connections closes.
    worker.on('ioredis:close', () => this.abandon('the connection was closed'));
    this.worker = worker;
  }
}

async function withTimeout<T>(work: Promise<T>, ms: number): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error(`no answer within ${ms} ms`)), ms);
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}
