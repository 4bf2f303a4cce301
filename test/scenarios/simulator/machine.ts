import type { WriterRolesSection } from '#libs/contracts';
import type { Kernel } from './kernel.js';

/** What `set MACHINE name=value` can change; times are in seconds, and 1 is yes. */
export const HEALTHY = {
  /** Nothing that it sends arrives. */
  mute: 0,
  /** Nothing arrives there. */
  deaf: 0,
  /** The way to the arbiter, and back. */
  out: 0.002,
  back: 0.002,
  /** Commits alone take so much longer, arrive again so much later, or go unanswered. */
  late: 0,
  twice: 0,
  unanswered: 0,
  /** Its wall clock is so far ahead. */
  clock: 0,
  /** It gets no new documents. */
  stale: 0,
  /** What its driver needs for each call. */
  check: 0,
  start: 0.1,
  stop: 0.1,
  /** Which calls of its driver fail. */
  unready: 0,
  unstartable: 0,
  ill: 0,
  unstoppable: 0,
  /** Its driver finds the clients' port dead, 3 s after that began. */
  portless: 0,
  /** What its fence device needs, and whether that fails. */
  fence: 3,
  unfenceable: 0,
};

export interface Machine {
  readonly name: string;
  readonly kernel: Kernel;
  readonly faults: typeof HEALTHY;
  /** Of its monotonic clock, against the arbiter's. */
  readonly rate: number;
  isOn: boolean;
  document: WriterRolesSection | undefined;
  /** The manager's database on its disk; it takes nothing from an older epoch. */
  readonly database: { epoch: number; commands: readonly number[] };
}
