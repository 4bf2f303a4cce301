import { execFile } from 'node:child_process';
import { mkdir, readdir, readFile, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { backUp } from '../../../apps/manager/src/manager-backup/back-up.js';
import { writeFrames } from '../../../apps/manager/src/manager-backup/file/backup-frames.js';
import { readHead } from '../../../apps/manager/src/manager-backup/file/backup-head.js';
import { putAside } from '../../../apps/manager/src/manager-backup/restore/former-database.js';
import { restoreReport } from '../../../apps/manager/src/manager-backup/report.js';
import { forgetFormer, restore, undoRestore } from '../../../apps/manager/src/manager-backup/restore/restore.js';
import { runScheduled } from '../../../apps/manager/src/manager-backup/run-scheduled.js';
import { backUpAsScheduled } from '../../../apps/manager/src/manager-backup/scheduled.js';
import { init } from '../../../apps/manager/src/init/init.js';
import type { Site } from '../../../apps/manager/src/installation/site.js';
import { BackupWatch } from '../../../apps/manager/src/backups/manager/backup-watch.js';
import { AgentProcess } from '../harness/agent-process.js';
import { TestCluster } from '../harness/cluster.js';
import { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';

const run = promisify(execFile);
let cluster: TestCluster;
let agent: AgentProcess;
let database: TestDatabase;
let site: Site;
let file: string;

/** The document that the node has on its disk. */
const document = async (): Promise<{ name: string; revision: number }> =>
  JSON.parse(await readFile(join(agent.stateDir, 'machine-state.json'), 'utf8')) as { name: string; revision: number };

async function rename(name: string): Promise<void> {
  const [node] = ((await cluster.admin.get('/nodes')).body as { items: { id: string }[] }).items;
  const answer = await cluster.admin.patch(`/nodes/${node?.id ?? ''}`, { name }, { 'if-match': '*' });
  expect(answer.status, JSON.stringify(answer.body)).toBeLessThan(300);
  await eventually(`the machine to be ${name}`, 15_000, async () => (await document()).name === name);
}

const config = () => cluster.manager.config;
const nameOfNode = async (): Promise<unknown> => (await database.rows('SELECT name FROM machine'))[0]?.['name'];
const pki = (): Promise<string> => readFile(join(config().stateDir, 'pki', 'cluster-id'), 'utf8');
async function* one(content: Buffer): AsyncGenerator<Buffer> {
  yield await Promise.resolve(content);
}
const source = (path: string, passphrase: string | null = null) => ({ file: path, passphrase });

beforeAll(async () => {
  cluster = await TestCluster.startJoinable();
  const { dir } = cluster.stores;
  const commands = { run: () => Promise.reject(new Error('no program is needed')) };
  const dirs = { settingsDir: join(dir, 'etc'), runDir: join(dir, 'run'), stateDir: join(dir, 'state') };
  site = { ...dirs, commands, now: () => new Date() };
  file = join(dir, 'of-today.backup');
  database = await TestDatabase.connect(cluster.stores.postgres.url);
  agent = await AgentProcess.start(dir, 'agent-1');
  const answer = await cluster.admin.post('/nodes', { joinKey: await agent.setup(), roles: ['app-server'] });
  expect((await cluster.ended(answer)).state).toBe('succeeded');
  await rename('before-the-backup');
});
afterAll(async () => {
  await database.close();
  await agent.kill();
  await cluster.stop();
});

describe('a backup', () => {
  it('is a single file that only its owner can read, with no leftover files', async () => {
    await backUp(site, config(), { file, passphrase: 'a passphrase' });
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    expect((await readdir(cluster.stores.dir)).filter((name) => name.includes('backup'))).toEqual(['of-today.backup']);
  });

  it('leaves nothing on a full disk', async () => {
    const disk = join(cluster.stores.dir, 'disk');
    await mkdir(disk);
    await run('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'dtest', disk]);
    try {
      const full = backUp(site, config(), { file: join(disk, 'one.backup'), passphrase: null });
      await expect(full).rejects.toThrow('not enough free space for the backup');
      expect(await readdir(disk)).toEqual([]);
    } finally {
      await run('umount', [disk]);
    }
  });

  it('is made regularly, and the oldest backups are deleted', async () => {
    const times = ['2026-12-01T00:00:00Z', '2026-12-02T00:00:00Z', '2026-12-03T00:00:00Z'].map(
      (text) => new Date(text),
    );
    for (const time of times)
      await backUpAsScheduled({ ...site, now: () => time }, { ...config(), backupsKept: 2 }, null);
    const names = ['directorate-2026-12-02T00-00-00.backup', 'directorate-2026-12-03T00-00-00.backup'];
    expect(await readdir(join(config().stateDir, 'backups'))).toEqual(names);
    const { status } = (await cluster.admin.get('/cluster')).body as { status: { backup: object } };
    expect(status.backup).toMatchObject({ lastAt: expect.any(String) as string, copy: null });
  });
});

it('raises an alarm when no more backups are made', async () => {
  const watch = cluster.manager.app.get(BackupWatch, { strict: false });
  const messages = async (): Promise<string[]> => {
    await watch.work();
    const { items } = (await cluster.admin.get('/alarms')).body as { items: { code: string; message: string }[] };
    return items.filter(({ code }) => code === 'backup-overdue').map(({ message }) => message);
  };
  expect(await messages()).toEqual([]);
  const folder = join(config().stateDir, 'backups');
  const old = new Date(Date.now() - 5 * 86_400_000);
  for (const name of await readdir(folder)) await utimes(join(folder, name), old, old);
  expect(await messages()).toEqual([expect.stringContaining('is 5 days old')]);
  await backUpAsScheduled(site, config(), null);
  expect(await messages()).toEqual([]);
  const present = config();
  Reflect.set(watch, 'config', { ...present, backupCopyTo: { kind: 'folder', path: '/mnt' } });
  expect(await messages()).toEqual([expect.stringContaining('has ever been copied')]);
  Reflect.set(watch, 'config', present);
  expect(await messages()).toEqual([]);
});

it('encrypts copies with a generated passphrase, and asks the admin to keep it', async () => {
  const watch = cluster.manager.app.get(BackupWatch, { strict: false });
  const present = config();
  const copies = join(cluster.stores.dir, 'copies');
  const copying = { ...present, backupCopyTo: { kind: 'folder', path: copies } } as const;
  const passphraseFile = join(present.stateDir, 'backup-passphrase');
  const listAlarms = async (settings: object): Promise<string> => {
    Reflect.set(watch, 'config', settings);
    await watch.work();
    return (await cluster.admin.get('/alarms')).text;
  };
  await mkdir(copies);
  await runScheduled(site, copying, { only: 'local', printLine: () => undefined });
  const passphrase = await readFile(passphraseFile, 'utf8');
  await runScheduled(site, copying, { only: 'local', printLine: () => undefined });
  expect([passphrase.length, await readFile(passphraseFile, 'utf8')]).toEqual([33, passphrase]);
  const [name = ''] = await readdir(copies);
  expect(readHead(await readFile(join(copies, name)), name)?.head.encryption).toBeTruthy();
  expect(await listAlarms(copying)).toContain(passphraseFile);
  expect(await listAlarms({ ...copying, backupPassphraseFile: passphraseFile })).not.toContain('backup-passphrase');
  Reflect.set(watch, 'config', present);
});

describe('a restore', () => {
  it('is refused while a manager is running', async () => {
    await expect(restore(site, config(), source(file, 'a passphrase'))).rejects.toThrow('A manager is connected');
  });

  it('changes nothing for a file that it cannot use', async () => {
    await rename('after-the-backup');
    await cluster.restart(async () => {
      const bytes = await readFile(file);
      const head = { release: '9.0', createdAt: new Date().toISOString(), clusterId: 'c', clusterName: null };
      const [cut, foreign, newer, broken] = ['cut', 'foreign', 'newer', 'broken'].map((name) => `${file}.${name}`);
      const files = Buffer.from(JSON.stringify({ state: { 'pki/cluster-id': 'eA==' }, settings: null }));
      const content = Buffer.concat([Buffer.from([0, 0, 0, files.length]), files, Buffer.from('no dump')]);
      await writeFile(cut!, bytes.subarray(0, -100));
      await writeFile(foreign!, 'PGDMP');
      await writeFile(
        newer!,
        writeFrames({ ...head, migrations: ['FromTheFuture'], encryption: null }, null, one(content)),
      );
      await writeFile(broken!, writeFrames({ ...head, migrations: [], encryption: null }, null, one(content)));
      const before = [await nameOfNode(), await pki()];

      await expect(restore(site, config(), source(file, 'another one'))).rejects.toThrow(/passphrase for .* is wrong/);
      await expect(restore(site, config(), source(cut!, 'a passphrase'))).rejects.toThrow('its end is missing');
      await expect(restore(site, config(), source(foreign!))).rejects.toThrow('not a Directorate backup');
      await expect(restore(site, config(), source(newer!))).rejects.toThrow('was made by release 9.0');
      await expect(restore(site, config(), source(broken!))).rejects.toThrow('pg_restore');

      expect([await nameOfNode(), await pki()]).toEqual(before);
      expect((await readdir(config().stateDir)).filter((name) => name.includes('restore'))).toEqual([]);
    });
  });

  it('restores the earlier state and reports the differences, and the nodes accept it', async () => {
    await rename('after-the-backup-again');
    const lost = await document();
    await cluster.restart(async () => {
      const restored = await restore(site, config(), source(file, 'a passphrase'));
      expect(restored.differences).toMatchObject({ lostMachines: [], returnedMachines: [], lostServices: [] });
      expect(restoreReport(restored)).toContain(
        `before-the-backup: has configuration ${lost.revision} and will get the one from the`,
      );
      await cluster.stores.redis.kill();
      await cluster.stores.redis.whenReady(10_000);
    });
    await eventually('the restored configuration', 30_000, async () => (await document()).name === 'before-the-backup');
    await rename('changed-again');
    // The nodes must accept the manager's current address as the newest, however often the manager has moved since the
    // backup.
    const [place] = await database.rows<{ sequence: number }>('SELECT endpoints_sequence AS sequence FROM cluster');
    expect(place?.sequence).toBeGreaterThan(100_000_000);
  });

  it('that was interrupted blocks init, and is rolled back', async () => {
    await cluster.restart(async () => {
      const client = new pg.Client({ connectionString: cluster.stores.postgres.url });
      await client.connect();
      await putAside(client, '20991231t235959');
      await client.end();
      await expect(init(config(), new Date())).rejects.toThrow('A restore was interrupted');
      await undoRestore(config());
    });
    expect((await document()).name).toBe('changed-again');
  });

  it('can be undone, and the nodes accept that too', async () => {
    await cluster.restart(() => undoRestore(config()));
    await eventually('the former one', 30_000, async () => (await document()).name === 'after-the-backup-again');
    await cluster.restart(() => forgetFormer(config()));
    expect(await database.rows(`SELECT nspname FROM pg_namespace WHERE nspname LIKE 'before%'`)).toEqual([]);
    await rename('goes-on');
  });

  it("uses the host's own passphrase if none is given", async () => {
    const copies = join(cluster.stores.dir, 'copies');
    const [copy = ''] = await readdir(copies);
    const ownFile = join(cluster.stores.dir, 'own-passphrase');
    await writeFile(ownFile, 'a passphrase\n');
    await cluster.restart(async () => {
      await expect(restore(site, config(), source(file))).rejects.toThrow(/passphrase for .* is wrong/);
      await restore(site, config(), source(join(copies, copy)));
      expect(await nameOfNode()).toBe('before-the-backup');
      await undoRestore(config());
      await restore(site, { ...config(), backupPassphraseFile: ownFile }, source(file));
      expect(await nameOfNode()).toBe('before-the-backup');
      await undoRestore(config());
    });
    expect(await nameOfNode()).toBe('goes-on');
  });
});
