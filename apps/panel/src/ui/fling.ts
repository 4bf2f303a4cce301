/** Pixels a millisecond: some ninety rows a second, which nobody reads. */
const FLYING = 4;
/** A frame that takes longer has missed one of 60 a second. */
const LATE_MS = 25;
/** Fewer late frames may be chance. */
const TOO_LATE = 3;

export interface Fling {
  readonly top: number;
  readonly atMs: number;
  /** Late frames since the list began to fly. */
  readonly late: number;
}

/** A list that rests. */
export const restingAt = (top: number): Fling => ({ top, atMs: -Infinity, late: 0 });

/** The list has moved to `top`. Once it is slow enough to be read, all is forgiven. */
export function flung(before: Fling, top: number, atMs: number): Fling {
  const tookMs = atMs - before.atMs;
  const isFlying = Math.abs(top - before.top) > FLYING * tookMs;
  return { top, atMs, late: isFlying ? before.late + Number(tookMs > LATE_MS) : 0 };
}

/** Whether this machine cannot draw rows as fast as they fly by. */
export const isOutrun = ({ late }: Fling): boolean => late >= TOO_LATE;
