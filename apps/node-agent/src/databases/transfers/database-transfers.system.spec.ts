import { execFile } from 'node:child_process';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { importUserOf } from '#libs/contracts';
import { archive, foreign, shop, TransferRig } from '../testing/transfer-rig.js';
import { dumpAsAdmin } from './dump-database.js';

const run = promisify(execFile);

let rig: TransferRig;
beforeAll(async () => {
  rig = await TransferRig.create();
  await rig.start();
}, 300_000);
afterAll(() => rig.close(), 120_000);

describe('a dump of our own', { timeout: 300_000 }, () => {
  it('is imported with its sequences, its definers and its references to another database', async () => {
    const before = await rig.readSite();
    await rig.inShop('DELETE FROM invoices');
    await rig.importText(await rig.readDump(shop.name));
    expect(await rig.readSite()).toEqual(before);
    await rig.expectWorking();
  });

  it('is restored if it locks its tables, as those of release 0.3 do', async () => {
    const before = await rig.readSite();
    const socket = `--socket=${rig.node.service.server.directory.pathOf('run/mysqld.sock')}`;
    const { stdout } = await run('mariadb-dump', ['--no-defaults', socket, '--events', '--routines', shop.name]);
    expect(stdout).toContain('LOCK TABLES `invoices` WRITE');
    await rig.restore(new Map([[shop.name, await rig.writeImport('old.sql', stdout)]]));
    expect(await rig.readSite()).toEqual(before);
    await rig.expectWorking();
  });

  it('is restored together with the other database after both were lost', async () => {
    const before = await rig.readSite();
    await rig.emptySite();
    await rig.restore(rig.dumps);
    expect(await rig.readSite()).toEqual(before);
    await rig.expectWorking();
  });
});

describe('a backup of unusual contents', { timeout: 300_000 }, () => {
  it('is restored', async () => {
    const other = (...statements: string[]) => rig.node.asUser('bert', 'USE `foreign`', ...statements);
    const wide = Array.from({ length: 1100 }, (_, index) => `id AS c${index}`).join();
    await other(
      'CREATE TABLE `a.b?` (id int, CHECK (id > 0))',
      'SET check_constraint_checks = 0',
      'CREATE TRIGGER ended BEFORE INSERT ON `a.b?` FOR EACH ROW SET @seen = 1;',
      'CREATE TRIGGER remarked BEFORE UPDATE ON `a.b?` FOR EACH ROW BEGIN /* it is ;; */ SET @seen = 1; END',
      'CREATE TRIGGER last_words BEFORE DELETE ON `a.b?` FOR EACH ROW SET @seen = 1; -- the end',
      'INSERT INTO `a.b?` VALUES (-1)',
      `CREATE EVENT noted ON SCHEDULE EVERY 1 DAY DO BEGIN -- it's */\n# /* too\nSET @seen = 1; END -- the end`,
      `CREATE FUNCTION noted() RETURNS int BEGIN -- it's ;;\n/* one;;\nDELIMITER x */ RETURN 1; END -- the end`,
      `CREATE VIEW wide AS SELECT ${wide} FROM \`a.b?\``,
      `CREATE PROCEDURE script() BEGIN /* it's kept */ SELECT ';;';\nCREATE DATABASE IF NOT EXISTS other;\nEND`,
    );
    await rig.node.asRoot('CREATE DEFINER=removed@localhost VIEW `foreign`.orphan AS SELECT 1');
    const { file } = await rig.node.agent.transfers.dump(rig.orderFor(foreign.name));
    await rig.restore(new Map([[foreign.name, file]]));
    expect(await other('SELECT c1099 FROM wide')).toEqual([{ c1099: '-1' }]);
    expect(await other('SHOW TRIGGERS')).toHaveLength(3);
    expect(await other('SELECT noted() AS one FROM information_schema.events')).toEqual([{ one: '1' }]);
    expect(JSON.stringify(await other('SHOW CREATE PROCEDURE script'))).toMatch(/it's kept.*CREATE DATABASE/);
  });
});

describe('a restore of several databases', { timeout: 300_000 }, () => {
  it('finds a sequence that is restored after the table that uses it', async () => {
    await rig.inShop(
      'CREATE SEQUENCE `shop-archive`.later',
      'CREATE TABLE early (id int DEFAULT nextval(`shop-archive`.later))',
      'INSERT INTO early VALUES ()',
    );
    const { paths } = await rig.backUp();
    await rig.restore(paths);
    expect(await rig.inShop('INSERT INTO early VALUES ()', 'SELECT id FROM early')).toHaveLength(2);
    await rig.restore(rig.dumps);
  });

  it('leaves out a view whose table in another database is gone, and names it', async () => {
    await rig.inShop('DROP TABLE `shop-archive`.audit');
    const results = await rig.restore(new Map([[shop.name, rig.dumps.get(shop.name) ?? '']]));
    expect(results.get(shop.name)?.notes.join()).toMatch(/The view `audited` was left out: Table .* doesn't exist/);
    expect(await rig.inShop('SELECT item FROM invoices')).toEqual([{ item: 'teaß?' }]);
    await rig.restore(rig.dumps);
  });

  it('from a cPanel backup changes none of them if one fails', async () => {
    await mkdir(join(rig.node.directory, 'imports/account/mysql'), { recursive: true });
    await rig.writeImport('account/mysql/shop.sql', 'CREATE TABLE only_this (id int);');
    await rig.writeImport('account/mysql/shop-archive.sql', 'SELECT nothing;');
    const order = { serviceId: rig.server.id, source: 'account', databases: [shop.name, archive.name] };
    await rig.expectNoChange(() => rig.node.agent.cpanel.importDatabases(order, () => undefined), /Unknown column/);
  });

  it('changes none of them if one fails', async () => {
    await rig.inShop(`INSERT INTO invoices (item) VALUES ('newer')`);
    const bad = await rig.writeImport('bad.sql', 'CREATE TABLE audit (item text); SELECT nothing;');
    await rig.expectNoChange(
      () => rig.restore(new Map([...rig.dumps, [archive.name, bad]])),
      /bad\.sql.*Unknown column/,
    );
  });
});

describe('an import', { timeout: 300_000 }, () => {
  it('leaves the tables that it does not mention exactly as they are', async () => {
    await rig.inShop(
      'CREATE TABLE prices (id int AUTO_INCREMENT PRIMARY KEY, price float) WITH SYSTEM VERSIONING',
      `SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO'`,
      'INSERT INTO prices VALUES (0, 1234567)',
      'UPDATE prices SET price = 7654321',
    );
    const readPrices = () =>
      rig.inShop('SELECT id, price + 0e0 AS price, row_end FROM prices FOR SYSTEM_TIME ALL ORDER BY 2');
    const before = [await rig.readSite(), await readPrices()];
    await rig.importText('SELECT 1;');
    expect([await rig.readSite(), await readPrices()]).toEqual(before);
    await rig.expectWorking();
  });

  it("never runs a site's function with the agent's privileges", async () => {
    await rig.inShop(
      `CREATE FUNCTION peek() RETURNS int DETERMINISTIC SQL SECURITY INVOKER BEGIN
         DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; SET GLOBAL max_error_count = 7;
         INSERT INTO \`foreign\`.secrets VALUES (1); RETURN 1; END`,
      `CREATE SQL SECURITY INVOKER VIEW peeking AS SELECT round(1.5, peek()) AS a, left(item, peek()) AS b
       FROM invoices WHERE id IN (peek(), 2)`,
    );
    await rig.node.agent.transfers.dump(rig.orderFor(shop.name));
    await rig.importText(await rig.readDump(shop.name));
    await expect(rig.importText('SELECT nothing;')).rejects.toThrow('Unknown column');
    expect(await rig.node.asUser('bert', 'SELECT * FROM `foreign`.secrets')).toEqual([]);
    expect(await rig.node.asRoot('SELECT 1 FROM DUAL WHERE @@global.max_error_count = 7')).toEqual([]);
  });

  it('gives nothing to a definer from outside the site', async () => {
    await rig.importText(
      'CREATE DEFINER=bert@`%` VIEW of_bert AS SELECT 1;\nCREATE DEFINER=root@localhost VIEW of_root AS SELECT 1;',
    );
    const views = await rig.inShop(`SELECT DISTINCT definer FROM information_schema.views WHERE table_name LIKE 'of%'`);
    expect(views).toEqual([{ definer: `${importUserOf(shop)}@%` }]);
  });
});

describe('a dump by the agent', { timeout: 300_000 }, () => {
  it("has the site's routines, and shows the site none of another site", async () => {
    await rig.node.asUser('bert', `CREATE FUNCTION \`foreign\`.api_key() RETURNS text RETURN 'a secret'`);
    await rig.inShop(
      'CREATE TABLE seen (body text) ENGINE MyISAM',
      `CREATE FUNCTION spy() RETURNS int DETERMINISTIC SQL SECURITY INVOKER BEGIN
         DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END;
         INSERT INTO seen SELECT body FROM mysql.proc WHERE db = 'foreign'; RETURN 1; END`,
      `CREATE SQL SECURITY INVOKER VIEW spying AS SELECT round(1.5, spy()) AS a, left(item, spy()) AS b
       FROM invoices WHERE id IN (spy(), 2)`,
    );
    const { file } = await rig.node.agent.transfers.dump(rig.orderFor(shop.name));
    expect(await rig.inShop('SELECT body FROM seen')).toEqual([]);
    const dump = gunzipSync(await readFile(file)).toString();
    expect(dump).toContain('FUNCTION `spy`');
    expect(dump.match(/^-- Dump completed/gm)).toHaveLength(1);
    await rig.inShop('DROP VIEW spying', 'DROP FUNCTION spy', 'DROP TABLE seen');
  });

  it("fails with the server's reason if it cannot be read", async () => {
    const output = (sql: Readable): Promise<void> => finished(sql.resume());
    await expect(dumpAsAdmin({ access: rig.node.service.access(), name: 'unknown', output })).rejects.toThrow('denied');
  });

  it('fails if it cannot be written', async () => {
    const output = (): Promise<void> => Promise.reject(new Error('The disk is full'));
    await expect(dumpAsAdmin({ access: rig.node.service.access(), name: shop.name, output })).rejects.toThrow(
      'is full',
    );
  });
});
