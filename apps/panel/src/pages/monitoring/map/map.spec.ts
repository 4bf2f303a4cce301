import { expect, it } from 'vitest';
import { arrangeColumns } from './columns.js';
import type { MapNode } from './lane.js';
import { listNetworkLanes } from './network-lanes.js';

const QUIET = { heartbeats: [], addresses: [], resources: [] };

function node(name: string, networks: readonly string[], fresh = true): MapNode {
  const addresses = networks
    .map((one) => one.split('/'))
    .map(([address = '', bits]) => ({ address, prefixLength: Number(bits) }));
  const status = { state: 'up', reason: '', fresh, at: '2026-06-01T00:00:00Z', membership: 'member' } as const;
  return { id: name, name, spec: { roles: ['app-server'], maintenance: false, addresses }, status };
}

it('joins nodes only by the subnets that they share', () => {
  const nodes = [
    node('a', ['203.0.113.7/32', 'fd00::1/64', 'fe80::1/64']),
    node('b', ['198.51.100.9/26', 'fd00::2/64', 'fe80::2/64']),
  ];
  expect(listNetworkLanes(nodes, QUIET)).toMatchObject([
    { title: 'fd00::/64' },
    { title: 'Other addresses', isLoose: true },
  ]);
});

it('marks only the network on which heartbeats are missing', () => {
  const nodes = [node('a', ['10.0.0.1/24', '10.1.0.1/24']), node('b', ['10.0.0.2/24', '10.1.0.2/24'])];
  const beats = ['10.0.0.2', '10.1.0.2'].map((address, index) => ({
    kind: 'icmp' as const,
    since: '',
    address,
    isHeard: index === 0,
  }));
  const ends = { from: { nodeId: 'a', name: 'a' }, to: { nodeId: 'b', name: 'b' } };
  const lanes = listNetworkLanes(nodes, {
    ...QUIET,
    heartbeats: [{ ...ends, beats, verdict: 'path-cut', meaning: '' }],
  });
  expect(lanes.map(({ places }) => places.get('b')?.state)).toEqual(['connected', 'cut']);
});

it('folds fifty equal nodes, except the one that has failed', () => {
  const nodes = Array.from({ length: 50 }, (_, at) => node(`web-${at}`, [`10.0.0.${at + 1}/24`], at !== 17));
  const columns = arrangeColumns(nodes, listNetworkLanes(nodes, QUIET));
  expect(columns.map((column) => [column[0].name, column.length])).toEqual([
    ['web-0', 49],
    ['web-17', 1],
  ]);
});
