import { Injectable } from '@nestjs/common';
import type { ChangeResult } from '../../../changes/changes.service.js';
import type { Actor } from '../../../platform/actor/actor.js';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import { roleAmong } from '../status/role-status.js';
import { roleViews } from '../status/role-views.js';
import type { RolesSnapshot } from '../status/roles-snapshot.js';
import { OrderChanges, type OrderedRole } from './order-changes.js';
import { refusal } from './pre-check.js';

/** Ties a role to another one, so that both run on the same node. */
@Injectable()
export class RoleTies {
  constructor(private readonly changes: OrderChanges) {}

  /** Replaces any existing tie. A null `staysWithId` removes it. */
  set(
    actor: Actor,
    role: WriterRoleView,
    staysWithId: string | null,
    dryRun: boolean,
  ): Promise<ChangeResult<OrderedRole>> {
    return this.changes.apply({
      actor,
      role,
      dryRun,
      action: staysWithId === null ? 'writer-role.untie' : 'writer-role.tie',
      title: `${staysWithId === null ? 'Untie' : 'Tie'} the role ${role.name}`,
      decide: (snapshot) => {
        const obstacles = staysWithId === null ? [] : findObstacles(snapshot, role.id, staysWithId);
        if (obstacles.length > 0) throw refusal(obstacles);
        return { staysWithId };
      },
    });
  }
}

/** Chains are refused, so that no roles can chase each other in a circle. */
function findObstacles(snapshot: RolesSnapshot, roleId: string, anchorId: string): string[] {
  const all = roleViews(snapshot);
  const [role, anchor] = [roleAmong(all, roleId), roleAmong(all, anchorId)];
  if (role === anchor) return [`${role.name} cannot be tied to itself.`];
  if (role.groupId === anchor.groupId)
    return [`${role.name} and ${anchor.name} are in the same group, whose standbys hold only one role at a time.`];
  return [
    ...all.flatMap(({ id, name, staysWith }) =>
      staysWith !== undefined && (id === anchorId || staysWith.roleId === roleId)
        ? `${name} is tied to ${staysWith.name}, and ties cannot form a chain. Tie all roles to the same one.`
        : [],
    ),
    ...anchor.candidates
      .filter(({ nodeId }) => !role.candidates.some((one) => one.nodeId === nodeId))
      .map(({ name }) => `${name} may hold ${anchor.name}, but not ${role.name}.`),
  ];
}
