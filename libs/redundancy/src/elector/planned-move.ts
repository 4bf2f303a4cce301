import type { WriterRole } from '#libs/contracts';
import { type Move, nameOf } from '../decisions/role-snapshot.js';

/** A move of a healthy role that the successor has accepted, and that waits for the holder's driver. */
export interface PlannedMove extends Move {
  /** The driver's last objection. */
  obstacle?: string;
}

export function describeWait(role: WriterRole, { machineId, obstacle }: PlannedMove): string {
  const successor = nameOf(role, machineId);
  return obstacle === undefined
    ? `The move of ${role.name} to ${successor} is being prepared.`
    : `The move of ${role.name} to ${successor} is waiting, and the holder keeps serving. ${obstacle}`;
}
