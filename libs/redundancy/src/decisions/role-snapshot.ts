import type { RoleCandidate, RoleSwitch, WriterRole } from '#libs/contracts';

export type Cause = RoleSwitch['cause'];

/** The node that a role moves to, and why. */
export interface Move {
  readonly machineId: string;
  readonly cause: Cause;
  /** In the offer of a failing holder: for how long its services had failed when it first made the offer. */
  readonly troubledMs?: number | undefined;
}

/** All inputs of the decision on which node should hold a role. */
export interface RoleSnapshot {
  readonly role: WriterRole;
  readonly epoch: number;
  readonly holderId: string | null;
  /** The node that won the current epoch, whether or not it still holds the role. */
  readonly lastHolderId: string | null;
  /** The candidates that are ready to take over. */
  readonly readyIds: readonly string[];
  /** The move that the winner of the current epoch has offered, if any. */
  readonly offer: Move | null;
  /** Null if the role has no lock or the lock has expired. */
  readonly lockedToId: string | null;
  readonly isDisabled: boolean;
  /** The state of the role that this one is tied to. */
  readonly anchor?: { readonly holderId: string | null; readonly epoch: number } | undefined;
}

export function rankOf(role: WriterRole, machineId: string | null): RoleCandidate['rank'] | undefined {
  return role.candidates.find((candidate) => candidate.machineId === machineId)?.rank;
}

export function isInMaintenance(role: WriterRole, machineId: string | null): boolean {
  return role.candidates.find((candidate) => candidate.machineId === machineId)?.isInMaintenance === true;
}

export function nameOf(role: WriterRole, machineId: string | null): string {
  return role.candidates.find((candidate) => candidate.machineId === machineId)?.name ?? 'a former candidate';
}

/** Returns the move that an admin has ordered. A lock has precedence over a handover. */
export function orderedMove({ role: { handover }, epoch, lockedToId }: RoleSnapshot): Move | null {
  if (lockedToId !== null) return { machineId: lockedToId, cause: 'lock' };
  return handover?.fromEpoch === epoch ? { machineId: handover.toMachineId, cause: 'handover' } : null;
}

export function movesAutomatically({ lockedToId, isDisabled }: RoleSnapshot): boolean {
  return lockedToId === null && !isDisabled;
}
