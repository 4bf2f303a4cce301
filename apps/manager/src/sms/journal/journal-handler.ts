import { setTimeout as sleep } from 'node:timers/promises';
import type pg from 'pg';
import type { JournalAnswer, JournalRequest, JournalVerb } from '#libs/contracts';
import { acceptMessages, EpochClosed } from './accept-messages.js';
import { advanceMessages } from './advance-messages.js';
import { claimMessages, returnClaimed } from './claim-messages.js';
import {
  closeEpoch,
  saveStatus,
  releaseEpochMessages,
  openEpoch,
  listOpenEpochs,
  findStrayEpochs,
  type FailoverCounts,
} from './gateway-epochs.js';
import { type GatewaySession, GatewaySessions } from './gateway-sessions.js';
import { Leases } from './leases.js';
import type { LinkTerms } from './link-terms.js';
import { mergeSpool } from './merge-spool.js';
import { settleNotices, claimNotices } from './notices.js';
import { listOptOutChanges, readOptOutSerial } from './opt-out-changes.js';
import { listReceived, OPT_OUT, storeReceived } from './received-messages.js';
import { storePart, claimOverdueTexts } from './received-parts.js';
import { cancelMessage, findMessage } from './stored-messages.js';
import {
  applyEarlyReceipts,
  retrySpooledReceipts,
  storeReceipts,
  storeUnreadableReceipt,
} from './unmatched-receipts.js';

export interface JournalHandlerOptions {
  readonly pool: pg.Pool;
  readonly leaseMs: number;
  readonly terms: LinkTerms;
  readonly nowMs: () => number;
  readonly onFailover: (machineId: string, takeover: FailoverCounts) => void;
}

type Request<Verb extends JournalVerb> = Extract<JournalRequest, { verb: Verb }>;
type Handler<Verb extends JournalVerb> = (
  request: Request<Verb>,
  session: GatewaySession,
) => Promise<JournalAnswer<Verb>>;

const NEEDS_EPOCH: ReadonlySet<JournalVerb> = new Set(['accept', 'claim', 'beat']);
/**
 * How long a heartbeat waits for the arbiter to confirm a new lease. A later confirmation is reported with the next
 * heartbeat.
 */
const CONFIRM_MS = 300;
const COUNTS = `SELECT kind, subject AS id, sum(messages)::int AS count FROM sms.count
  WHERE day = (now() AT TIME ZONE 'UTC')::date AND kind IN ('accepted', 'sent') GROUP BY kind, subject`;

const QUEUED = `SELECT link.id AS "linkId", count(waiting.accepted_at)::int AS count,
    coalesce(extract(epoch FROM now() - min(waiting.accepted_at)), 0)::float8 AS "oldestSeconds"
  FROM unnest($1::text[]) AS link (id) CROSS JOIN LATERAL (
    SELECT accepted_at FROM sms.message WHERE state = 'queued' AND epoch IS NULL AND link_id = link.id
    ORDER BY class DESC, id LIMIT 10000) waiting
  GROUP BY link.id`;

/** Handles the gateways' requests to the journal, and tracks which gateways are present. */
export class JournalHandler {
  readonly sessions = new GatewaySessions();
  private readonly leases: Leases;
  /**
   * Links to modems, which need no lease at the arbiter: no provider limits their binds, and they must be able to send
   * the alarm that the arbiter is down.
   */
  private readonly local = new Set<string>();

  constructor(private readonly options: JournalHandlerOptions) {
    this.leases = new Leases(options.pool);
  }

  /** Gives the gateways that were connected before the manager restarted some time to reconnect. */
  async start(): Promise<void> {
    const { pool, nowMs, leaseMs } = this.options;
    await this.leases.load();
    await this.options.terms.load();
    for (const open of await listOpenEpochs(pool)) this.sessions.open(open, nowMs() + 2 * leaseMs, null);
  }

  async open(machineId: string, former: number | null, notify: GatewaySession['notify']): Promise<GatewaySession> {
    const { pool, nowMs, onFailover } = this.options;
    const isEnding = this.sessions.get(machineId)?.isEnding === true;
    const { epoch, takeover } = await openEpoch(pool, machineId, isEnding ? null : former);
    if (takeover !== null) {
      await this.leases.load();
      onFailover(machineId, takeover);
    }
    return this.sessions.open({ machineId, epoch }, nowMs(), notify);
  }

  async answer(request: JournalRequest, session: GatewaySession): Promise<unknown> {
    // After its epoch has ended, a gateway may still report results, but it gets no new work.
    if (NEEDS_EPOCH.has(request.verb) && (session.isEnding || this.sessions.get(session.machineId) !== session)) {
      throw new EpochClosed();
    }
    const answer = (this.handlers[request.verb] as Handler<JournalVerb>)(request, session);
    if (request.verb === 'close') return answer;
    session.running.add(answer);
    return answer.finally(() => session.running.delete(answer));
  }

  /** Renews the link leases at the arbiter. Never rejects. */
  renewTerms(): Promise<void> {
    return this.options.terms.renewTerms(this.leases.list().filter(({ linkId }) => !this.local.has(linkId)));
  }

  /** Releases messages that a previous manager process was still storing for gateways whose epochs have ended. */
  async endStray(): Promise<void> {
    for (const open of await findStrayEpochs(this.options.pool)) {
      const takeover = await releaseEpochMessages(this.options.pool, open, 'the manager stopped at the same time');
      if (takeover !== null) this.options.onFailover(open.machineId, takeover);
    }
  }

  /** Ends the epochs of gateways that have been silent for too long. */
  async endSilent(): Promise<void> {
    const { leaseMs, nowMs } = this.options;
    for (const session of this.sessions.list()) {
      if (nowMs() - session.heardMs > leaseMs) await this.end(session, `the gateway did not respond for ${leaseMs} ms`);
    }
  }

  private async end(session: GatewaySession, reason: string): Promise<void> {
    // Wait for the gateway's running requests first. Otherwise the messages that they store would have no owner.
    session.isEnding = true;
    await Promise.allSettled(session.running);
    const takeover = await closeEpoch(this.options.pool, session, reason);
    this.sessions.end(session);
    await this.leases.load();
    if (takeover !== null) this.options.onFailover(session.machineId, takeover);
    this.sessions.announce('messages');
  }

  private readonly handlers: { readonly [Verb in JournalVerb]: Handler<Verb> } = {
    open: () => Promise.reject(new Error('the connection is already open')),
    accept: async ({ messages }, session) => {
      const exceptions = await acceptMessages(this.options.pool, session, messages);
      this.notifyHolders(messages, session);
      return { epoch: session.epoch, exceptions };
    },
    claim: async (request, session) => {
      session.announced.delete('messages');
      const { pool, terms } = this.options;
      const links = request.links.filter(
        ({ linkId, epoch }) => epoch === undefined || terms.admits({ linkId, machineId: session.machineId }, epoch),
      );
      return { messages: await claimMessages(pool, session, { ...request, links }) };
    },
    advance: async ({ steps }, session) => {
      const { refused, hasNotices } = await advanceMessages(this.options.pool, session, steps);
      this.notifyHolders(steps, session);
      if (hasNotices) this.sessions.announce('notices');
      return { refused: [...refused] };
    },
    receipts: async ({ receipts }, session) => {
      const { strange, hasNotices } = await storeReceipts(this.options.pool, session, receipts);
      if (hasNotices) this.sessions.announce('notices');
      return { strange: [...strange] };
    },
    merge: async (request, session) => {
      await mergeSpool(this.options.pool, session, request);
      await applyEarlyReceipts(this.options.pool, session, request.messages);
      this.sessions.announce('messages');
      return {};
    },
    'merge-opt-outs': async ({ numbers }) => {
      for (const number of numbers)
        await this.options.pool.query(OPT_OUT, [number, 'it opted out during an outage', 0]);
      return {};
    },
    'list-opt-outs': async ({ afterSerial }) => ({ changes: await listOptOutChanges(this.options.pool, afterSerial) }),
    'unreadable-receipt': async ({ linkId, text }) => {
      await storeUnreadableReceipt(this.options.pool, linkId, text);
      return {};
    },
    'list-received': async (request) => ({ messages: await listReceived(this.options.pool, request) }),
    receive: async ({ message, ageMs }) => {
      const isNew = await storeReceived(this.options.pool, message, ageMs);
      this.sessions.announce('notices');
      return { isKnown: !isNew };
    },
    'receive-part': async ({ part }) => ({ joined: await storePart(this.options.pool, part) }),
    'take-overdue-texts': async () => ({ messages: await claimOverdueTexts(this.options.pool) }),
    find: async ({ accountId, id }) => ({ message: await findMessage(this.options.pool, accountId, id) }),
    cancel: async ({ accountId, id }) => ({ isCancelled: await cancelMessage(this.options.pool, accountId, id) }),
    'take-notices': async ({ accountIds, most }, session) => {
      session.announced.delete('notices');
      return { notices: await claimNotices(this.options.pool, accountIds, most) };
    },
    'settle-notices': async ({ notices }) => {
      await settleNotices(this.options.pool, notices);
      return {};
    },
    beat: (request, session) => this.beat(request, session),
    close: async (_request, session) => {
      await this.end(session, 'the gateway was stopped');
      return {};
    },
  };

  private async beat(request: Request<'beat'>, session: GatewaySession): Promise<JournalAnswer<'beat'>> {
    const { pool, nowMs } = this.options;
    const { sessions, leases } = this;
    sessions.applyHeartbeat(session, request, nowMs());
    const { lostClaims = [] } = request;
    if (lostClaims.length > 0) {
      await Promise.allSettled(session.running);
      await returnClaimed(pool, session, lostClaims);
    }
    const keepBinds = await saveStatus(pool, session, request.status, request.keepDays);
    await retrySpooledReceipts(pool, session);
    const { rows } = await pool.query<{ kind: string; id: string; count: number }>({
      name: 'sms-counts',
      text: COUNTS,
    });
    const links = request.status.links.map(({ id }) => id);
    const queued = await pool.query<JournalAnswer<'beat'>['queued'][number]>({
      name: 'sms-queued',
      text: QUEUED,
      values: [links],
    });
    const counts = (kind: string): { id: string; count: number }[] =>
      rows.flatMap((row) => (row.kind === kind && row.id !== '' ? [{ id: row.id, count: row.count }] : []));
    return {
      optOutSerial: await readOptOutSerial(pool),
      ...(await this.settleLeases(request, session)),
      keepBinds,
      demand: sessions.sumOnOtherGateways(session.machineId, 'demand'),
      links: sessions.linksOnOtherGateways(session.machineId, (linkId) => leases.holderOf(linkId)),
      binds: sessions.sumOnOtherGateways(session.machineId, 'binds'),
      accepted: counts('accepted'),
      sent: counts('sent'),
      queued: queued.rows,
    };
  }

  /**
   * Releases links and grants free ones. A lease that the arbiter does not confirm is left out, so its gateway does not
   * bind.
   */
  private async settleLeases(
    { wishes, releases }: Request<'beat'>,
    session: GatewaySession,
  ): Promise<Pick<JournalAnswer<'beat'>, 'leases' | 'yields' | 'withheld'>> {
    const { sessions, leases, local } = this;
    const { terms, nowMs } = this.options;
    for (const { linkId, isLocal = false } of wishes) local[isLocal ? 'add' : 'delete'](linkId);
    await leases.release(session, releases);
    const isRightful = (linkId: string): boolean =>
      sessions.chooseHolder(linkId, leases.holderOf(linkId), nowMs()) === session.machineId;
    const free = [...session.wishes.keys()].filter((linkId) => leases.holderOf(linkId) === null && isRightful(linkId));
    await leases.grant(session, free);
    if (free.length > 0) await Promise.race([this.renewTerms(), sleep(CONFIRM_MS)]);
    const held = leases
      .list()
      .map((lease) => ({ ...lease, ...(local.has(lease.linkId) ? {} : terms.verdictOn(lease)) }));
    const own = held.filter(({ machineId }) => machineId === session.machineId);
    return {
      leases: held.filter(({ refusal }) => refusal === undefined),
      yields: own.map(({ linkId }) => linkId).filter((linkId) => !isRightful(linkId)),
      withheld: own.flatMap(({ linkId, refusal, isPending = false }) =>
        refusal === undefined ? [] : { linkId, reason: refusal, isPending },
      ),
    };
  }

  /** Notifies the gateways that hold the links for which messages were just queued. */
  private notifyHolders(
    queued: readonly { readonly state: string; readonly linkId: string | null }[],
    by: GatewaySession,
  ): void {
    const holders = new Set<string>();
    for (const { state, linkId } of queued) {
      const holder = state === 'queued' && linkId !== null ? this.leases.holderOf(linkId) : null;
      if (holder !== null && holder !== by.machineId) holders.add(holder);
    }
    if (holders.size > 0) this.sessions.announce('messages', holders);
  }
}
