import type { JournalAnswer, PeerStatus, SmsAccount } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { RateShare } from './rate-share.js';

type Counts = JournalAnswer<'beat'>['accepted'];

/** Enforces each account's message and bind limits across all gateways, using the counts from the last heartbeat. */
export class Allowances {
  private readonly shares = new Map<string, RateShare>();
  private accepted = new Map<string, number>();
  private elsewhere: ReadonlyMap<string, number> = new Map();
  private readonly own = new Map<string, number>();

  constructor(private readonly nowMs: () => number = () => performance.now()) {}

  applyCounts(accepted: Counts, bindsElsewhere: Counts, demandElsewhere: Counts = []): void {
    const demand = new Map(demandElsewhere.map(({ id, count }) => [id, count]));
    for (const [id, share] of this.shares) share.elsewhere = demand.get(id) ?? 0;
    this.accepted = new Map(accepted.map(({ id, count }) => [id, count]));
    this.elsewhere = new Map(bindsElsewhere.map(({ id, count }) => [id, count]));
  }

  /** Without the journal, each gateway counts messages for itself, and learns of binds from the other gateways. */
  applyOutage(bindsElsewhere: PeerStatus['binds'], isNewDay: boolean): void {
    const binds = new Map<string, number>();
    for (const { accountId, count } of bindsElsewhere) binds.set(accountId, (binds.get(accountId) ?? 0) + count);
    this.elsewhere = binds;
    for (const share of this.shares.values()) share.elsewhere = 0;
    if (isNewDay) this.accepted.clear();
  }

  /** Counts a message against the account's limits, and throws if it exceeds one. */
  countMessage({ id, name, messagesPerSecond, messagesPerDay }: SmsAccount): void {
    if (messagesPerSecond !== null) {
      if (!this.shareOf(id, messagesPerSecond).tryConsume(messagesPerSecond)) {
        throw new DomainError(
          'too-many-requests',
          `The account ${name} may send at most ${messagesPerSecond} messages per second.`,
          {
            hint: 'Send the message again a little later.',
            retryAfterSeconds: 1,
          },
        );
      }
    }
    if (messagesPerDay === null) return;
    const count = (this.accepted.get(id) ?? 0) + 1;
    if (count > messagesPerDay) {
      const left = 86_400 - (Math.floor(Date.now() / 1000) % 86_400);
      throw new DomainError(
        'too-many-requests',
        `The account ${name} has reached its limit of ${messagesPerDay} messages for today.`,
        {
          hint: 'The limit resets at midnight UTC.',
          retryAfterSeconds: left,
        },
      );
    }
    this.accepted.set(id, count);
  }

  /** Returns the messages per second that each account has tried to send through this gateway since the last call. */
  demand(): { accountId: string; count: number }[] {
    return [...this.shares]
      .map(([accountId, share]) => ({ accountId, count: share.measure() }))
      .filter(({ count }) => count > 0);
  }

  private shareOf(id: string, limit: number): RateShare {
    const share = this.shares.get(id) ?? new RateShare(limit, this.nowMs);
    this.shares.set(id, share);
    return share;
  }

  /** Counts a new bind. Returns false if the account has reached its bind limit. */
  bind({ id, mostBinds }: SmsAccount): boolean {
    const own = this.own.get(id) ?? 0;
    if (own + (this.elsewhere.get(id) ?? 0) >= mostBinds) return false;
    this.own.set(id, own + 1);
    return true;
  }

  unbind({ id }: SmsAccount): void {
    const left = (this.own.get(id) ?? 0) - 1;
    if (left > 0) this.own.set(id, left);
    else this.own.delete(id);
  }

  /** Returns the number of binds on this gateway for each account. */
  binds(): { accountId: string; count: number }[] {
    return [...this.own].map(([accountId, count]) => ({ accountId, count }));
  }
}
