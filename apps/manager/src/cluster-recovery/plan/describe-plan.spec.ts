import { expect, it } from 'vitest';
import { listNotes } from './describe-plan.js';
import type { LostCluster } from './lost-cluster.js';

it.each([
  ['from a public address to a private one', '192.0.2.2', '10.0.0.2', [], true],
  ['behind NAT again', '10.9.0.2', '10.0.0.2', ['10.9.0.2'], true],
  ['behind NAT, with the same private address', '10.0.0.2', '10.0.0.2', ['10.0.0.2'], true],
  ['from behind NAT to a public address', '10.0.0.2', '192.0.2.2', ['10.0.0.2'], false],
  ['within a private network', '10.9.0.2', '10.0.0.2', [], false],
])('decides whether to ask for a public address: %s', (_name, from, to, addressesBehindNat, isAsked) => {
  const cluster = {
    addresses: [{ address: from, use: 'node address' }],
    addressesBehindNat,
    nodes: [],
    zones: [],
    externalStores: [],
    externalDatabases: [],
    smsPairs: [],
    redundancyGroups: [],
  } as unknown as LostCluster;
  const notes = listNotes({
    cluster,
    moves: new Map(from === to ? [] : [[from, to]]),
    atOwnAddresses: { services: [], pairs: [], notes: [] },
    quorumIp: to,
    isRehearsal: false,
  });
  expect(notes.some((note) => note.includes('--public-address') && note.includes(to))).toBe(isAsked);
});
