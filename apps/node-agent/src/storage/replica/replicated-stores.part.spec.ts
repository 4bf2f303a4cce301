import { describe, expect, it } from 'vitest';
import type { KeptStore } from '#libs/contracts';
import { documentOf } from '../../testing/machine-rig.js';
import { ReplicatedStoresPart } from './replicated-stores.part.js';

const STORE: KeptStore = {
  id: 'S',
  name: 'main',
  fsid: 1,
  backing: { kind: 'device', path: '/dev/vdb' },
  clients: [],
  folders: [],
};

describe('a copy of a store whose replication has ended', () => {
  it.each([
    ['is mounted when the store was left to it', { heirOf: 'R' }, true, ['main']],
    ['waits until its role has ended', { heirOf: 'R' }, false, []],
    ['is not mounted for a manager that knows of no replica', {}, true, []],
    ['is not mounted for one that knows only of an earlier replica', { heirOf: 'Q' }, true, []],
  ])('%s', async (_title, more, isSettled, mounted) => {
    const metadata = [{ replicaId: 'R', path: '/S.R.drbd' }];
    const part = new ReplicatedStoresPart(
      {
        keep: (_document, choose) =>
          Promise.resolve({ aim: '', steps: (choose() ?? []).map(({ name }) => name), failures: [] }),
      },
      { kept: () => null, settle: () => Promise.resolve(isSettled) },
      { metadataOf: () => metadata, removeMetadata: () => Promise.resolve(void metadata.pop()) },
    );
    const { steps, failures } = await part.reconcile(documentOf(1, { sections: { stores: [{ ...STORE, ...more }] } }));
    expect(steps).toEqual(mounted);
    expect([failures.length, metadata.length]).toEqual(mounted.length === 0 ? [1, 1] : [0, 0]);
  });
});
