import { encodeTime } from 'ulid';
import { SMS_STATES } from '#libs/contracts';
import type { SmsBalanceView } from './status.dto.js';

/** `name`: a state, or `accepted`. */
export interface Count {
  readonly name: string;
  readonly messages: string;
}

interface Older {
  /** The first id that is not counted here. */
  readonly border: string;
  readonly counts: readonly Count[];
  readonly goodUntilMs: number;
}

/** Removal moves messages from the first part to the second, and so changes nothing. */
const OLDER = `SELECT state AS name, count(*) AS messages FROM sms.message WHERE id < $1 GROUP BY 1
  UNION ALL SELECT subject, sum(messages) FROM sms.count WHERE kind = 'removed' GROUP BY 1`;
const NEWER = `SELECT state AS name, count(*) AS messages FROM sms.message WHERE id >= $1 GROUP BY 1
  UNION ALL SELECT 'accepted', coalesce(sum(messages), 0) FROM sms.count WHERE kind = 'accepted'`;

const HOUR_MS = 3_600_000;
/** A count of a million messages is kept for about a quarter of an hour. */
const KEPT_MS_PER_MESSAGE = 1;

/** Counts the messages of the last hour each time; older ones, which rarely change, the less often the more they are. */
export class BalanceCounter {
  private older: Older | null = null;
  private counting: Promise<Older> | null = null;

  constructor(
    private readonly query: (sql: string, values: string[]) => Promise<readonly Count[]>,
    private readonly nowMs: () => number = () => performance.now(),
  ) {}

  async read(): Promise<SmsBalanceView> {
    if (this.older !== null && this.nowMs() < this.older.goodUntilMs) {
      const balance = await this.withNewer(this.older);
      // A gateway whose clock is behind adds messages with old ids: only a fresh count may say that the sum is wrong.
      if (balance.balanced) return balance;
    }
    this.counting ??= this.countOlder().finally(() => (this.counting = null));
    this.older = await this.counting;
    const balance = await this.withNewer(this.older);
    return balance.balanced ? balance : balanceOf(await this.query(`${OLDER} UNION ALL ${NEWER}`, [this.older.border]));
  }

  private async countOlder(): Promise<Older> {
    const border = encodeTime(Date.now() - HOUR_MS, 10);
    const counts = await this.query(OLDER, [border]);
    return { border, counts, goodUntilMs: this.nowMs() + Math.min(HOUR_MS, sumOf(counts) * KEPT_MS_PER_MESSAGE) };
  }

  private async withNewer({ border, counts }: Older): Promise<SmsBalanceView> {
    return balanceOf([...counts, ...(await this.query(NEWER, [border]))]);
  }
}

const sumOf = (counts: readonly { readonly messages: string | number }[]): number =>
  counts.reduce((sum, { messages }) => sum + Number(messages), 0);

function balanceOf(counts: readonly Count[]): SmsBalanceView {
  const of = (wanted: string): number => sumOf(counts.filter(({ name }) => name === wanted));
  const states = SMS_STATES.map((state) => ({ state, messages: of(state) }));
  return { accepted: of('accepted'), states, balanced: of('accepted') === sumOf(states) };
}
