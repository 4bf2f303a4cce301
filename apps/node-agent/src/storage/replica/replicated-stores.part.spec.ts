import { describe, expect, it } from 'vitest';
import type { KeptStore } from '#libs/contracts';
import { PendingEffects } from '../../machine-state/pending-effects.js';
import { systemClock } from '../../shared/clock.js';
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
      {
        metadataOf: () => metadata,
        removeMetadata: () => Promise.resolve(void metadata.pop()),
        readSizeBytes: () => 0,
      },
      new PendingEffects(systemClock),
    );
    const { steps, failures } = await part.reconcile(documentOf(1, { sections: { stores: [{ ...STORE, ...more }] } }));
    expect(steps).toEqual(mounted);
    expect([failures.length, metadata.length]).toEqual(mounted.length === 0 ? [1, 1] : [0, 0]);
  });
});

describe('a replicated store that is enlarged', () => {
  const partner = { machineId: 'B', name: 'b', address: '10.0.0.3' };
  const storeReplica = { id: 'R', storeId: 'S', address: '10.0.0.2', partner, isFounder: false, isEnding: false };

  async function enlarge(isHolder: boolean) {
    const device = { sizeBytes: 1000 };
    const effects = new PendingEffects(systemClock);
    const part = new ReplicatedStoresPart(
      { keep: () => Promise.resolve({ aim: '', steps: [], failures: [] }) },
      { kept: () => (isHolder ? [STORE] : null), settle: () => Promise.resolve(true) },
      { metadataOf: () => [], removeMetadata: () => Promise.resolve(), readSizeBytes: () => device.sizeBytes },
      effects,
    );
    for (const sizeBytes of [1000, 2000]) {
      const stores = [{ ...STORE, backing: { kind: 'image' as const, sizeBytes } }];
      await part.reconcile(documentOf(sizeBytes, { sections: { stores, storeReplica } }));
    }
    return { device, effects };
  }

  it('keeps the operation open on its holder until DRBD has grown', async () => {
    const { device, effects } = await enlarge(true);
    await systemClock.sleep(50);
    expect(effects.isIdle).toBe(false);
    device.sizeBytes = 2000;
    expect(await effects.waitForAll()).toEqual([]);
  });

  it('does not delay the answer of the standby', async () => {
    expect((await enlarge(false)).effects.isIdle).toBe(true);
  });
});
