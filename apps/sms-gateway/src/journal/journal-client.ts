import { connect, type TLSSocket } from 'node:tls';
import {
  frameOf,
  FrameReader,
  journalAnswers,
  journalReply,
  type JournalAnswer,
  type JournalReply,
  type JournalRequest,
  type JournalVerb,
  type SmsGatewayFile,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Complaints } from '#libs/nest-kit';
import { managerServerName } from '#libs/pki';
import { waitMs } from '../shared/backoff.js';

/** The journal is unreachable or cannot store anything at the moment. */
export class JournalUnavailable extends Error {
  constructor(reason: string) {
    super(`the journal is unavailable: ${reason}`);
  }
}

type WithoutCall<Request> = Request extends unknown ? Omit<Request, 'call' | 'verb'> : never;
type Body<Verb extends JournalVerb> = WithoutCall<Extract<JournalRequest, { verb: Verb }>>;

interface Call {
  readonly frame: Buffer;
  readonly verb: JournalVerb;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: Error) => void;
  sentMs: number;
}

export interface JournalClientOptions {
  readonly access: () => SmsGatewayFile;
  readonly complaints: Complaints;
  readonly onNews: (news: 'messages' | 'notices') => void;
  /** Called when the gateway has lost its lease. From then on, other gateways may hold its links and messages. */
  readonly onLoss: () => void;
}

const CONNECT_MS = 1000;
/**
 * A silent connection is closed after this long. A crashed host does not close its connections, and the kernel would
 * keep retrying for 15 minutes.
 */
const SILENT_MS = 5000;
const CHECK_MS = 100;
/**
 * The fraction of the lease time for which the gateway keeps using its links. The remaining time is needed to close its
 * connections to providers before the lease expires.
 */
const SAFE_PART = 0.8;
const STORING_VERBS: ReadonlySet<JournalVerb> = new Set(['accept', 'merge']);
/** A gateway that fails its health check gets no messages with which to try again, so a refusal has to expire. */
const STORE_REFUSAL_MS = 30_000;

/**
 * This gateway's connection to the journal. Requests that were pending when a connection broke are repeated on the next
 * one. The client tracks the time since the last answered request, and releases the gateway's links before other
 * gateways may take them over.
 */
export class JournalClient {
  /**
   * The call numbers of claims that got no response. The journal may have assigned messages to this gateway that it
   * never received.
   */
  readonly lostClaims = new Set<number>();
  epoch: number | null = null;
  hasLease = false;
  /** True if the journal has answered that this node is no longer a gateway. */
  isExpelled = false;
  private readonly calls = new Map<number, Call>();
  private socket: TLSSocket | null = null;
  /** The current socket. Unlike `socket`, it is also set before the `open` request has succeeded. */
  private connection: TLSSocket | null = null;
  private isStopping = false;
  private lastCall = 0;
  private leaseMs = SILENT_MS;
  private quietSinceMs = 0;
  private heardMs = 0;
  private timer: NodeJS.Timeout | undefined;
  private running: Promise<void> = Promise.resolve();
  private trouble = 'no connection has been made yet';
  /** The reason that the journal gave when it could not store a request. */
  private refusal: string | null = null;
  private lastStoreRefusal: { readonly reason: string; readonly atMs: number } | null = null;
  /** The address at which the journal last responded. */
  private known: string | null = null;
  private hasTried = false;
  private readonly onDown = new Set<(error: Error) => void>();

  constructor(private readonly options: JournalClientOptions) {}

  /** Why nothing can be stored, or null if the journal is usable. */
  get fault(): string | null {
    return this.socket !== null && this.hasLease ? this.refusal : this.trouble;
  }

  /**
   * Why the journal has lately refused to store messages, or null. It can do so without a `fault`, because a full disk
   * still has room for heartbeats.
   */
  get storeRefusal(): string | null {
    const last = this.lastStoreRefusal;
    return last !== null && performance.now() - last.atMs < STORE_REFUSAL_MS ? last.reason : null;
  }

  /** Whether the gateway has to work without the journal. */
  get isDown(): boolean {
    return this.hasTried && !this.isExpelled && this.fault !== null;
  }

  /** Runs work that needs the journal, but rejects as soon as the journal is down. The work may still finish later. */
  runUnlessDown<T>(work: () => Promise<T>): Promise<T> {
    if (this.isDown) return Promise.reject(new JournalUnavailable(this.fault ?? ''));
    return new Promise((resolve, reject) => {
      this.onDown.add(reject);
      void work()
        .then(resolve, reject)
        .finally(() => this.onDown.delete(reject));
    });
  }

  private get hasEnded(): boolean {
    return this.isStopping;
  }

  start(): void {
    this.timer = setInterval(() => this.checkTimeouts(), CHECK_MS);
    this.running = this.run();
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    clearInterval(this.timer);
    this.connection?.destroy();
    await this.running;
    for (const { reject } of this.calls.values()) reject(new JournalUnavailable('this gateway is stopping'));
    this.calls.clear();
  }

  /** Sends a request. If there is no connection, the request waits for the next one. */
  request<Verb extends Exclude<JournalVerb, 'open'>>(verb: Verb, body: Body<Verb>): Promise<JournalAnswer<Verb>> {
    if (this.isStopping) return Promise.reject(new JournalUnavailable('this gateway is stopping'));
    return this.sendRequest(verb, body, this.socket);
  }

  private async sendRequest<Verb extends JournalVerb>(
    verb: Verb,
    body: Body<Verb>,
    socket: TLSSocket | null,
  ): Promise<JournalAnswer<Verb>> {
    this.lastCall += 1;
    const call = this.lastCall;
    const frame = frameOf({ verb, call, ...body });
    const answer = await new Promise<unknown>((resolve, reject) => {
      this.calls.set(call, { frame, verb, resolve, reject, sentMs: performance.now() });
      socket?.write(frame);
    });
    return journalAnswers[verb].parse(answer) as JournalAnswer<Verb>;
  }

  private async run(): Promise<void> {
    for (let attempt = 0; !this.isStopping; attempt += 1) {
      const { addresses } = this.options.access().section.journal;
      const { known } = this;
      const order = known === null ? addresses : [known, ...addresses.filter((one) => one !== known)];
      const address = order[attempt % order.length] ?? '127.0.0.1';
      try {
        const socket = await this.connect(address);
        const closed = new Promise<void>((resolve) => socket.once('close', () => resolve()));
        await this.openSession(socket);
        this.known = address;
        [this.hasTried, this.isExpelled] = [true, false];
        this.options.complaints.clear();
        attempt = -1;
        await closed;
        this.trouble = 'the connection to the manager broke';
      } catch (error) {
        this.trouble = `${address}: ${messageOf(error)}`;
        this.hasTried = true;
        // A manager without its database refuses the `open` request, but leaves the connection open.
        this.connection?.destroy();
      }
      this.socket = null;
      if (this.hasEnded) return;
      this.options.complaints.warn(`The journal is unavailable: ${this.trouble}`);
      await new Promise((resolve) => setTimeout(resolve, waitMs(attempt + 1, 50, 1000)));
    }
  }

  private connect(host: string): Promise<TLSSocket> {
    const { clusterId, caPem: ca, certificatePem: cert, keyPem: key, section } = this.options.access();
    const { port } = section.journal;
    return new Promise((resolve, reject) => {
      const socket = connect({ host, port, ca, cert, key, servername: managerServerName(clusterId) });
      this.connection = socket;
      this.quietSinceMs = performance.now();
      const timer = setTimeout(() => socket.destroy(new Error(`no answer in ${CONNECT_MS} ms`)), CONNECT_MS);
      socket.setNoDelay(true);
      socket.once('secureConnect', () => {
        clearTimeout(timer);
        resolve(socket);
      });
      socket.on('error', reject);
      socket.once('close', () => {
        clearTimeout(timer);
        reject(new Error('the manager closed the connection'));
      });
    });
  }

  /**
   * Sends the `open` request and then repeats the pending requests. If the journal has not yet ended this gateway's
   * session (its epoch), the `open` request resumes that session.
   */
  private async openSession(socket: TLSSocket): Promise<void> {
    const reader = new FrameReader();
    socket.on('data', (chunk: Buffer) => {
      this.quietSinceMs = performance.now();
      try {
        reader.push(chunk, (message) => this.handleReply(message, socket));
      } catch (error) {
        socket.destroy(error instanceof Error ? error : undefined);
      }
    });
    socket.once('close', () => this.forgetUnrepeatable());
    const { epoch, leaseMs } = await this.sendRequest('open', { epoch: this.epoch, knowsOptions: true }, socket);
    if (this.epoch !== null && epoch !== this.epoch) this.options.onLoss();
    this.epoch = epoch;
    this.leaseMs = leaseMs;
    this.socket = socket;
    const sentMs = performance.now();
    for (const call of this.calls.values()) {
      call.sentMs = sentMs;
      socket.write(call.frame);
    }
  }

  private forgetUnrepeatable(): void {
    for (const [number, { verb, reject }] of this.calls) {
      if (verb === 'claim') this.lostClaims.add(number);
      // A merge carries the current time, so it is built again instead.
      else if (verb !== 'open' && verb !== 'merge') continue;
      this.calls.delete(number);
      const reason = 'the manager closed the connection';
      reject(verb === 'open' ? new Error(reason) : new JournalUnavailable(reason));
    }
  }

  private handleReply(message: unknown, socket: TLSSocket): void {
    const reply: JournalReply = journalReply.parse(message);
    if ('news' in reply) {
      this.options.onNews(reply.news);
      return;
    }
    const call = this.calls.get(reply.call);
    if (call === undefined) return;
    if ('fault' in reply && reply.fault.code === 'epoch-closed') {
      // The journal has ended this gateway's session (its epoch). The request stays pending, and is repeated in the
      // next session.
      this.epoch = null;
      this.options.onLoss();
      socket.destroy();
      return;
    }
    this.calls.delete(reply.call);
    // The journal does not count an `open` request that it has refused as a sign of life.
    if (call.verb !== 'open' || !('fault' in reply)) this.heardMs = Math.max(this.heardMs, call.sentMs);
    this.hasLease ||= performance.now() - this.heardMs < this.leaseMs * SAFE_PART;
    if (!('fault' in reply)) {
      this.refusal = null;
      if (call.verb === 'open' || STORING_VERBS.has(call.verb)) this.lastStoreRefusal = null;
      call.resolve(reply.answer);
      return;
    }
    if (reply.fault.code === 'unavailable') {
      if (call.verb === 'claim') this.lostClaims.add(reply.call);
      this.refusal = reply.fault.message;
      if (STORING_VERBS.has(call.verb)) this.lastStoreRefusal = { reason: this.refusal, atMs: performance.now() };
      // A refused heartbeat means that the whole journal is down. `fault` reports that until a request succeeds again,
      // so the earlier refusal must not keep the gateway unhealthy after the outage.
      else if (call.verb === 'beat') this.lastStoreRefusal = null;
      this.isExpelled ||= reply.fault.isExpelled === true;
      call.reject(new JournalUnavailable(reply.fault.message));
    } else call.reject(new Error(`the journal refused the ${call.verb} request: ${reply.fault.message}`));
  }

  private checkTimeouts(): void {
    if (this.isDown) {
      for (const reject of this.onDown) reject(new JournalUnavailable(this.fault ?? ''));
      this.onDown.clear();
    }
    if (performance.now() - this.quietSinceMs > Math.max(SILENT_MS, this.leaseMs)) this.connection?.destroy();
    const silentMs = performance.now() - this.heardMs;
    if (!this.hasLease || silentMs < this.leaseMs * SAFE_PART) return;
    this.hasLease = false;
    this.trouble = `the manager has not responded for ${Math.round(silentMs)} ms`;
    this.options.onLoss();
  }
}
