import { STATISTICS_BUFFER_SECONDS, STATISTICS_REFRESH_SECONDS, type StatisticsSubject } from '#libs/contracts';
import { COUNTERS, type KernelReading, type Numbers, type SubjectReading } from './reading.js';

/** One row before it is sent. */
export interface TrackedRow {
  readonly subject: StatisticsSubject;
  /** Seconds that the numbers cover. */
  readonly seconds: number;
  readonly numbers: Numbers;
}

export interface Tracked {
  readonly rows: readonly TrackedRow[];
  /** Active, inactive, persistent connections of all services. */
  readonly gauges: readonly [number, number, number];
  /** The number of changed subjects that did not fit and have to wait. */
  readonly leftOut: number;
}

export interface Moment {
  /** Milliseconds since 1970. */
  readonly wallMs: number;
  /** Milliseconds on the monotonic clock. */
  readonly steadyMs: number;
  /** Seconds since the previous reading. */
  readonly seconds: number;
}

interface Followed {
  subject: StatisticsSubject;
  /** The numbers of the latest reading. */
  seen: Numbers;
  sent: Numbers | null;
  sentMs: number;
  /** The time of the last reading before the unsent change. Null if there is no unsent change. */
  waitsSinceMs: number | null;
}

/** After a longer gap between readings, a new entry cannot be assumed to have started from zero just now. */
const LONGEST_PAUSE_SECONDS = 10;

/**
 * Finds the counters that changed since they were last sent. It returns a limited number of rows, longest waiting
 * first.
 */
export class ChangeTracker {
  private readonly followed = new Map<string, Followed>();
  private entries: ReadonlySet<string> | null = null;

  constructor(private readonly mostRows: number) {}

  /** Resets the tracker, so that the next reading is treated as the first. */
  forget(): void {
    this.followed.clear();
    this.entries = null;
  }

  compareReading({ subjects, entries }: KernelReading, moment: Moment): Tracked {
    const known = moment.seconds > LONGEST_PAUSE_SECONDS ? null : this.entries;
    const changed: { readonly one: SubjectReading; readonly own: Followed }[] = [];
    const gauges: [number, number, number] = [0, 0, 0];
    const present = new Set<string>();
    for (const one of subjects) {
      const key = `${one.service}/${one.server ?? ''}`;
      present.add(key);
      const own = this.trackSubject(key, one, moment, known);
      if (one.server === null) for (const at of [0, 1, 2] as const) gauges[at] += one.numbers[COUNTERS + at] ?? 0;
      if (shouldSend(own, one.numbers, moment.steadyMs)) changed.push({ one, own });
    }
    for (const key of this.followed.keys()) if (!present.has(key)) this.followed.delete(key);
    this.entries = entries;
    const before = moment.steadyMs - moment.seconds * 1000;
    for (const { own } of changed) own.waitsSinceMs ??= before;
    if (changed.length > this.mostRows) changed.sort(byUrgency);
    const selected = changed.slice(0, this.mostRows);
    const rows = selected.map(({ one: { numbers }, own }): TrackedRow => {
      const waited = Math.round((moment.steadyMs - (own.waitsSinceMs ?? before)) / 1000);
      const seconds = Math.min(Math.max(moment.seconds, waited), STATISTICS_BUFFER_SECONDS);
      Object.assign(own, { sent: numbers, sentMs: moment.steadyMs, waitsSinceMs: null });
      return { subject: own.subject, seconds, numbers };
    });
    return { rows, gauges, leftOut: changed.length - selected.length };
  }

  private trackSubject(key: string, one: SubjectReading, moment: Moment, known: ReadonlySet<string> | null): Followed {
    const { service, server, entry, numbers } = one;
    const own = this.followed.get(key);
    const epoch = Math.max(0, Math.round(moment.wallMs));
    if (own === undefined) {
      const fromZero = known !== null && !known.has(entry);
      const subject = { service, server, epoch, fromZero };
      const fresh: Followed = { subject, seen: numbers, sent: null, sentMs: 0, waitsSinceMs: null };
      this.followed.set(key, fresh);
      return fresh;
    }
    if (ranBack(own.seen, numbers)) {
      // The counter was reset, or the entry was recreated, so a new series starts at zero.
      own.subject = { service, server, epoch, fromZero: known !== null };
      own.sent = null;
      own.waitsSinceMs = null;
    }
    own.seen = numbers;
    return own;
  }
}

function ranBack(before: Numbers, now: Numbers): boolean {
  return now.slice(0, COUNTERS).some((count, index) => count < (before[index] ?? 0));
}

function shouldSend({ sent, sentMs }: Followed, now: Numbers, steadyMs: number): boolean {
  if (sent === null || now.some((count, index) => count !== sent[index])) return true;
  return steadyMs - sentMs >= STATISTICS_REFRESH_SECONDS * 1000 && now.slice(COUNTERS).some((count) => count > 0);
}

/** Sorts services before servers, then by longest wait. */
function byUrgency(
  a: { readonly one: SubjectReading; readonly own: Followed },
  b: { readonly one: SubjectReading; readonly own: Followed },
): number {
  const rank = ({ server }: SubjectReading): number => (server === null ? 0 : 1);
  return rank(a.one) - rank(b.one) || (a.own.waitsSinceMs ?? 0) - (b.own.waitsSinceMs ?? 0);
}
