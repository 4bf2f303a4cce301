import { canonicalAddress, familyOf, isPrivateAddress } from '#libs/domain';
import { isInOverlay } from '#libs/net';
import { nodeIdsOf } from '../../databases/model/database-service.entity.js';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { livingReplica } from '../../storage/model/replica.js';
import { namesIn } from '../../platform/common/names-in.js';
import { networkOf } from '../../redundancy/groups/networks.js';
import { type AddressOwner, describeAddressFault } from '../../redundancy/groups/role-addresses.js';
import type { Facts, NodeFacts } from './facts.js';
import { assignAddresses, type Layout, listDatabases, listStores } from './layout.js';
import { findNetworkObstacles, obstacleIf } from './network-obstacles.js';
import { listFreeOverlayAddresses } from './overlay-choice.js';

/** Lists the reasons why a run could not finish, as far as they are known before it changes anything. */
export function findObstacles(facts: Facts, layout: Layout): string[] {
  const { first, second, witness, lost } = layout;
  const hosts = [first, second, ...(witness === null ? [] : [witness])];
  const members = facts.nodes.filter(({ id }) => hosts.some((host) => host.id === id));
  const everyone = [...hosts, ...facts.nodes.filter((node) => node !== lost)];
  return [
    ...new Set([
      ...obstacleIf(
        new Set(hosts.map(({ id }) => id)).size < hosts.length,
        'The two servers and the witness must be different hosts.',
      ),
      ...hosts.flatMap(({ id, name }) =>
        obstacleIf(
          everyone.some((other) => other.id !== id && other.name === name),
          `Two nodes would have the name ${name}. Choose another name.`,
        ),
      ),
      ...members.flatMap(({ name, report, silence, isInMaintenance }) => [
        ...obstacleIf(report === null, silence),
        ...obstacleIf(isInMaintenance, `${name} is in maintenance. End that first.`),
      ]),
      ...findRouterObstacles(facts, layout),
      ...findNetworkObstacles(facts, layout, listOwners(facts, layout)),
      ...(lost === null ? [] : findLossObstacles(facts, first, lost)),
      ...(lost !== null && witness !== null
        ? []
        : [...findPairObstacles(facts, layout), ...findAddressObstacles(facts, layout)]),
    ]),
  ];
}

function findRouterObstacles(
  { nodes, roles, failover }: Facts,
  { routerAddress, second, witness, addresses, siteAddresses, mailAddress }: Layout,
): string[] {
  if (routerAddress === null) return [];
  const ofCluster = [
    ...addresses,
    ...siteAddresses,
    ...(mailAddress === null ? [] : [mailAddress]),
    ...failover.unprotected,
    ...[...roles, ...failover.groups].flatMap((one) => one.addresses),
    ...[...nodes, second].flatMap((host) => host.addresses.map(({ address }) => address)),
  ];
  return [
    ...obstacleIf(witness !== null, 'Choose either a witness or the tie-breaker. A witness is safer.'),
    ...obstacleIf(
      ofCluster.map(canonicalAddress).includes(routerAddress),
      `The tie-breaker ${routerAddress} is an address of the cluster. Give the address of a router.`,
    ),
  ];
}

function findPairObstacles(facts: Facts, { first, second, lost, storeDevice }: Layout): string[] {
  const [pair, stores] = [livingPair(facts), [...new Set([first, second].flatMap(({ id }) => listStores(facts, id)))]];
  const partnerIds = [
    ...(pair === null ? [] : [pair.primaryId, pair.secondaryId]),
    ...stores.flatMap((store) => livingReplica(store)?.copies.map(({ nodeId }) => nodeId) ?? []),
    ...listDatabases(facts, first.id).flatMap(({ spec }) => nodeIdsOf(spec)),
  ];
  const [store] = stores.filter((one) => lost !== null || livingReplica(one) === null);
  const isOnDevice = typeof store?.device === 'string';
  return [
    ...obstacleIf(
      partnerIds.some((id) => ![first.id, second.id, lost?.id].includes(id)),
      `${first.name} is already paired with another node. Replace that node instead.`,
    ),
    ...obstacleIf(
      stores.length > 1,
      `Two servers can replicate only one store, but they host ${namesIn(stores)}. Move all sites to one store.`,
    ),
    ...obstacleIf(
      isOnDevice && storeDevice === null,
      `The store is on a device. Name an empty device on ${second.name} for its copy.`,
    ),
    ...obstacleIf(
      store?.device === null && storeDevice !== null,
      'The store is in an image file, so its copy cannot be on a device.',
    ),
  ];
}

function listOwners(facts: Facts, { second, witness }: Layout): AddressOwner[] {
  const { groups, unprotected } = facts.failover;
  const moving = [
    ...facts.roles,
    { name: 'the cluster', addresses: [...unprotected, ...groups.flatMap((one) => one.addresses)] },
  ];
  return [
    ...facts.nodes,
    second,
    ...(witness === null ? [] : [witness]),
    ...moving.map((one) => ({
      name: one.name,
      addresses: one.addresses.map((address) => ({ address, prefixLength: 0 })),
    })),
  ];
}

function findAddressObstacles(facts: Facts, layout: Layout): string[] {
  const { first, second, addresses, overlay } = layout;
  const uses = assignAddresses(facts, first.id, addresses);
  const needed = uses.filter(({ isNew }) => isNew).map(({ purpose }) => purpose);
  const owners = listOwners(facts, layout);
  const otherwise = overlay === null ? ' Or use the overlay network (--overlay), which has its own.' : '';
  return uses.flatMap(({ id, purpose, address, isNew }) => {
    if (address === null) return `Give one free address for each of these: ${needed.join(', ')}.${otherwise}`;
    const subject = `The address ${address} for ${purpose}`;
    if (overlay !== null && isInOverlay(address, overlay))
      return obstacleIf(
        isNew && !listFreeOverlayAddresses(facts, overlay).includes(address),
        `${subject} is not free in the overlay network. Leave it out.`,
      );
    const fault = describeAddressFault(address, [first, second], isNew ? owners : null);
    if (fault !== null) return `${subject} ${fault}.`;
    const [own, other] = [first, second].map((host) => networkOf(address, host.addresses)?.prefixLength);
    const isForStore = facts.stores.some((store) => store.id === id);
    return [
      ...obstacleIf(
        own !== other,
        `${subject} is in a /${own} network on ${first.name}, but in a /${other} network on ${second.name}.`,
      ),
      ...obstacleIf(isNew && isForStore && familyOf(address) === 'ipv6', `${subject} must be an IPv4 address.`),
      ...obstacleIf(
        id === 'manager' && facts.isTwoNic && !isPrivateAddress(address),
        `${subject} must be in the private network.`,
      ),
    ];
  });
}

/** A replacement never gives up data: the surviving server must already serve everything that the dead node had. */
export function findLossObstacles(facts: Facts, first: NodeFacts, { id, name, report }: NodeFacts): string[] {
  if (report !== null) return [`${name} is still running. Only a node that is switched off can be replaced.`];
  const onlyCopies = [
    ...listStores(facts, id).filter((store) => livingReplica(store) === null),
    ...listDatabases(facts, id).filter(({ spec }) => spec.standbyNodeId === null),
  ];
  const roles = facts.roles.filter(({ candidates }) => candidates.some(({ nodeId }) => nodeId === id));
  return [
    ...obstacleIf(
      onlyCopies.length > 0,
      `${name} has the only copy of ${namesIn(onlyCopies)}. Restore a backup instead.`,
    ),
    ...roles.flatMap((role) => [
      ...obstacleIf(
        role.kind === 'identity',
        `${name} can hold ${role.name}. Take it out of that redundancy group or SMS pair first.`,
      ),
      ...obstacleIf(
        role.state !== 'active' || role.holder?.nodeId !== first.id,
        `${first.name} does not serve ${role.name}, so ${name} may have the newest data. ${role.reason}`,
      ),
    ]),
  ];
}
