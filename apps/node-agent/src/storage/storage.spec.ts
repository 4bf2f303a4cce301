import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { KeptStore, MachineState, MountedStore } from '#libs/contracts';
import { FakeHost } from '#libs/testing';
import { usedAt } from '#libs/storage';
import { selectWarnings } from '../machine-state/changed-concerns.js';
import type { PartResult } from '../machine-state/part.js';
import { Log } from '../shared/log.js';
import type { NewEvent } from '../shared/new-event.js';
import { StateDirectory } from '../shared/state-directory.js';
import { FakeClock } from '../testing/fake-clock.js';
import { documentOf } from '../testing/machine-rig.js';
import { composeStorage, type Storage } from './compose-storage.js';
import { lendQuota } from './quota-loans.js';

const MEBIBYTE = 1024 ** 2;
const kept: KeptStore = {
  id: '01K0C0NTRACT0F8T0RAGE00000',
  name: 's1',
  fsid: 101,
  backing: { kind: 'image', sizeBytes: 512 * MEBIBYTE },
  clients: [{ address: '10.0.0.11', isStore: false }],
  folders: [{ name: 'ann', uid: 30_001, quotaBytes: MEBIBYTE, quotaFiles: 10, state: 'present' }],
};
const own: MountedStore = { id: kept.id, name: 's1', source: { kind: 'own' } };
const remote: MountedStore = {
  id: '01K0C0NTRACT0F8T0RAGE00002',
  name: 's2',
  source: { kind: 'nfs', servers: ['10.0.0.5', '10.0.1.5'], path: '/s2', version: '4.2', fsid: 102 },
};

describe(composeStorage.name, () => {
  let path: string;
  let host: FakeHost;
  let clock: FakeClock;
  let events: NewEvent[];
  let storage: Storage;

  const compose = async (): Promise<void> => {
    storage = composeStorage({
      backups: () => null,
      dialer: { ping: () => Promise.reject(new Error('no answer')), connect: () => Promise.reject(new Error('no answer')) },
      host, clock, folder: new StateDirectory(path),
      log: new Log('error', () => undefined, () => new Date()),
      tell: (event) => events.push(event),
      effects: { expect: () => undefined },
      wakeReporter: () => undefined,
      wakeReconciler: () => undefined,
      member: () => null,
      document: () => null,
    }); // prettier-ignore
    await storage.load();
  };
  const reconcile = async (document: MachineState | null): Promise<PartResult[]> => {
    const results: PartResult[] = [];
    for (const part of storage.parts) results.push(await part.reconcile(document));
    return results;
  };
  const failuresOf = (results: readonly PartResult[]): string[] =>
    results.flatMap(({ failures }) => failures.map(({ message }) => message));
  const documentWith = (stores: KeptStore[], mounts: MountedStore[]): MachineState =>
    documentOf(1, { sections: { stores, mounts } });
  const targets = (): string[] => host.mounts.mounts.map(({ target }) => target).toSorted();
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  /** Makes the storage watch run its next check. */
  const beat = async (): Promise<void> => {
    await turn();
    clock.pass(2000);
    await turn();
  };

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-storage-'));
    [host, clock, events] = [new FakeHost(), new FakeClock(), []];
    await compose();
  });
  afterEach(async () => {
    await storage.stop();
    await rm(path, { recursive: true });
  });

  it('does nothing on a node without stores', async () => {
    host.storeServer.observe = () => Promise.reject(new Error('not to be asked'));
    expect((await reconcile(documentOf(1))).flatMap(({ steps }) => steps)).toEqual([]);
    expect(storage.report()).toEqual({});
  });

  it('closes silent NFS connections only while it hosts a store', async () => {
    const close = vi.spyOn(host.storeServer, 'closeSilentConnections');
    storage.start();
    for (let count = 0; count < 3; count += 1) await beat();
    expect(close).not.toHaveBeenCalled();
    await reconcile(documentWith([kept], []));
    for (let count = 0; count < 3; count += 1) await beat();
    expect(close).toHaveBeenCalled();
  });

  it('does not scan a file system merely because a site may be copied to it', async () => {
    await reconcile(documentWith([kept], []));
    host.storeServer.observe = () => Promise.reject(new Error('not to be asked'));
    const folders = kept.folders.map((folder) => ({ ...folder, arrival: { copyId: kept.id, machineId: own.id } }));
    expect(failuresOf(await reconcile(documentWith([{ ...kept, folders }], [])))).toEqual([]);
    const limited = kept.folders.map((folder) => ({ ...folder, quotaFiles: 20 }));
    expect(failuresOf(await reconcile(documentWith([{ ...kept, folders: limited }], [])))).toEqual(['not to be asked']);
  });

  it('locks an old copy as soon as the document says so, and unlocks it for a move back', async () => {
    const readAccess = async (): Promise<unknown> =>
      (await host.storeServer.observe([kept], [])).fileSystems[kept.name]?.folders[0]?.access;
    await reconcile(documentWith([kept], []));
    const folders = kept.folders.map((folder) => ({ ...folder, isCopy: true, isOldCopy: true }));
    await reconcile(documentWith([{ ...kept, folders }], []));
    expect(await readAccess()).toBe('locked');
    await reconcile(documentWith([kept], []));
    expect(await readAccess()).toBe('site');
  });

  it('hosts a store, uses it locally, and reports the usage of each directory', async () => {
    host.storeServer.used.set(30_001, 4096);
    expect(failuresOf(await reconcile(documentWith([kept], [own])))).toEqual([]);
    expect(storage.report()).toMatchObject({
      stores: [{ id: kept.id, state: 'ready', folders: [{ name: 'ann', usedBytes: 4096 }] }],
      mounts: [{ id: own.id, state: 'mounted' }],
    });
    expect(storage.status().map(({ name, use, state }) => [name, use, state])).toEqual([
      ['s1', 'kept', 'ready'],
      ['s1', 'mounted', 'mounted'],
    ]);
    expect(storage.states.troubleWith('s1')).toBeNull();
    expect((await reconcile(documentWith([kept], [own]))).flatMap(({ steps }) => steps)).toEqual([]);
  });

  it('announces a mount that the kernel has completed although its command timed out', async () => {
    const afterMount = vi.fn(() => Promise.resolve());
    storage.addMountListener({ afterMount });
    const apply = host.mounts.apply.bind(host.mounts);
    vi.spyOn(host.mounts, 'apply').mockImplementationOnce(async (step) => {
      await apply(step);
      throw new Error('timed out');
    });
    const document = documentWith([kept], [own]);
    expect(failuresOf(await reconcile(document))).toEqual(['timed out']);
    for (let count = 0; count < 2; count += 1) {
      clock.pass(5000);
      expect(failuresOf(await reconcile(document))).toEqual([]);
    }
    expect(afterMount).toHaveBeenCalledExactlyOnceWith('s1');
  });

  it('keeps the mount of a store that gets a replica until the new server offers the right file system', async () => {
    host.mounts.servers.add('10.0.0.5').add('10.0.0.200');
    await reconcile(documentWith([], [remote]));
    const listener = { beforeUnmount: vi.fn(() => Promise.resolve()), afterMount: vi.fn(() => Promise.resolve()) };
    storage.addMountListener(listener);
    const source = { ...remote.source, servers: ['10.0.0.200'], formerServers: ['10.0.0.5'], version: '4.1' };
    const replicated = documentWith([], [{ ...remote, source } as MountedStore]);

    host.mounts.fsids.set('10.0.0.200', '7');
    expect(failuresOf(await reconcile(replicated))).toEqual([expect.stringContaining('another file system')]);
    expect(host.mounts.mounts).toMatchObject([{ target: usedAt('s2'), source: '10.0.0.5:/s2' }]);
    expect(listener.beforeUnmount).not.toHaveBeenCalled();

    host.mounts.fsids.set('10.0.0.200', '102');
    clock.pass(5000);
    expect(failuresOf(await reconcile(replicated))).toEqual([]);
    expect(host.mounts.mounts).toMatchObject([{ target: usedAt('s2'), source: '10.0.0.200:/s2' }]);
    expect([listener.beforeUnmount.mock.calls, listener.afterMount.mock.calls]).toEqual([[['s2', true]], [['s2']]]);
  });

  it('undoes mounts and exports when it leaves, also after a restart, and keeps the data', async () => {
    await reconcile(documentWith([kept], [own]));
    await compose();
    expect(failuresOf(await reconcile(null))).toEqual([]);
    expect(targets()).toEqual([]);
    expect([...host.storeServer.disks.values()][0]?.folders.size).toBe(1);
  });

  it('does not replace a missing store with an empty one until the admin confirms', async () => {
    await reconcile(documentWith([kept], []));
    host = new FakeHost();
    await compose();
    const [message] = failuresOf(await reconcile(documentWith([kept], [])));
    expect(message).toContain('/var/lib/directorate/stores/s1.img is gone');
    expect(message).toContain(`delete ${path}/store-s1.made`);
    expect(storage.report().stores?.[0]).toMatchObject({ state: 'failed', detail: message });
    expect(host.storeServer.disks.size).toBe(0);
    await rm(join(path, 'store-s1.made'));
    expect(failuresOf(await reconcile(documentWith([kept], [])))).toEqual([]);
    expect(host.storeServer.disks.size).toBe(1);
  });

  it('creates a new store with the same name as a missing one', async () => {
    await reconcile(documentWith([kept], []));
    host = new FakeHost();
    await compose();
    expect(failuresOf(await reconcile(documentWith([{ ...kept, id: remote.id }], [])))).toEqual([]);
  });

  it('reports separately for each store why it cannot be hosted', async () => {
    const device: KeptStore = {
      ...kept,
      id: '01K0C0NTRACT0F8T0RAGE00003',
      name: 's3',
      fsid: 103,
      backing: { kind: 'device', path: '/dev/sdz' },
    };
    const [, stores] = await reconcile(documentWith([kept, device], []));
    const message = 'This node has no device /dev/sdz.';
    expect(stores?.failures).toEqual([{ subject: 'store s3', message, concerns: [device.id, 's3'] }]);
    expect(storage.report().stores?.map(({ state }) => state)).toEqual(['ready', 'failed']);
  });

  it('warns the change that adds a store which cannot be hosted or mounted, and no other change', async () => {
    const document = documentWith([{ ...kept, backing: { kind: 'device', path: '/dev/sdz' } }], [remote]);
    const warnings = (await reconcile(document)).flatMap((result) => result.warnings ?? []);
    expect(selectWarnings(warnings, documentOf(0), document).map(({ message }) => message)).toEqual([
      `store ${kept.name}: This node has no device /dev/sdz.`,
      expect.stringMatching(/^store s2: .*does not answer/),
    ]);
    expect(selectWarnings(warnings, { ...document, revision: 0 }, document)).toEqual([]);
  });

  it('fails only the site with a faulty directory, keeps the store ready, and retries later', async () => {
    const apply = host.storeServer.apply.bind(host.storeServer);
    let attempts = 0;
    host.storeServer.apply = (step) => {
      if (!('folders' in step) || !step.folders.some(({ name }) => name === 'ann')) return apply(step);
      attempts += 1;
      return attempts === 1 ? Promise.reject(new Error('Operation not permitted')) : apply(step);
    };
    const bob = { name: 'bob', uid: 30_002, quotaBytes: MEBIBYTE, quotaFiles: 10, state: 'present' } as const;
    const document = documentWith([{ ...kept, folders: [...kept.folders, bob] }], []);
    expect(failuresOf(await reconcile(document))).toEqual([]);
    expect(storage.report().stores).toMatchObject([
      { state: 'ready', folderFaults: [{ name: 'ann', detail: expect.stringContaining('not permitted') as string }] },
    ]);
    const [disk] = host.storeServer.disks.values();
    expect([disk?.folders.has('bob'), disk?.quotas.has(bob.uid)]).toEqual([true, true]);
    clock.pass(10_000);
    await reconcile(document);
    expect(attempts).toBe(1);
    clock.pass(60_000);
    await reconcile(document);
    expect(disk?.folders.has('ann')).toBe(true);
    expect(storage.report().stores?.[0]?.folderFaults).toBeUndefined();
  });

  it('raises a quota for the copy that a restore left, until that is deleted or a week has passed', async () => {
    const limitAfter = async (ms: number): Promise<number | undefined> => {
      clock.pass(ms);
      await reconcile(documentWith([kept], []));
      return [...host.storeServer.disks.values()][0]?.quotas.get(30_001)?.limitFiles;
    };
    expect(await limitAfter(0)).toBe(10);
    for (const copy of ['one', 'two']) {
      await mkdir(join(path, copy, 'html'), { recursive: true });
      await lendQuota(new StateDirectory(path), 30_001, join(path, copy), clock.now());
    }
    expect(await limitAfter(0)).toBe(14);
    await rm(join(path, 'one'), { recursive: true });
    expect(await limitAfter(10_000)).toBe(12);
    expect(await limitAfter(7 * 86_400_000)).toBe(10);
  });

  it('tries another address of the server when the first does not answer', async () => {
    expect(failuresOf(await reconcile(documentWith([], [remote])))[0]).toContain('does not answer');
    expect(storage.states.troubleWith('s2')).toContain('cannot be used');
    host.mounts.servers.add('10.0.1.5');
    clock.pass(5000);
    expect(failuresOf(await reconcile(documentWith([], [remote])))).toEqual([]);
    expect(host.mounts.mounts.at(0)?.source).toBe('10.0.1.5:/s2');
    expect(storage.states.troubleWith('s2')).toBeNull();
  });

  describe('with a store that has no replica', () => {
    const writeFault = (): string | undefined => storage.report().stores?.[0]?.writeFault;
    async function pass(seconds: number): Promise<void> {
      for (let passed = 0; passed < seconds; passed += 2) await beat();
    }

    beforeEach(async () => {
      await reconcile(documentWith([kept], []));
      storage.start();
    });

    it('reports a write that keeps waiting, starts no second one, and takes the report back afterwards', async () => {
      const waiting: (() => void)[] = [];
      host.storeServer.testWrite = () => new Promise((resolve) => waiting.push(resolve));
      await pass(20);
      expect(writeFault()).toBeUndefined();
      await pass(40);
      expect(writeFault()).toContain('fsfreeze --unfreeze');
      expect([waiting.length, storage.report().stores?.[0]?.state]).toEqual([1, 'ready']);
      waiting[0]?.();
      await turn();
      expect(writeFault()).toBeUndefined();
    });

    it('does not blame the disk for a pause of the whole machine', async () => {
      host.storeServer.testWrite = () => new Promise(() => undefined);
      await pass(12);
      clock.pass(600_000);
      await turn();
      expect(writeFault()).toBeUndefined();
    });

    it.each([
      ['Input/output error', 'Writes to the store fail with "Input/output error": see dmesg.'],
      ['No space left on device', undefined],
    ])('judges a write that fails with "%s"', async (error, expected) => {
      host.storeServer.testWrite = () => Promise.reject(new Error(`dd: error writing: ${error}`));
      await pass(12);
      expect(writeFault()).toBe(expected);
    });
  });

  it('says that a mount hangs, and that it works again when the server is back', async () => {
    host.mounts.servers.add('10.0.0.5');
    await reconcile(documentWith([], [remote]));
    storage.start();
    host.mounts.servers.clear();
    await beat();
    expect(storage.states.troubleWith('s2')).toBe(
      'The store s2 cannot be used: The server 10.0.0.5 does not answer; everything that uses the store is waiting.',
    );
    host.mounts.servers.add('10.0.0.5');
    await beat();
    expect(storage.states.troubleWith('s2')).toBeNull();
    expect(events.map(({ message }) => message.split(':')[0])).toEqual(['mounted → hung', 'hung → mounted']);
  });

  it('remounts a store from another server when its current server stays silent', async () => {
    host.mounts.servers.add('10.0.0.5');
    await reconcile(documentWith([], [remote]));
    storage.start();
    host.mounts.servers.delete('10.0.0.5');
    host.mounts.servers.add('10.0.1.5');
    await beat();
    expect((await reconcile(documentWith([], [remote]))).at(-1)?.steps).toEqual([]);
    clock.pass(20_000);
    await reconcile(documentWith([], [remote]));
    expect(host.mounts.mounts.map(({ source }) => source)).toEqual(['10.0.1.5:/s2']);
    expect(storage.states.troubleWith('s2')).toBeNull();
  });

  it('refuses to mount the wrong file system, and resumes when the right one is back', async () => {
    const document = documentWith([], [remote]);
    host.mounts.servers.add('10.0.0.5');
    host.mounts.fsids.set('10.0.0.5', '102');
    await reconcile(document);
    storage.start();
    host.mounts.fsids.set('10.0.0.5', '7');
    host.mounts.stale.add(usedAt('s2'));
    await beat();
    clock.pass(6000);
    await reconcile(document);
    expect(targets()).toEqual([]);
    expect(storage.report().mounts).toMatchObject([{ state: 'failed' }]);
    expect(storage.states.troubleWith('s2')).toContain('10.0.0.5 exports another file system: fsid 7, not 102.');
    host.mounts.servers.add('10.0.1.5');
    host.mounts.fsids.set('10.0.1.5', '102');
    clock.pass(5000);
    expect(failuresOf(await reconcile(document))).toEqual([]);
    expect(host.mounts.mounts.map(({ source }) => source)).toEqual(['10.0.1.5:/s2']);
  });

  it('remembers the detected fsid of an external store across a reboot, until it is reset', async () => {
    const document = documentWith(
      [],
      [{ ...remote, source: { kind: 'nfs', servers: ['10.0.0.5'], path: '/www', version: '4.2', fsid: null } }],
    );
    host.mounts.servers.add('10.0.0.5');
    host.mounts.fsids.set('10.0.0.5', '81:93');
    await reconcile(document);
    host.mounts.unmount(usedAt('s2'));
    await compose();
    host.mounts.fsids.set('10.0.0.5', '55:66');
    const [message = ''] = failuresOf(await reconcile(document));
    expect(message).toContain('fsid 55:66, not 81:93');
    expect(targets()).toEqual([]);
    expect(message).toContain(`rm ${join(path, 'filer-s2.json')}`);
    await rm(join(path, 'filer-s2.json'));
    clock.pass(5000);
    expect(failuresOf(await reconcile(document))).toEqual([]);
    expect(targets()).toEqual([usedAt('s2')]);
  });

  it('remounts a store that stays stale, without ever accessing the file system itself', async () => {
    host.mounts.servers.add('10.0.0.5');
    await reconcile(documentWith([], [remote]));
    storage.start();
    host.mounts.stale.add(usedAt('s2'));
    await beat();
    expect(storage.states.troubleWith('s2')).toContain('Stale file handle');
    clock.pass(6000);
    expect((await reconcile(documentWith([], [remote]))).at(-1)?.steps).toHaveLength(2);
    expect(storage.states.troubleWith('s2')).toBeNull();
  });
});
