import type { WriterRolesSection } from '#libs/contracts';
import type { RestartNote } from '#libs/redundancy';
import type { Kernel } from './kernel.js';

/** The faults that `set MACHINE name=value` can change. Times are in seconds, and 1 means true. */
export const HEALTHY = {
  /** All packets that the node sends are lost. */
  mute: 0,
  /** All packets to the node are lost. */
  deaf: 0,
  /** The node reaches other agents, but no voter. */
  voteless: 0,
  /** The network delay to the arbiter and back. */
  out: 0.002,
  back: 0.002,
  /**
   * Faults that affect only commits. `late` delays a commit, `twice` repeats it after a delay, and `unanswered` drops
   * its response.
   */
  late: 0,
  twice: 0,
  unanswered: 0,
  /** How far the node's wall clock is ahead. */
  clock: 0,
  /** The node receives no new documents. */
  stale: 0,
  /** How long each call of the driver takes. */
  check: 0,
  start: 0.1,
  stop: 0.1,
  kill: 0.1,
  /** Which calls of the driver fail. */
  unready: 0,
  unstartable: 0,
  ill: 0,
  unstoppable: 0,
  /** The node has not applied all writes of the role named `database`. */
  behind: 0,
  /** The services do not serve yet, which their check tolerates. */
  warming: 0,
  /** The services survive even when they are killed. */
  unkillable: 0,
  /** The driver finds the client-facing port dead, 3 s after it failed. */
  portless: 0,
  /** The restart note cannot be written, or is not deleted when an agent reads it. */
  unwritable: 0,
  undeletable: 0,
  /** How long the node's fence device takes, and whether it fails. */
  fence: 3,
  unfenceable: 0,
};

export interface Machine {
  readonly name: string;
  readonly kernel: Kernel;
  readonly faults: typeof HEALTHY;
  /** The speed of the node's monotonic clock relative to the arbiter's. */
  readonly rate: number;
  isOn: boolean;
  document: WriterRolesSection | undefined;
  restartNote?: RestartNote | undefined;
  /** The manager's database on the node's disk. It rejects writes from an older epoch. */
  readonly database: { epoch: number; commands: readonly number[] };
}
