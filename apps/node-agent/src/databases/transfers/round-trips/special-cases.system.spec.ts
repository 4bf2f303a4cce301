import { readFile } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { withSql } from '../../server/sql.js';
import { newUser } from '../../testing/database-node.js';
import { anna, PATIENT, shop, TransferRig } from '../../testing/transfer-rig.js';
import { dumpAsAdmin } from '../dump-database.js';
import { TableLockedError } from '../lock-waits.js';

let rig: TransferRig;
beforeAll(async () => {
  rig = await TransferRig.create();
  await rig.start();
}, 300_000);
beforeEach(() => rig.emptySite(), 120_000);
afterAll(() => rig.close(), 120_000);

/** Returns the notes of the backup and those of the restore. */
async function backUpAndRestore(): Promise<[string, string]> {
  const { paths, notes } = await rig.backUp();
  await rig.emptySite();
  return [notes.join(' '), (await rig.restore(paths)).get(shop.name)?.notes.join(' ') ?? ''];
}

describe('a backup and its restore', { timeout: 300_000 }, () => {
  it('both name a broken view, whose definition stays in the dump', async () => {
    await rig.inShop(
      'CREATE TABLE t SELECT 1',
      'CREATE FUNCTION f() RETURNS int RETURN 1',
      'CREATE VIEW `two\nlines` AS SELECT f() + 12345',
      'DROP FUNCTION f',
    );
    const { file } = await rig.node.agent.transfers.dump(rig.orderFor(shop.name));
    expect(gunzipSync(await readFile(file)).toString()).toMatch(/^-- Broken view .* 12345/m);
    for (const notes of await backUpAndRestore()) expect(notes).toMatch(/view `two lines` is broken/);
    await rig.importText('DO 1;');
    expect(await rig.inShop('SELECT 1 FROM t')).toHaveLength(1);
  });

  it('keep the former rows of a table that is versioned by transaction ids, and the history of the others', async () => {
    await rig.inShop(
      `CREATE TABLE t (id int PRIMARY KEY, a float, s bigint unsigned AS ROW START, e bigint unsigned AS ROW END,
         PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING`,
      'CREATE TABLE u WITH SYSTEM VERSIONING SELECT 1 AS a',
      'INSERT INTO t (id, a) VALUES (1, 1234567)',
      ...['t', 't', 'u'].map((table) => `UPDATE ${table} SET a = a + 1`),
    );
    const read = async () => [
      await rig.inShop('SELECT a + 0e0, e = ~0 FROM t FOR SYSTEM_TIME ALL ORDER BY e'),
      await rig.inShop('SELECT a, row_start FROM u FOR SYSTEM_TIME ALL ORDER BY a'),
    ];
    const before = await read();
    await rig.importText('DO 1;');
    expect(await backUpAndRestore()).toEqual(['', '']);
    expect(await read()).toEqual(before);
  });

  it('keep the defaults of empty tables, also of one whose foreign key follows an import', async () => {
    const columns = `a float NOT NULL DEFAULT 1234567, b varchar(1) NOT NULL DEFAULT '😀', c enum('👍 yes', '👎 no')`;
    await rig.inShop(
      `CREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY, ${columns})`,
      `CREATE TABLE \`shop-archive\`.t (id int REFERENCES shop.t (id), ${columns})`,
    );
    await rig.importText('DO 1;');
    await backUpAndRestore();
    for (const table of ['t', '`shop-archive`.t'])
      expect(
        await rig.inShop(`INSERT INTO ${table} (c) VALUES (2)`, `SELECT a + 0e0 AS a, b, c FROM ${table}`),
      ).toEqual([{ a: '1234567', b: '😀', c: '👎 no' }]);
  });

  it.each([
    [
      'an event in a named time zone',
      `SET time_zone = 'Asia/Tokyo'; CREATE EVENT e ON SCHEDULE EVERY 1 DAY DO DO ';;'`,
    ],
    [
      'an impossible date',
      `SET sql_mode = 'ALLOW_INVALID_DATES'; CREATE TABLE t (a date); INSERT INTO t VALUES ('2020-02-31')`,
    ],
    [
      'keys that differ in the seventh digit',
      'CREATE TABLE t (a float KEY); INSERT INTO t VALUES (1234567), (1234568)',
    ],
    ['an overdue event', `SET timestamp = 1e9; CREATE EVENT late ON SCHEDULE AT '2010-01-01' DO DO 1`],
    [
      'binary strings in a view and a function',
      `CREATE VIEW v AS SELECT _binary 0xFE AS a, _cp932 0x8790 AS b; CREATE FUNCTION f() RETURNS blob RETURN _binary'\uDCFF'`,
    ],
    ['rows of only generated columns', 'CREATE TABLE t (a int AS (1)); INSERT INTO t VALUES (), ()'],
    ['an old row format', 'CREATE TABLE t (a int) ROW_FORMAT=COMPACT'],
    ['names with line breaks', 'CREATE TABLE `a\nb` (`c\nd` int); CREATE VIEW `e\nf` AS SELECT * FROM `a\nb`'],
    ['names that end a comment', 'CREATE TABLE `a*/b` SELECT 1 AS `*/`; CREATE VIEW `e*/f` AS SELECT * FROM `a*/b`'],
    ['names that differ in case', 'CREATE TABLE t SELECT 1 AS a; CREATE TABLE T SELECT 2 AS b'],
    ['a name that looks like a file name', 'CREATE TABLE `a@002db` SELECT 1; CREATE TABLE `a-b` SELECT 2'],
    [
      'a renamed table with a trigger',
      'CREATE TABLE t (a int); CREATE TRIGGER x BEFORE INSERT ON shop.t FOR EACH ROW DO 1; RENAME TABLE t TO u',
    ],
    [
      'definitions from a Latin-1 client',
      `SET NAMES latin1; CREATE VIEW größe AS SELECT 'ß' AS a; CREATE FUNCTION f() RETURNS text RETURN 'a'`,
    ],
    [
      'a view with a common table expression',
      `CREATE VIEW v AS WITH RECURSIVE c (n) AS (SELECT 1 UNION SELECT n + 1 FROM c WHERE n < 3) SELECT n FROM c`,
    ],
    [
      'history in partitions by time',
      `SET timestamp = 1e9; CREATE TABLE t (a int) WITH SYSTEM VERSIONING PARTITION BY SYSTEM_TIME INTERVAL 10 YEAR AUTO; INSERT INTO t VALUES (1); SET timestamp = 1.5e9; UPDATE t SET a = 2`,
    ],
  ])('keep %s', async (_what, script) => {
    await rig.node.service.server.timeZones.update();
    await rig.inShop(...script.split('; '));
    const before = await rig.readContents();
    await rig.importText('DO 1;');
    expect(await backUpAndRestore()).toEqual(['', '']);
    expect(await rig.readContents()).toEqual(before);
  });

  it('keep a row that is longer in the dump than a statement may be', async () => {
    onTestFinished(async () => {
      await rig.node.asRoot(`SET GLOBAL max_allowed_packet = ${2 ** 28}`);
    });
    await rig.node.asRoot(`SET GLOBAL max_allowed_packet = ${2 ** 22}`);
    await rig.inShop('CREATE TABLE t (a longblob) SELECT repeat(0xFF, 4e6) AS a');
    const before = await rig.readContents();
    await backUpAndRestore();
    expect(await rig.readContents()).toEqual(before);
    expect(await rig.inShop('SELECT @@max_allowed_packet AS bytes')).toEqual([{ bytes: String(2 ** 22) }]);
  });

  it('keep the history of a table with dates that look like the end of a current row', async () => {
    await rig.inShop(
      'CREATE TABLE t (a datetime(6)) WITH SYSTEM VERSIONING',
      `INSERT INTO t VALUES ('2038-01-19 03:14:07.999999'), ('2106-02-07 06:28:15.999999')`,
    );
    const before = await rig.readContents();
    await backUpAndRestore();
    expect(await rig.readContents()).toEqual(before);
  });

  it('leave out only a trigger whose column is gone', async () => {
    await rig.inShop(
      'CREATE TABLE t (a int, b int)',
      'CREATE TRIGGER stale BEFORE UPDATE ON t FOR EACH ROW SET NEW.b = 1',
      'CREATE TRIGGER sound BEFORE INSERT ON t FOR EACH ROW SET NEW.a = 1',
      'ALTER TABLE t DROP b',
      'ALTER DATABASE COLLATE latin1_bin',
    );
    const { 'trigger stale': _stale, ...rest } = await rig.readContents();
    expect((await backUpAndRestore())[1]).toMatch(/trigger `stale` was left out: Unknown column/);
    expect(await rig.readContents()).toEqual(rest);
  });
});

describe('a dump of a locked table', { timeout: 300_000 }, () => {
  it('gives up, and leaves nothing waiting in the server', async () => {
    await rig.inShop('CREATE TABLE t (a int)', 'CREATE TRIGGER x BEFORE INSERT ON t FOR EACH ROW DO 1');
    const access = rig.node.service.access();
    await withSql(access, async (sql) => {
      await sql('LOCK TABLES shop.t WRITE');
      const output = (dump: Readable): Promise<void> => finished(dump.resume());
      await expect(dumpAsAdmin({ access, name: shop.name, output, lockWaitSeconds: 1 })).rejects.toThrow(
        TableLockedError,
      );
      const waiting = `SELECT info FROM information_schema.processlist WHERE state LIKE 'Waiting for table%'`;
      await expect.poll(() => rig.node.asRoot(waiting), PATIENT).toEqual([]);
    });
  });
});

describe('a dump of a view with an endless function', { timeout: 300_000 }, () => {
  it('obeys its signal, and leaves nothing running in the server', async () => {
    await rig.inShop(
      'CREATE FUNCTION width() RETURNS int DETERMINISTIC RETURN 1',
      `CREATE VIEW v AS SELECT round(1.5, width()) AS a`,
      'CREATE OR REPLACE FUNCTION width() RETURNS int DETERMINISTIC LOOP IF sleep(9) THEN RETURN 1; END IF; END LOOP',
    );
    const listRunning = () =>
      rig.node.asRoot(`SELECT id FROM information_schema.processlist WHERE state = 'User sleep'`);
    const stop = new AbortController();
    const output = (dump: Readable): Promise<void> => finished(dump.resume());
    const dump = dumpAsAdmin({ access: rig.node.service.access(), name: shop.name, output, signal: stop.signal });
    await expect.poll(listRunning, PATIENT).not.toEqual([]);
    stop.abort(new Error('stopped'));
    await expect(dump).rejects.toThrow('stopped');
    await expect.poll(listRunning, PATIENT).toEqual([]);
  });
});

describe('an import', { timeout: 300_000 }, () => {
  it.each([
    [
      'a counter in the second column of a key',
      'CREATE TABLE t (a int, id int AUTO_INCREMENT, PRIMARY KEY (a, id)) ENGINE=MyISAM;',
    ],
    [
      'such a counter from phpMyAdmin',
      `CREATE TABLE t (a int, id int) ENGINE=MyISAM; ALTER TABLE t ADD PRIMARY KEY (a, id);
       ALTER TABLE t MODIFY id int(11) NOT NULL AUTO_INCREMENT COMMENT 'a, b', AUTO_INCREMENT=1;`,
    ],
    ["MySQL's generated columns", 'CREATE TABLE t (a int, id int GENERATED ALWAYS AS (a - 6) STORED NOT NULL);'],
    ["MySQL's parser", 'CREATE TABLE t (a text, id serial, FULLTEXT (a) /*!50100 WITH PARSER `ngram` */);'],
    [
      'a routine that creates a MEMORY table',
      `SET sql_mode = 'TRADITIONAL'; CREATE PROCEDURE p() CREATE TABLE t (a int, id serial) ENGINE=MEMORY; CALL p;`,
    ],
  ])('accepts %s, and says what it has changed', async (_what, dump) => {
    expect((await rig.importText(dump)).notes).not.toEqual([]);
    expect(await rig.inShop('INSERT INTO t (a) VALUES (7)', 'SELECT id FROM t')).toEqual([{ id: '1' }]);
  });

  it.each([
    ['10.11', '2038-01-19 03:14:07'],
    ['11.8', '2106-02-07 06:28:15'],
  ])('keeps the current rows of a versioned table from MariaDB %s', async (_version, end) => {
    await rig.importText(`CREATE TABLE t (a int) WITH SYSTEM VERSIONING;
      SET time_zone = '+00:00', @@session.system_versioning_insert_history=1;
      INSERT INTO t (a, row_start, row_end) VALUES (1,'2020-01-01','2021-01-01'),(2,'2021-01-01','${end}.999999');`);
    expect(await rig.inShop('SELECT a FROM t')).toEqual([{ a: '2' }]);
  });

  it.each(['INSERT IGNORE', 'REPLACE'])('keeps the other rows if %s meets a duplicate', async (verb) => {
    await rig.importText(`SET unique_checks = 0, foreign_key_checks = 0; CREATE TABLE t (a int PRIMARY KEY);
      ${verb} INTO t VALUES (1), (1), (2);`);
    expect(await rig.inShop('SELECT a FROM t')).toHaveLength(2);
  });
});

describe('a removed database user', { timeout: 300_000 }, () => {
  const findAccount = () => rig.node.asRoot(`SELECT 1 FROM mysql.global_priv WHERE user = 'former'`);
  const write = () => rig.inShop('BEGIN', 'INSERT INTO t VALUES (1)', 'SELECT a FROM v');

  it('leaves its triggers and views working, also after a failed import and after a restore without it', async () => {
    const former = { ...newUser('former', shop), databases: anna.databases };
    await rig.node.apply({ ...rig.server, users: [...rig.server.users, former] });
    await rig.node.asUser(
      former.name,
      'USE shop',
      'CREATE TABLE t (a int)',
      'CREATE TABLE `shop-archive`.log (a int)',
      'CREATE FUNCTION one() RETURNS int RETURN 1',
      'CREATE TRIGGER x AFTER INSERT ON t FOR EACH ROW INSERT INTO `shop-archive`.log VALUES (NEW.a)',
      'CREATE VIEW v AS SELECT a + one() AS a FROM `shop-archive`.log',
    );
    expect(await rig.node.apply(rig.server)).toEqual([]);
    await expect(rig.node.asUser(former.name, 'SELECT 1')).rejects.toThrow(/denied|locked/);
    expect(await write()).toEqual([{ a: '2' }]);
    await expect(rig.restore(new Map([[shop.name, await rig.writeImport('bad.sql', 'DO nothing;')]]))).rejects.toThrow(
      'Unknown column',
    );
    expect(await write()).toEqual([{ a: '2' }]);

    const { paths } = await rig.backUp();
    await rig.emptySite();
    await rig.node.apply(rig.server);
    expect(await findAccount()).toEqual([]);
    await rig.restore(paths);
    expect(await write()).toEqual([{ a: '2' }]);
  });
});
