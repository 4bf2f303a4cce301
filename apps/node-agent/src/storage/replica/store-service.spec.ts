import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { KeptStore } from '#libs/contracts';
import type { StoreServerPort } from '#libs/host';
import { keptAt } from '#libs/storage';
import { FakeHost } from '#libs/testing';
import { StateDirectory } from '../../shared/state-directory.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { documentOf } from '../../testing/machine-rig.js';
import { StoresPart } from '../stores.part.js';
import { StoreService } from './store-service.js';

const STORE: KeptStore = {
  id: '01K0C0NTRACT0F8T0RAGE00000',
  name: 'main',
  fsid: 1,
  backing: { kind: 'image', sizeBytes: 512 * 1024 ** 2 },
  clients: [{ address: '192.0.2.11', isStore: false }],
  folders: [],
};

const DRBD = { endUsers: () => undefined, unmount: () => Promise.resolve() };

it('does not restart the NFS server if the store is given up during a check', async () => {
  const path = await mkdtemp(join(tmpdir(), 'directorate-store-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const [host, clock] = [new FakeHost(), new FakeClock()];
  let [isHolder, isShuttingDown] = [true, false];
  const applied: string[] = [];
  const storeServer: StoreServerPort = {
    testWrite: () => Promise.resolve(),
    closeSilentConnections: () => Promise.resolve([]),
    observe: async (stores, others) => {
      const observed = await host.storeServer.observe(stores, others);
      isHolder = !isShuttingDown;
      return { ...observed, isServing: observed.isServing && !isShuttingDown };
    },
    apply: (step) => host.storeServer.apply(step).then(() => void applied.push(step.kind)),
    room: (store) => host.storeServer.room(store),
  };
  const folder = new StateDirectory(path);
  const stores = new StoresPart({
    storeServer,
    folder,
    clock,
    checkEveryMs: 0,
    readReplicaBytes: () => 0,
    onChange: () => undefined,
  });
  const service = new StoreService(stores, host, DRBD, new FakeClock());
  const keep = (): Promise<unknown> => service.keep(documentOf(1, {}), () => (isHolder ? [STORE] : null));
  await keep();
  expect(applied.splice(0)).toContain('serve');
  isShuttingDown = true;
  await keep();
  expect(applied).toEqual([]);
});

it('serves a store before it looks after the directories of its sites', async () => {
  const host = new FakeHost();
  const path = await mkdtemp(join(tmpdir(), 'directorate-store-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const options = { storeServer: host.storeServer, folder: new StateDirectory(path), clock: new FakeClock() };
  const stores = new StoresPart({ ...options, checkEveryMs: 0, readReplicaBytes: () => 0, onChange: () => undefined });
  const service = new StoreService(stores, host, DRBD, new FakeClock());
  await service.keep(documentOf(1, {}), () => [STORE]);
  await service.keep(documentOf(1, {}), () => []);

  const folders = [{ name: 'shop', uid: 30_001, quotaBytes: 0, quotaFiles: 0, state: 'present' as const }];
  const kinds: string[] = [];
  await service.start({ ...STORE, folders }, ({ kind }) => Promise.resolve(void kinds.push(kind)));
  expect(kinds).toEqual(['make-root', 'mount-file-system', 'write-settings', 'write-exports', 'serve']);
  expect(await service.trouble(STORE.name)).toBeNull();
  const { steps } = await service.keep(documentOf(1, {}), () => [{ ...STORE, folders }]);
  expect(steps[0]).toContain('create directories');
});

it.each([
  ['has stopped', { isServing: false }, 'The NFS server is not running.'],
  ['still serves without one of its daemons', { hasLostDaemon: true }, null],
])('restarts an NFS server that %s before the next routine check', async (_name, fault, trouble) => {
  const host = new FakeHost();
  const path = await mkdtemp(join(tmpdir(), 'directorate-store-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const options = { storeServer: host.storeServer, folder: new StateDirectory(path), clock: new FakeClock() };
  const stores = new StoresPart({
    ...options,
    checkEveryMs: 10_000,
    readReplicaBytes: () => 0,
    onChange: () => undefined,
  });
  const service = new StoreService(stores, host, DRBD, new FakeClock());
  const keep = async () => (await service.keep(documentOf(1, {}), () => [STORE])).steps;
  await keep();
  const broken = { ...(await host.storeServer.observe([STORE], [])), ...fault };
  vi.spyOn(host.storeServer, 'observe').mockResolvedValueOnce(broken).mockResolvedValueOnce(broken);

  expect(await service.trouble(STORE.name)).toBe(trouble);
  expect(await keep()).toEqual(['start the NFS server']);
});

it('reports a daemon that stays missing, so that the store fails over', async () => {
  const [host, clock] = [new FakeHost(), new FakeClock()];
  const service = new StoreService({ reconcile: vi.fn(), checkSoon: vi.fn() }, host, DRBD, clock);
  vi.spyOn(host.mounts, 'list').mockResolvedValue([
    { device: '147:100', source: '', target: keptAt('main'), type: 'ext4', options: ['rw'] },
  ]);
  const damaged = { ...(await host.storeServer.observe([], [])), isServing: true, hasLostDaemon: true };
  vi.spyOn(host.storeServer, 'observe').mockResolvedValue(damaged);

  expect(await service.trouble('main')).toBeNull();
  clock.pass(10_000);
  expect(await service.trouble('main')).toBe('rpc.mountd or nfsdcld is not running.');
});
