import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { chown, mkdir, readdir, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import { createConnection } from 'mysql2/promise';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type DatabaseServer, databaseSocketPath, observedDatabaseServer } from '#libs/contracts';
import { suspend } from '#libs/testing';
import { systemClock } from '../shared/clock.js';
import { withSql } from './server/sql.js';
import { DatabaseNode, newDatabase, newServer, newUser, PASSWORD } from './testing/database-node.js';
import { SiteDumps } from './transfers/site-dumps.js';

const run = promisify(execFile);
const PATIENT = { timeout: 60_000, interval: 100 };
const [shop, blog] = [newDatabase('my_shop'), newDatabase('myxshop')];
const [anna, bert] = [newUser('anna', shop), newUser('bert', blog)];
const base = newServer({ databases: [shop, blog], users: [anna, bert] });
const sockets = [{ serviceId: base.id, host: '127.0.0.1', port: base.port }];

let node: DatabaseNode;
const apply = (change: Partial<DatabaseServer> = {}) => node.apply({ ...base, ...change }, sockets);
const sizeOf = (name: string): number | undefined => node.report().sizes.find((one) => one.name === name)?.bytes;
const readOrders = () => node.asUser('anna', 'SELECT item FROM my_shop.orders');

/** Packs texts into a ZIP archive, as phpMyAdmin does. */
function zip(texts: Readonly<Record<string, string | Buffer>>): Buffer {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'zip-'));
  for (const [name, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(directory.path, name)), { recursive: true });
    writeFileSync(join(directory.path, name), text);
  }
  execFileSync('bsdtar', ['-caf', 'a.zip', ...Object.keys(texts)], { cwd: directory.path });
  return readFileSync(join(directory.path, 'a.zip'));
}

async function importText(file: string, content: string | Buffer) {
  await mkdir(join(node.directory, 'imports'), { recursive: true });
  await writeFile(join(node.directory, 'imports', file), content);
  return node.agent.transfers.import({ serviceId: base.id, database: blog.name, file });
}

beforeAll(async () => {
  node = await DatabaseNode.create('127.0.0.1');
  expect(await apply()).toEqual([]);
  await node.asUser('anna', 'USE my_shop', 'CREATE TABLE orders (item text)', `INSERT INTO orders VALUES ('tea')`);
}, 120_000);
afterAll(() => node.remove(), 120_000);

describe('a database service on one node', { timeout: 120_000 }, () => {
  it('reports its version and the sizes of its databases', async () => {
    await apply();
    expect(observedDatabaseServer.parse(node.report())).toMatchObject({ state: 'serving', troubles: [] });
    expect(node.report().version).toContain('MariaDB');
    expect([sizeOf('my_shop'), sizeOf('myxshop')]).toEqual([65_536, 0]);
  });

  it('is localhost for mysqli, PDO and the mariadb client on a node without sandboxes', async () => {
    const script = `echo (new mysqli('localhost', 'anna', $argv[1], 'my_shop'))->query('SELECT item FROM orders')->fetch_row()[0],
      (new PDO('mysql:host=localhost;dbname=my_shop', 'anna', $argv[1]))->query('SELECT item FROM orders')->fetchColumn();`;
    const job = `php -r "$SCRIPT" "$MYSQL_PWD" && mariadb -h localhost -u anna -N -e 'SELECT item FROM my_shop.orders'`;
    const settings = join(node.directory, 'run', base.id);
    const env = {
      PATH: '/usr/bin',
      SCRIPT: script,
      MYSQL_PWD: PASSWORD,
      PHP_INI_SCAN_DIR: `:${settings}`,
      MARIADB_HOME: settings,
    };
    const { stdout } = await run('/bin/sh', ['-c', job], { uid: 65_534, gid: 65_534, cwd: '/', env });
    expect(stdout).toBe('teateatea\n');
  });

  it('gets few connections of one site that do not log in, and all that do', async () => {
    const socketPath = databaseSocketPath(base.id, join(node.directory, 'run'));
    const silent = Array.from({ length: 100 }, () => connect(socketPath).on('error', () => undefined));
    const countSilent = async () =>
      (await node.asRoot('SHOW PROCESSLIST')).filter((row) => row['User'] === 'unauthenticated user').length;
    await expect.poll(countSilent).toBeGreaterThanOrEqual(32);
    const login = `echo (new mysqli('localhost', 'anna', $argv[1], null, 0, $argv[2]))->query('SELECT 1')->fetch_row()[0];`;
    const ofOtherSite = await run('php', ['-r', login, PASSWORD, socketPath], { uid: 65_534, gid: 65_534, cwd: '/' });
    expect(ofOtherSite.stdout).toBe('1');
    // The server may still list connections that have just timed out.
    expect(await countSilent()).toBeLessThanOrEqual(2 * 32);
    for (const socket of silent) socket.destroy();
    const logIn = () => createConnection({ user: 'anna', password: PASSWORD, socketPath });
    const connections = await Promise.all(Array.from({ length: 80 }, logIn));
    await Promise.all(connections.map((connection) => connection.end()));
  });

  it('keeps sites apart, although _ is a wildcard in a grant', async () => {
    const visible = await node.asUser('anna', 'SHOW DATABASES');
    expect(visible.map((row) => row['Database'])).toEqual(['information_schema', 'my_shop']);
    await expect(node.asUser('bert', 'SELECT * FROM my_shop.orders')).rejects.toThrow(/denied/);
    await expect(node.asUser('anna', 'CREATE DATABASE myyshop')).rejects.toThrow(/denied/);
    await apply({ users: [anna, { ...bert, databases: [blog.name, shop.name] }] });
    await expect(node.asUser('bert', 'SELECT * FROM my_shop.orders')).rejects.toThrow(/denied/);
  });

  it('refuses connections from outside the cluster', async () => {
    const socket = connect({ host: '127.0.0.1', port: base.port, localAddress: '127.0.0.9' });
    await expect(once(socket, 'data')).rejects.toThrow(/ECONNREFUSED/);
  });

  it('disconnects a node that is no longer in the cluster, and no other', async () => {
    await apply({ clientAddresses: [...base.clientAddresses, '127.0.0.9', 'fd00::9'] });
    const logIn = (localAddress: string) =>
      createConnection({
        user: 'anna',
        password: PASSWORD,
        stream: connect({ host: '127.0.0.1', port: base.port, localAddress }),
      });
    const [kept, removed] = [await logIn('127.0.0.1'), await logIn('127.0.0.9')];
    removed.on('error', () => undefined);
    await apply({ clientAddresses: [...base.clientAddresses, 'fd00::9'] });
    await expect(removed.query('SELECT 1')).rejects.toThrow(/closed|lost|ECONNRESET/i);
    await kept.query('SELECT 1');
    await kept.end();
  });

  it.each([
    ['is removed', [bert]],
    ['gets another password', [{ ...anna, passwordHash: `*${'A'.repeat(40)}` }, bert]],
  ])('disconnects a user who %s', async (_change, users) => {
    await withSql({ user: 'anna', password: PASSWORD, host: '127.0.0.1', port: base.port }, async (sql) => {
      await apply({ users });
      await expect(sql('SELECT 1')).rejects.toThrow(/closed|lost|killed/i);
    });
    await apply();
  });

  it('turns a MyISAM table into an InnoDB table', async () => {
    const [table] = await node.asUser(
      'bert',
      'USE myxshop',
      'CREATE TABLE old (a int) ENGINE MyISAM',
      `SHOW TABLE STATUS LIKE 'old'`,
    );
    expect(table?.['Engine']).toBe('InnoDB');
    await node.asUser('bert', 'DROP TABLE myxshop.old');
  });

  it(
    'knows the names of time zones, also in data that an earlier release has created',
    { timeout: 600_000 },
    async () => {
      const convert = () =>
        node.asUser('anna', `SELECT hour(convert_tz('2026-07-01', 'UTC', 'Europe/Berlin')) AS hour`);
      await node.service.server.timeZones.update();
      await node.asRoot('TRUNCATE mysql.time_zone_name');
      expect(await convert()).toEqual([{ hour: null }]);
      await rm(node.service.server.directory.pathOf('data/time-zones-loaded'));
      await apply();
      await expect.poll(convert, { ...PATIENT, timeout: 300_000 }).toEqual([{ hour: '2' }]);
    },
  );

  it('has the same default collation and isolation in every version', async () => {
    const query = `SELECT collation(CONVERT('a' USING utf8mb4)) AS name, @@innodb_snapshot_isolation + 0 AS isolation`;
    expect(await node.asUser('anna', query)).toEqual([{ name: 'utf8mb4_general_ci', isolation: '0' }]);
  });

  it('lets a read-only user only read', async () => {
    await apply({ users: [{ ...anna, isReadOnly: true }, bert] });
    expect(await readOrders()).toEqual([{ item: 'tea' }]);
    await expect(node.asUser('anna', 'DELETE FROM my_shop.orders')).rejects.toThrow(/denied/);
  });

  it('disconnects the users of a suspended site, and lets them in again later', async () => {
    await apply();
    await withSql({ user: 'anna', password: PASSWORD, host: '127.0.0.1', port: base.port }, async (sql) => {
      await apply({ users: [{ ...anna, isLocked: true }, bert] });
      await expect(sql('SELECT 1')).rejects.toThrow(/closed|lost|killed/i);
    });
    await expect(readOrders()).rejects.toThrow(/locked/);
    await apply();
    expect(await readOrders()).toEqual([{ item: 'tea' }]);
  });

  it('limits the connections of a user to its share, and ends them only if they exceed a new share', async () => {
    const withShare = (maxConnections: number) => apply({ users: [{ ...anna, maxConnections }, bert] });
    const access = { user: 'anna', password: PASSWORD, host: '127.0.0.1', port: base.port };
    await withSql(access, (first) =>
      withSql(access, async () => {
        await withShare(2);
        await expect(readOrders()).rejects.toThrow(/max_user_connections/);
        expect([await first('SELECT 1 AS a'), await node.asUser('bert', 'SELECT 1 AS a')]).toEqual([
          [{ a: '1' }],
          [{ a: '1' }],
        ]);
        await withShare(1);
        await expect(first('SELECT 1')).rejects.toThrow(/closed|lost|killed/i);
      }),
    );
    await apply();
    expect(await node.asUser('anna', 'SELECT @@max_user_connections AS most')).toEqual([{ most: '100' }]);
  });

  it('stops the growth of a database over its quota, until its owner has made it smaller', async () => {
    const limited = { ...newDatabase('big-one', shop.siteId), quotaBytes: 2 ** 20 };
    const change = { databases: [shop, blog, limited], users: [anna, bert, newUser('carl', limited)] };
    const asCarl = (...statements: string[]) => node.asUser('carl', 'USE `big-one`', ...statements);
    await apply(change);
    await asCarl(`CREATE TABLE t AS SELECT REPEAT('x', 2000000) AS a`);
    await apply(change);
    expect(sizeOf('big-one')).toBeGreaterThan(2_000_000);
    await expect(asCarl(`INSERT INTO t VALUES ('more')`)).rejects.toThrow(/INSERT command denied/);
    await asCarl('DELETE FROM t', 'ALTER TABLE t FORCE');
    await apply(change);
    expect(await asCarl(`INSERT INTO t VALUES ('more')`, 'SELECT a FROM t')).toEqual([{ a: 'more' }]);
  });

  it('keeps the data of a removed database for its own site, and deletes it only when it is purged', async () => {
    const [old, next] = [newDatabase('archive'), newDatabase('archive')];
    const having = (database: typeof old) => ({
      databases: [shop, blog, database],
      users: [anna, bert, newUser('dora', database)],
    });
    const listTables = () => node.asUser('dora', 'SHOW TABLES FROM archive');
    await apply(having(old));
    await node.asUser('dora', 'CREATE TABLE archive.letters (a int PRIMARY KEY)');
    await node.asRoot('CREATE TABLE myxshop.replies (a int REFERENCES archive.letters (a))');
    await apply();
    await expect(listTables()).rejects.toThrow(/denied/);
    await apply(having(old));
    expect(await listTables()).toHaveLength(1);

    const message = 'The server already has a database archive, which does not belong to this site.';
    expect(await apply(having(next))).toMatchObject([{ message, concerns: [next.id] }]);
    await expect(listTables()).rejects.toThrow(/denied/);
    expect(await apply({ ...having(next), purgedIds: [old.id] })).toEqual([]);
    expect(await listTables()).toEqual([]);
    await node.asRoot('DROP TABLE myxshop.replies');
  });

  it('changes nothing while nothing has changed, and resizes its memory without a restart', async () => {
    const read = 'SELECT @@gtid_binlog_pos AS position, @@report_host AS run';
    await apply();
    const before = await node.asRoot(read);
    await node.restartAgent();
    await apply({ memoryMegabytes: 256 });
    expect(await node.asRoot(read)).toEqual(before);
    await expect
      .poll(() => node.asRoot('SELECT @@innodb_buffer_pool_size AS bytes'), PATIENT)
      .toEqual([{ bytes: String(256 * 2 ** 20) }]);
  });

  it('warns about more memory than the node has, and still starts after a crash', async () => {
    const oversized = { memoryMegabytes: 4_194_304 };
    await apply(oversized);
    expect.soft(node.warnings).toEqual([expect.stringMatching(/has only \d+ MiB/)]);
    await node.service.server.kill();
    expect(await apply(oversized)).toEqual([]);
    expect(await readOrders()).toEqual([{ item: 'tea' }]);
    expect([await apply(), node.warnings]).toEqual([[], []]);
  });

  it('starts the server again after a crash', async () => {
    await node.service.server.kill();
    expect(await apply()).toEqual([]);
    expect(sizeOf('my_shop')).toBe(65_536);
    await node.asUser('anna', `UPDATE my_shop.orders SET item = 'tea'`);
    expect(await readOrders()).toEqual([{ item: 'tea' }]);
  });

  it('replaces a server that stays frozen', async () => {
    const { server } = node.service;
    const pid = (await server.findProcess())?.pid ?? NaN;
    await suspend(pid);
    const findPidLater = async () => {
      node.clock.skip(120_000);
      return (await server.findProcess())?.pid;
    };
    // Several attempts to connect must time out first.
    await expect.poll(findPidLater, { ...PATIENT, timeout: 100_000 }).not.toBe(pid);
    expect(await apply()).toEqual([]);
    await node.asUser('anna', `UPDATE my_shop.orders SET item = 'tea'`);
    expect(await readOrders()).toEqual([{ item: 'tea' }]);
  });
});

describe('dumps', { timeout: 120_000 }, () => {
  const TEXT = 'DEFINER=`a`@`b` utf8mb4_0900_ai_ci größer';
  const FOREIGN = `/*M!999999\\- enable the sandbox mode */
/*!999999\\- enable the sandbox mode */
-- MySQL dump, it's from another host
SET @@SESSION.SQL_LOG_BIN= 0;
CREATE DATABASE /*!32312 IF NOT EXISTS*/ \`old\` /*!40100 DEFAULT COLLATE utf8mb4_0900_ai_ci */;
USE \`old\`;
CREATE TABLE posts (body text) ENGINE=MyISAM DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci;
INSERT INTO posts VALUES ('${TEXT}');
/*!50001 CREATE ALGORITHM=UNDEFINED */
/*!50013 DEFINER=\`root\`@\`localhost\` SQL SECURITY DEFINER */
/*!50001 VIEW recent AS SELECT body FROM posts */;
DELIMITER ;;
CREATE DEFINER='old'@'%' FUNCTION count_posts() RETURNS int BEGIN RETURN (SELECT COUNT(*) FROM posts); END ;;
DELIMITER ;
`;
  const readPosts = () => node.asUser('bert', 'USE myxshop', 'SELECT body, count_posts() AS count FROM recent');

  it('are imported despite a foreign DEFINER and an unknown collation, with their data unchanged', async () => {
    const { previousDump, notes } = await importText('old.sql.gz', gzipSync(FOREIGN));
    expect(previousDump).toBeNull();
    expect(notes.join(' ')).toMatch(/skipped.*DEFINER/);
    expect(await readPosts()).toEqual([{ body: TEXT, count: '1' }]);
  });

  const manyColumns = Array.from({ length: 40 }, (_, index) => `text${index} text`).join();
  it.each([
    ['a row format of MyISAM', 'CREATE TABLE t (id int) ENGINE=MyISAM ROW_FORMAT=FIXED;'],
    ['options of Aria', 'CREATE TABLE t (id int) ENGINE=Aria PAGE_CHECKSUM=1 ROW_FORMAT=PAGE TRANSACTIONAL=1;'],
    ['a wide table of an old server', `CREATE TABLE t (id int, ${manyColumns}) ROW_FORMAT=COMPACT;`],
    ['a byte order mark and the line ends of Windows', '\uFEFFUSE other;\r\nCREATE TABLE t (id int);\r\n'],
  ])('imports a dump with %s', async (_what, text) => {
    await node.asUser('bert', 'DROP TABLE IF EXISTS myxshop.t');
    await importText('foreign.sql', `${text}\nINSERT INTO t (id) VALUES (7);`);
    expect(await node.asUser('bert', 'SELECT id FROM myxshop.t')).toEqual([{ id: '7' }]);
  });

  const SMALL = `DROP TABLE IF EXISTS t; CREATE TABLE t (name text);\r\nINSERT INTO t VALUES ('größer');`;
  it.each([
    ['compressed.sql', gzipSync(SMALL)],
    ['unpacked-by-a-browser.sql.gz', SMALL],
    ['BACKUP.SQL', SMALL],
    ['from-powershell.sql', Buffer.from(`\uFEFF${SMALL}`, 'utf16le')],
    ['shop.sql.zip', () => zip({ 'shop.sql': SMALL })],
    ['from-a-mac.zip', () => zip({ 'a/größe.SQL': SMALL, '__MACOSX/a/._größe.SQL': 'x', README: 'x' })],
    ['from-windows.zip', () => zip({ 'shop.sql': Buffer.from(`\uFEFF${SMALL}`, 'utf16le') })],
    ['shop.sql.xz', () => execFileSync('xz', { input: SMALL })],
    ['shop.sql.bz2', () => execFileSync('bzip2', { input: SMALL })],
    ['shop.sql.zst', zstdCompressSync(SMALL)],
  ])('are read by their contents, such as %s', async (file, given) => {
    const content = typeof given === 'function' ? given() : given;
    await node.asUser('bert', 'DROP TABLE IF EXISTS myxshop.t');
    await importText(file, content);
    expect(await node.asUser('bert', 'SELECT name FROM myxshop.t')).toEqual([{ name: 'größer' }]);
  });

  it.each([
    ['cut.sql.zip', () => zip({ 'a.sql': SMALL }).subarray(0, 90), /cut.sql.zip cannot be unpacked/],
    ['cut.sql.xz', () => execFileSync('xz', { input: SMALL }).subarray(0, 90), /cut.sql.xz cannot be unpacked/],
    ['two.zip', () => zip({ 'a.sql': SMALL, 'b.sql': SMALL }), /^two.zip contains several .sql files/],
    ['pages.zip', () => zip({ 'index.html': 'page' }), /^pages.zip contains no .sql file/],
    ['nothing.sql', () => '', /^nothing.sql is empty/],
  ])('are refused before anything is changed, such as %s', async (file, createContent, reason) => {
    await expect(importText(file, createContent())).rejects.toThrow(reason);
  });

  it('bring a database back as it was', async () => {
    const { file } = await node.agent.transfers.dump({ serviceId: base.id, database: blog.name });
    await node.asUser('bert', 'DELETE FROM myxshop.posts');
    const { previousDump } = await node.agent.transfers.import({
      serviceId: base.id,
      database: blog.name,
      file: basename(file),
    });
    expect(existsSync(previousDump ?? '')).toBe(true);
    expect(await readPosts()).toEqual([{ body: TEXT, count: '1' }]);
  });

  it.each([
    [
      'another database',
      'SELECT 1;\nDELETE FROM my_shop.orders;\n',
      /at line 2: DELETE command denied.*previous contents/,
    ],
    ['a command of the client', '\\! true\n', /ERROR.* at line 1/],
    ['an unknown collation', 'CREATE TABLE t (a text) COLLATE klingon_ci;', /Unknown collation: 'klingon_ci'/],
    ['two databases', 'USE a;\nUSE b;\n', /several databases: a and b/],
  ])('are refused with the reason if they contain %s', async (_what, text, reason) => {
    await expect(importText('bad.sql', text)).rejects.toThrow(reason);
    expect(await readOrders()).toEqual([{ item: 'tea' }]);
  });

  it('are refused if the file is cut off', async () => {
    await expect(importText('cut.sql.gz', gzipSync('SELECT 1;').subarray(0, 15))).rejects.toThrow(/unexpected end/);
  });
});

describe("dumps in a site's directory", { timeout: 120_000 }, () => {
  const uid = 58_410;
  const inDumps = (file = ''): string => join(node.directory, 'www/shop/dumps', file);
  const transfer = (file: string | null, change: object = {}) => {
    const places = { www: join(node.directory, 'www'), runDirectory: join(node.directory, 'run') };
    const dumps = new SiteDumps({
      ...places,
      sites: () => [{ user: 'shop', uid, state: 'active' }],
      clock: systemClock,
    });
    const login = { serviceId: base.id, database: shop.name, user: 'anna', password: PASSWORD };
    return dumps.transfer({ ...login, site: 'shop', store: 'main', until: '2999-01-01T00:00:00Z', file, ...change });
  };

  beforeAll(async () => {
    await mkdir(inDumps('..'), { recursive: true });
    await chown(inDumps('..'), uid, uid);
  });

  it('belong to the site, and bring the database back', async () => {
    await transfer(null);
    const [file = ''] = await readdir(inDumps());
    expect(await stat(inDumps(file))).toMatchObject({ uid, mode: 0o100_600 });
    await node.asUser('anna', 'DELETE FROM my_shop.orders');
    expect(await transfer(file)).toMatchObject({ previousDump: expect.stringContaining(inDumps()) as string });
    expect(await readOrders()).toEqual([{ item: 'tea' }]);
  });

  it('can be in a ZIP archive', async () => {
    await writeFile(inDumps('shop.sql.zip'), zip({ 'shop.sql': 'CREATE TABLE zipped SELECT 1 AS a;' }));
    await transfer('shop.sql.zip');
    expect(await node.asUser('anna', 'SELECT a FROM my_shop.zipped')).toEqual([{ a: '1' }]);
  });

  it('are adapted, and say if the routines of another user were left out', async () => {
    await node.asRoot('CREATE PROCEDURE my_shop.of_root() SELECT 1');
    await writeFile(inDumps('old.sql'), 'CREATE DEFINER=old@localhost VIEW items AS SELECT item FROM orders;');
    expect((await transfer('old.sql')).notes.join(' ')).toMatch(/`of_root` is not in the dump.*DEFINER/);
    expect(await node.asUser('anna', 'SELECT * FROM my_shop.items')).toEqual([{ item: 'tea' }]);
  });

  it('also mention those routines if the import fails', async () => {
    await writeFile(inDumps('broken.sql'), 'SELECT nothing;');
    await expect(transfer('broken.sql')).rejects.toThrow(/previous contents are in.*`of_root` is not in the dump/);
  });

  it('are not imported over the quota, when tables can be dropped but not created', async () => {
    onTestFinished(async () => {
      await apply();
    });
    await apply({ databases: [{ ...shop, quotaBytes: 1 }, blog] });
    await writeFile(inDumps('smaller.sql'), 'DROP TABLE orders; CREATE TABLE orders (item text);');
    await expect(transfer('smaller.sql')).rejects.toThrow('over its quota');
    expect(await readOrders()).toEqual([{ item: 'tea' }]);
  });

  it('reach no file and no database that the site cannot', async () => {
    await writeFile(join(node.directory, 'private.sql'), 'SELECT 1;', { mode: 0o600 });
    await symlink(join(node.directory, 'private.sql'), inDumps('link.sql'));
    await run('mkfifo', [inDumps('pipe.sql')]);
    for (const file of ['link.sql', 'pipe.sql']) await expect(transfer(file)).rejects.toThrow('no readable file');
    await writeFile(inDumps('other.sql'), `CREATE TABLE myxshop.other (a int);\n${'SELECT 1;\n'.repeat(100_000)}`);
    await expect(transfer('other.sql')).rejects.toThrow(/at line 1: CREATE command denied/);
    for (const change of [{ password: 'wrong' }, { database: blog.name }])
      await expect(transfer(null, change)).rejects.toThrow(/cannot open the database.*denied/);
  });

  it('are refused with an endless statement, or if the request is late', async () => {
    await writeFile(inDumps('endless.sql.gz'), Array<Buffer>(257).fill(gzipSync(Buffer.alloc(2 ** 20, 'x'))));
    await expect(transfer('endless.sql.gz')).rejects.toThrow('a statement of more than 256 MiB');
    await expect(transfer('old.sql', { until: '2020-01-01T00:00:00Z' })).rejects.toThrow('too late');
  });

  it('change nothing if the site has no space for the previous contents', async () => {
    await run('mount', ['-t', 'tmpfs', '-o', 'size=4k', 'dumps', inDumps()]);
    onTestFinished(async () => {
      await run('umount', [inDumps()]);
    });
    await writeFile(inDumps('drop.sql'), 'DROP TABLE orders;');
    await expect(transfer('drop.sql')).rejects.toThrow(/was not changed.*No space left/);
    expect([await readdir(inDumps()), await readOrders()]).toEqual([['drop.sql'], [{ item: 'tea' }]]);
  });
});

describe('an external server', { timeout: 120_000 }, () => {
  it('gets databases and users, and keeps those that it already has', async () => {
    await node.asRoot(`GRANT ALL ON *.* TO boss@'%' IDENTIFIED BY 'secret' WITH GRANT OPTION`);
    await node.asRoot('CREATE DATABASE payroll');
    // From here on, the server is no longer supervised, like one outside the cluster.
    await node.restartAgent();
    const client = await DatabaseNode.create('127.0.0.1');
    const [crm, payroll] = [newDatabase('crm'), newDatabase('payroll')];
    const external = { host: '127.0.0.1', user: 'boss', password: 'secret' };
    const users = [newUser('eva', crm), newUser('boss', crm)];
    const server = newServer({ port: base.port, external, databases: [crm, payroll], users });
    try {
      const refused = await client.apply({ ...server, external: { ...external, password: 'wrong' } });
      expect(refused[0]?.message).toMatch(/Access denied for user 'boss'/);
      expect((await client.apply(server)).map(({ message }) => message)).toEqual([
        'The server already has a database payroll, which does not belong to this site.',
        'The server already has a user boss, which does not belong to this site.',
      ]);
      await client.asUser('eva', 'CREATE TABLE crm.leads AS SELECT 1 AS a');
      const order = { serviceId: server.id, database: 'crm' };
      const { file } = await client.agent.transfers.dump(order);
      await client.asUser('eva', 'DROP TABLE crm.leads');
      await client.agent.transfers.import({ ...order, file: basename(file) });
      expect(await client.asUser('eva', 'SELECT a FROM crm.leads')).toEqual([{ a: '1' }]);
    } finally {
      await client.remove();
      await apply();
    }
  });
});
