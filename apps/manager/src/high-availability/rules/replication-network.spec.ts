import { describe, expect, it } from 'vitest';
import type { Facts } from './facts.js';
import type { Layout } from './layout.js';
import { findKeptNetwork, findReplicationObstacles, listReplicationNotes } from './replication-network.js';
import type { HaRun } from './run.js';

const CABLE = '10.9.0.0/24';
const hostWith = (id: string, ...addresses: string[]): object => ({
  id,
  name: id,
  addresses: addresses.map((address) => ({ address, prefixLength: 24 })),
});
const first = hostWith('first', '10.0.0.1', '10.9.0.1');
const cableFirst = hostWith('second', '10.9.0.2', '10.0.0.2');
const replacement = { lost: { id: 'second' }, second: hostWith('new', '10.0.0.3') };

/** `network` is the start of the addresses between which the store is replicated. */
function factsWith(network: string | null, more: object = {}, phase = 'wanted'): Facts {
  const copies = ['first', 'second'].map((nodeId, at) => ({ nodeId, linkAddress: `${network}.${at + 1}` }));
  const replica = network === null ? null : { phase, copies, address: '10.0.0.6', prefixLength: 24 };
  const empty = { managerPair: null, overlay: null, databases: [], roles: [], virtualIps: [] };
  const stores = [{ id: 'main', name: 'main', nodeId: 'first', replica }];
  return { ...empty, stores, nodes: [first], outageToleranceSeconds: 15, ...more } as unknown as Facts;
}

function layoutWith(choices: object = {}): Layout {
  const unset = { witness: null, lost: null, overlay: null, mailAddress: null, outageToleranceSeconds: null };
  const hosts = { first, second: hostWith('second', '10.0.0.2', '10.9.0.2') };
  const addresses = { addresses: ['10.0.0.5', '10.0.0.6'], siteAddresses: [], replicationNetwork: CABLE };
  return { ...unset, ...hosts, ...addresses, ...choices } as unknown as Layout;
}

describe(findKeptNetwork.name, () => {
  it.each([
    ['a run that stopped before the replica', factsWith(null), CABLE],
    ['a replica that uses it', factsWith('10.9.0'), CABLE],
    ['a removed replica', factsWith('10.0.0', {}, 'ended'), CABLE],
    ['a replica that was moved to another network by hand', factsWith('10.0.0'), null],
  ])('follows %s', (_name, facts, expected) => {
    expect(findKeptNetwork(facts, 'first', { replicationNetwork: CABLE } as HaRun)).toBe(expected);
  });

  it('finds none in a run of release 0.4', () => {
    expect(findKeptNetwork(factsWith('10.9.0'), 'first', {} as HaRun)).toBeNull();
  });
});

describe(findReplicationObstacles.name, () => {
  it.each([
    ['a first pairing', factsWith(null), {}, null],
    ['a repeated run while the cable is unplugged', factsWith('10.9.0'), { second: hostWith('second') }, CABLE],
    ['a repeated run that knows no network', factsWith('10.9.0'), { replicationNetwork: null }, null],
    ['a replacement without the cable', factsWith('10.9.0'), { ...replacement, replicationNetwork: null }, CABLE],
    ['a kept network after the store was removed', factsWith(null, { stores: [] }), {}, CABLE],
  ])('accepts %s', (_name, facts, choices, kept) => {
    expect(findReplicationObstacles(facts, layoutWith(choices), kept)).toEqual([]);
  });

  it.each([
    ['hosts no store', factsWith(null, { stores: [] }), {}, null],
    ['already replicates between 10.0.0.1 and 10.0.0.2', factsWith('10.0.0'), {}, null],
    ['already replicates between 10.9.0.1', factsWith('10.9.0'), { replicationNetwork: null }, CABLE],
    ['is still being removed', factsWith('10.0.0', {}, 'ending'), {}, null],
    ['but it has 10.9.0.6.', factsWith(null), { addresses: ['10.0.0.5', '10.9.0.6'] }, null],
    ['but it has 10.9.0.80.', factsWith(null, { virtualIps: ['10.9.0.80'] }), {}, null],
    ['but it has 10.9.0.25.', factsWith(null), { mailAddress: '10.9.0.25' }, null],
    ['--replication-network none', factsWith('10.9.0'), replacement, CABLE],
    ['DIRECTORATE_AGENT_ADDRESSES', factsWith(null), { second: cableFirst }, null],
  ])('says "%s"', (words, facts, choices, kept) => {
    expect(findReplicationObstacles(facts, layoutWith(choices), kept).join(' ')).toContain(words);
  });
});

describe(listReplicationNotes.name, () => {
  it.each([
    ['does not encrypt', factsWith(null), { overlay: { ipv4: '10.213.74.0' } }],
    ['15 s or more', factsWith(null), { outageToleranceSeconds: 14 }],
    ['first address of second', factsWith(null, { nodes: [first, cableFirst] }), { second: cableFirst }],
    ['only if you name it', factsWith('10.9.0'), { ...replacement, replicationNetwork: null }],
  ])('says "%s"', (words, facts, choices) => {
    expect(listReplicationNotes(facts, layoutWith(choices))).toEqual([expect.stringContaining(words)]);
  });

  it('has none for a replacement in a single network', () => {
    const layout = layoutWith({ ...replacement, replicationNetwork: null });
    expect(listReplicationNotes(factsWith('10.0.0'), layout)).toEqual([]);
  });
});
