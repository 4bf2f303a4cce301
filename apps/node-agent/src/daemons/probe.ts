import { connect, type NetConnectOpts, type Socket } from 'node:net';
import { type BackgroundProcess, readProcessStatus } from '#libs/host';

/**
 * - `answered`: the program has reacted. A refusal or an error page counts, because a restart cures no overload.
 * - `silent`: it has not reacted in time.
 * - `closed`: it does not listen, as during its start and its shutdown.
 * - `excused`: it has not reacted, for a reason that a restart would not remove.
 */
export type ProbeResult = 'answered' | 'silent' | 'closed' | 'excused';

/** How the agent asks a program whether it does its job, and when it gives up on the program. */
export interface Probe {
  /** Must end when `timeout` is aborted, or have a time limit of its own. A rejection counts as `excused`. */
  readonly ask: (timeout: AbortSignal, process: BackgroundProcess) => Promise<ProbeResult>;
  readonly silentSeconds: number;
  /** The limit while a signal has suspended the main process, whose workers may still answer. */
  readonly suspendedSeconds: number;
  /** The limit while the program is busy with its start, its recovery or its shutdown. */
  readonly busySeconds: number;
  /** Lifts that limit while the program does not listen, because a recovery or a last flush can take hours. */
  readonly recoversWhileClosed?: boolean;
  /**
   * Which processes excuse the silence by being busy or by waiting for storage. Use `main` if the children belong to
   * sites or clients, whose work says nothing about the program.
   */
  readonly excusedBy: 'main' | 'all' | 'none';
  /** With `all`, the names of the children that belong to clients, and so excuse nothing. */
  readonly sessionPrograms?: readonly string[];
}

/** The limits of a program that loses no more than its connections in a restart. */
export const CHEAP_RESTART = { silentSeconds: 60, suspendedSeconds: 5, busySeconds: 900 } as const;
/** The limits of a program that must load or recover its data after a restart. A snapshot tool may still thaw it. */
export const COSTLY_RESTART = { silentSeconds: 120, suspendedSeconds: 120, busySeconds: 900 } as const;

/** Says what an error of a connection shows about the server. Other errors, such as EMFILE, are the agent's own. */
export function judgeSocketError({ code }: NodeJS.ErrnoException): ProbeResult {
  if (code === 'ECONNREFUSED' || code === 'ENOENT') return 'closed';
  // A Unix socket fails with EAGAIN when its queue is full.
  if (code === 'ETIMEDOUT' || code === 'EAGAIN') return 'silent';
  return code === 'ECONNRESET' || code === 'EPIPE' ? 'answered' : 'excused';
}

export interface Question {
  /** Absent if the server speaks first. */
  readonly request?: string | Buffer;
  /** If absent, any reaction counts. A server at its connection limit only closes the connection. */
  readonly expected?: RegExp;
}

/** Sends a request over a new connection, judges the first reaction, and closes the connection. */
export function converse(socket: Socket, { request, expected }: Question, timeout: AbortSignal): Promise<ProbeResult> {
  const judge = (answer = ''): ProbeResult => (expected?.test(answer) === false ? 'silent' : 'answered');
  return new Promise<ProbeResult>((resolve) => {
    if (timeout.aborted) resolve('silent');
    timeout.addEventListener('abort', () => resolve('silent'));
    socket.on('error', (error) => {
      const result = judgeSocketError(error);
      resolve(result === 'answered' ? judge() : result);
    });
    socket.once('close', () => resolve(judge()));
    socket.once('data', (answer: Buffer) => resolve(judge(answer.toString('latin1'))));
    if (request !== undefined) socket.write(request);
  }).finally(() => socket.destroy());
}

/** Asks the server at a TCP port or a Unix socket. */
export const askSocket =
  (target: NetConnectOpts, question: Question = {}): Probe['ask'] =>
  (timeout) =>
    converse(connect(target), question, timeout);

export const httpGet = (path: string): Question => ({ request: `GET ${path} HTTP/1.0\r\n\r\n` });

/** For a program that has no socket for questions: its main loop must have woken since the previous probe. */
export function askMainLoop(): Probe['ask'] {
  let lastCount: number | undefined;
  return async (_timeout, { pid }) => {
    const previous = lastCount;
    lastCount = (await readProcessStatus(pid)).wakeCount;
    return lastCount === previous ? 'silent' : 'answered';
  };
}
