import type { Condition, LeaseStore } from '../ports.js';
import { ClusterState } from './cluster-state.js';
import { PREFIX } from './versioned-value.js';

/** The write can conflict with an unrelated change of the claim, or with a delayed write of an earlier record. */
const ATTEMPTS = 5;

/** Identifies a term: the time for which one agent holds one role. */
interface TermId {
  /** The agent's claim, which is its entry in etcd that lists the roles that it holds. */
  readonly claimId: string;
  readonly roleId: string;
  /** Grows each time that a node wins the role. */
  readonly epoch: number;
}

/**
 * Stores what the next holder of a role must know, such as which standby has all data. Throws if the term has ended,
 * so a former holder can never overwrite the record of its successor.
 */
export async function writeRecord(store: LeaseStore, term: TermId, record: string): Promise<void> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const state = new ClusterState(await store.read(PREFIX));
    if (!isTermCurrent(state, term)) throw new Error('This node no longer holds the role.');
    const storedRecord = state.versioned('record', term.roleId);
    const conditions = [...listTermConditions(state, term), ...storedRecord.unchanged()];
    const isWritten = (await store.commit(conditions, storedRecord.replace(record))) !== null;
    if (isWritten) return;
  }
  throw new Error("The role's record could not be written: the arbiter's data kept changing.");
}

/** Whether the agent still holds the role, and no node has won it again since the term began. */
function isTermCurrent(state: ClusterState, { claimId, roleId, epoch }: TermId): boolean {
  const holdsRole = state.holdsOf(claimId).some((hold) => hold.roleId === roleId);
  return holdsRole && state.winOf(roleId)?.epoch === epoch;
}

/** Returns the conditions that make a transaction fail if the term has ended since `state` was read. */
function listTermConditions(state: ClusterState, { claimId, roleId }: TermId): Condition[] {
  const claim = state.versioned('seat', claimId);
  // This copy of the claim has a longer lease, and keeps the role while the claim itself has expired.
  const reservation = state.versioned('reservation', claimId);
  const lastWinner = state.versioned('win', roleId);
  return [claim, reservation, lastWinner].flatMap((value) => value.unchanged());
}
