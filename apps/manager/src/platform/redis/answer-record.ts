/** Redis counts as down only after this long without a reply, because a busy host misses some pings. */
export const PAUSE_MS = 5000;

/** Tracks for how long Redis has been replying to the watchdog's pings, or has been silent. */
export class AnswerRecord {
  private firstAt: number | null = null;
  private lastAt: number | null = null;
  private resumedAt = -Infinity;

  constructor(private readonly beganAt: number) {}

  note(now: number): void {
    if (this.lastAt === null || now - this.lastAt > PAUSE_MS) this.firstAt = now;
    if (this.lastAt !== null && now - this.lastAt > PAUSE_MS) this.resumedAt = now;
    this.lastAt = now;
  }

  /** Null if Redis is not replying or has never replied. */
  answersForMs(now: number): number | null {
    if (this.firstAt === null || this.silentForMs(now) > PAUSE_MS) return null;
    return now - this.firstAt;
  }

  wasSilentWithin(ms: number, now: number): boolean {
    return this.silentForMs(now) > PAUSE_MS || now - this.resumedAt < ms;
  }

  silentForMs(now: number): number {
    return now - (this.lastAt ?? this.beganAt);
  }
}
