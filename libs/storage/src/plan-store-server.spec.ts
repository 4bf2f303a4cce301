import { describe, expect, it } from 'vitest';
import type { KeptStore } from '#libs/contracts';
import { describeStoreServerStep, type ObservedFileSystem, type ObservedStoreServer } from './store-server.js';
import { planStoreServer, planStoreStart } from './plan-store-server.js';
import { quotaOf } from './quotas.js';
import { renderExports, SERVER_SETTINGS } from './server-files.js';

const MEBIBYTE = 1024 ** 2;
const store: KeptStore = {
  id: '01K0C0NTRACT0F8T0RAGE00000',
  name: 's1',
  fsid: 101,
  backing: { kind: 'image', sizeBytes: 512 * MEBIBYTE },
  clients: [{ address: '10.0.0.11', isStore: false }],
  folders: [
    { name: 'ann', uid: 30_001, quotaBytes: MEBIBYTE, quotaFiles: 10, state: 'present' },
    { name: 'bob', uid: 30_002, quotaBytes: 0, quotaFiles: 0, state: 'archived' },
  ],
};
const device: KeptStore = { ...store, backing: { kind: 'device', path: '/dev/sdb' } };

/** The store in its desired state. */
const complete: ObservedFileSystem = {
  backing: { kind: 'ours', sizeBytes: 512 * MEBIBYTE, fileSystemBytes: 512 * MEBIBYTE },
  isMounted: true,
  folders: [
    { name: 'ann', uid: 30_001, projectId: 30_001, access: 'site' as const },
    { name: 'lost+found', uid: 0, projectId: 0, access: 'site' as const },
  ],
  archives: [{ name: 'bob-2026-01-01', uid: 30_002, projectId: 0, access: 'site' as const }],
  quotas: store.folders.slice(0, 1).map((folder) => ({ ...quotaOf(folder), usedKib: 0, usedFiles: 1 })),
};
const serverWith = (
  fileSystem: Partial<ObservedFileSystem>,
  more: Partial<ObservedStoreServer> = {},
): ObservedStoreServer => ({
  missingPackages: [],
  foreignExports: [],
  hasRoot: true,
  isServing: true,
  settings: SERVER_SETTINGS,
  exports: renderExports([store]),
  exported: ['/s1 10.0.0.11'],
  fileSystems: { s1: { ...complete, ...fileSystem } },
  ...more,
});
const plan = (
  observed: ObservedStoreServer,
  desired: readonly KeptStore[] = [store],
  managed: readonly string[] = ['s1'],
) => planStoreServer({ desired, managed, made: new Map(), today: '2026-01-02' }, observed);
const stepsOf = (...asked: Parameters<typeof plan>) => plan(...asked).steps.map(describeStoreServerStep);

describe(planStoreServer.name, () => {
  it('plans nothing when everything is as desired', () => {
    expect(plan(serverWith({}))).toEqual({ steps: [], refusals: [] });
  });

  it.each([
    [{}, false, []],
    [{ hasMailboxes: true }, false, ['close-mail']],
    [{ hasMailboxes: true }, true, []],
    [{ isCopy: true }, true, ['open-mail']],
    [{ isCopy: true, arrival: { copyId: store.id, machineId: store.id } }, true, []],
    [{ isCopy: true, isOldCopy: true }, true, ['lock-folders']],
  ])('protects the mail of a directory with %j, if closed is %j, by %j', (fields, isMailClosed, kinds) => {
    const observed = serverWith({ folders: complete.folders.map((folder) => ({ ...folder, isMailClosed })) });
    const desired = { ...store, folders: store.folders.map((folder) => ({ ...folder, ...fields })) };
    expect(plan(observed, [desired]).steps.map(({ kind }) => kind)).toEqual(kinds);
  });

  it('creates and mounts a new store before it exports it', () => {
    const nothing = { settings: null, exports: null, exported: [], isServing: false, hasRoot: false };
    const absent = { backing: { kind: 'absent' }, isMounted: false, folders: [], archives: [], quotas: [] } as const;
    expect(stepsOf(serverWith(absent, nothing))).toEqual([
      'mount the root of the exports',
      'truncate -s 536870912 /var/lib/directorate/stores/s1.img',
      'mkfs.ext4 -U 0198180a-eb0a-6680-f468-18541c000000 /var/lib/directorate/stores/s1.img',
      'mount /var/lib/directorate/stores/s1.img /srv/exported-stores/s1',
    ]);
    expect(stepsOf(serverWith({ folders: [], archives: [], quotas: [] }, nothing)).slice(1)).toEqual([
      'create directories in /srv/exported-stores/s1: ann',
      'setquota -P in /srv/exported-stores/s1: 30001',
      'write the settings of the NFS server',
      'write the exports and exportfs -ra',
      'start the NFS server',
    ]);
  });

  it('creates no file system over existing data, and says what it found', () => {
    const what = 'TYPE=xfs LABEL=data';
    const { steps, refusals } = plan(serverWith({ backing: { kind: 'foreign', what }, isMounted: false }), [device]);
    expect(steps.map(({ kind }) => kind)).toEqual(['write-exports']);
    expect(refusals).toEqual([{ store: 's1', message: expect.stringContaining(what) as string }]);
  });

  it.each([
    [{ kind: 'empty', sizeBytes: MEBIBYTE }, false, 'has lost its file system. Is its disk mounted?'],
    [{ kind: 'absent' }, true, 'is gone. The sites are still in /srv/exported-stores/s1'],
  ] as const)('makes no second file system for a store that has had one: %j', (backing, isMounted, words) => {
    const aim = { desired: [store], managed: ['s1'], made: new Map([['s1', '/mark']]), today: '2026-01-02' };
    const { steps, refusals } = planStoreServer(aim, serverWith({ backing, isMounted }));
    expect(steps.map(({ kind }) => kind)).toEqual(['write-exports']);
    expect(refusals[0]?.message).toContain(words);
  });

  it('accepts an empty device, and refuses a missing one', () => {
    const sizeBytes = 512 * MEBIBYTE;
    expect(stepsOf(serverWith({ backing: { kind: 'empty', sizeBytes }, isMounted: false }), [device])).toContain(
      'mkfs.ext4 -U 0198180a-eb0a-6680-f468-18541c000000 /dev/sdb',
    );
    expect(plan(serverWith({ backing: { kind: 'absent' }, isMounted: false }), [device]).refusals).toEqual([
      { store: 's1', message: 'This node has no device /dev/sdb.' },
    ]);
  });

  it.each([
    ['exports of others', { foreignExports: ['/home'] }, 'already exports /home over NFS'],
    ['missing packages', { missingPackages: ['quota'] }, 'apt-get install quota'],
  ])('does nothing at all beside %s', (_case, observed, words) => {
    const { steps, refusals } = plan(serverWith({}, observed));
    expect(steps).toEqual([]);
    expect(refusals[0]?.message).toContain(words);
  });

  it('grows an image, and a file system whose growth was interrupted', () => {
    const larger: KeptStore = { ...store, backing: { kind: 'image', sizeBytes: 1024 * MEBIBYTE } };
    const grow = 'resize2fs /srv/exported-stores/s1';
    expect(stepsOf(serverWith({}), [larger])).toEqual([
      'truncate -s 1073741824 /var/lib/directorate/stores/s1.img',
      grow,
    ]);
    const backing = { kind: 'ours', sizeBytes: 1024 * MEBIBYTE, fileSystemBytes: 512 * MEBIBYTE } as const;
    expect(stepsOf(serverWith({ backing }), [larger])).toEqual([grow]);
    expect(stepsOf(serverWith({ backing: { ...backing, fileSystemBytes: 1000 * MEBIBYTE } }))).toEqual([]);
  });

  it('archives a deleted directory, under a new name each time', () => {
    const folders = [...complete.folders, { name: 'bob', uid: 30_002, projectId: 30_002, access: 'site' as const }];
    const archives = [{ name: 'bob-2026-01-02', uid: 30_002, projectId: 0, access: 'site' as const }];
    expect(stepsOf(serverWith({ folders, archives }))).toEqual([
      'mv /srv/exported-stores/s1/bob /srv/exported-stores/s1/.archived/bob-2026-01-02-2',
    ]);
  });

  it('restores an archived directory when it is wanted again, but never that of another user', () => {
    const again: KeptStore = { ...store, folders: store.folders.map((one) => ({ ...one, state: 'present' })) };
    expect(stepsOf(serverWith({}), [again])).toEqual([
      'mv /srv/exported-stores/s1/.archived/bob-2026-01-01 /srv/exported-stores/s1/bob',
    ]);
    const archives = [{ name: 'bob-2026-01-01', uid: 30_099, projectId: 0, access: 'site' as const }];
    expect(stepsOf(serverWith({ archives }), [again])).toEqual(['create directories in /srv/exported-stores/s1: bob']);
  });

  it('deletes an archived directory only if it was purged and belongs to the same user', () => {
    const archives = ['ann-2026-01-01', 'bob-2026-01-01', 'bob-2026-01-01-2'].map((name, index) => ({
      name,
      projectId: 0,
      access: 'site' as const,
      uid: 30_001 + index,
    }));
    const purging: KeptStore = { ...store, purged: [{ name: 'bob', uid: 30_002 }] };
    expect(stepsOf(serverWith({ archives }), [purging])).toEqual([
      'rm -r /srv/exported-stores/s1/.archived/bob-2026-01-01',
    ]);
  });

  it.each([
    ['other', undefined, ['reset the owner and mode of directories in /srv/exported-stores/s1: ann']],
    ['locked', undefined, ['reset the owner and mode of directories in /srv/exported-stores/s1: ann']],
    ['site', true, ['lock old copies in /srv/exported-stores/s1: ann']],
    ['other', true, ['lock old copies in /srv/exported-stores/s1: ann']],
    ['locked', true, []],
  ] as const)('corrects a directory with the access %s (old copy: %s)', (access, isOldCopy, steps) => {
    const folders = [{ name: 'ann', uid: 30_001, projectId: 30_001, access }];
    const wanted: KeptStore = { ...store, folders: store.folders.map((one) => ({ ...one, isOldCopy })) };
    expect(stepsOf(serverWith({ folders }), [wanted])).toEqual(steps);
  });

  it('deletes an old copy only if it is unchanged since the move', () => {
    const movedAt = '2026-01-01T10:00:00.000Z';
    const purging: KeptStore = { ...store, purged: [{ name: 'bob', uid: 30_002, movedAt }] };
    expect(plan(serverWith({}), [purging]).steps).toMatchObject([{ kind: 'delete-archive', unchangedSince: movedAt }]);
  });

  it('leaves unknown directories alone, and unmounts only managed stores', () => {
    const others = { name: 's2', id: '01K0C0NTRACT0F8T0RAGE00002' };
    const observed = serverWith({}, { fileSystems: { s1: complete, s2: complete, s3: complete } });
    expect(stepsOf(observed, [store], ['s1', others.name])).toEqual(['umount /srv/exported-stores/s2']);
  });

  it('stops the NFS server before it unmounts the last store', () => {
    expect(stepsOf(serverWith({}), [])).toEqual([
      'stop the NFS server',
      'umount /srv/exported-stores/s1',
      'umount the root of the exports',
    ]);
  });

  it('exports again when the active export table has lost a client', () => {
    expect(stepsOf(serverWith({}, { exported: [] }))).toEqual(['write the exports and exportfs -ra']);
  });
});

describe(planStoreStart.name, () => {
  const idle = { hasRoot: false, isServing: false, settings: null, exports: null, exported: [] };

  it('mounts and exports in one plan, and leaves directories and growth for later', () => {
    const backing = { kind: 'ours', sizeBytes: 900 * MEBIBYTE, fileSystemBytes: 512 * MEBIBYTE } as const;
    const steps = planStoreStart(device, serverWith({ backing, isMounted: false, folders: [] }, idle));
    expect(steps.map(({ kind }) => kind)).toEqual([
      'make-root',
      'mount-file-system',
      'write-settings',
      'write-exports',
      'serve',
    ]);
  });

  it('refuses a replicated device without a file system', () => {
    const empty = serverWith({ backing: { kind: 'empty', sizeBytes: MEBIBYTE }, isMounted: false }, idle);
    expect(() => planStoreStart({ ...device, floatingAddress: '10.0.0.50' }, empty)).toThrow('lost its file system');
  });
});
