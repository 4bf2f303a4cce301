import { isInNetwork } from '#libs/domain';
import { isInOverlay } from '#libs/net';
import { networkOf } from '../../redundancy/groups/networks.js';
import { livingReplica, type Replica } from '../../storage/model/replica.js';
import { type Facts, findNode } from './facts.js';
import { assignAddresses, type Host, type Layout, listStores } from './layout.js';
import { findLinkEnds, isInReplicationNetwork, type LinkEnds } from './link-ends.js';
import { obstacleIf } from './network-obstacles.js';
import { when } from './planned-step.js';
import type { HaRun } from './run.js';

/** The voters need several seconds to change over to the other network when one of two fails. */
const TWO_NETWORKS_TOLERANCE_SECONDS = 15;

const usesNetwork = ({ copies }: Replica, network: string): boolean =>
  copies.every(({ linkAddress }) => isInReplicationNetwork(linkAddress, network));

const describeLink = ({ copies }: Replica): string => copies.map(({ linkAddress }) => linkAddress).join(' and ');

/** A real server gets its node's first address, and the cable's address may vanish while the other server is off. */
const hasCableFirst = ({ addresses: [own] }: Host, network: string): boolean =>
  own !== undefined && isInReplicationNetwork(own.address, network);

/** Returns the network that the latest run used, unless the admin has replicated the store over another one since. */
export function findKeptNetwork(facts: Facts, firstId: string, latest: HaRun | null): string | null {
  const network = latest?.replicationNetwork ?? null;
  const replicas = listStores(facts, firstId).flatMap((store) => livingReplica(store) ?? []);
  return network !== null && replicas.every((replica) => usesNetwork(replica, network)) ? network : null;
}

/** Finds the replica that the run leaves as it is. */
function findStayingReplica(facts: Facts, { first, lost }: Layout): Replica | null {
  const replica = livingReplica(listStores(facts, first.id)[0] ?? { nodeId: null });
  return replica?.copies.some(({ nodeId }) => nodeId === lost?.id) === true ? null : replica;
}

/** Whether this run of the two-server setup gives the store a new replica. */
export const addsReplica = (facts: Facts, layout: Layout): boolean =>
  listStores(facts, layout.first.id).length > 0 &&
  findStayingReplica(facts, layout) === null &&
  (layout.lost === null || layout.witness === null);

/** Lists what speaks against the replication network. `keptNetwork` is the one that the pair has used so far. */
export function findReplicationObstacles(facts: Facts, layout: Layout, keptNetwork: string | null): string[] {
  const { first, second, replicationNetwork: network } = layout;
  const [store] = listStores(facts, first.id);
  if (store === undefined)
    return obstacleIf(
      network !== keptNetwork && network !== null,
      `${first.name} hosts no store, and only a store uses the replication network. Leave it out.`,
    );
  const staying = findStayingReplica(facts, layout);
  if (staying?.phase === 'ending')
    return [`The replica of the store ${store.name} is still being removed. Try again in a minute.`];
  if (staying !== null)
    return obstacleIf(
      network === null ? keptNetwork !== null : !usesNetwork(staying, network),
      `The store ${store.name} already replicates between ${describeLink(staying)}. To change that, let ${first.name} serve the store, run "directorate stores unreplicate ${store.name}", and pair the servers again. The whole store is then copied again.`,
    );
  if (network === null || !addsReplica(facts, layout)) return [];
  const ends = findLinkEnds(network, first, second);
  if (!('fault' in ends))
    return [
      ...findMovingAddresses(facts, layout, ends),
      ...obstacleIf(
        findNode(facts, second.id) === undefined && hasCableFirst(second, network),
        `The join key of ${second.name} names its address in ${network} first, so clients would be sent over the cable. Set DIRECTORATE_AGENT_ADDRESSES in /etc/default/directorate-agent to its main address, restart the agent, and print a new key.`,
      ),
    ];
  return [
    ends.fault,
    ...obstacleIf(
      network === keptNetwork,
      `An earlier run chose ${network}. To replicate without it, clear the replication network (--replication-network none).`,
    ),
  ];
}

/** A node takes an address over only on an interface with a link, and a direct cable has none while a server is off. */
function findMovingAddresses(facts: Facts, layout: Layout, ends: LinkEnds): string[] {
  const { first, addresses, siteAddresses, mailAddress } = layout;
  const moving = new Set([
    ...assignAddresses(facts, first.id, addresses).flatMap(({ address }) => address ?? []),
    ...facts.roles.flatMap((role) => role.addresses),
    ...facts.virtualIps,
    ...siteAddresses,
    ...(mailAddress === null ? [] : [mailAddress]),
  ]);
  const inside = [...moving].filter((address) => networkOf(address, [ends.first, ends.second]) !== undefined);
  return obstacleIf(
    inside.length > 0,
    `The replication network must not contain addresses that move between the servers, but it has ${inside.join(', ')}. A direct cable has no link while one server is off, so they could not fail over. Use separate networks, or leave the replication network out.`,
  );
}

/** A replica that was added by hand may have used a network of its own, which no run knows. */
function describeFormerLink(facts: Facts, { first }: Layout): string[] {
  return listStores(facts, first.id).flatMap(({ name, replica }) => {
    if (replica === null || facts.isTwoNic) return [];
    const [{ linkAddress }] = replica.copies;
    return when(
      !isInNetwork(linkAddress, replica.address, replica.prefixLength) && !isInOverlay(linkAddress, facts.overlay),
      `The store ${name} has replicated between ${describeLink(replica)}. Its new replica uses that network only if you name it (--replication-network).`,
    );
  });
}

export function listReplicationNotes(facts: Facts, layout: Layout): string[] {
  const { first, second, replicationNetwork: network, overlay, outageToleranceSeconds } = layout;
  if (!addsReplica(facts, layout)) return [];
  if (network === null) return describeFormerLink(facts, layout);
  return [
    ...[first, second]
      .filter((host) => findNode(facts, host.id) !== undefined && hasCableFirst(host, network))
      .map(
        ({ name }) =>
          `The first address of ${name} is in ${network}, and real servers use it by default. Add its real servers by its main address instead.`,
      ),
    ...when(overlay !== null, `The overlay network does not encrypt the replication over ${network}.`),
    ...when(
      (outageToleranceSeconds ?? facts.outageToleranceSeconds) < TWO_NETWORKS_TOLERANCE_SECONDS,
      `Set the outage tolerance to ${TWO_NETWORKS_TOLERANCE_SECONDS} s or more. With less, roles may stop or move when only one of the two networks fails.`,
    ),
  ];
}
