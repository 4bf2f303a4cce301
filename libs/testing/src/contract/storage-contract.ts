import { deepEqual, equal, ok } from 'node:assert/strict';
import type { KeptStore, MountedStore } from '#libs/contracts';
import type { StoreServerPort, MountPort } from '#libs/host';
import { keptAt, planStoreServer, planMounts, usedAt } from '#libs/storage';
import type { ContractCase } from './contract-case.js';

interface StorageBench {
  readonly storeServer: StoreServerPort;
  readonly mounts: MountPort;
}

const MEBIBYTE = 1024 ** 2;
const NAME = 'contract';
const folder = (name: string, uid: number): KeptStore['folders'][number] => ({
  name,
  uid,
  quotaBytes: 2 * MEBIBYTE,
  quotaFiles: 100,
  state: 'present',
});
const store: KeptStore = {
  id: '01K0C0NTRACT0F8T0RAGE00000',
  name: NAME,
  fsid: 4711,
  backing: { kind: 'image', sizeBytes: 64 * MEBIBYTE },
  clients: [{ address: '10.86.0.99', isStore: false }],
  folders: [folder('one', 30_001), folder('two', 30_002)],
};
const used: MountedStore = { id: store.id, name: NAME, source: { kind: 'own' } };
const MOST_ROUNDS = 4;

/** Plans and applies until no steps remain, and returns the kinds of all steps. */
async function bring({ storeServer }: StorageBench, desired: readonly KeptStore[]): Promise<string[]> {
  const kinds: string[] = [];
  for (let round = 0; round < MOST_ROUNDS; round += 1) {
    const observed = await storeServer.observe(desired, desired.length === 0 ? [NAME] : []);
    const { steps, refusals } = planStoreServer(
      { desired, managed: [NAME], made: new Map(), today: '2026-01-02' },
      observed,
    );
    deepEqual(refusals, []);
    if (steps.length === 0) return kinds;
    for (const step of steps) {
      await storeServer.apply(step);
      kinds.push(step.kind);
    }
  }
  throw new Error(`Something is still to do after ${MOST_ROUNDS} rounds: ${kinds.join(' ')}`);
}

async function bringMounts({ mounts }: StorageBench, desired: readonly MountedStore[]): Promise<number> {
  const aim = { desired, managed: [NAME], broken: {} };
  const { steps } = planMounts(aim, await mounts.list());
  for (const step of steps) await mounts.apply(step);
  deepEqual(planMounts(aim, await mounts.list()).steps, []);
  return steps.length;
}

/** The contract of every host that serves and mounts stores. */
export const storageContract: readonly ContractCase<StorageBench>[] = [
  {
    name: 'creates and exports a store with its directories and quotas, and then has nothing to do',
    run: async (bench) => {
      ok((await bring(bench, [store])).includes('make-file-system'));
      deepEqual(await bring(bench, [store]), []);
      const found = (await bench.storeServer.observe([store], [])).fileSystems[NAME];
      deepEqual(
        found?.folders.filter(({ uid }) => uid !== 0),
        [
          { name: 'one', uid: 30_001, projectId: 30_001, access: 'site' },
          { name: 'two', uid: 30_002, projectId: 30_002, access: 'site' },
        ],
      );
      ok(((await bench.storeServer.room(NAME))?.freeBytes ?? 0) > 32 * MEBIBYTE);
    },
  },
  {
    name: 'limits a site without a quota to less than the free space and inodes',
    run: async (bench) => {
      const unlimited = { ...store, folders: store.folders.map((one) => ({ ...one, quotaBytes: 0, quotaFiles: 0 })) };
      await bring(bench, [unlimited]);
      const { quotas = [], free } = (await bench.storeServer.observe([store], [])).fileSystems[NAME] ?? {};
      const { limitKib = 0, limitFiles = 0 } = quotas.find(({ projectId }) => projectId === 30_001) ?? {};
      ok(free !== undefined && limitKib > free.kib * 0.8 && limitKib < free.kib, `the limit is ${limitKib} KiB`);
      ok(limitFiles > free.files * 0.8 && limitFiles < free.files, `the limit is ${limitFiles} files`);
      deepEqual(await bring(bench, [store]), ['set-quotas']);
    },
  },
  {
    name: 'grows a store without recreating its file system',
    run: async (bench) => {
      const larger: KeptStore = { ...store, backing: { kind: 'image', sizeBytes: 96 * MEBIBYTE } };
      deepEqual(await bring(bench, [larger]), ['grow-image', 'grow-file-system']);
      ok(((await bench.storeServer.room(NAME))?.totalBytes ?? 0) > 70 * MEBIBYTE);
    },
  },
  {
    name: 'locks an old copy, and gives it back to its site',
    run: async (bench) => {
      const moved = { ...store, folders: store.folders.map((one) => ({ ...one, isOldCopy: true })) };
      deepEqual(await bring(bench, [moved]), ['lock-folders']);
      deepEqual(await bring(bench, [store]), ['reset-folders']);
    },
  },
  {
    name: 'archives a directory and restores it unchanged',
    run: async (bench) => {
      const archived = { ...store, folders: store.folders.map((one) => ({ ...one, state: 'archived' as const })) };
      deepEqual(await bring(bench, [archived]), ['move-folder', 'move-folder']);
      const found = (await bench.storeServer.observe([archived], [])).fileSystems[NAME];
      deepEqual(
        found?.archives.map(({ name }) => name),
        ['one-2026-01-02', 'two-2026-01-02'],
      );
      deepEqual(await bring(bench, [store]), ['move-folder', 'move-folder']);
    },
  },
  {
    name: 'deletes an archive once it is purged',
    run: async (bench) => {
      const archived = { ...store, folders: store.folders.map((all) => ({ ...all, state: 'archived' as const })) };
      await bring(bench, [archived]);
      const purging = { ...archived, purged: [{ name: 'one', uid: 30_001 }] };
      deepEqual(await bring(bench, [purging]), ['delete-archive']);
      deepEqual(await bring(bench, [store]), ['move-folder', 'make-folders']);
    },
  },
  {
    name: 'describes a disk that holds a store with another id, and leaves it untouched',
    run: async ({ storeServer }) => {
      const other = { ...store, id: '01K0C0NTRACT0F8T0RAGE00001' };
      const plan = planStoreServer(
        { desired: [other], managed: [], made: new Map(), today: '' },
        await storeServer.observe([other], []),
      );
      ok(plan.refusals[0]?.message.includes('TYPE=ext4'));
      ok(!plan.steps.some(({ kind }) => kind === 'make-file-system'));
    },
  },
  {
    name: 'mounts its own store, finds it working, and unmounts it again',
    run: async (bench) => {
      equal(await bringMounts(bench, [used]), 1);
      equal(await bringMounts(bench, [used]), 0);
      const answer = (await bench.mounts.probe([usedAt(NAME)], 5000)).get(usedAt(NAME));
      ok(answer?.kind === 'working' && answer.room.totalBytes >= answer.room.freeBytes && answer.room.freeBytes > 0);
      equal(await bringMounts(bench, []), 1);
    },
  },
  {
    name: 'leaves no mount and no export behind, and keeps the data',
    run: async (bench) => {
      await bring(bench, []);
      const mounts = await bench.mounts.list();
      ok(!mounts.some(({ target }) => target === keptAt(NAME)));
      const left = await bench.storeServer.observe([store], []);
      deepEqual([left.exports, left.settings, left.isServing, left.hasRoot], [null, null, false, false]);
      equal(left.fileSystems[NAME]?.backing.kind, 'ours');
    },
  },
];
