import type { NodeLoad, PoolPolicy } from '#libs/contracts';

export type FeedbackPolicy = NonNullable<PoolPolicy['feedback']>;

/** The percentage of its configured weight that a server gets, and when that percentage last changed. */
export interface FeedbackState {
  readonly percent: number;
  readonly movedMs: number;
}

/** The minimum headroom of any node, so that load alone never reduces a weight to zero. */
const HEADROOM_MIN = 0.05;
/** Smaller differences are noise and not worth a write to the kernel. */
const DEAD_BAND_PERCENT = 2;

/**
 * Computes a node's headroom, from 0.05 to 1. It is the capacity left by the worst pressure (CPU, memory, I/O, or load
 * above one task per CPU), reduced further by the node's queue length relative to `averageQueue`. If `averageQueue` is
 * null, queues are ignored.
 */
export function headroomOf(load: NodeLoad, averageQueue: number | null): number {
  const waiting = 1 - 1 / Math.max(1, load.loadPerCpu);
  const pressures = [load.cpuPressurePercent, load.memoryPressurePercent, load.ioPressurePercent];
  const busy = Math.max(waiting, ...pressures.map((percent) => (percent ?? 0) / 100));
  const { queueLength } = load;
  const queued = queueLength === null || averageQueue === null ? 0 : queueLength / (queueLength + averageQueue + 1);
  return Math.max(HEADROOM_MIN, (1 - busy) * (1 - queued));
}

/**
 * Only this fraction of a headroom difference is corrected per step, because load figures are averages and lag behind.
 */
const GAIN = 0.5;
/**
 * Differences in headroom below `HEADROOM_ALIKE` are ignored. Nodes with more headroom than `HEADROOM_IDLE` count as
 * idle and need no balancing.
 */
const HEADROOM_ALIKE = 0.04;
const HEADROOM_IDLE = 0.9;

/** The load of a server's node (null if unreported), and the percentage of its weight that the server has now. */
export interface Compared {
  readonly load: NodeLoad | null;
  readonly percent: number;
}

/** The percentage of its weight that a server should get, and the figures behind it. */
export interface Aim {
  readonly percent: number;
  /** How busy this node and the average node are, in per cent. Null if the node does not report its load. */
  readonly busy: { readonly own: number; readonly average: number } | null;
}

/**
 * Computes the next target of each server, in per cent of its configured weight. Nodes with above-average headroom get
 * more weight until all nodes have the same headroom, so a stronger node ends up with a larger share. The target is 100
 * if there is nothing to compare or all nodes are idle.
 */
export function feedbackAims(policy: FeedbackPolicy, servers: readonly Compared[]): Aim[] {
  const reported = servers.map(({ load }) => load).filter((load) => load !== null);
  const queues = reported.map(({ queueLength }) => queueLength).filter((length) => length !== null);
  const averageQueue = queues.length < 2 ? null : average(queues);
  const averageHeadroom = reported.length === 0 ? 1 : average(reported.map((load) => headroomOf(load, averageQueue)));
  return servers.map(({ load, percent }): Aim => {
    if (load === null) return { percent: 100, busy: null };
    const headroom = headroomOf(load, averageQueue);
    const busy = { own: Math.round(100 * (1 - headroom)), average: Math.round(100 * (1 - averageHeadroom)) };
    if (reported.length < 2) return { percent: 100, busy };
    return { percent: within(policy, next(percent, headroom, averageHeadroom)), busy };
  });
}

function next(percent: number, headroom: number, averageHeadroom: number): number {
  const more = headroom - averageHeadroom;
  if (Math.abs(more) >= HEADROOM_ALIKE) return Math.round(percent + GAIN * more * 100);
  return averageHeadroom > HEADROOM_IDLE ? 100 : percent;
}

/** Moves one share towards its target: at most one step, and not before the interval is over. */
export function moveShare(
  policy: FeedbackPolicy,
  before: FeedbackState | null,
  targetPercent: number,
  nowMs: number,
): FeedbackState {
  if (before === null) return { percent: within(policy, 100), movedMs: nowMs };
  const percent = within(policy, before.percent);
  if (!isDue(policy, before, nowMs)) return { percent, movedMs: before.movedMs };
  const target = within(policy, targetPercent);
  if (!isWorthMoving(percent, target)) return { percent, movedMs: before.movedMs };
  const step = Math.max(-policy.stepPercent, Math.min(policy.stepPercent, target - percent));
  return { percent: percent + step, movedMs: nowMs };
}

/**
 * Returns the milliseconds until the share may change again or, if it is on target, until the load is next evaluated.
 */
export function nextMoveInMs(
  policy: FeedbackPolicy,
  state: FeedbackState,
  targetPercent: number,
  nowMs: number,
): number {
  const intervalMs = policy.intervalSeconds * 1000;
  if (!isWorthMoving(state.percent, within(policy, targetPercent))) return intervalMs;
  return Math.max(1, state.movedMs + intervalMs - nowMs);
}

/** A return to 100 % ignores the dead band, so that the share ends at exactly 100. */
function isWorthMoving(percent: number, target: number): boolean {
  return target === 100 ? percent !== 100 : Math.abs(target - percent) >= DEAD_BAND_PERCENT;
}

/** A clock that was set back must not stop the feedback. */
function isDue({ intervalSeconds }: FeedbackPolicy, { movedMs }: FeedbackState, nowMs: number): boolean {
  return nowMs - movedMs >= intervalSeconds * 1000 || movedMs > nowMs;
}

const within = ({ minPercent, maxPercent }: FeedbackPolicy, percent: number): number =>
  Math.max(minPercent, Math.min(maxPercent, percent));

const average = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
