import { readdir, readFile, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { DatabaseNode, newDatabase, newServer, newUser } from '../../databases/testing/database-node.js';
import { BackupRig, run } from '../../testing/backup-rig.js';
import type { DatabaseBackups } from '../database-backups.js';
import type { BackupOptions } from '../nightly-backups.js';

const [shop, blog] = [newDatabase('shop'), newDatabase('blog')];
const reports = newDatabase('reports', shop.siteId);
const anna = { ...newUser('anna', shop), databases: ['shop', 'reports'] };
const server = newServer({
  databases: [shop, reports, blog, newDatabase('empty')],
  users: [anna, newUser('bert', blog)],
});
let rig: BackupRig;
let node: DatabaseNode;
let options: BackupOptions;
let backups: DatabaseBackups;

const backUp = () => backups.make(backups.listSubjects()[0]!);
const verify = async (key: string) =>
  (
    await backups.verify(server.id, {
      keys: [key],
      readsAll: false,
      discardsDamaged: false,
      onProgress: () => undefined,
    })
  ).join(' ');
const readPart = (id: string) => backups.verifications.get(server.id).parts.find(({ key }) => key === id);

describe.runIf(process.getuid?.() === 0)('the backups of databases', { timeout: 400_000 }, () => {
  beforeAll(async () => {
    rig = await BackupRig.create();
    options = rig.composeOptions();
    node = await DatabaseNode.create('127.0.0.1', options);
    expect(await node.apply(server)).toEqual([]);
    backups = node.agent.backups!;
    await node.asUser(
      'anna',
      'USE shop',
      'CREATE SEQUENCE numbers',
      'CREATE TABLE orders (id int DEFAULT nextval(numbers), item longtext, photo blob, weight float) WITH SYSTEM VERSIONING',
      `INSERT INTO orders (item, photo, weight) VALUES (repeat('tea 🍵\n(', 200000), x'00ff27', 1234567), ('', NULL, 0.1)`,
      'UPDATE orders SET photo = NULL',
      'CREATE TABLE dice (id int, throw double AS (rand()))',
      'INSERT INTO dice (id) VALUES (1)',
      'CREATE VIEW reports.items AS SELECT item FROM shop.orders',
      'CREATE TRIGGER shout BEFORE INSERT ON orders FOR EACH ROW SET NEW.item = upper(NEW.item)',
      'CREATE PROCEDURE one() SELECT 1',
      'CREATE TABLE gone (id int)',
      'CREATE VIEW broken AS SELECT id FROM gone',
      // A result shows fewer notes than this.
      ...Array.from({ length: 25 }, (_, index) => `CREATE VIEW reports.broken_${index} AS SELECT id FROM gone`),
      'DROP TABLE gone',
    );
    await node.asUser(
      'bert',
      'USE blog',
      'CREATE TABLE posts (title varchar(9), views float)',
      `INSERT INTO posts VALUES ('first', 1234567)`,
      'CREATE TABLE tags (id int)',
    );
  }, 300_000);
  afterAll(async () => {
    await node.remove();
    await rig.remove();
  });

  it("save the other sites while one site's table is locked, and warn of what a dump leaves out", async () => {
    let backingUp: Promise<void> | undefined;
    await node.service.server.query(async (sql) => {
      await sql('LOCK TABLES shop.orders WRITE');
      backingUp = backUp();
      await vi.waitUntil(() => readPart(blog.id)?.backedUpAt, { timeout: 120_000 });
      expect(readPart(shop.id)).toBeUndefined();
    });
    await backingUp;
    expect(backups.statusOf(server.id)).toMatchObject({
      state: 'done',
      warning: expect.stringMatching(/^shop: .*`broken`/) as string,
    });
    expect(backups.verifications.get(server.id).parts).toHaveLength(3);
  });

  it('are loaded and compared without a write to the live server, and leave nothing behind', async () => {
    const position = await node.asRoot('SELECT @@gtid_binlog_pos');
    expect(await verify(shop.id)).toBe('');
    expect([shop, reports, blog].map(({ id }) => readPart(id)?.verifiedAt !== null)).toEqual([true, true, false]);
    expect(await node.asRoot('SELECT @@gtid_binlog_pos')).toEqual(position);
    expect(await readdir(`${node.directory}/db/dumps`)).toEqual([]);
    expect((await run('ps', ['-eo', 'args'])).stdout).not.toContain(`${node.directory}/db/dumps`);
  });

  it('are verified if an earlier release has made them with mariadb-dump', async () => {
    const save = options.restic.save.bind(options.restic);
    const socket = `--socket=${node.service.server.directory.pathOf('run/mysqld.sock')}`;
    const older = vi.spyOn(options.restic, 'save').mockImplementation(async (name, snapshot) => {
      const style = ['--dump-history', '--routines', '--hex-blob', '--skip-add-locks', '--single-transaction'];
      const target = [`--result-file=${snapshot.path}/shop.sql`, '--ignore-table=shop.broken', 'shop'];
      await run('mariadb-dump', ['--no-defaults', socket, ...style, ...target]);
      return save(name, snapshot);
    });
    await backups.backUpSelected(backups.select([shop.id]), '2026-12-20T14:00:00Z').finally(() => older.mockRestore());
    expect(await verify(shop.id)).toBe('');
  });

  it.each([
    ['does not load', /CREATE TABLE/, 'CREATE TALE', 'ERROR 1064'],
    ['loads other values', /varchar\(9\)/, 'varchar(2)', 'the table posts has other values'],
    ['has a rounded value', /1234567/, '1234570', 'the table posts has other values'],
    ['lacks a row', /INSERT INTO `posts`[^;]*;/, '', 'the table posts has 0 rows instead of 1'],
    ['lacks a table', /-- Table structure for table `tags`[^]*-- Checksum.*/, '', '`tags` is missing'],
  ])('are not verified if a dump %s', async (_name, pattern, replacement, reason) => {
    const save = options.restic.save.bind(options.restic);
    const faulty = vi.spyOn(options.restic, 'save').mockImplementation(async (name, snapshot) => {
      const path = `${snapshot.path}/blog.sql`;
      await writeFile(path, (await readFile(path, 'utf8')).replace(pattern, replacement));
      return save(name, snapshot);
    });
    await backups.backUpSelected(backups.select([blog.id]), '2026-12-20T14:05:00Z').finally(() => faulty.mockRestore());
    expect(await verify(blog.id)).toContain(reason);
    expect(readPart(blog.id)?.verifiedAt).toBeNull();
  });
});
