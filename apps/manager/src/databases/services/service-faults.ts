import type { FieldFault } from '#libs/errors';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { type AddressOwner, describeAddressFault } from '../../redundancy/groups/role-addresses.js';
import { type DatabaseServiceEntity, type DatabaseServiceSpec, nodeIdsOf } from '../model/database-service.entity.js';

export interface Surroundings {
  readonly machines: readonly ViewedMachine[];
  readonly otherServices: readonly DatabaseServiceEntity[];
  /** Everything else that has addresses. */
  readonly addressOwners: readonly AddressOwner[];
  /** False if the voters have never had a majority. */
  readonly mayHaveFailedOver: boolean;
}

type Spec = DatabaseServiceSpec;

const faultIf = (isWrong: boolean, field: keyof Spec, message: string, hint?: string): FieldFault[] =>
  isWrong ? [{ pointer: `/spec/${field}`, message, ...(hint === undefined ? {} : { hint }) }] : [];

/** Finds the errors in the spec of a database service. `present` is null for a new service. */
export function findServiceFaults(spec: Spec, present: Spec | null, around: Surroundings): FieldFault[] {
  const { nodeId, standbyNodeId, address, external, acceptsDataLoss } = spec;
  return [
    ...nodeFaults('nodeId', spec, around),
    ...nodeFaults('standbyNodeId', spec, around),
    ...faultIf(standbyNodeId === nodeId, 'standbyNodeId', 'must be a different node'),
    ...faultIf(
      standbyNodeId !== null && address === null,
      'address',
      'is missing: the standby needs an address to take over',
    ),
    ...faultIf(external !== null && address !== null, 'external', 'cannot have a standby or an address'),
    ...faultIf(external?.password === '', 'external', 'needs a password'),
    ...faultIf(
      acceptsDataLoss && standbyNodeId !== null,
      'acceptsDataLoss',
      'needs a service from which the lost node was removed',
    ),
    ...addressFaults(spec, present, around),
    ...(present === null ? [] : changeFaults(spec, present, around)),
  ];
}

function nodeFaults(
  field: 'nodeId' | 'standbyNodeId',
  spec: Spec,
  { machines, otherServices }: Surroundings,
): FieldFault[] {
  if (spec[field] === null) return [];
  const machine = machines.find(({ id }) => id === spec[field]);
  if (machine === undefined)
    return faultIf(true, field, spec[field] === '' ? 'is missing' : 'is not a member of the cluster');
  const isRival = (other: Spec): boolean =>
    other.external === null && nodeIdsOf(other).includes(machine.id) && Math.abs(other.port - spec.port) < 2;
  const rival = spec.external === null ? otherServices.find((other) => isRival(other.spec)) : undefined;
  const isJoining = machine.sections?.includes('databaseServers') !== true;
  return [
    ...faultIf(
      isJoining,
      field,
      `names ${machine.name}, which has not finished joining`,
      'Try again after the node has joined.',
    ),
    ...faultIf(
      rival !== undefined,
      'port',
      `collides on ${machine.name} with the two ports of the service ${rival?.name}`,
    ),
  ];
}

function addressFaults(spec: Spec, present: Spec | null, { machines, addressOwners }: Surroundings): FieldFault[] {
  const { address } = spec;
  if (address === null) return [];
  const nodes = machines.filter(({ id }) => nodeIdsOf(spec).includes(id));
  const fault = describeAddressFault(address, nodes, address === present?.address ? null : addressOwners);
  return faultIf(fault !== null, 'address', fault ?? '');
}

/** Refuses the changes that would leave the data behind. */
function changeFaults(spec: Spec, present: Spec, { machines, mayHaveFailedOver }: Surroundings): FieldFault[] {
  if ((spec.external === null) !== (present.external === null))
    return faultIf(
      true,
      'external',
      'cannot be added or removed',
      'Add another service, and move the databases with dumps.',
    );
  if (spec.external !== null) return [];
  const keepsData =
    present.address === null
      ? spec.nodeId === present.nodeId
      : nodeIdsOf(spec).some((id) => nodeIdsOf(present).includes(id));
  const isUnpairedAgain = !mayHaveFailedOver && spec.address === null && spec.nodeId === present.founderId;
  const howToMove = machines.some(({ id }) => nodeIdsOf(present).includes(id))
    ? 'To move the service, add the new node as its standby, wait until it is up, and then remove the old node.'
    : 'Its nodes were removed. Restore it from its backups with "directorate nodes recover".';
  return [
    ...faultIf(!keepsData, 'nodeId', 'must remain a node that has the data', howToMove),
    ...faultIf(spec.port !== present.port, 'port', 'cannot be changed'),
    ...faultIf(
      present.address !== null && spec.address !== present.address && !isUnpairedAgain,
      'address',
      'cannot be changed or removed',
    ),
  ];
}
