import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect } from 'vitest';
import type { CommandPayload } from '#libs/contracts';
import { SpawnRunner } from '#libs/host';
import type { ImportResult } from '../transfers/database-transfers.js';
import type { SqlRow } from '../server/sql.js';
import { DatabaseNode, newDatabase, newServer, newUser } from './database-node.js';
import { type Contents, readContents } from './read-contents.js';

const run = (program: string, args: string[]) => new SpawnRunner().run({ program, args, timeoutMs: 120_000 });
export const PATIENT = { timeout: 120_000, interval: 200 };
export const shop = newDatabase('shop');
export const [archive, foreign] = [newDatabase('shop-archive', shop.siteId), newDatabase('foreign')];
export const anna = { ...newUser('anna', shop), databases: [shop.name, archive.name] };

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

export const HARM = `SET foreign_key_checks = 0; DROP VIEW audited; DROP FUNCTION count_audit; DROP EVENT tidy;
    DROP TABLE parts; UPDATE invoices SET item = 'spoilt'; CREATE TABLE extra (id int); ALTER DATABASE COLLATE latin1_bin;\n`;
export const addMegabytes = (count: number): string =>
  `CREATE TABLE big (text longtext);\n${`INSERT INTO big VALUES (repeat('x', 1000000)); DO sleep(0.1);\n`.repeat(count)}`;

/** A real MariaDB on a small disk of its own, with the two databases of one site and a database of another. */
export class TransferRig {
  readonly server = newServer({ databases: [shop, archive, foreign], users: [anna, newUser('bert', foreign)] });
  /** The paths of the first dumps, by the name of the database. */
  readonly dumps = new Map<string, string>();

  private constructor(readonly node: DatabaseNode) {}

  static async create(): Promise<TransferRig> {
    return new TransferRig(await DatabaseNode.create('127.0.0.1'));
  }

  async start(diskSize = '1g'): Promise<void> {
    await mkdir(join(this.node.directory, 'db'));
    await run('mount', [
      '-t',
      'tmpfs',
      '-o',
      `size=${diskSize},mode=755`,
      'databases',
      join(this.node.directory, 'db'),
    ]);
    expect(await this.node.apply(this.server)).toEqual([]);
    await this.inShop(...SCHEMA);
    await this.node.asUser('bert', 'CREATE TABLE `foreign`.secrets (id int)');
    for (const { name } of [shop, archive])
      this.dumps.set(name, (await this.node.agent.transfers.dump(this.orderFor(name))).file);
  }

  async close(): Promise<void> {
    await this.node.agent.part.reconcile(null);
    await run('umount', ['--lazy', join(this.node.directory, 'db')]);
    await this.node.remove();
  }

  inShop(...statements: string[]): Promise<SqlRow[]> {
    return this.node.asUser('anna', 'USE shop', ...statements);
  }

  findSleeper(): Promise<SqlRow[]> {
    return this.node.asRoot(`SELECT 1 FROM information_schema.processlist WHERE info LIKE 'DO sleep%'`);
  }

  orderFor(database: string): CommandPayload<'database.dump'> {
    return { serviceId: this.server.id, database };
  }

  async writeImport(file: string, text: string | Buffer): Promise<string> {
    await mkdir(join(this.node.directory, 'imports'), { recursive: true });
    await writeFile(join(this.node.directory, 'imports', file), text);
    return join(this.node.directory, 'imports', file);
  }

  async importText(text: string | Buffer): Promise<ImportResult> {
    const file = basename(await this.writeImport('import.sql', text));
    return this.node.agent.transfers.import({ ...this.orderFor(shop.name), file });
  }

  async readDump(name: string): Promise<string> {
    return gunzipSync(await readFile(this.dumps.get(name) ?? '')).toString();
  }

  restore(paths: ReadonlyMap<string, string>): Promise<Map<string, ImportResult>> {
    return this.node.agent.transfers.replace(this.server.id, paths);
  }

  /** Dumps both databases of the site. */
  async backUp(): Promise<{ paths: Map<string, string>; notes: string[] }> {
    const backup = { paths: new Map<string, string>(), notes: [] as string[] };
    for (const name of anna.databases) {
      const { file, notes } = await this.node.agent.transfers.dump(this.orderFor(name));
      backup.paths.set(name, file);
      backup.notes.push(...notes);
    }
    return backup;
  }

  async emptySite(): Promise<void> {
    const statements = anna.databases.map((name) => `CREATE OR REPLACE DATABASE \`${name}\``);
    await this.inShop('SET foreign_key_checks = 0', ...statements);
  }

  readContents(database = shop.name): Promise<Contents> {
    return readContents(this.node.service.access(), database);
  }

  /** Everything that the site has, as its user sees it. */
  async readSite(): Promise<unknown> {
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
    return Promise.all(queries.map((query) => this.inShop(`${query} ORDER BY 1, 2`)));
  }

  async expectWorking(): Promise<void> {
    const added = await this.inShop(
      'BEGIN',
      `INSERT INTO invoices (item) VALUES ('milk')`,
      'INSERT INTO `shop-archive`.notes SELECT max(id) FROM invoices',
      `SELECT item FROM audited WHERE item LIKE 'milk%'`,
    );
    expect(added).toEqual([{ item: 'milkß?' }]);
    await expect(this.inShop('INSERT INTO `shop-archive`.notes VALUES (-1)')).rejects.toThrow('foreign key constraint');
    await expect.poll(() => this.node.asRoot(`SHOW DATABASES LIKE 'directorate_%'`), PATIENT).toEqual([]);
  }

  async expectNoChange(work: () => Promise<unknown>, reason: RegExp): Promise<void> {
    const before = await this.readSite();
    await expect(work()).rejects.toThrow(reason);
    expect(await this.readSite()).toEqual(before);
    await this.expectWorking();
  }
}
