import type { Socket } from 'node:net';
import type { DatagramSocket } from './wire/dialer.js';
import { codeOf, describeError, isNotAccepted, ProbeFailure } from './failure.js';
import type { ProbeTarget, ProbeTools } from './probe-target.js';
import { excerpt, Transcript } from './wire/transcript.js';

/** Destroys a socket safely. Database clients may have left it without an error listener. */
export function destroy(socket: Socket): void {
  socket.on('error', () => undefined);
  socket.destroy();
}

/** A running probe: its deadline, its current step, its transcript and the resources to close afterwards. */
export class ProbeRun {
  /** Set if the server has said that it is shutting down. */
  isShuttingDown = false;
  /** Set if the server has said that it serves only cached pages. */
  servesCachedPages = false;
  readonly transcript = new Transcript();
  private readonly begunMs = performance.now();
  private readonly closers: (() => void)[] = [];
  private after = '';
  private timeoutReason: (() => string) | null = null;
  private isClosed = false;
  private hasDialed = false;
  /** Also true while the first connection is being opened, because the probe can time out before that ends. */
  private isUnaccepted = false;
  private settled: { readonly result: string; readonly afterMs: number } | null = null;
  /** Becomes the `answer` of the result if the probe passes. */
  answer: string | undefined;

  constructor(
    readonly target: ProbeTarget,
    readonly timeoutMs: number,
    readonly tools: ProbeTools,
  ) {}

  get where(): string {
    const { address, port } = this.target;
    return port === 0 ? address : `${address} port ${port}`;
  }

  get elapsedMs(): number {
    return performance.now() - this.begunMs;
  }

  /** The server's response time, not counting the logout after the result is known. */
  get latencyMs(): number {
    return this.settled?.afterMs ?? this.elapsedMs;
  }

  get remainingMs(): number {
    return Math.max(1, this.timeoutMs - this.elapsedMs);
  }

  /** Whether the server has refused the probe's first TCP connection, or has not answered the attempt to open it. */
  get isUnreachable(): boolean {
    return this.isUnaccepted;
  }

  /** Marks the probe as passed. Nothing that happens later, not even a timeout, changes that result. */
  settle(result: string): void {
    this.settled = { result, afterMs: this.elapsedMs };
  }

  /** Records the last step, such as `EHLO`, for the message about a timeout or a closed connection. */
  step(what: string): void {
    this.after = what;
  }

  /** Sets the reason to report instead of "no answer" if the probe times out. */
  atTimeout(reason: () => string): void {
    this.timeoutReason = reason;
  }

  get lastStep(): string {
    return this.after;
  }

  get afterStep(): string {
    return this.after === '' ? '' : ` after ${this.after}`;
  }

  fail(reason: string): never {
    throw new ProbeFailure(reason);
  }

  /** Fails the probe because the server gave an unexpected reply to `what`. */
  wrong(what: string, answer: string): never {
    return this.fail(`${this.where} answered "${excerpt(answer)}" to ${what}`);
  }

  /** Registers a cleanup that runs when the probe ends, however it ends. */
  onEnd(close: () => void): void {
    if (this.isClosed) close();
    else this.closers.push(close);
  }

  /** `port` overrides the target's port, for example after a redirect. */
  async dialTcp(port = this.target.port): Promise<Socket> {
    const isFirst = !this.hasDialed;
    this.hasDialed = true;
    if (isFirst) this.isUnaccepted = true;
    const socket = await this.tools.dialer.tcp({ ...this.dialTarget, port }).catch((error: unknown) => {
      // A local error, such as a missing source address, says nothing about the server.
      if (isFirst && !isNotAccepted(error)) this.isUnaccepted = false;
      throw error;
    });
    this.isUnaccepted = false;
    // A socket that connects after the deadline is closed immediately.
    this.onEnd(() => destroy(socket));
    socket.on('error', () => undefined);
    this.transcript.add(
      '*',
      `connected to ${port === this.target.port ? this.where : `${this.target.address} port ${port}`}`,
    );
    this.step('connecting');
    return socket;
  }

  async dialUdp(): Promise<DatagramSocket> {
    const socket = await this.tools.dialer.udp(this.dialTarget);
    this.onEnd(() => socket.close());
    return socket;
  }

  get dialTarget(): {
    address: string;
    port: number;
    sourceAddress: string | null;
    mark: number | null;
    timeoutMs: number;
  } {
    const { address, port, sourceAddress, mark } = this.target;
    return { address, port, sourceAddress, mark, timeoutMs: this.remainingMs };
  }

  /** Runs `work` until the deadline. */
  async limit(work: Promise<string>): Promise<string> {
    let timer: NodeJS.Timeout | undefined;
    const deadline = new Promise<string>((resolve, reject) => {
      timer = setTimeout(() => {
        if (this.settled === null) reject(new ProbeFailure(this.timeoutSentence()));
        else resolve(this.settled.result);
      }, this.remainingMs);
    });
    try {
      return await Promise.race([work, deadline]);
    } finally {
      clearTimeout(timer);
    }
  }

  explain(error: unknown): string {
    if (codeOf(error) === 'ETIMEDOUT') return this.timeoutSentence();
    return describeError(error, this.where);
  }

  close(): void {
    this.isClosed = true;
    for (const close of this.closers.splice(0).reverse()) {
      try {
        close();
      } catch {
        // The resource is already closed.
      }
    }
  }

  private timeoutSentence(): string {
    return this.timeoutReason?.() ?? `no answer from ${this.where} in ${this.timeoutMs} ms${this.afterStep}`;
  }
}
