import { randomUUID } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { z } from 'zod';
import { type FailoverGroup, routerId } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { Clock } from '../../../shared/clock.js';
import type { Log } from '../../../shared/log.js';
import { Mutex } from '../../../shared/mutex.js';
import { census, type Census } from './census.js';

/** `tell` asks a director to sync all its connections. `open` asks for its established connections of one group. */
const question = z.union([z.object({ kind: z.literal('tell') }), z.object({ kind: z.literal('open'), routerId })]);
const message = z.union([
  z.object({ id: z.uuid(), question }),
  // A null answer means that the request is still being processed.
  z.object({ id: z.uuid(), answer: census.nullable() }),
  // A notice gets no answer.
  z.object({ notice: z.literal('reconfigured') }),
]);
type Question = z.infer<typeof question>;
type Message = z.infer<typeof message>;

export interface PeerChannelOptions {
  readonly port: number;
  readonly answer: (question: Question) => Promise<Census>;
  /** Called when another director has changed the configuration of its keepalived. */
  readonly onPeerReconfigured: () => void;
  readonly clock: Clock;
  readonly log: Log;
}

const REPEAT_MS = 500;
const LONGEST_MS = 300_000;
const MOST_JOBS = 32;

function parse(bytes: Buffer): Message | null {
  try {
    return message.parse(JSON.parse(bytes.toString()));
  } catch {
    return null;
  }
}

/**
 * Requests between directors over UDP, without the manager. A request is resent until it is answered, but processed
 * only once.
 */
export class PeerChannel {
  private readonly sockets = new Map<string, Socket>();
  /** Maps each peer's address to the local address from which this director reaches it. */
  private ways: ReadonlyMap<string, string> = new Map();
  private readonly waiting = new Map<string, (answer: Census | null) => void>();
  private readonly jobs = new Map<string, Census | 'running' | 'failed'>();
  private readonly working = new Mutex();

  constructor(private readonly options: PeerChannelOptions) {}

  /**
   * Limits communication to the directors of these groups. A socket that could not be bound is retried on the next
   * call.
   */
  configure(groups: readonly FailoverGroup[]): void {
    this.ways = new Map(
      groups.flatMap(({ ownAddress, others }) =>
        others.map(({ address }) => [canonicalAddress(address), ownAddress] as const),
      ),
    );
    const wanted = new Set(this.ways.values());
    for (const address of this.sockets.keys()) if (!wanted.has(address)) this.close(address);
    for (const address of wanted) {
      if (this.sockets.has(address)) continue;
      const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
      this.sockets.set(address, socket);
      socket.on('error', () => this.close(address));
      socket.on('message', (bytes, from) => this.receive(bytes, canonicalAddress(from.address)));
      socket.bind(this.options.port, address).unref();
    }
  }

  peers(): string[] {
    return [...this.ways.keys()];
  }

  notifyReconfigured(): void {
    for (const peer of this.peers()) this.send(peer, { notice: 'reconfigured' });
  }

  /** Returns null if the other director did not respond for `patienceMs`. */
  async request(peer: string, asked: Question, patienceMs: number): Promise<Census | null> {
    const { clock } = this.options;
    const [id, answered, beganMs] = [randomUUID(), new AbortController(), clock.monotonicMs()];
    const heard: { atMs: number; answer: Census | null } = { atMs: beganMs, answer: null };
    this.waiting.set(id, (answer) => {
      heard.atMs = clock.monotonicMs();
      heard.answer ??= answer;
      if (answer !== null) answered.abort();
    });
    const isInTime = (): boolean => clock.monotonicMs() < Math.min(heard.atMs + patienceMs, beganMs + LONGEST_MS);
    while (heard.answer === null && this.ways.has(peer) && isInTime()) {
      this.send(peer, { id, question: asked });
      await clock.sleep(REPEAT_MS, answered.signal);
    }
    this.waiting.delete(id);
    return heard.answer;
  }

  private receive(bytes: Buffer, peer: string): void {
    const datagram = this.ways.has(peer) ? parse(bytes) : null;
    if (datagram === null) return;
    if ('notice' in datagram) {
      this.options.onPeerReconfigured();
      return;
    }
    const job = this.jobs.get(datagram.id);
    if ('answer' in datagram) this.waiting.get(datagram.id)?.(datagram.answer);
    else if (job === undefined) void this.work(peer, datagram.id, datagram.question);
    else if (job !== 'failed') this.send(peer, { id: datagram.id, answer: job === 'running' ? null : job });
  }

  private async work(peer: string, id: string, asked: Question): Promise<void> {
    const { jobs, options } = this;
    for (const [old, job] of jobs) if (jobs.size >= MOST_JOBS && job !== 'running') jobs.delete(old);
    if (jobs.size >= MOST_JOBS) return;
    jobs.set(id, 'running');
    try {
      const answer = await this.working.run(() => options.answer(asked));
      jobs.set(id, answer);
      this.send(peer, { id, answer });
    } catch (error) {
      jobs.set(id, 'failed');
      options.log.warn('could not send the connections to another director', { peer, error: messageOf(error) });
    }
  }

  /** Send errors are ignored, like packet loss: the request is repeated. */
  private send(peer: string, datagram: Message): void {
    this.sockets
      .get(this.ways.get(peer) ?? '')
      ?.send(JSON.stringify(datagram), this.options.port, peer, () => undefined);
  }

  private close(address: string): void {
    this.sockets.get(address)?.close();
    this.sockets.delete(address);
  }
}
