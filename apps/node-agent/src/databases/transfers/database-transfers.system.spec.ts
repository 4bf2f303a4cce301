import { execFile } from 'node:child_process';
import { chown, mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { importUserOf } from '#libs/contracts';
import { OWNERS_TABLE } from '../accounts/observe-accounts.js';
import { CHECKPOINTS_TABLE } from '../server/checkpoint-records.js';
import { withSql } from '../server/sql.js';
import { DatabaseNode, newDatabase, newServer, newUser, PASSWORD } from '../testing/database-node.js';
import { dumpAsAdmin } from './dump-database.js';
import { SiteDumps } from './site-dumps.js';

const run = promisify(execFile);
const PATIENT = { timeout: 120_000, interval: 200 };
const shop = newDatabase('shop');
const [archive, foreign] = [newDatabase('shop-archive', shop.siteId), newDatabase('foreign')];
const anna = { ...newUser('anna', shop), databases: [shop.name, archive.name] };
const server = newServer({ databases: [shop, archive, foreign], users: [anna, newUser('bert', foreign)] });

/** The two databases of the site refer to each other in every way that MariaDB has. */
const SCHEMA = [
  'CREATE SEQUENCE numbers',
  `CREATE TABLE invoices (id int DEFAULT nextval(numbers) PRIMARY KEY, item text, twice int AS (id * 2) STORED,
     hidden int INVISIBLE DEFAULT 5)`,
  'CREATE TABLE parts (id int AUTO_INCREMENT PRIMARY KEY, invoice int REFERENCES invoices (id) ON DELETE CASCADE)',
  'CREATE TABLE `shop-archive`.audit (item text)',
  'CREATE TABLE `shop-archive`.notes (invoice int, CONSTRAINT about FOREIGN KEY (invoice) REFERENCES shop.invoices (id) ON DELETE CASCADE)',
  'CREATE VIEW audited AS SELECT item FROM `shop-archive`.audit',
  'CREATE VIEW a_summary AS SELECT count(*) AS count FROM audited',
  'CREATE VIEW `shop-archive`.items AS SELECT item FROM shop.invoices',
  'CREATE TRIGGER shop.record AFTER INSERT ON invoices FOR EACH ROW INSERT INTO `shop-archive`.audit VALUES (NEW.item)',
  `CREATE TRIGGER a_second BEFORE INSERT ON invoices FOR EACH ROW SET NEW.item = concat(NEW.item, '?') -- a comment`,
  `CREATE TRIGGER \`z größer\` BEFORE INSERT ON invoices FOR EACH ROW PRECEDES a_second SET NEW.item = concat(NEW.item, 'ß')`,
  'CREATE FUNCTION count_audit() RETURNS int RETURN (SELECT count(*) FROM `shop-archive`.audit)',
  'CREATE EVENT tidy ON SCHEDULE EVERY 1 DAY DO DELETE FROM parts',
  `SET sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES'`,
  String.raw`CREATE FUNCTION "backslash"() RETURNS text RETURN '\'`,
  `INSERT INTO invoices (item) VALUES ('tea')`,
];

const HARM = `SET foreign_key_checks = 0; DROP VIEW audited; DROP FUNCTION count_audit; DROP EVENT tidy;
    DROP TABLE parts; UPDATE invoices SET item = 'spoilt'; CREATE TABLE extra (id int); ALTER DATABASE COLLATE latin1_bin;\n`;
const addMegabytes = (count: number): string =>
  `CREATE TABLE big (text longtext);\n${`INSERT INTO big VALUES (repeat('x', 1000000)); DO sleep(0.1);\n`.repeat(count)}`;

let node: DatabaseNode;
/** The paths of the first dumps, by the name of the database. */
const dumps = new Map<string, string>();
const inShop = (...statements: string[]) => node.asUser('anna', 'USE shop', ...statements);
const findSleeper = () => node.asRoot(`SELECT 1 FROM information_schema.processlist WHERE info LIKE 'DO sleep%'`);
const orderFor = (database: string) => ({ serviceId: server.id, database });

async function writeImport(file: string, text: string): Promise<string> {
  await mkdir(join(node.directory, 'imports'), { recursive: true });
  await writeFile(join(node.directory, 'imports', file), text);
  return join(node.directory, 'imports', file);
}

const importText = async (text: string) =>
  node.agent.transfers.import({ ...orderFor(shop.name), file: basename(await writeImport('import.sql', text)) });
const readDump = async (name: string) => gunzipSync(await readFile(dumps.get(name) ?? '')).toString();
const restore = (paths: ReadonlyMap<string, string>) => node.agent.transfers.replace(server.id, paths);

/** Everything that the site has, as its user sees it. */
async function readSite(): Promise<unknown> {
  const queries = [
    'SELECT table_schema, table_name, table_type FROM information_schema.tables WHERE table_schema LIKE "shop%"',
    'SELECT table_name, definer, view_definition FROM information_schema.views',
    'SELECT trigger_name, definer, action_order FROM information_schema.triggers',
    'SELECT routine_name, definer, sql_mode FROM information_schema.routines',
    'SELECT event_name, definer, status FROM information_schema.events',
    'SELECT constraint_name, unique_constraint_schema, delete_rule FROM information_schema.referential_constraints',
    'SELECT *, hidden, backslash() FROM invoices',
    'SELECT count, count_audit() FROM a_summary',
    'SELECT item, @@collation_database FROM `shop-archive`.items',
  ];
  return Promise.all(queries.map((query) => inShop(`${query} ORDER BY 1, 2`)));
}

async function expectWorking(): Promise<void> {
  const added = await inShop(
    'BEGIN',
    `INSERT INTO invoices (item) VALUES ('milk')`,
    'INSERT INTO `shop-archive`.notes SELECT max(id) FROM invoices',
    `SELECT item FROM audited WHERE item LIKE 'milk%'`,
  );
  expect(added).toEqual([{ item: 'milkß?' }]);
  await expect(inShop('INSERT INTO `shop-archive`.notes VALUES (-1)')).rejects.toThrow('foreign key constraint');
  await expect.poll(() => node.asRoot(`SHOW DATABASES LIKE 'directorate_%'`), PATIENT).toEqual([]);
}

async function expectNoChange(work: () => Promise<unknown>, reason: RegExp): Promise<void> {
  const before = await readSite();
  await expect(work()).rejects.toThrow(reason);
  expect(await readSite()).toEqual(before);
  await expectWorking();
}

beforeAll(async () => {
  node = await DatabaseNode.create('127.0.0.1');
  await mkdir(join(node.directory, 'db'));
  await run('mount', ['-t', 'tmpfs', '-o', 'size=1g,mode=755', 'databases', join(node.directory, 'db')]);
  expect(await node.apply(server)).toEqual([]);
  await inShop(...SCHEMA);
  await node.asUser('bert', 'CREATE TABLE `foreign`.secrets (id int)');
  for (const { name } of [shop, archive]) dumps.set(name, (await node.agent.transfers.dump(orderFor(name))).file);
}, 300_000);
afterAll(async () => {
  await node.agent.part.reconcile(null);
  await run('umount', ['--lazy', join(node.directory, 'db')]);
  await node.remove();
}, 120_000);

describe('a dump of our own', { timeout: 300_000 }, () => {
  it('is imported with its sequences, its definers and its references to another database', async () => {
    const before = await readSite();
    await inShop('DELETE FROM invoices');
    await importText(await readDump(shop.name));
    expect(await readSite()).toEqual(before);
    await expectWorking();
  });

  it('is restored if it locks its tables, as those of release 0.3 do', async () => {
    const before = await readSite();
    const socket = `--socket=${node.service.server.directory.pathOf('run/mysqld.sock')}`;
    const { stdout } = await run('mariadb-dump', ['--no-defaults', socket, '--events', '--routines', shop.name]);
    expect(stdout).toContain('LOCK TABLES `invoices` WRITE');
    await restore(new Map([[shop.name, await writeImport('old.sql', stdout)]]));
    expect(await readSite()).toEqual(before);
    await expectWorking();
  });

  it('is restored together with the other database after both were lost', async () => {
    const before = await readSite();
    for (const name of dumps.keys())
      await inShop('SET foreign_key_checks = 0', `CREATE OR REPLACE DATABASE \`${name}\``);
    await restore(dumps);
    expect(await readSite()).toEqual(before);
    await expectWorking();
  });
});

describe('a backup of unusual contents', { timeout: 300_000 }, () => {
  it('is restored', async () => {
    const other = (...statements: string[]) => node.asUser('bert', 'USE `foreign`', ...statements);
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
    await node.asRoot('CREATE DEFINER=removed@localhost VIEW `foreign`.orphan AS SELECT 1');
    const { file } = await node.agent.transfers.dump(orderFor(foreign.name));
    await restore(new Map([[foreign.name, file]]));
    expect(await other('SELECT c1099 FROM wide')).toEqual([{ c1099: '-1' }]);
    expect(await other('SHOW TRIGGERS')).toHaveLength(3);
    expect(await other('SELECT noted() AS one FROM information_schema.events')).toEqual([{ one: '1' }]);
    expect(JSON.stringify(await other('SHOW CREATE PROCEDURE script'))).toMatch(/it's kept.*CREATE DATABASE/);
  });
});

describe('a failed import', { timeout: 300_000 }, () => {
  it('changes nothing after bad SQL', () => expectNoChange(() => importText(`${HARM}SELECT nothing;`), /at line 3/));

  it('is undone although a view is broken', async () => {
    const before = await readSite();
    await inShop('CREATE TABLE gone (id int)', 'CREATE VIEW broken AS SELECT id FROM gone', 'DROP TABLE gone');
    await expect(importText(`${HARM}SELECT nothing;`)).rejects.toThrow(/at line 3.*unchanged/);
    await inShop('DROP VIEW IF EXISTS broken');
    expect(await readSite()).toEqual(before);
  });

  it('changes nothing if the dump ends early, even between two statements', async () => {
    const dump = await readDump(shop.name);
    await expectNoChange(() => importText(dump.slice(0, dump.indexOf('INSERT INTO `invoices`'))), /is incomplete/);
  });

  it("changes nothing in the site's other database, and reads nothing of another site", async () => {
    await expectNoChange(() => importText('DELETE FROM `shop-archive`.audit;'), /DELETE command denied/);
    await expectNoChange(() => importText('CREATE VIEW v AS SELECT * FROM `foreign`.secrets;'), /command denied/);
  });

  it('changes nothing if the result exceeds the quota', async () => {
    onTestFinished(async () => {
      await node.apply(server);
    });
    await node.apply({ ...server, databases: [{ ...shop, quotaBytes: 2 ** 20 }, archive, foreign] });
    await expectNoChange(() => importText(HARM + addMegabytes(3)), /quota/);
  });

  it('is undone by the next agent if its own agent has died', async () => {
    const before = await readSite();
    const importing = importText(`${HARM}DO sleep(1000);`).catch(() => undefined);
    await expect.poll(findSleeper, PATIENT).toHaveLength(1);
    // A write that the site made now would be lost.
    await expect(inShop('SELECT 1')).rejects.toThrow('locked');
    await node.restartAgent();
    await node.apply(server);
    await expect.poll(() => readSite().catch(() => null), PATIENT).toEqual(before);
    await importing;
    await expectWorking();
  });

  it('is undone after a crash of the server', async () => {
    const before = await readSite();
    const importing = importText(`${HARM}DO sleep(1000);`).catch((error: unknown) => error);
    await expect.poll(findSleeper, PATIENT).toHaveLength(1);
    await node.service.server.kill();
    expect(await importing).toBeInstanceOf(Error);
    await expect.poll(() => readSite().catch(() => null), PATIENT).toEqual(before);
    await expectWorking();
  });

  it('stops before it fills the disk of all sites', async () => {
    const disk = join(node.directory, 'db');
    const { stdout } = await run('df', ['--output=used', '-BM', disk]);
    const resize = async (size: string): Promise<void> => {
      await run('mount', ['-o', `remount,size=${size}`, disk]);
    };
    onTestFinished(() => resize('1g'));
    await resize(`${Number(/\d+/.exec(stdout)?.[0]) + 150}m`);
    await expectNoChange(() => importText(HARM + addMegabytes(200)), /free space/);
  });
});

describe("a customer's import", { timeout: 300_000 }, () => {
  const uid = 58_411;
  const inSite = (path: string): string => join(node.directory, 'www/shop', path);
  /** Runs both commands of the operation, and fails with the first error, as the manager does. */
  async function importAsCustomer(text: string, password = PASSWORD): Promise<void> {
    await writeFile(inSite('dumps/mine.sql'), text);
    const places = { www: inSite('..'), runDirectory: join(node.directory, 'run'), clock: node.clock };
    const appServer = new SiteDumps({ ...places, sites: () => [{ user: 'shop', uid, state: 'active' }] });
    const order = { ...orderFor(shop.name), user: anna.name, password, file: 'mine.sql' };
    const guard = { id: ulid(), importUser: importUserOf(shop) };
    const outcomes = await Promise.allSettled([
      node.agent.transfers.guard({ ...order, guardId: guard.id }),
      appServer.transfer({ ...order, site: 'shop', store: 'main', until: '2999-01-01T00:00:00Z', guard }),
    ]);
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }
  const apply = (quotaBytes: number) =>
    node.apply({ ...server, databases: [{ ...shop, quotaBytes }, archive, foreign] }, [
      { serviceId: server.id, host: node.address, port: server.port },
    ]);

  beforeAll(async () => {
    await mkdir(inSite('dumps'), { recursive: true });
    for (const path of ['.', 'dumps']) await chown(inSite(path), uid, uid);
    await apply(0);
  });

  it('brings a dump back, with the importing user as the definer', async () => {
    const before = await readSite();
    await inShop('DELETE FROM invoices');
    await importAsCustomer((await readDump(shop.name)).replaceAll('`anna`@', '`somebody`@'));
    expect(await readSite()).toEqual(before);
    await expectWorking();
  });

  it('changes nothing after bad SQL', () =>
    expectNoChange(() => importAsCustomer(`${HARM}SELECT nothing;`), /at line 3/));

  it('changes nothing if it is refused before it begins', async () => {
    await expectNoChange(() => importAsCustomer(''), /is empty/);
    await expectNoChange(() => importAsCustomer(HARM, 'wrong'), /cannot open the database/);
  });

  it('changes nothing if the app server dies', async () => {
    const dying = async (): Promise<void> => {
      const importing = importAsCustomer(`${HARM}DO sleep(1000);`).catch((error: unknown) => error);
      await expect.poll(findSleeper, PATIENT).toHaveLength(1);
      await node.asRoot(`KILL CONNECTION USER ${importUserOf(shop)}`);
      throw await importing;
    };
    await expectNoChange(dying, /stopped/);
  });

  it('changes nothing if the result exceeds the quota', async () => {
    onTestFinished(async () => {
      await apply(0);
    });
    await apply(2 ** 20);
    await expectNoChange(() => importAsCustomer(HARM + addMegabytes(3)), /quota/);
  });
});

describe('a restore of several databases', { timeout: 300_000 }, () => {
  it('finds a sequence that is restored after the table that uses it', async () => {
    await inShop(
      'CREATE SEQUENCE `shop-archive`.later',
      'CREATE TABLE early (id int DEFAULT nextval(`shop-archive`.later))',
      'INSERT INTO early VALUES ()',
    );
    const paths = new Map<string, string>();
    for (const name of dumps.keys()) paths.set(name, (await node.agent.transfers.dump(orderFor(name))).file);
    await restore(paths);
    expect(await inShop('INSERT INTO early VALUES ()', 'SELECT id FROM early')).toHaveLength(2);
    await restore(dumps);
  });

  it('leaves out a view whose table in another database is gone, and names it', async () => {
    await inShop('DROP TABLE `shop-archive`.audit');
    const results = await restore(new Map([[shop.name, dumps.get(shop.name) ?? '']]));
    expect(results.get(shop.name)?.notes.join()).toMatch(/The view `audited` was left out: Table .* doesn't exist/);
    expect(await inShop('SELECT item FROM invoices')).toEqual([{ item: 'teaß?' }]);
    await restore(dumps);
  });

  it('from a cPanel backup changes none of them if one fails', async () => {
    await mkdir(join(node.directory, 'imports/account/mysql'), { recursive: true });
    await writeImport('account/mysql/shop.sql', 'CREATE TABLE only_this (id int);');
    await writeImport('account/mysql/shop-archive.sql', 'SELECT nothing;');
    const order = { serviceId: server.id, source: 'account', databases: [shop.name, archive.name] };
    await expectNoChange(() => node.agent.cpanel.importDatabases(order, () => undefined), /Unknown column/);
  });

  it('changes none of them if one fails', async () => {
    await inShop(`INSERT INTO invoices (item) VALUES ('newer')`);
    const bad = await writeImport('bad.sql', 'CREATE TABLE audit (item text); SELECT nothing;');
    await expectNoChange(() => restore(new Map([...dumps, [archive.name, bad]])), /bad\.sql.*Unknown column/);
  });
});

describe('an import', { timeout: 300_000 }, () => {
  it('leaves the tables that it does not mention exactly as they are', async () => {
    await inShop(
      'CREATE TABLE prices (id int AUTO_INCREMENT PRIMARY KEY, price float) WITH SYSTEM VERSIONING',
      `SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO'`,
      'INSERT INTO prices VALUES (0, 1234567)',
      'UPDATE prices SET price = 7654321',
    );
    const readPrices = () =>
      inShop('SELECT id, price + 0e0 AS price, row_end FROM prices FOR SYSTEM_TIME ALL ORDER BY 2');
    const before = [await readSite(), await readPrices()];
    await importText('SELECT 1;');
    expect([await readSite(), await readPrices()]).toEqual(before);
    await expectWorking();
  });

  it("never runs a site's function with the agent's privileges", async () => {
    await inShop(
      `CREATE FUNCTION peek() RETURNS int DETERMINISTIC SQL SECURITY INVOKER BEGIN
         DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; SET GLOBAL max_error_count = 7;
         INSERT INTO \`foreign\`.secrets VALUES (1); RETURN 1; END`,
      `CREATE SQL SECURITY INVOKER VIEW peeking AS SELECT round(1.5, peek()) AS a, left(item, peek()) AS b
       FROM invoices WHERE id IN (peek(), 2)`,
    );
    await node.agent.transfers.dump(orderFor(shop.name));
    await importText(await readDump(shop.name));
    await expect(importText('SELECT nothing;')).rejects.toThrow('Unknown column');
    expect(await node.asUser('bert', 'SELECT * FROM `foreign`.secrets')).toEqual([]);
    expect(await node.asRoot('SELECT 1 FROM DUAL WHERE @@global.max_error_count = 7')).toEqual([]);
  });

  it('gives nothing to a definer from outside the site', async () => {
    await importText(
      'CREATE DEFINER=bert@`%` VIEW of_bert AS SELECT 1;\nCREATE DEFINER=root@localhost VIEW of_root AS SELECT 1;',
    );
    const views = await inShop(`SELECT DISTINCT definer FROM information_schema.views WHERE table_name LIKE 'of%'`);
    expect(views).toEqual([{ definer: `${importUserOf(shop)}@%` }]);
  });
});

describe('a dump by the agent', { timeout: 300_000 }, () => {
  it("has the site's routines, and shows the site none of another site", async () => {
    await node.asUser('bert', `CREATE FUNCTION \`foreign\`.api_key() RETURNS text RETURN 'a secret'`);
    await inShop(
      'CREATE TABLE seen (body text) ENGINE MyISAM',
      `CREATE FUNCTION spy() RETURNS int DETERMINISTIC SQL SECURITY INVOKER BEGIN
         DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END;
         INSERT INTO seen SELECT body FROM mysql.proc WHERE db = 'foreign'; RETURN 1; END`,
      `CREATE SQL SECURITY INVOKER VIEW spying AS SELECT round(1.5, spy()) AS a, left(item, spy()) AS b
       FROM invoices WHERE id IN (spy(), 2)`,
    );
    const { file } = await node.agent.transfers.dump(orderFor(shop.name));
    expect(await inShop('SELECT body FROM seen')).toEqual([]);
    const dump = gunzipSync(await readFile(file)).toString();
    expect(dump).toContain('FUNCTION `spy`');
    expect(dump.match(/^-- Dump completed/gm)).toHaveLength(1);
    await inShop('DROP VIEW spying', 'DROP FUNCTION spy', 'DROP TABLE seen');
  });

  it("fails with the server's reason if it cannot be read", async () => {
    const output = (sql: Readable): Promise<void> => finished(sql.resume());
    await expect(dumpAsAdmin({ access: node.service.access(), name: 'unknown', output })).rejects.toThrow('denied');
  });

  it('fails if it cannot be written', async () => {
    const output = (): Promise<void> => Promise.reject(new Error('The disk is full'));
    await expect(dumpAsAdmin({ access: node.service.access(), name: shop.name, output })).rejects.toThrow('is full');
  });
});

describe('a view whose check option has become impossible', { timeout: 300_000 }, () => {
  const createStaleView = () =>
    inShop(
      'CREATE OR REPLACE VIEW base AS SELECT item FROM invoices',
      'CREATE OR REPLACE VIEW stale AS SELECT item FROM base WITH CHECK OPTION',
      'CREATE OR REPLACE VIEW base AS SELECT DISTINCT item FROM invoices',
    );

  it('is left out of a restore, unlike a sound one that comes before the view that it uses', async () => {
    await createStaleView();
    await inShop(
      'CREATE VIEW z_base AS SELECT item FROM invoices',
      'CREATE VIEW checked AS SELECT item FROM z_base WITH CHECK OPTION',
    );
    const { file } = await node.agent.transfers.dump(orderFor(shop.name));
    await inShop('DROP VIEW stale');
    const results = await restore(new Map([[shop.name, file]]));
    expect(results.get(shop.name)?.notes).toEqual([expect.stringMatching(/`stale` was left out: CHECK OPTION/)]);
    await inShop('DROP VIEW checked, z_base');
  });

  it('does not keep a failed import from being undone', async () => {
    await createStaleView();
    await expect(importText(`${HARM}SELECT nothing;`)).rejects.toThrow(/at line 3.*unchanged.*VIEW shop.stale/);
    await expectWorking();
  });
});

describe('a view that the server cannot show', { timeout: 300_000 }, () => {
  it('stops neither an import nor a restore, and is named', async () => {
    await inShop(
      'CREATE TABLE indexed (a int, KEY k (a), b text COLLATE utf8mb4_general_ci, c text COLLATE utf8mb4_general_ci)',
      'CREATE VIEW forced AS SELECT a FROM indexed FORCE INDEX (k)',
      'CREATE VIEW mixed AS SELECT b = c AS same FROM indexed',
      'ALTER TABLE indexed DROP KEY k, MODIFY c text COLLATE utf8mb4_unicode_ci',
      'CREATE VIEW first AS SELECT 1 AS a',
      'CREATE VIEW circular AS SELECT a FROM first',
      'DROP VIEW first',
      'CREATE TABLE first (a int)',
      'CREATE VIEW second AS SELECT a FROM circular',
      'DROP TABLE first',
      'RENAME TABLE second TO first',
    );
    const imported = await importText('SELECT 1;');
    const restored = (await restore(dumps)).get(shop.name);
    for (const name of ['forced', 'mixed', 'circular'])
      for (const result of [imported, restored]) expect(result?.notes.join()).toContain(`The view ${name} is broken`);
    await expectWorking();
  });
});

describe('a checkpoint that an agent of release 0.3 has ignored', { timeout: 300_000 }, () => {
  it('takes away neither what the site has written since nor the former tables', async () => {
    const root = node.service.access();
    const importing = importText('DO sleep(1000);').catch(() => undefined);
    await expect.poll(findSleeper, PATIENT).toHaveLength(1);
    await node.restartAgent();
    const known = [anna.name, 'bert', ...server.databases.map(importUserOf)];
    // That agent unlocks the users of its document, and removes all other users of the owners table.
    await withSql(root, async (sql) => {
      await sql(`ALTER USER anna@'%' ACCOUNT UNLOCK`);
      await sql(`DELETE FROM ${OWNERS_TABLE} WHERE kind = 'user' AND NOT find_in_set(name, ?)`, [known.join()]);
      await sql('CREATE TABLE shop.written_since SELECT 1 AS id');
    });
    await node.apply(server);
    await importing;
    await expect.poll(() => node.asRoot(`SELECT 1 FROM ${CHECKPOINTS_TABLE}`), PATIENT).toEqual([]);
    await node.service.refresh();
    expect(await inShop('SELECT id FROM written_since')).toEqual([{ id: '1' }]);
    const [former] = await node.asRoot(`SELECT table_schema AS name FROM information_schema.tables
      WHERE table_schema LIKE 'directorate_former%' AND table_name = 'invoices'`);
    await node.asRoot(`DROP DATABASE ${former?.['name']}`);
    await expectWorking();
  });
});

describe('an import into a database with invalid definitions', { timeout: 300_000 }, () => {
  it('keeps those that it repairs, and names those that are lost', async () => {
    await inShop(
      'CREATE TABLE absent (id int)',
      'CREATE VIEW waiting AS SELECT id FROM absent',
      'CREATE TABLE narrowed (id int, a int, b int)',
      'CREATE TRIGGER repaired BEFORE INSERT ON narrowed FOR EACH ROW SET NEW.a = 7',
      'CREATE TRIGGER hopeless BEFORE INSERT ON narrowed FOR EACH ROW SET NEW.b = 7',
      'DROP TABLE absent',
      'ALTER TABLE narrowed DROP a, DROP b',
    );
    const { notes } = await importText('CREATE TABLE absent (id int); ALTER TABLE narrowed ADD a int;');
    expect(await inShop('SELECT id FROM waiting')).toEqual([]);
    expect(await inShop('INSERT INTO narrowed () VALUES ()', 'SELECT a FROM narrowed')).toEqual([{ a: '7' }]);
    expect(notes).toEqual([expect.stringContaining('The trigger hopeless was removed')]);
  });
});
