import { actions, advise, type FieldFault } from '#libs/errors';
import type { NetworkAddress, SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { findRoutedNetwork } from '../../fleet/machine-documents/routed-addresses.js';
import { describeReservedAddress } from '../../load-balancing/addresses/network-places.js';
import { dataFaults } from './group-data.js';
import { type Group, type GroupSpec, type Identity, nodesOf, substitutesOf } from './group.js';
import { checkFaults } from './identity-checks.js';
import { prefixLengthFor, withPrefix } from './networks.js';
import { describeRival, listAddressOwners } from './role-addresses.js';

export interface Surroundings extends SectionContext {
  readonly managerAddresses: readonly NetworkAddress[];
  readonly others: readonly Group[];
}

type Refusal = Omit<FieldFault, 'pointer'> | null;

const at = (pointer: string, refusal: Refusal): FieldFault[] => (refusal === null ? [] : [{ pointer, ...refusal }]);

/** Finds every error in a group's spec that does not depend on what its nodes report. */
export function specFaults(spec: GroupSpec, around: Surroundings): FieldFault[] {
  const { identities, standbyIds } = spec;
  const [first] = identities;
  if (first === undefined) return [{ pointer: '/spec/identities', message: 'must have at least one identity' }];
  const alone = {
    message: 'must name a node',
    hint: 'A group needs a standby, or several identities that spread over the survivors.',
  };
  return [
    ...identities.flatMap((identity, place) => [
      ...at(`/spec/identities/${place}/name`, nameRefusal(identity, spec, around)),
      ...at(`/spec/identities/${place}/nodeId`, nodeRefusal(identity.nodeId, place, spec, around)),
      ...checkFaults(identity.health, `/spec/identities/${place}/health`),
      ...identity.addresses.flatMap((alias, index) =>
        at(
          `/spec/identities/${place}/addresses/${index}`,
          useOf(alias, spec, around) ?? networkRefusal(alias, identity, spec, around),
        ),
      ),
    ]),
    ...dataFaults(spec),
    ...standbyIds.flatMap((id, place) =>
      at(`/spec/standbyIds/${place}`, nodeRefusal(id, identities.length + place, spec, around)),
    ),
    ...at('/spec/standbyIds', substitutesOf(spec, first).length === 0 ? alone : null),
  ];
}

function nameRefusal(identity: Identity, { identities }: GroupSpec, { others }: Surroundings): Refusal {
  const isNamesake = ({ name }: Identity): boolean => name === identity.name;
  if (identity.name === 'manager') return { message: 'is reserved for the role of the manager pair' };
  if (identities.find(isNamesake) !== identity) return { message: 'is the name of another identity' };
  const other = others.find(({ spec }) => spec.identities.some(isNamesake));
  return other === undefined ? null : { message: `is the name of an identity of the group ${other.name}` };
}

function nodeRefusal(id: string, place: number, group: GroupSpec, { machines, others }: Surroundings): Refusal {
  const machine = machines.find((one) => one.id === id);
  if (machine === undefined) return { message: 'is not a member of the cluster' };
  const { name, sections = [] } = machine;
  if (nodesOf(group).indexOf(id) !== place)
    return { message: `names ${name} a second time`, hint: 'A node is the regular of one identity, or a standby.' };
  const other = others.find(({ spec }) => nodesOf(spec).includes(id));
  if (other !== undefined) return { message: `names ${name}, which belongs to the group ${other.name}` };
  return sections.length > 0
    ? null
    : {
        message: `names ${name}, which has not finished joining`,
        ...advise`${actions.repeat()} after the node has joined.`,
      };
}

const listIdentities = (group: GroupSpec, { others }: Surroundings): Identity[] => [
  ...others.flatMap(({ spec }) => spec.identities),
  ...group.identities,
];

function useOf(alias: NetworkAddress, group: GroupSpec, around: Surroundings): Refusal {
  const isSame = ({ address }: NetworkAddress): boolean => address === alias.address;
  if (around.quorumIp?.address === alias.address) return { message: 'is the quorum IP of the cluster' };
  if (around.virtualIps.some(isSame)) return { message: 'is a virtual IP' };
  const machine = around.machines.find(({ addresses }) => addresses.some(isSame));
  if (machine !== undefined)
    return {
      message: `is an address of the node ${machine.name}`,
      hint: 'Choose a free address. To keep the address of the regular node, also give that node a new address.',
    };
  const owner = listIdentities(group, around).find(({ addresses }) => addresses.some(isSame));
  if (owner !== undefined && owner.addresses.find(isSame) !== alias)
    return { message: `is an alias of ${owner.name} already` };
  return around.managerAddresses.some(isSame) ? { message: 'is an address of the manager' } : null;
}

function networkRefusal(alias: NetworkAddress, identity: Identity, group: GroupSpec, around: Surroundings): Refusal {
  const ids = [identity.nodeId, ...substitutesOf(group, identity)];
  const candidates = ids.flatMap((id) => around.machines.filter((machine) => machine.id === id));
  const outside = candidates.find((node) => prefixLengthFor(alias.address, node) === undefined);
  if (outside !== undefined)
    return {
      message: `is in no network of ${outside.name} (${outside.addresses.map(withPrefix).join(', ')})`,
      hint: 'An address can only move within its network, unless an address provider routes it.',
    };
  const routed = findRoutedNetwork(alias.address, candidates[0] ?? {});
  const networks = candidates.flatMap(({ addresses }) => addresses);
  const others = listIdentities(group, around).filter((one) => one !== identity);
  const message =
    routed === undefined
      ? describeReservedAddress(alias, networks)
      : describeRival(routed, listAddressOwners(others, around, around.managerAddresses));
  return message === null ? null : { message };
}
