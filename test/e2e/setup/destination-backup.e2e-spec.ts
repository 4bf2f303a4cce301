import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { ManagerRepository } from '../../../apps/manager/src/manager-backup/repository/manager-repository.js';
import { restore } from '../../../apps/manager/src/manager-backup/restore/restore.js';
import { renewRestoredCredentials } from '../../../apps/manager/src/manager-backup/restore/restored-credentials.js';
import { requestFileOf } from '../../../apps/manager/src/backups/model/destination-record.js';
import { deriveNextCredentials } from '../../../apps/manager/src/backups/model/next-credentials.js';
import { installedSite } from '../../../apps/manager/src/installation/site.js';
import { SEALED } from '../../../apps/manager/src/platform/secrets/seal-mark.js';
import { SecretCipher } from '../../../apps/manager/src/platform/secrets/secret-cipher.js';
import { ManagerBackupWatch } from '../../../apps/manager/src/backups/manager/manager-backup-watch.js';
import { ManagerBackups } from '../../../apps/manager/src/backups/manager/manager-backups.js';
import { TestDatabase } from '../harness/database.js';
import { TestManager } from '../harness/manager.js';
import { Stores } from '../harness/stores.js';

const run = promisify(execFile);
const MANAGER = join(import.meta.dirname, '../../../dist/bundle/manager.mjs');
/** Stands in for the user `directorate`. It can reach the test's database. */
const USER = 'postgres';
const PASSWORDS = { _cluster: 'for the nodes', _manager: 'for the manager' };

let stores: Stores;
let manager: TestManager;
let database: TestDatabase;
let disk: string;
let repository: ManagerRepository;

async function restic(name: keyof typeof PASSWORDS, ...args: string[]): Promise<string> {
  const env = { RESTIC_PASSWORD: PASSWORDS[name] };
  const running = run('restic', ['--no-cache', '-r', join(disk, name), ...args], { env });
  if (args.includes('--stdin')) running.child.stdin?.end('an old backup');
  return (await running).stdout;
}

async function backUp(...flags: string[]): Promise<string> {
  const env = {
    DATABASE_URL: stores.postgres.url,
    REDIS_URL: stores.redis.url,
    DIRECTORATE_STATE_DIR: manager.config.stateDir,
    DIRECTORATE_BACKUP_PASSPHRASE_FILE: join(stores.dir, 'passphrase'),
    DIRECTORATE_BACKUP_COPY_TO: join(stores.dir, 'copies'),
  };
  return (await run(process.execPath, [MANAGER, 'backup', '--scheduled', ...flags], { env })).stdout;
}
const backUpToDestination = (...flags: string[]) => backUp('--only', 'destination', ...flags);
const findFiles = async (...args: string[]) => (await run('find', args)).stdout;

function restoreOn({ dir }: Stores, { config }: TestManager, file: string): Promise<unknown> {
  const directories = { stateDir: config.stateDir, settingsDir: join(dir, 'etc'), runDir: join(dir, 'run') };
  return restore({ ...installedSite(), ...directories }, config, { file, passphrase: null });
}

async function readAlarms(): Promise<string> {
  await manager.app.get(ManagerBackupWatch, { strict: false }).work();
  const rows = await database.rows(`SELECT message FROM alarm WHERE code = 'manager-backup' AND cleared_at IS NULL`);
  return rows.map(({ message }) => String(message)).join();
}

beforeAll(async () => {
  stores = await Stores.start();
  manager = await TestManager.start(stores);
  database = await TestDatabase.connect(stores.postgres.url);
  await manager.app.get(ManagerBackupWatch, { strict: false }).onApplicationShutdown();
  disk = join(stores.dir, 'disk of root');
  for (const directory of [disk, join(stores.dir, 'copies')]) await mkdir(directory, { mode: 0o700 });
  await writeFile(join(stores.dir, 'passphrase'), 'a local passphrase\n');
  await restic('_cluster', 'init');
  const marker = JSON.parse(await restic('_cluster', 'cat', 'config')) as { id: string };
  const location = { kind: 'folder', path: disk } as const;
  const encrypt = async (secret: string) => SEALED + (await new SecretCipher(manager.config).encrypt(secret));
  await database.rows(
    `INSERT INTO backup_destination (id, revision, is_enabled, location, marker_id, warnings, password,
       manager_password, ssh_private_key, ssh_public_key) SELECT id, 1, true, $1, $2, '{}', $3, $4, '', '' FROM cluster`,
    [location, marker.id, await encrypt(PASSWORDS['_cluster']), await encrypt(PASSWORDS['_manager'])],
  );
  await database.rows(`INSERT INTO sms.opt_out (number, reason) VALUES ('447700900001', 'STOP')`);
  await run('chown', ['-R', `${USER}:`, manager.config.stateDir]);
  repository = new ManagerRepository({ location, managerPassword: PASSWORDS['_manager'] }, join(stores.dir, 'reader'));
});
afterAll(async () => {
  await database.close();
  await manager.stop();
  await stores.stop();
});

describe("the manager's backup at the cluster's destination", { timeout: 300_000 }, () => {
  it('is requested for a new destination, and is saved in a directory that only root can enter', async () => {
    await expect(repository.list()).rejects.toMatchObject({ code: 'not-found' });
    expect(await readAlarms()).toBe('');
    expect(existsSync(requestFileOf(manager.config.stateDir))).toBe(true);
    const backups = manager.app.get(ManagerBackups, { strict: false });
    const requestedAt = await backups.request();
    expect(await backups.findOutcome(requestedAt)).toBeNull();
    expect(await backUp()).toMatch(/MiB, encrypted\nA copy is at .*\nBacked up the manager/);
    expect(await backups.findOutcome(requestedAt)).toMatchObject({ isGood: true });
    expect(await findFiles(join(disk, '_manager'), '!', '-user', USER)).toBe('');
    expect(await readdir(join(manager.config.stateDir, 'destination-backup'))).toEqual(['last-run.json']);
  });

  it('saves nothing if the dump fails', async () => {
    const before = await repository.list();
    await database.rows('BEGIN; LOCK TABLE webhook_delivery');
    const outcome = backUpToDestination().catch(String);
    const endDump = async () => {
      await database.rows('SELECT pg_stat_clear_snapshot()');
      return database.rows(
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'directorate-backup' AND wait_event_type = 'Lock'`,
      );
    };
    await expect.poll(endDump, { timeout: 120_000, interval: 500 }).toHaveLength(1);
    await database.rows('ROLLBACK');
    expect(await outcome).toContain('pg_dump');
    expect(await repository.list()).toEqual(before);
  });

  it('raises an alarm instead of filling an empty mount point', async () => {
    await rename(disk, `${disk}.unmounted`);
    await mkdir(disk);
    await expect(backUpToDestination()).rejects.toThrow('Mount the disk');
    expect(await readdir(disk)).toEqual([]);
    expect(await readAlarms()).toContain('Mount the disk');
    await rename(`${disk}.unmounted`, disk);
  });

  it("uses the repository that is mounted into the unit's sandbox, or reports why there is none", async () => {
    const sandbox = join(stores.dir, 'sandbox');
    await rename(disk, `${disk}.unmounted`);
    await backUp('--only', 'prepare', '--sandbox', sandbox);
    await rename(`${disk}.unmounted`, disk);
    await expect(backUpToDestination('--sandbox', sandbox)).rejects.toThrow('Mount the disk');

    await backUp('--only', 'prepare', '--sandbox', sandbox);
    await run('mount', ['--bind', join(sandbox, 'source'), join(sandbox, 'repository')]);
    await rename(disk, `${disk}.hidden`);
    try {
      expect(await backUpToDestination('--sandbox', sandbox)).toContain(`Backed up the manager to ${disk}/_manager`);
    } finally {
      await run('umount', [join(sandbox, 'repository')]);
      await rename(`${disk}.hidden`, disk);
    }
  });

  it('keeps the days of the schedule, also after root has written to the repository', async () => {
    for (const day of ['2020-01-01', '2020-01-02']) {
      await restic('_manager', 'backup', '--stdin', '--stdin-filename=directorate.backup', `--time=${day} 12:00:00`);
    }
    const today = (await repository.list())[0];
    const schedule = { name: 'nightly', spec: { time: '03:00', keptDays: 1, keptMonths: 3 } };
    expect((await (await manager.logIn()).post('/backup-schedules', schedule)).status).toBeLessThan(300);
    await backUpToDestination();
    const [newest, ...older] = await repository.list();
    expect(newest).not.toEqual(today);
    expect(older.filter(({ at }) => at.getFullYear() === 2020).map(({ at }) => at.getDate())).toEqual([2]);
    expect(await readAlarms()).toBe('');
  });

  it('reports a missing pack, and starts a new repository only when asked', async () => {
    const [pack = ''] = (await findFiles(join(disk, '_manager/data'), '-type', 'f')).split('\n');
    await rm(pack);
    await expect(backUpToDestination()).rejects.toThrow('is damaged');
    await rename(join(disk, '_manager'), join(disk, 'damaged'));
    await expect(backUpToDestination()).rejects.toThrow('has disappeared');
    await backUpToDestination('--new-place');
  });

  it('is only read by a rehearsal, and restores without the local passphrase', async () => {
    const listChanges = () => findFiles(disk, join(stores.dir, 'copies'), '-printf', '%p %C@\n');
    const before = await listChanges();
    await database.rows('UPDATE cluster SET is_rehearsal = true');
    expect(await backUp()).toContain('No backup was made');
    const file = join(stores.dir, 'fetched.backup');
    await repository.fetch((await repository.list())[0]?.id ?? '', file);
    expect(await listChanges()).toBe(before);

    await manager.stop();
    await database.rows('DELETE FROM sms.opt_out');
    await restoreOn(stores, manager, file);
    // The number has opted in again since the backup.
    expect(await database.rows('SELECT number FROM sms.opt_out')).toEqual([]);
    expect(await database.rows('SELECT is_rehearsal FROM cluster')).toEqual([{ is_rehearsal: false }]);
    manager = await TestManager.start(stores);
  });

  it("is fetched with the manual's restic command, and brings the SMS opt-outs to a new host", async () => {
    const newStores = await Stores.start();
    onTestFinished(() => newStores.stop());
    const newManager = await TestManager.start(newStores);
    await newManager.stop();
    const manual = await readFile(join(import.meta.dirname, '../../../docs/backup.md'), 'utf8');
    const [line] = /restic -r PLACE\S* dump [^`]*/.exec(manual)!;
    const file = join(newStores.dir, 'dumped.backup');
    const env = { RESTIC_PASSWORD: PASSWORDS['_manager'], HOME: newStores.dir, PLACE: disk, FILE: file };
    await run('sh', ['-c', line.replaceAll(/PLACE|FILE/g, (name) => `"$${name}"`)], { env });

    await restoreOn(newStores, newManager, file);
    const restored = await TestDatabase.connect(newStores.postgres.url);
    const optOuts = await restored.rows('SELECT number FROM sms.opt_out').finally(() => restored.close());
    expect(optOuts).toEqual([{ number: '447700900001' }]);
  });

  it('finds the credentials that have replaced its own when it is restored on a new host', async () => {
    const newStores = await Stores.start();
    onTestFinished(() => newStores.stop());
    const newManager = await TestManager.start(newStores);
    await newManager.stop();
    const file = join(newStores.dir, 'old.backup');
    await repository.fetch((await repository.list())[0]?.id ?? '', file);

    const location = { kind: 'folder', path: disk } as const;
    const deriveNext = (password: string): string =>
      deriveNextCredentials({ location, password, managerPassword: PASSWORDS['_manager'] }).password;
    const formerPasswords = [PASSWORDS['_cluster'], deriveNext(PASSWORDS['_cluster'])];
    const password = deriveNext(formerPasswords[1]!);
    await writeFile(join(newStores.dir, 'password'), password);
    await restic('_cluster', 'key', 'passwd', '--new-password-file', join(newStores.dir, 'password'));

    async function restoreByCommand(): Promise<{ printed: string; password: unknown; formerPasswords: unknown[] }> {
      const { postgres, redis } = newStores;
      const { config } = newManager;
      const env = { DATABASE_URL: postgres.url, REDIS_URL: redis.url, DIRECTORATE_STATE_DIR: config.stateDir };
      const { stdout } = await run(process.execPath, [MANAGER, 'restore', file], { env });
      const restored = await TestDatabase.connect(postgres.url);
      const [row] = await restored
        .rows<{ password: string; former_passwords: string[] }>('SELECT * FROM backup_destination')
        .finally(() => restored.close());
      const decrypt = (text: string) => new SecretCipher(config).decrypt(text.slice(SEALED.length));
      const former = await Promise.all(row!.former_passwords.map(decrypt));
      return { printed: stdout, password: await decrypt(row!.password), formerPasswords: former };
    }

    await rename(disk, `${disk}.unmounted`);
    const unmounted = await restoreByCommand().finally(() => rename(`${disk}.unmounted`, disk));
    expect(unmounted).toMatchObject({ password: PASSWORDS['_cluster'], formerPasswords: [] });
    expect.soft(unmounted.printed).toMatch(/Warning: .*disk of root.*Check that its disk is mounted/s);
    const mounted = await restoreByCommand();
    expect(mounted).toMatchObject({ password, formerPasswords });
    expect(mounted.printed).toContain('were replaced after this backup');

    // The backup of release 0.4 lacks these columns until it is migrated.
    const old = await TestDatabase.connect(newStores.postgres.url);
    const cipher = new SecretCipher(newManager.config);
    await old.rows('ALTER TABLE backup_destination DROP former_passwords, DROP former_credentials');
    await old.rows('UPDATE backup_destination SET password = $1', [
      SEALED + (await cipher.encrypt(formerPasswords[0]!)),
    ]);
    await renewRestoredCredentials(newManager.config, () => undefined);
    const [row] = await old.rows<{ password: string }>('SELECT password FROM backup_destination');
    await old.close();
    expect(await cipher.decrypt(row!.password.slice(SEALED.length))).toBe(password);
  });

  it('does not bring back credentials that were replaced after it', async () => {
    const file = join(stores.dir, 'before-change.backup');
    await repository.fetch((await repository.list())[0]?.id ?? '', file);
    await manager.stop();
    await database.rows(
      `UPDATE backup_destination SET former_passwords = ARRAY[password], password = 'next', revision = revision + 1`,
    );
    const before = await database.rows('SELECT * FROM backup_destination');
    await restoreOn(stores, manager, file);
    expect(await database.rows('SELECT * FROM backup_destination')).toEqual(before);
    manager = await TestManager.start(stores);
  });
});
