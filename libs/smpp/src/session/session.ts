import type { Duplex } from 'node:stream';
import { COMMANDS, isResponse, type RequestName, type ResponseName, responseTo } from '../wire/commands.js';
import { PduFault } from '../wire/byte-reader.js';
import { ByteWriter } from '../wire/byte-writer.js';
import { Frames } from '../wire/frames.js';
import type { Body } from '../wire/layouts.js';
import type { Optional } from '../wire/optional.js';
import { type AnyPdu, decodeHeader, decodePdu, type OutgoingPdu, type Pdu, writePdu } from '../wire/pdu.js';
import { STATUS, statusText } from '../wire/statuses.js';
import { PendingRequests, RequestFault, UnwritableRequest } from './pending.js';

/**
 * A request from the peer that the application must handle. The session answers enquire_link and unbind automatically.
 */
export type Incoming = Extract<AnyPdu, { readonly command: RequestName | 'outbind' | 'alert_notification' }>;

export interface SessionOptions {
  /** The maximum number of unanswered requests. A crash can leave at most this many messages uncertain. */
  readonly window?: number;
  readonly responseTimeoutMs?: number;
  /** After this long without data from the peer, an enquire_link is sent. 0 turns this off. */
  readonly enquireAfterMs?: number;
  /** The session is closed if the peer does not answer an enquire_link within this time. */
  readonly enquireTimeoutMs?: number;
  readonly longestPdu?: number;
  /** The maximum number of the peer's requests that may wait for a response. Reading pauses at this limit. */
  readonly mostIncoming?: number;
  readonly onRequest?: (request: Incoming, session: Session) => void;
}

/** In octets. A payload has at most 65,535. */
export const LONGEST_PDU = 70_000;

const DEFAULTS = {
  window: 10,
  responseTimeoutMs: 60_000,
  enquireAfterMs: 30_000,
  enquireTimeoutMs: 10_000,
  longestPdu: LONGEST_PDU,
  mostIncoming: 1000,
  onRequest: (request: Incoming, session: Session): void => {
    if (request.command !== 'outbind' && request.command !== 'alert_notification') {
      session.respond(request, { status: STATUS.invalidCommand });
    }
  },
} as const;
const SILENT = 'the peer does not answer enquire_link';
const CHECK_MS = 500;

/**
 * One SMPP connection, as client or server, over a stream that is already connected. Every request is settled, either
 * with the peer's response or with a fault that says whether the peer may have received it. A malformed PDU affects
 * only that PDU, unless the start of the next one cannot be found; then the connection is closed.
 */
export class Session {
  /** Resolves with the reason once the connection has ended. */
  readonly closed: Promise<string>;
  private readonly options: Required<SessionOptions>;
  private readonly pending: PendingRequests;
  private readonly frames: Frames;
  private readonly writer = new ByteWriter();
  private readonly timer: NodeJS.Timeout;
  private settleClosed: (reason: string) => void = () => undefined;
  private reason: string | null = null;
  private incoming = 0;
  private heardAtMs = performance.now();
  private enquiredAtMs: number | null = null;
  private isFlushing = false;
  private isBlocked = false;

  constructor(
    private readonly stream: Duplex,
    options: SessionOptions = {},
  ) {
    this.options = { ...DEFAULTS, ...options };
    this.pending = new PendingRequests(this.options.window);
    this.frames = new Frames(this.options.longestPdu);
    this.closed = new Promise((resolve) => (this.settleClosed = resolve));
    this.timer = setInterval(() => this.checkTimeouts(), CHECK_MS).unref();
    stream.on('data', (chunk: Buffer) => this.read(chunk));
    stream.on('drain', () => this.unblock());
    stream.on('end', () => this.end('the peer closed the connection'));
    stream.on('error', (error) => this.end(`the connection broke: ${error.message}`));
    stream.on('close', () => this.end('the connection was closed'));
  }

  /** The number of requests that were sent and not answered yet. */
  get inFlight(): number {
    return this.pending.inFlight;
  }

  /** The number of requests waiting for a window slot. */
  get queued(): number {
    return this.pending.queued;
  }

  get isOpen(): boolean {
    return this.reason === null;
  }

  get window(): number {
    return this.pending.window;
  }

  /** Applies to future requests. Those in flight are not affected. */
  set window(size: number) {
    this.pending.window = Math.max(1, Math.floor(size));
    this.flushSoon();
  }

  /** Resolves with the peer's response, whatever its status. Rejects with `RequestFault` if no response will come. */
  request<Name extends RequestName>(
    command: Name,
    body: Partial<Body<Name>> = {},
    optional?: Optional,
  ): Promise<Pdu<`${Name}_resp` & ResponseName>> {
    return new Promise((resolve, reject) => {
      if (this.reason !== null) {
        reject(new RequestFault(this.reason, false));
        return;
      }
      const pdu = { command, status: undefined, body, optional } as Omit<OutgoingPdu, 'sequence'>;
      this.pending.add({ pdu, resolve: resolve as (answer: AnyPdu) => void, reject, sentAtMs: 0 });
      this.flushSoon();
    });
  }

  /** Responds to a request from the peer. Call this exactly once per request. */
  respond<Name extends RequestName>(
    { command, sequence }: Pdu<Name> | (Incoming & { readonly command: Name }),
    answer: {
      readonly status?: number;
      readonly body?: Partial<Body<`${Name}_resp` & ResponseName>>;
      readonly optional?: Optional;
    } = {},
  ): void {
    this.incoming -= 1;
    if (this.reason !== null) return;
    this.write(
      { command: responseTo(command), status: answer.status, body: answer.body, optional: answer.optional },
      sequence,
    );
    if (this.incoming < this.options.mostIncoming && !this.isBlocked && this.stream.isPaused()) this.stream.resume();
  }

  /** Waits for the pending requests to be answered, sends unbind, and closes the connection. */
  async unbind(patienceMs = 5000): Promise<void> {
    const untilMs = performance.now() + patienceMs;
    while (this.isOpen && this.inFlight + this.queued > 0 && performance.now() < untilMs) {
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    if (!this.isOpen) return;
    const left = Math.max(1000, untilMs - performance.now());
    const late = new Promise((resolve) => setTimeout(resolve, left).unref());
    await Promise.race([this.request('unbind').catch(() => undefined), late]);
    this.close('unbound');
  }

  /** Flushes the pending output and closes the connection. */
  close(reason: string): void {
    if (this.reason !== null) return;
    this.flush();
    this.end(reason);
  }

  private end(reason: string): void {
    if (this.reason !== null) return;
    this.reason = reason;
    clearInterval(this.timer);
    this.stream.end();
    // Destroy the stream after a second. Otherwise a peer that does not read would keep the connection open forever.
    setTimeout(() => this.stream.destroy(), 1000).unref();
    this.pending.failAll(reason);
    this.settleClosed(reason);
  }

  private read(chunk: Buffer): void {
    if (this.reason !== null) return;
    this.heardAtMs = performance.now();
    try {
      this.frames.push(chunk, (bytes, from, to) => this.handlePdu(bytes, from, to));
    } catch (error) {
      if (!(error instanceof PduFault)) throw error;
      this.write({ command: 'generic_nack', status: error.status }, 0);
      this.close(`the peer does not speak SMPP: ${error.message}`);
    }
    if (this.incoming >= this.options.mostIncoming) this.stream.pause();
  }

  private handlePdu(bytes: Buffer, from: number, to: number): void {
    if (this.reason !== null) return;
    try {
      this.dispatch(decodePdu(bytes, from, to));
    } catch (error) {
      if (!(error instanceof PduFault)) throw error;
      const { command, sequence } = decodeHeader(bytes, from);
      if (!isResponse(command)) this.write({ command: 'generic_nack', status: error.status }, sequence);
      else
        this.pending.answered(sequence)?.reject(new RequestFault(`the answer cannot be read: ${error.message}`, true));
    }
  }

  private dispatch(pdu: AnyPdu): void {
    if (pdu.command === 'enquire_link') this.write({ command: 'enquire_link_resp' }, pdu.sequence);
    else if (pdu.command === 'unbind') {
      this.write({ command: 'unbind_resp' }, pdu.sequence);
      this.close('the peer unbound');
    } else if (isResponse(COMMANDS[pdu.command])) {
      const asked = this.pending.answered(pdu.sequence);
      if (asked !== undefined && pdu.command === responseTo(asked.pdu.command as RequestName)) asked.resolve(pdu);
      else asked?.reject(new RequestFault(`the peer refuses the request: ${statusText(pdu.status)}`, true));
      this.flushSoon();
    } else {
      if (pdu.command !== 'outbind' && pdu.command !== 'alert_notification') this.incoming += 1;
      this.options.onRequest(pdu as Incoming, this);
    }
  }

  private write(pdu: Omit<OutgoingPdu, 'sequence'>, sequence: number): void {
    writePdu(this.writer, pdu, sequence);
    this.flushSoon();
  }

  /** Sends all requests and responses from one turn of the event loop in a single write. */
  private flushSoon(): void {
    if (this.isFlushing || this.reason !== null) return;
    this.isFlushing = true;
    setImmediate(() => {
      this.isFlushing = false;
      this.flush();
    });
  }

  private flush(): void {
    if (this.reason !== null) return;
    const nowMs = performance.now();
    for (
      let next = this.isBlocked ? null : this.pending.dequeue(nowMs);
      next !== null;
      next = this.pending.dequeue(nowMs)
    ) {
      const { asked, sequence } = next;
      try {
        writePdu(this.writer, asked.pdu, sequence);
      } catch (error) {
        this.pending.answered(sequence);
        asked.reject(new UnwritableRequest(error instanceof Error ? error.message : String(error)));
      }
    }
    if (this.writer.length === 0) return;
    this.isBlocked = !this.stream.write(this.writer.take());
    // Stop reading from a peer that does not read its responses.
    if (this.isBlocked) this.stream.pause();
  }

  private unblock(): void {
    this.isBlocked = false;
    if (this.incoming < this.options.mostIncoming) this.stream.resume();
    this.flushSoon();
  }

  private checkTimeouts(): void {
    const { responseTimeoutMs, enquireAfterMs, enquireTimeoutMs } = this.options;
    const nowMs = performance.now();
    for (const { pdu, reject } of this.pending.overdue(nowMs - responseTimeoutMs)) {
      reject(new RequestFault(`no answer to ${pdu.command} in ${responseTimeoutMs} ms`, true));
      if (pdu.command === 'enquire_link') this.end(SILENT);
    }
    this.flushSoon();
    if (this.enquiredAtMs !== null) {
      if (nowMs - this.enquiredAtMs >= enquireTimeoutMs) this.close(SILENT);
    } else if (enquireAfterMs > 0 && nowMs - this.heardAtMs >= enquireAfterMs) this.enquire(nowMs);
  }

  /** Sends enquire_link outside the window, because a peer that is slow to answer messages may still be alive. */
  private enquire(nowMs: number): void {
    this.enquiredAtMs = nowMs;
    const sequence = this.pending.number();
    const answered = (): void => {
      this.enquiredAtMs = null;
    };
    this.pending.expect(
      sequence,
      { pdu: { command: 'enquire_link' }, resolve: answered, reject: answered, sentAtMs: 0 },
      nowMs,
    );
    this.write({ command: 'enquire_link' }, sequence);
  }
}
