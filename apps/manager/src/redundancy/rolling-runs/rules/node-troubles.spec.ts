import { expect, it } from 'vitest';
import { findTroubles, type NodeEvidence } from './node-troubles.js';

it.each([
  ['holder', ['replica']],
  ['standby', []],
])("asks only the holder whether a store's copies are in sync: %s", (nodeId, keys) => {
  const evidence = {
    nodeId,
    report: { failures: [], services: [], appliedRevision: 1, storeReplica: { id: 'store', isInSync: false } },
    desiredRevision: 1,
    voters: [],
    servers: [],
    roles: [{ id: 'store', state: 'active', holder: { nodeId: 'holder' }, candidates: [{ nodeId, reason: null }] }],
  };
  expect(findTroubles(evidence as unknown as NodeEvidence).map(({ key }) => key)).toEqual(keys);
});
