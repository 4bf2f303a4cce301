import { messageOf } from '#libs/errors';
import type { Membership } from '../identity/identity.js';
import type { IdentityStore } from '../identity/identity.store.js';
import type { ReportOutbox, ReportSink } from '../reports/report-outbox.js';
import { Backoff } from '../shared/backoff.js';
import type { Log } from '../shared/log.js';
import { DirectAccess, type DirectAccessOptions } from './direct-access.js';
import type { JobHandler, RedisAccess } from './redis-session.js';

export interface QueueSession extends ReportSink {
  readonly ended: Promise<string>;
  /** Reads a value that the manager stored for this node. Null if there is none. */
  read(key: string): Promise<string | null>;
  close(): Promise<void>;
}

export interface QueueConnectionOptions extends DirectAccessOptions {
  readonly identity: IdentityStore;
  readonly outbox: Pick<ReportOutbox, 'attach' | 'detach'>;
  readonly onJob: JobHandler;
  readonly open: (access: RedisAccess, onJob: JobHandler, onFault: (message: string) => void) => Promise<QueueSession>;
  readonly serverName: (clusterId: string) => string;
  readonly log: Log;
  readonly random: () => number;
  readonly onConnected: () => void;
}

export interface QueueStatus {
  readonly isConnected: boolean;
  readonly address: string | null;
  readonly since: string;
  readonly lastFault: string | null;
  /** The cluster no longer knows this node. */
  readonly isExpelled: boolean;
}

/**
 * How long Redis must refuse the password, while its manager is ready, before the node considers itself removed from
 * the cluster. A freshly started Redis refuses all nodes until the manager has created their users.
 */
const EXPELLED_AFTER_MS = 20_000;
const EXPELLED =
  'the cluster has removed this server: run directorate-agent leave. (If it is only quarantined, readmit it in the panel under Nodes.)';

const isLoginRefused = (error: unknown): boolean => messageOf(error).includes('WRONGPASS');

const describeFault = (error: unknown): string =>
  isLoginRefused(error)
    ? `the manager has not let this node in yet, which is normal while it starts (${messageOf(error)})`
    : messageOf(error);

/**
 * Maintains one session to the manager's queue. It tries each known address in turn with backoff, and reconnects
 * immediately when the manager moves.
 */
export class QueueConnection {
  private readonly stopping = new AbortController();
  private changed = new AbortController();
  private session: QueueSession | null = null;
  private running: Promise<void> | null = null;
  private readonly backoff: Backoff;
  private readonly direct: DirectAccess;
  private current: QueueStatus;
  /** Where and since when the password has been refused although the manager is ready. */
  private refusal: { readonly address: string; readonly sinceMs: number } | null = null;

  constructor(private readonly options: QueueConnectionOptions) {
    this.direct = new DirectAccess(options);
    this.backoff = new Backoff({ firstMs: 250, maxMs: 4000, random: options.random });
    this.current = { isConnected: false, address: null, since: this.stamp(), lastFault: null, isExpelled: false };
  }

  start(): void {
    if (this.running !== null) return;
    let known = accessKeyOf(this.options.identity.member());
    this.options.identity.onChange((identity) => {
      const next = accessKeyOf(identity.member);
      if (next === known) return;
      known = next;
      this.reconnect('the manager or the membership changed');
    });
    this.running = this.run();
  }

  status(): QueueStatus {
    return this.current;
  }

  /** Returns null if the key does not exist or the manager is unreachable. */
  async read(key: string): Promise<string | null> {
    return this.session?.read(key).catch(() => null) ?? null;
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    this.reconnect('the agent is stopping');
    await this.running;
  }

  /** Ends the session and begins another one at once. */
  reconnect(reason: string): void {
    this.changed.abort();
    this.session?.abandon(reason);
  }

  private async run(): Promise<void> {
    while (!this.stopping.signal.aborted) {
      this.changed = new AbortController();
      const member = this.options.identity.member();
      if (member === null) await this.options.clock.sleep(3_600_000, this.changed.signal);
      else if (!(await this.tryAddresses(member)))
        await this.options.clock.sleep(this.backoff.next(), this.changed.signal);
    }
  }

  /** Tries each address once. Returns true if a session was established and lasted. */
  private async tryAddresses(member: Membership): Promise<boolean> {
    for await (const address of this.listAddresses(member)) {
      if (this.changed.signal.aborted) return true;
      const startedMs = this.options.clock.monotonicMs();
      if (await this.live(member, address)) {
        // Reset the backoff only after a session that lasted, so that sessions that break at once do not cause a
        // reconnect storm.
        const didLast = this.options.clock.monotonicMs() - startedMs > 5000;
        if (didLast) this.backoff.reset();
        return didLast;
      }
    }
    return false;
  }

  private async *listAddresses(member: Membership): AsyncIterable<string> {
    yield* member.endpoints.addresses;
    const direct = await this.direct.find(member);
    if (direct !== null) yield direct;
  }

  /** Runs one session until it ends. Returns false if it could not be opened. */
  private async live(member: Membership, address: string): Promise<boolean> {
    const { open, onJob, outbox, log, serverName } = this.options;
    const access = accessOf(member, address, serverName(member.clusterId));
    let session: QueueSession;
    try {
      session = await open(access, onJob, (fault) => this.note(fault));
    } catch (error) {
      const isExpelled = await this.checkExpulsion(error, access.address);
      const fault = isExpelled ? EXPELLED : describeFault(error);
      if (this.current.lastFault !== fault) log.warn('the queue cannot be reached', { error: fault });
      this.current = { ...this.current, lastFault: fault, isExpelled };
      return false;
    }
    this.session = session;
    if (this.changed.signal.aborted) session.abandon('outdated');
    this.current = {
      isConnected: true,
      address: access.address,
      since: this.stamp(),
      lastFault: null,
      isExpelled: false,
    };
    this.refusal = null;
    log.info('connected to the queue', { address: access.address, port: access.port });
    outbox.attach(session);
    this.options.onConnected();
    const ended = new AbortController();
    if (!member.endpoints.addresses.includes(address))
      void this.direct.watch(member, address, ended.signal, (why) => session.abandon(why));
    const reason = await session.ended;
    ended.abort();
    outbox.detach(session);
    this.session = null;
    this.current = { isConnected: false, address: null, since: this.stamp(), lastFault: reason, isExpelled: false };
    log.warn('the session to the queue ended', { reason });
    await session.close();
    return true;
  }

  private async checkExpulsion(error: unknown, address: string): Promise<boolean> {
    const { identity, isManagerReady, clock } = this.options;
    const member = identity.member();
    const isRefused = isLoginRefused(error);
    if (isRefused && this.current.isExpelled) return true;
    // A removed node has no overlay, so only one of the manager's addresses may answer at all.
    if (!isRefused && this.refusal !== null && address !== this.refusal.address) return this.current.isExpelled;
    const isMeant = isRefused && member !== null && (await isManagerReady(member, address));
    this.refusal = isMeant ? (this.refusal ?? { address, sinceMs: clock.monotonicMs() }) : null;
    return this.refusal !== null && clock.monotonicMs() - this.refusal.sinceMs >= EXPELLED_AFTER_MS;
  }

  private note(lastFault: string): void {
    this.current = { ...this.current, lastFault };
  }

  private stamp(): string {
    return this.options.clock.now().toISOString();
  }
}

function accessOf(member: Membership, address: string, serverName: string): RedisAccess {
  const { caPem, certificatePem, keyPem, machineId, endpoints, redis } = member;
  return { address, port: endpoints.redisPort, serverName, caPem, certificatePem, keyPem, machineId, ...redis };
}

/**
 * Returns a key whose change ends the session. The certificate is left out on purpose: after a renewal the current
 * session continues, and the next session uses the new certificate.
 */
function accessKeyOf(member: Membership | null): string {
  return member === null ? '' : JSON.stringify([member.clusterId, member.endpoints, member.redis]);
}
