import type { EntityManager } from 'typeorm';
import type { ClusterView } from './cluster-view.js';
import type { Documents } from './order/readiness.js';

/** `later`: further steps of an operation. `wave`: such steps, made so that the gate lets the next machines through. */
export type Round = 'first' | 'later' | 'wave';

export interface Passage {
  /** What machines may be told now. */
  readonly view: ClusterView;
  /** Writes down who waits, once the new revisions are known (by machine). */
  readonly record: (revisions: ReadonlyMap<string, number>) => Promise<void>;
}

/** Keeps a part of a change from some machines, so that it does not disturb all of them at once. */
export interface DocumentGate {
  pass(
    tx: EntityManager,
    view: ClusterView,
    told: Documents,
    cause: { operationId: string; round: Round },
  ): Promise<Passage>;
  /** What this transaction leads to, without what earlier changes still wait for. */
  foresee(tx: EntityManager, view: ClusterView, told: Documents): Promise<ClusterView>;
  holds(tx: EntityManager, operationId: string): Promise<boolean>;
}
