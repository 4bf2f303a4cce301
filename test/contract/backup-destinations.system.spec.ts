import { randomBytes } from 'node:crypto';
import { appendFile, mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { BackupCredentials, BackupLocation, DestinationTest, RecoveryKit } from '#libs/contracts';
import { ResticProgram } from '#libs/host';
import { freePort } from '#libs/testing';
import { createEd25519Key } from '#libs/uploads';
import { renewCredentials } from '../../apps/manager/src/manager-backup/repository/renew-credentials.js';
import { deriveNextCredentials } from '../../apps/manager/src/backups/model/next-credentials.js';
import { systemClock } from '../../apps/node-agent/src/shared/clock.js';
import { changeCredentials } from '../../apps/node-agent/src/backups/destination/change-credentials.js';
import { testDestination } from '../../apps/node-agent/src/backups/destination/test-destination.js';
import { Restic } from '../../apps/node-agent/src/backups/restic.js';
import { BackupRig, run } from '../../apps/node-agent/src/testing/backup-rig.js';
import { S3_LOGIN, S3_READER_LOGIN, type S3Server, startS3Server } from '../shared/s3-server.js';
import { startSftpServer } from '../shared/servers/sftp-server.js';

const password = 'the password of the cluster';
const SLOW = { timeout: 600_000 };
let rig: BackupRig;

const folder = (path = rig.disk): BackupLocation => ({ kind: 'folder', path });
const test = (location: BackupLocation, change: Partial<DestinationTest> = {}) =>
  testDestination(
    { location, password, markerId: null, repositories: [], ...change },
    { stateDir: rig.state.path, passwordFile: rig.passwordFile, clock: systemClock },
  );

async function enable(location: BackupLocation) {
  const { markerId, knownHosts } = await test(location, { repositories: ['main'] });
  const section = {
    location: { ...location, ...(knownHosts && { knownHosts }) },
    password,
    markerId,
    isReadOnly: false,
  };
  await rig.useClusterDestination(section);
  return section;
}

async function expectRestore(): Promise<void> {
  await rig.write('shop', 'html/index.html', 'defaced');
  await rig.restore({ site: 'shop' });
  expect(await rig.read('shop', 'html/index.html')).toBe('shop');
}

async function expectPackSetAside(to: BackupLocation): Promise<void> {
  const restic = new Restic({ to, password }, rig.state.path, systemClock);
  const listPacks = async (ids: string[] = []) =>
    restic.read('aside', ['list', 'packs'], { onLine: (id) => ids.push(id) }).then(() => ids.sort());
  await restic.createRepository('aside');
  await restic.run('aside', ['backup', rig.root]);
  const [first = '', ...others] = await listPacks();
  await restic.setAside('aside', 'packs', first);
  expect([first.length, await listPacks()]).toEqual([64, others]);
}

/** Backs up, and leaves a repository of a deleted store and the admin's own files at the destination. */
async function prepareRotation(location: BackupLocation) {
  const section = await enable(location);
  await rig.backUp();
  await new Restic({ to: section.location, password }, rig.state.path, systemClock).createRepository('deleted');
  await mkdir(join(rig.disk, 'photos'));
  await writeFile(join(rig.disk, 'notes.txt'), '');
  const old = { location: section.location, password };
  const kit = { ...old, managerPassword: 'the password of the manager' } as RecoveryKit;
  const next = deriveNextCredentials(kit);
  const change = (step: 'add' | 'remove') =>
    changeCredentials({ step, old, next, repositories: ['main'] }, { stateDir: rig.state.path, clock: systemClock });
  return { section, kit, old, next, change };
}

async function listOpened({ location, password: tried }: BackupCredentials): Promise<string[]> {
  const program = new ResticProgram({ to: location, password: tried }, rig.state.path);
  const opened: string[] = [];
  for (const name of ['_cluster', 'main', 'deleted'])
    await program.pipe(name, ['cat', 'config', '--no-lock'], {}).then(() => opened.push(name), String);
  return opened;
}

async function expectRotation(location: BackupLocation): Promise<void> {
  const { section, kit, old, next, change } = await prepareRotation(location);
  const all = ['_cluster', 'main', 'deleted'];
  for (const step of ['add', 'add'] as const) await change(step);
  expect([await listOpened(old), await listOpened(next)]).toEqual([all, all]);
  for (const step of ['remove', 'remove'] as const) await change(step);
  expect([await listOpened(old), await listOpened({ ...next, password }), await listOpened(next)]).toEqual([
    [],
    [],
    all,
  ]);
  expect(await renewCredentials(kit, rig.state.path)).toMatchObject(next);
  await rig.useClusterDestination({ ...section, ...next });
  await expectRestore();
}

async function withSmallDisk(options: string, use: () => Promise<void>): Promise<void> {
  await run('mount', ['-t', 'tmpfs', '-o', options, 'tmpfs', rig.disk]);
  await use().finally(() => run('umount', ['--lazy', rig.disk]));
}

beforeEach(async () => {
  rig = await BackupRig.create();
  await rig.addSite('shop');
});
afterEach(() => rig.remove());

describe('a directory', SLOW, () => {
  it('must exist, be the same on all nodes, and belong to this cluster', async () => {
    await expect(test(folder(`${rig.disk}/none`))).rejects.toThrow('There is no directory');
    const { markerId, warnings } = await test(folder());
    expect(warnings.join()).toMatch(/on the system disk|in memory/);
    expect(await readdir(`${rig.disk}/_cluster/snapshots`)).toEqual([]);
    await expect(test(folder(rig.base), { markerId })).rejects.toThrow('All nodes must reach the same place');
    await expect(test(folder(), { password: 'another' })).rejects.toThrow('backups of another cluster');
    await rm(`${rig.disk}/_cluster/config`);
    await expect(test(folder())).rejects.toThrow('remains of an interrupted test');
  });

  it.each([
    ['ro', 'is read-only'],
    ['size=64k', 'is full'],
  ])('is refused if it is mounted with %s', (options, reason) =>
    withSmallDisk(options, () => expect(test(folder())).rejects.toThrow(reason)),
  );

  it("keeps the backups that were made with a node's own password", async () => {
    await rig.backUp();
    await rename(rig.passwordFile, `${rig.base}/copy`);
    await expect(enable(folder())).rejects.toThrow(`put its password in ${rig.passwordFile}`);
    expect(await readdir(rig.disk)).toEqual(['main']);
    await rename(`${rig.base}/copy`, rig.passwordFile);
    await enable(folder());
    await rig.backUp();
    expect(JSON.parse(await rig.restic('snapshots', '--json'))).toHaveLength(2);
    await rm(rig.passwordFile);
    await expectRestore();
  });

  it('can be changed without a confirmation, but is missed if its disk is not mounted', async () => {
    await enable(folder());
    await rig.backUp();
    const path = join(rig.base, 'second disk');
    await mkdir(path);
    await enable(folder(path));
    await rename(path, `${rig.base}/unmounted`);
    await mkdir(path);
    await expect(rig.backUp()).rejects.toThrow('Mount its disk');
    expect(await readdir(path)).toEqual([]);
    await rename(`${rig.base}/unmounted`, path);
    expect(await rig.backUp()).toContain(path);
  });

  it('gets a new password, which a former recovery kit still finds', () => expectRotation(folder()));

  it('gets the present password when it returns after changes that it has missed', async () => {
    const { section, kit, old, next } = await prepareRotation(folder());
    const present = deriveNextCredentials({ ...kit, ...next });
    const formerPasswords = [password, next.password];
    expect(await renewCredentials({ ...kit, ...present, formerPasswords }, rig.state.path)).toMatchObject({
      password,
      formerPasswords: [next.password, present.password],
    });

    const { markerId } = await test(folder(), { password: present.password, formerPasswords, repositories: ['main'] });
    expect([markerId, await listOpened(old)]).toEqual([section.markerId, []]);
    expect(await listOpened(present)).toEqual(['_cluster', 'main', 'deleted']);
    await rig.useClusterDestination({ ...section, ...present });
    await expectRestore();
  });

  it('is recovered with the new password if the cluster was lost during the change', async () => {
    const { kit, old, next, change } = await prepareRotation(folder());
    await change('add');
    expect(await renewCredentials(kit, rig.state.path)).toMatchObject({
      ...next,
      formerPasswords: [password],
      replaced: old,
    });
  });

  it('is not taken to have a new password if no node has ever tested it', async () => {
    const kit = { location: folder(), password, managerPassword: 'the password of the manager' } as RecoveryKit;
    await expect(renewCredentials(kit, rig.state.path)).rejects.toThrow('There is no repository');
  });

  it('reports that neither password opens it', async () => {
    await enable(folder());
    const [old, next] = [
      { location: folder(), password: 'one' },
      { location: folder(), password: 'two' },
    ];
    const node = { stateDir: rig.state.path, clock: systemClock };
    await expect(changeCredentials({ step: 'add', old, next, repositories: [] }, node)).rejects.toThrow('Neither');
  });

  it('keeps its password while its disk is not mounted', async () => {
    const { change } = await prepareRotation(folder());
    await withSmallDisk('size=1m', () => expect(change('add')).rejects.toThrow(/repository/));
  });

  it('is only read in a rehearsal', async () => {
    const section = await enable(folder());
    await rig.backUp();
    // A lock that was removed again shows in the time of its directory.
    const listFiles = async () => (await run('find', [rig.disk, '-printf', '%p %C@\n'])).stdout;
    const before = await listFiles();
    await rig.useClusterDestination({ ...section, isReadOnly: true });
    await expect(rig.backUp()).rejects.toThrow('only reads the backups');
    await expectRestore();
    expect(await listFiles()).toBe(before);
  });
});

describe('an SFTP host', SLOW, () => {
  async function startHost(...settings: string[]) {
    const { publicKey, privateKey } = await createEd25519Key();
    const server = await startSftpServer(rig.base, publicKey, settings);
    onTestFinished(() => server.stop());
    return { kind: 'sftp', user: 'root', host: '127.0.0.1', port: server.port, path: rig.disk, privateKey } as const;
  }

  it('stores backups, and must keep its key', async () => {
    const location = await startHost();
    expect((await enable(location)).location).toHaveProperty('knownHosts', expect.stringContaining('ssh-ed25519'));
    await rig.backUp();
    await expectRestore();
    const other = await createEd25519Key();
    const knownHosts = `[127.0.0.1]:${location.port} ${other.publicKey}\n`;
    await expect(test({ ...location, knownHosts })).rejects.toThrow('another host key');
    await expect(test({ ...location, privateKey: other.privateKey })).rejects.toThrow('authorized_keys');
    await expect(test({ ...location, port: await freePort() })).rejects.toThrow('is unreachable');
  });

  it.each([
    ['internal-sftp -R', 'is not writable'],
    ['internal-sftp -P remove', 'does not allow deleting'],
    ['echo Welcome; /usr/lib/openssh/sftp-server', 'prints text at the login'],
  ])('is refused if it runs %s', async (command, reason) => {
    await expect(test(await startHost(`ForceCommand ${command}`))).rejects.toThrow(reason);
  });

  it('lets a corrupt pack be set aside', async () => expectPackSetAside(await startHost()));

  it('gets a new SSH key with the restrictions of the old one, and keeps the other keys', async () => {
    const { publicKey, privateKey } = await createEd25519Key();
    const others = `# caf\xe9\n${(await createEd25519Key()).publicKey} laptop\n`;
    const keys = join(rig.base, '.ssh/authorized_keys');
    await mkdir(dirname(keys));
    await writeFile(keys, `restrict ${publicKey} directorate-backups\n${others}`, 'latin1');
    const location = await startHost(`ForceCommand internal-sftp -d ${rig.base}`, `AuthorizedKeysFile ${keys}`);
    await expectRotation({ ...location, privateKey });
    const [first = '', ...rest] = (await readFile(keys, 'latin1')).split('\n');
    expect([first.replace(/AAAA\S+/, 'KEY'), rest.join('\n')]).toEqual([
      'restrict ssh-ed25519 KEY directorate-backups',
      others,
    ]);
    expect(first).not.toContain(publicKey);
  });

  it('names the keys to add and to delete if it cannot edit them', async () => {
    const { old, next, change } = await prepareRotation(await startHost(`ForceCommand internal-sftp -d ${rig.base}`));
    const refusal = String(await change('add').catch(String));
    const [line = ''] = /ssh-ed25519 \S+/.exec(refusal) ?? [];
    expect([refusal, await listOpened(old)]).toEqual([
      expect.stringContaining('Add this line'),
      expect.arrayContaining(['main']),
    ]);
    await appendFile(join(rig.base, 'authorized'), `\n${line}\n`);
    await change('add');
    await expect(change('remove')).rejects.toThrow('The former SSH key still works');
    await writeFile(join(rig.base, 'authorized'), `${line}\n`);
    await change('remove');
    expect(await listOpened(next)).toHaveLength(3);
  });

  it('is named when it fills up during a backup', () =>
    withSmallDisk('size=4m', async () => {
      await enable(await startHost());
      await rig.write('shop', 'html/video', randomBytes(5_000_000));
      await expect(rig.backUp()).rejects.toThrow('is full');
    }));

  it('is refused if it is full', async () => {
    const location = await startHost();
    await withSmallDisk('size=64k', () => expect(test(location)).rejects.toThrow(/is (probably )?full/));
  });
});

describe('an S3 server', SLOW, () => {
  let directory: string;
  let server: S3Server;
  const bucket = (change: object = {}): BackupLocation => ({
    kind: 's3',
    url: `${server.url}/bucket/prefix`,
    ...S3_LOGIN,
    ...change,
  });

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'directorate-s3-'));
    server = await startS3Server({ directory });
  }, SLOW.timeout);
  afterAll(async () => {
    await server.stop();
    await rm(directory, { recursive: true });
  }, SLOW.timeout);

  it('stores backups', async () => {
    await enable(bucket());
    await rig.backUp();
    await expectRestore();
  });

  it.each([
    [{ secretAccessKey: 'wrong' }, /refused the (access|login)/],
    [{ accessKeyId: 'wrong' }, /refused the (access|login)/],
    [S3_READER_LOGIN, /is read-only/],
  ])('is refused with the login %j', async (login, reason) => {
    await expect(test(bucket(login))).rejects.toThrow(reason);
  });

  it('lets a corrupt pack be set aside', () => expectPackSetAside(bucket()));

  it('gets a new password', () => expectRotation(bucket({ url: `${server.url}/bucket/rotated` })));

  it('is refused if it has no TLS', async () => {
    await expect(test(bucket({ url: `${server.url.replace('http', 'https')}/bucket` }))).rejects.toThrow(
      'does not use TLS',
    );
  });

  it('is refused if it is down or never answers', async () => {
    const port = await freePort();
    const location = bucket({ url: `http://127.0.0.1:${port}/bucket` });
    await expect(test(location)).rejects.toThrow('is unreachable');
    const silent = createServer((socket) => socket.on('error', () => undefined).resume()).listen(port, '127.0.0.1');
    onTestFinished(() => void silent.close());
    await expect(test(location)).rejects.toThrow('did not answer');
  });
});
