import type { RoleCandidate, RoleSwitch, WriterRole } from '#libs/contracts';

export type Cause = RoleSwitch['cause'];

/** To whom a role goes, and why. */
export interface Move {
  readonly machineId: string;
  readonly cause: Cause;
}

/** All that decides where a role belongs. */
export interface Standing {
  readonly role: WriterRole;
  readonly epoch: number;
  readonly holderId: string | null;
  /** Who won the epoch, whether it still holds the role or not. */
  readonly lastHolderId: string | null;
  /** The candidates that could take it. */
  readonly readyIds: readonly string[];
  /** What the winner of the epoch wants to become of it. */
  readonly offer: Move | null;
  /** Null also when the lock has run out. */
  readonly lockedToId: string | null;
  readonly isDisabled: boolean;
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

/** What an admin has ordered; a lock goes before a handover. */
export function orderedMove({ role: { handover }, epoch, lockedToId }: Standing): Move | null {
  if (lockedToId !== null) return { machineId: lockedToId, cause: 'lock' };
  return handover?.fromEpoch === epoch ? { machineId: handover.toMachineId, cause: 'handover' } : null;
}

export function movesByItself({ lockedToId, isDisabled }: Standing): boolean {
  return lockedToId === null && !isDisabled;
}
