import type { WriterRole } from '#libs/contracts';
import { nameOf, rankOf, type Cause, type Move, type RoleSnapshot } from './role-snapshot.js';
import type { Successor } from './succession.js';

/** Explains why a role is on its current node, or on none. `next` is the role's first successor. */
export function placeReason(snapshot: RoleSnapshot, next: Successor | undefined, isDamped = false): string {
  const { role, holderId, lockedToId, isDisabled } = snapshot;
  if (holderId === null) return vacancyReason(snapshot, next);
  const holder = nameOf(role, holderId);
  if (lockedToId === holderId) return `The role is locked to ${holder}.`;
  if (lockedToId !== null)
    return `${holder} keeps the role until ${nameOf(role, lockedToId)}, to which it is locked, is ready.`;
  if (role.staysWith !== undefined) return tieReason(snapshot, role.staysWith.name, isDamped);
  if (rankOf(role, holderId) === 'regular') return `${holder} is the role's regular node.`;
  if (isDisabled) return `${holder} keeps the role while failover is disabled.`;
  if (role.fallback === 'manual') return `${holder} keeps the role until an admin hands it back.`;
  if (isDamped) return `${holder} keeps the role for now, because the role has moved too often.`;
  return `${holder} keeps the role until the regular node has been ready for ${role.stableSeconds} s.`;
}

function tieReason(
  { role, holderId, anchor, isDisabled }: RoleSnapshot,
  anchorName: string,
  isDamped: boolean,
): string {
  const [holder, anchorId] = [nameOf(role, holderId), anchor?.holderId ?? null];
  if (anchorId === holderId) return `The role stays with ${anchorName} on ${holder}.`;
  if (anchorId === null) return `${holder} keeps the role while no node holds ${anchorName}.`;
  const apart = `The role runs apart from ${anchorName}`;
  if (isDisabled) return `${apart} while failover is disabled.`;
  if (isDamped) return `${apart} for now, because it has moved too often.`;
  return `${apart}, and follows when ${nameOf(role, anchorId)} can take it.`;
}

function vacancyReason(
  { role, epoch, lockedToId, isDisabled, readyIds }: RoleSnapshot,
  next: Successor | undefined,
): string {
  if (next !== undefined) {
    const how =
      next.displacedId === null ? '' : ' in place of a less important role, after the minimum hold of that role';
    return `${nameOf(role, next.machineId)} takes over${how}.`;
  }
  if (lockedToId !== null) return `The role is locked to ${nameOf(role, lockedToId)}, which cannot take over.`;
  if (epoch === 0) return 'A new role starts on its regular node, and that node is not ready.';
  if (isDisabled) return 'Failover is disabled.';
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

export function moveReason(role: WriterRole, move: Move & { readonly isAfterStop?: boolean | undefined }): string {
  const why = move.isAfterStop === true ? "after its holder's agent was stopped" : CAUSE_WORDS[move.cause];
  return `The role moves to ${nameOf(role, move.machineId)} ${why}.`;
}

export function failsafeReason(role: WriterRole, holderId: string): string {
  return `${nameOf(role, holderId)} keeps the role without a majority of the voters, as long as all other candidates confirm it (failsafe mode).`;
}

export function expiryReason(role: WriterRole, silentIds: readonly string[]): string {
  const names = silentIds.map((id) => nameOf(role, id)).join(' and ');
  return `The arbiter did not confirm the lease in time${names === '' ? '' : `, and ${names} did not confirm this node as the holder`}.`;
}
