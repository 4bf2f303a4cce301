import { readdir, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { backupList, type SiteParts } from '#libs/contracts';
import { DatabaseBackups } from './database-backups.js';
import { DatabaseNode, newDatabase, newServer, newUser } from '../databases/testing/database-node.js';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { asSiteUser } from '../shared/site-user.js';
import { StateDirectory } from '../shared/state-directory.js';
import { composeBackups, findDestination } from './compose-backups.js';
import type { BackupOptions } from './nightly-backups.js';
import { StoreBackups } from './store-backups.js';
import { BackupRig, run } from '../testing/backup-rig.js';
import { backupCommands } from './backup-commands.js';

const [shop, blog, empty] = [newDatabase('shop-wp'), newDatabase('blog'), newDatabase('empty')];
const server = newServer({ databases: [shop, blog, empty], users: [newUser('anna', shop), newUser('bert', blog)] });
const SITE: SiteParts = { site: 'shop', store: 'main', databaseIds: [shop.id] };
const BACKUP = '2026-12-20T14:05:00Z';
const INBOX = 'mail/shop.example/ada/Maildir/cur';

let rig: BackupRig;
let node: DatabaseNode;
let options: BackupOptions;
let stores: StoreBackups;
let commands: ReturnType<typeof backupCommands>;
const lines: string[] = [];
const context = { commandId: 'command', origin: {}, progress: (_: number, line: string) => void lines.push(line) };

const inShop = (...statements: string[]) => node.asUser('anna', 'USE `shop-wp`', ...statements);
const readOrders = () => inShop('SELECT item, hex(photo) AS photo FROM orders');
const restore = (change: object = {}) =>
  commands['backup.restore']({ ...SITE, backup: BACKUP, until: '2999-01-01T00:00:00Z', ...change }, context);

describe.runIf(process.getuid?.() === 0)('the backup of a site', { timeout: 300_000 }, () => {
  beforeAll(async () => {
    rig = await BackupRig.create();
    await rig.addSite('shop');
    const ignore = () => undefined;
    options = composeBackups(findDestination(rig.config, null)!, {
      folder: rig.state,
      document: () => null,
      clock: systemClock,
      log: new Log('error', ignore, () => new Date()),
      onChange: ignore,
      onPassword: ignore,
    });
    node = await DatabaseNode.create('127.0.0.1', options);
    expect(await node.apply(server)).toEqual([]);
    stores = new StoreBackups({ ...options, stores: () => [rig.store], rootOf: () => rig.root });
    commands = backupCommands({
      storeBackups: stores,
      databaseBackups: node.agent.backups,
      databaseTransfers: node.agent.transfers,
      clock: systemClock,
      log: options.log,
    });
  }, 300_000);
  afterAll(async () => {
    await node.remove();
    await rig.remove();
  });

  it('has the files and the database under one name, although a view is broken', async () => {
    expect(await commands['backup.list'](SITE, context)).toEqual({
      files: [],
      databases: { [shop.id]: [] },
      emptyDatabases: { [shop.id]: [] },
      times: {},
    });
    await inShop(
      'ALTER DATABASE COLLATE utf8mb4_bin',
      'CREATE TABLE orders (item text, photo blob)',
      `INSERT INTO orders VALUES ('tea 🍵', x'00ff27')`,
      'CREATE VIEW items AS SELECT item FROM orders',
      'CREATE TRIGGER shout BEFORE INSERT ON orders FOR EACH ROW SET NEW.item = upper(NEW.item)',
      'CREATE TABLE gone (id int)',
      'CREATE VIEW broken AS SELECT id FROM gone',
      'DROP TABLE gone',
    );
    await commands['backup.create']({ ...SITE, backup: BACKUP, hidesDestination: true }, context);
    expect(lines.join()).not.toContain(rig.disk);
    expect(await commands['backup.list'](SITE, context)).toEqual({
      files: [BACKUP],
      databases: { [shop.id]: [BACKUP] },
      emptyDatabases: { [shop.id]: [] },
      times: { [BACKUP]: expect.any(String) as string },
    });
  });

  it('is not restored if the request is late or a trial, or if it lacks one of the parts', async () => {
    await inShop(`UPDATE orders SET item = 'spoilt'`);
    await expect(restore({ until: '2020-01-01T00:00:00Z' })).rejects.toThrow('too late');
    await rig.write('shop', 'html/index.html', 'spoilt');
    await expect(restore({ databaseIds: [shop.id, blog.id] })).rejects.toThrow('does not have the database blog');
    await expect(restore({ paths: ['html/missing'] })).rejects.toThrow('has no file');
    await restore({ store: null, isTrial: true });
    expect(await rig.read('shop', 'html/index.html')).toBe('spoilt');
    expect(await readOrders()).toMatchObject([{ item: 'spoilt' }]);
  });

  it('brings both back, removes newer tables, and keeps what it has replaced', async () => {
    await inShop('CREATE TABLE from_an_update (id int)');
    await rig.write('shop', 'html/index.html', 'spoilt');
    await restore();
    expect(await rig.read('shop', 'html/index.html')).toBe('shop');
    expect(await readOrders()).toEqual([{ item: 'tea 🍵', photo: '00FF27' }]);
    expect((await inShop('SHOW TABLES')).flatMap((row) => Object.values(row))).toEqual(['items', 'orders']);
    expect(await inShop('SELECT @@collation_database AS name')).toEqual([{ name: 'utf8mb4_bin' }]);
    expect(await inShop(`INSERT INTO orders (item) VALUES ('milk')`, 'SELECT * FROM items')).toContainEqual({
      item: 'MILK',
    });

    const [pages = ''] = /html-before-[\w-]+/.exec(lines.join(' ')) ?? [];
    expect(await rig.read('shop', `${pages}/index.html`)).toBe('spoilt');
    const [dump = ''] = /\S+\.sql\.gz/.exec(lines.join(' ')) ?? [];
    await node.agent.transfers.import({ serviceId: server.id, database: shop.name, file: basename(dump) });
    expect(await readOrders()).toMatchObject([{ item: 'spoilt' }]);
  });

  it('keeps the routines of a database without tables', async () => {
    await inShop('DROP VIEW items', 'DROP TABLE orders', 'CREATE PROCEDURE keep_me() SELECT 1');
    lines.length = 0;
    await restore({ store: null });
    expect(lines.join(' ')).toContain('Its previous contents are in');
  });

  it("keeps three dumps of the previous contents for an owner's restores, and all others", async () => {
    const directory = dirname((await node.agent.transfers.dump({ serviceId: server.id, database: shop.name })).file);
    const ofOwner = ['01', '02', '03'].map((day) => `shop-wp-202001${day}T000000000Z.before-owner-restore.sql.gz`);
    const ofAnotherDatabase = 'shop-wp-2-20190101T000000000Z.before-owner-restore.sql.gz';
    const others = [...(await readdir(directory)), ofAnotherDatabase];
    for (const name of [...ofOwner, ofAnotherDatabase]) await writeFile(join(directory, name), '');
    await restore({ store: null, hidesDestination: true });
    const [dump = ''] = /\S+\.sql\.gz/.exec(lines.at(-1) ?? '') ?? [];
    expect(lines.at(-1)).not.toContain(directory);
    expect((await readdir(directory)).sort()).toEqual([...others, ...ofOwner.slice(1), basename(dump)].sort());
    await node.agent.transfers.import({ serviceId: server.id, database: shop.name, file: basename(dump) });
  });

  it('replaces a database that cannot be dumped only on request', async () => {
    await inShop('ALTER TABLE orders DISCARD TABLESPACE');
    await expect(restore({ store: null })).rejects.toThrow('could not be saved first');
    await restore({ store: null, discardsDamaged: true });
    expect(lines.at(-1)).toContain('were discarded');
    expect(await readOrders()).toMatchObject([{ item: 'tea 🍵' }]);
  });

  it('brings lost mail back beside newer mail, with or without the pages', async () => {
    const filesOnly = { databaseIds: [], backup: '2026-12-21T09:00:00Z' };
    const home = `${rig.root}/shop`;
    const { uid } = await stat(home);
    const inInbox = (script: string) =>
      asSiteUser(uid)('/bin/sh', ['-ec', `mkdir -p ${home}/${INBOX}; cd ${home}/${INBOX}; ${script}`]);
    await expect(restore({ databaseIds: [], restores: 'mail' })).rejects.toThrow('has no mail');
    // restic rounds this time up, so the copy from the backup looks newer.
    await inInbox('touch -d @1700000000.9 kept:2, lost:2, read:2,');
    await commands['backup.create']({ ...SITE, ...filesOnly }, context);
    await inInbox('mv read:2, read:2,S; touch newer:2,');
    await rig.write('shop', 'html/index.html', 'edited');
    for (const [restores, page] of Object.entries({ mail: 'edited', 'pages-and-mail': 'shop' })) {
      await inInbox('rm lost:2,');
      await restore({ ...filesOnly, restores });
      expect(await readdir(`${home}/${INBOX}`)).toEqual(['kept:2,', 'lost:2,', 'newer:2,', 'read:2,S']);
      expect(await rig.read('shop', 'html/index.html')).toBe(page);
    }
  });

  it('goes on at night without a dump that would fill the disk, and skips empty databases', async () => {
    const dumps = join(node.directory, 'db/dumps');
    await run('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'dumps', dumps]);
    onTestFinished(async () => {
      await run('umount', [dumps]);
    });
    await inShop(`CREATE TABLE big AS SELECT repeat('x', 700000) AS text`);
    await node.asUser('bert', 'CREATE TABLE blog.posts (id int)');
    const databaseIds = [shop.id, blog.id, empty.id];
    await node.agent.backups!.make(node.agent.backups!.select(databaseIds));
    const status = node.agent.report().databaseServers?.[0]?.backup;
    expect(status?.state).toBe('failed');
    expect(status?.detail).toMatch(/Backed up 1 database .* lacks shop-wp: .* half of the free space/);
    const { databases } = backupList.parse(
      await commands['backup.list']({ ...SITE, store: null, databaseIds }, context),
    );
    expect(databases).toEqual({
      [shop.id]: [BACKUP],
      [blog.id]: [expect.stringMatching(/^[\d-]{10}$/)],
      [empty.id]: [],
    });
    expect(await readdir(dumps)).toEqual([]);
  });

  describe('that is made twice on one day', () => {
    const parts = { ...SITE, databaseIds: [blog.id] };
    const list = async () => backupList.parse(await commands['backup.list'](parts, context));
    const readState = async () => [
      await rig.read('shop', 'html/index.html'),
      (await node.asUser('bert', 'SELECT id FROM blog.posts')).length,
    ];

    it('can be restored from either time', async () => {
      const databases = node.agent.backups!;
      await rig.write('shop', 'html/index.html', 'night');
      await stores.make(rig.store);
      await rig.write('shop', 'html/index.html', 'noon');
      await node.asUser('bert', 'INSERT INTO blog.posts VALUES (1)');
      await databases.make(databases.select([blog.id]));
      await stores.make(rig.store);

      const { files, databases: dumps } = await list();
      expect(dumps[blog.id]).toHaveLength(2);
      for (const [index, expected] of [
        [1, ['night', 0]],
        [0, ['noon', 1]],
      ] as const) {
        await restore({ databaseIds: [], backup: files[index] });
        await restore({ store: null, databaseIds: [blog.id], backup: dumps[blog.id]?.[index] });
        expect(await readState()).toEqual(expected);
      }
    });

    it('is not made again by a node that takes over', async () => {
      const before = await list();
      const folder = new StateDirectory(join(rig.base, 'new-writer'));
      await folder.prepare();
      // The last scheduled time is half a day ago, whenever this test runs.
      const schedule = () => ({ atMinute: ((new Date().getHours() + 12) % 24) * 60, keptDays: 30 });
      const fresh = { ...options, folder, schedule };
      const service = node.agent.backups!.select([blog.id, empty.id]);
      const successors = [
        [
          service.id,
          new DatabaseBackups({ ...fresh, services: () => [service], databasesDir: join(node.directory, 'db') }),
        ],
        [rig.store.id, new StoreBackups({ ...fresh, stores: () => [rig.store], rootOf: () => rig.root })],
      ] as const;
      for (const [id, backups] of successors) {
        backups.start();
        await expect.poll(() => backups.statusOf(id).state, { timeout: 200_000 }).toBe('done');
        await backups.stop();
      }
      expect(await list()).toEqual(before);
    });
  });

  it('is not given to another site that gets the name of the database after a purge', async () => {
    const heir = newDatabase(shop.name);
    await node.apply({ ...server, databases: [heir], users: [], purgedIds: [shop.id] });
    await expect(restore({ store: null, databaseIds: [heir.id] })).rejects.toThrow('does not have the database');
  });
});
