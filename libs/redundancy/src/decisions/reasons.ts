import type { WriterRole } from '#libs/contracts';
import { nameOf, rankOf, type Cause, type Move, type Standing } from './standing.js';
import type { Successor } from './succession.js';

/** Why a role is where it is; `next` is its first successor. */
export function placeReason(standing: Standing, next: Successor | undefined, isDamped = false): string {
  const { role, holderId, lockedToId, isDisabled } = standing;
  if (holderId === null) return vacancyReason(standing, next);
  const holder = nameOf(role, holderId);
  if (lockedToId === holderId) return `It is locked to ${holder}.`;
  if (lockedToId !== null)
    return `${holder} keeps it until ${nameOf(role, lockedToId)}, which has the lock, can take it.`;
  if (rankOf(role, holderId) === 'regular') return `${holder} is its regular machine.`;
  if (isDisabled) return `${holder} keeps it while takeovers are disabled.`;
  if (role.fallback === 'manual') return `${holder} keeps it until an admin hands it back.`;
  if (isDamped) return `${holder} keeps it for now, because it has moved too often.`;
  return `${holder} keeps it until its regular machine has been ready for ${role.stableSeconds} s.`;
}

function vacancyReason(
  { role, epoch, lockedToId, isDisabled, readyIds }: Standing,
  next: Successor | undefined,
): string {
  if (next !== undefined) {
    const how =
      next.displacedId === null ? '' : ' in place of a less important role, after the minimum hold of that role';
    return `${nameOf(role, next.machineId)} takes it${how}.`;
  }
  if (lockedToId !== null) return `It is locked to ${nameOf(role, lockedToId)}, which cannot take it.`;
  if (epoch === 0) return 'It first starts on its regular machine, which is not ready.';
  if (isDisabled) return 'Takeovers are disabled.';
  return readyIds.length > 0 ? 'Every standby that is ready has another role.' : 'No candidate is ready.';
}

const CAUSE_WORDS: Record<Cause, string> = {
  start: 'for its first start',
  failure: 'after a failure',
  handover: 'by a handover',
  fallback: 'by automatic fallback',
  preemption: 'in place of a less important role',
  lock: 'because of a lock',
};

export function moveReason(role: WriterRole, { machineId, cause }: Move): string {
  return `It goes to ${nameOf(role, machineId)} ${CAUSE_WORDS[cause]}.`;
}
