import type { RoleCandidate, WriterRole, WriterRolesSection } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { MachineSections, SectionContext } from '../../../fleet/machine-documents/cluster-view.js';
import type { RoleDefinition } from '../../sources/role-sources.js';
import { NO_ORDERS, type Orders } from '../../model/orders.js';
import type { RedundancySettingsEntity } from '../../model/settings.entity.js';

/**
 * The seconds of the outage tolerance that are reserved for the next holder to notice the expired lease and to start.
 */
const TAKING_SECONDS = 2;
const PATHS_MAX = 16;

export const leaseSecondsOf = (outageToleranceSeconds: number): number => outageToleranceSeconds - TAKING_SECONDS;

/**
 * Builds the `writerRoles` section of the configuration document, with all roles of the cluster. References to nodes
 * that have left the cluster are omitted.
 */
export function sectionOf(
  definitions: readonly RoleDefinition[],
  { machines, virtualIps }: SectionContext,
  { spec, disabled }: Pick<RedundancySettingsEntity, 'spec' | 'disabled'>,
  orders: ReadonlyMap<string, Orders>,
): WriterRolesSection {
  const moving = new Set(
    [...virtualIps, ...definitions.flatMap(({ addresses }) => addresses)].map(({ address }) =>
      canonicalAddress(address),
    ),
  );
  const candidateOf = ({ machineId, rank }: RoleDefinition['candidates'][number]): RoleCandidate[] => {
    const machine = machines.find(({ id }) => id === machineId);
    if (machine === undefined) return [];
    const own = machine.addresses.map(({ address }) => canonicalAddress(address)).filter((one) => !moving.has(one));
    const resting = machine.isInMaintenance ? { isInMaintenance: true } : {};
    return own.length === 0
      ? []
      : [
          {
            machineId,
            name: machine.name,
            addresses: own.slice(0, PATHS_MAX),
            agentPort: machine.agentPort,
            rank,
            ...resting,
            ...(machine.roles.includes('sms') ? { isGateway: true } : {}),
          },
        ];
  };
  const roles = definitions.flatMap((definition): WriterRole[] => {
    const candidates = definition.candidates.flatMap(candidateOf);
    if (candidates.length === 0) return [];
    const may = (nodeId: string): boolean => candidates.some(({ machineId }) => machineId === nodeId);
    const { lock, move, staysWithId } = orders.get(definition.id) ?? NO_ORDERS;
    const anchor = definitions.find(({ id }) => id === staysWithId);
    return [
      {
        ...definition,
        ...(anchor && { staysWith: { roleId: anchor.id, name: anchor.name } }),
        candidates,
        leaseSeconds: leaseSecondsOf(spec.outageToleranceSeconds),
        lock: lock !== null && may(lock.nodeId) ? { machineId: lock.nodeId, until: lock.until } : null,
        handover:
          move !== null && may(move.to.nodeId) ? { toMachineId: move.to.nodeId, fromEpoch: move.fromEpoch } : null,
      },
    ];
  });
  return { roles, disabledUntil: disabled?.until ?? null, hasFailsafe: true };
}

/**
 * Splits the section by node. A candidate receives all roles of the groups that it belongs to, because the roles of a
 * group share their standbys.
 */
export function byMachine({ roles, ...settings }: WriterRolesSection): Map<string, MachineSections> {
  const groups = new Map<string, Set<string>>();
  for (const { candidates, groupId } of roles) {
    for (const { machineId } of candidates)
      groups.set(machineId, (groups.get(machineId) ?? new Set<string>()).add(groupId));
  }
  // Health checks can contain passwords, so only the nodes that would run them get them.
  const forNode = ({ health, ...role }: WriterRole, machineId: string): WriterRole => {
    const isCandidate = role.candidates.some((candidate) => candidate.machineId === machineId);
    return health !== undefined && isCandidate ? { ...role, health } : role;
  };
  return new Map(
    [...groups].map(([machineId, own]) => [
      machineId,
      {
        writerRoles: {
          roles: roles.filter(({ groupId }) => own.has(groupId)).map((role) => forNode(role, machineId)),
          ...settings,
        },
      },
    ]),
  );
}
