import ipaddr from 'ipaddr.js';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { inOrder } from '../../../ui/sorting.js';
import type { Lane, MapNode, Place } from './lane.js';

type Status = Pick<Schemas['RedundancyStatusView'], 'heartbeats' | 'addresses' | 'resources'>;

interface Port {
  readonly node: MapNode;
  readonly address: string;
  readonly network: string;
}

function findNetwork({ address, prefixLength }: Schemas['NodeAddressView']): string {
  const family = address.includes(':') ? ipaddr.IPv6 : ipaddr.IPv4;
  return `${family.networkAddressFromCIDR(`${address}/${prefixLength}`).toString()}/${prefixLength}`;
}

/** Returns a lane for each subnet that nodes share, and one for all other addresses, such as those of rented servers. */
export function listNetworkLanes(nodes: readonly MapNode[], { heartbeats, addresses, resources }: Status): Lane[] {
  const moving = new Set([
    ...addresses.map(({ address }) => address),
    ...resources.flatMap(({ kind, name }) => (kind === 'virtual-ip' ? name.split(', ') : [])),
  ]);
  const ports = nodes.flatMap((node) =>
    node.spec.addresses
      .filter(({ address }) => !moving.has(address) && ipaddr.parse(address).range() !== 'linkLocal')
      .map((own): Port => ({ node, address: own.address, network: findNetwork(own) })),
  );
  const beats = heartbeats.flatMap((pair) => pair.beats).filter(({ kind }) => kind !== 'vrrp');
  const heard = new Set(beats.flatMap(({ address, isHeard }) => (isHeard ? address : [])));
  const cut = new Set(beats.flatMap(({ address }) => (heard.has(address) ? [] : address)));
  const toLane = (title: string, own: readonly Port[]): Lane => {
    const places = new Map<string, Place>();
    for (const { node, address } of own) {
      const all = [...(places.get(node.id)?.addresses ?? []), address];
      places.set(node.id, { state: all.some((one) => cut.has(one)) ? 'cut' : 'connected', addresses: all });
    }
    return { id: title, section: 'networks', title, places };
  };
  const shared = [...new Set(ports.map(({ network }) => network))]
    .sort(inOrder)
    .map((network) =>
      toLane(
        network,
        ports.filter((port) => port.network === network),
      ),
    )
    .filter(({ places }) => places.size > 1 || nodes.length === 1);
  const others = ports.filter(({ network }) => !shared.some(({ id }) => id === network));
  return others.length === 0
    ? shared
    : [...shared, { ...toLane(texts.clusterMap.otherAddresses, others), isLoose: true }];
}
