import type { WriterRole } from '#libs/contracts';
import { whatIf } from '#libs/redundancy';
import type { ClusterFacts } from './facts.js';
import { rolesHeldBy } from './preparation.js';
import type { PlannedMove } from './run.js';

export interface ForeseenMove extends PlannedMove {
  /** The id of the role, or the name of the virtual IPs. */
  readonly id: string;
  readonly toId: string;
  /** Whether the run must order the return. */
  readonly isHandedBack: boolean;
}

/** Predicts where maintenance moves a node's roles and virtual IPs. `pendingIds` are the nodes whose turn is later. */
export function foreseeMoves(cluster: ClusterFacts, nodeId: string, pendingIds: readonly string[]): ForeseenMove[] {
  return [...foreseeRoles(cluster, nodeId, pendingIds), ...foreseeVirtualIps(cluster, nodeId)];
}

/** Returns the cluster as it is once these moves have happened, and everything that returns has returned. */
export function afterMoves(cluster: ClusterFacts, moves: readonly ForeseenMove[]): ClusterFacts {
  const newHolderIds = new Map(moves.flatMap(({ id, toId, returns }) => (returns ? [] : [[id, toId] as const])));
  return {
    ...cluster,
    holders: new Map([...cluster.holders].map(([id, holderId]) => [id, newHolderIds.get(id) ?? holderId])),
    virtualIps: cluster.virtualIps.map((one) => ({ ...one, holderId: newHolderIds.get(one.name) ?? one.holderId })),
  };
}

function foreseeRoles(cluster: ClusterFacts, nodeId: string, pendingIds: readonly string[]): ForeseenMove[] {
  const held = rolesHeldBy(nodeId, cluster);
  if (held.length === 0) return [];
  // The majority is judged separately, as an outage.
  const fates = whatIf(cluster.section, { ...cluster, voters: [], needsNoMajority: true }, nodeId);
  return held.flatMap((role): ForeseenMove[] => {
    const toId = fates.find(({ roleId }) => roleId === role.id)?.toMachineId;
    const successor = role.candidates.find(({ machineId }) => machineId === toId);
    if (successor === undefined) return [];
    const isFree = role.staysWith === undefined;
    const isHandedBack =
      isFree && successor.rank === 'standby' && isStandbyNeeded(cluster, role, successor.machineId, pendingIds);
    const fallsBack = isFree && role.fallback === 'automatic' && role.candidates[0]?.machineId === nodeId;
    const about = { kind: 'writer-role', id: role.id, name: role.name } as const;
    return [
      { ...about, to: successor.name, toId: successor.machineId, returns: isHandedBack || fallsBack, isHandedBack },
    ];
  });
}

/** A standby carries one role of its group at a time, so a role must leave it before the next one can move there. */
function isStandbyNeeded(
  { section, holders }: ClusterFacts,
  { groupId }: WriterRole,
  standbyId: string,
  pendingIds: readonly string[],
): boolean {
  return section.roles.some(
    (other) =>
      other.groupId === groupId &&
      pendingIds.includes(holders.get(other.id) ?? '') &&
      other.candidates.some(({ machineId, rank }) => machineId === standbyId && rank === 'standby'),
  );
}

function foreseeVirtualIps({ virtualIps }: ClusterFacts, nodeId: string): ForeseenMove[] {
  return virtualIps.flatMap(({ name, holderId, directors, returns }): ForeseenMove[] => {
    if (holderId !== nodeId) return [];
    const others = directors.filter(({ id }) => id !== nodeId);
    if (others[0] === undefined) return [];
    const to = others.map((director) => director.name).join(' or ');
    return [{ kind: 'virtual-ip', id: name, name, to, toId: others[0].id, returns, isHandedBack: false }];
  });
}
