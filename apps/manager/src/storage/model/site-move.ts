/**
 * `copying`: the files are copied while the site is served. `pausing`: the nodes stop everything that could write.
 * `finishing`: the last changes are copied. `switching`: the nodes point the site's path at the target store.
 * `resuming`: the site is served from the target store and is writable again.
 */
export const MOVE_PHASES = [
  'waiting',
  'copying',
  'pausing',
  'finishing',
  'switching',
  'resuming',
  'moved',
  'failed',
  'cancelled',
] as const;
export type MovePhase = (typeof MOVE_PHASES)[number];

/** The configuration document revision that each node was sent in the current phase, by node id. */
export type Awaited = Readonly<Record<string, number>>;

/** The move of one site. Its database row holds everything that another manager needs to continue it. */
export interface SiteMove {
  readonly id: string;
  readonly operationId: string;
  readonly siteId: string;
  readonly name: string;
  readonly uid: number;
  readonly fromStore: string;
  readonly toStore: string;
  /**
   * The node that copies if one of the stores is an external NFS server. If null, the node of the source store copies.
   */
  readonly copierId: string | null;
  readonly keptDays: number;
  readonly maxPauseSeconds: number;
  /** True if all sites of the operation go through the phases at the same time. */
  readonly together: boolean;
  readonly phase: MovePhase;
  /** How many times the site has been paused for this move. */
  readonly attempt: number;
  readonly awaited: Awaited;
  readonly phaseSeconds: number;
  /** Time since the site was paused. Null if it is not paused. */
  readonly pausedMs: number | null;
}

/** The measurements of an earlier pause in this cluster. */
export interface MeasuredPause {
  readonly pauseMs: number;
  /** The part of the pause that was spent copying the last changes. */
  readonly lastRoundMs: number;
  readonly sites: number;
  readonly files: number;
  /** True if one of the stores was an external NFS server. */
  readonly isOutside: boolean;
}

/** A copy of a site on a store other than its current one. */
export interface SiteCopyRow {
  readonly name: string;
  readonly uid: number;
  readonly storeId: string;
  readonly state: 'arriving' | 'kept' | 'released';
  readonly since: Date;
  readonly until: Date | null;
}

/** Whether writes to the site are suspended in this phase. */
export const isPaused = (phase: MovePhase): boolean =>
  phase === 'pausing' || phase === 'finishing' || phase === 'switching';

/** Whether files are copied from the source store to the target store in this phase. */
export const isCopied = (phase: MovePhase): boolean =>
  phase === 'copying' || phase === 'pausing' || phase === 'finishing';

export const hasEnded = (phase: MovePhase): boolean => ['moved', 'failed', 'cancelled'].includes(phase);
