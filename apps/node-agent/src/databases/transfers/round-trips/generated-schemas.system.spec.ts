import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { type Sql, withSql } from '../../server/sql.js';
import { PlainMariadb } from '../../testing/plain-mariadb.js';
import { type Contents, mapContents, readContents } from '../../testing/read-contents.js';
import { Dice } from '../../testing/schemas/dice.js';
import { generateSchema } from '../../testing/schemas/generate-schema.js';
import { anna, shop, TransferRig } from '../../testing/transfer-rig.js';

const SEEDS = Array.from({ length: Number(process.env['DIRECTORATE_SCHEMA_SEEDS'] ?? 3) }, (_, index) => index + 1);
const DUMP_STYLES = [
  '--hex-blob',
  '--skip-extended-insert',
  '--complete-insert',
  '--no-autocommit',
  '--add-drop-database',
];

let rig: TransferRig;
let replacement: TransferRig;
let plain: PlainMariadb;
beforeAll(async () => {
  [rig, replacement, plain] = await Promise.all([TransferRig.create(), TransferRig.create(), PlainMariadb.start()]);
  await Promise.all([
    rig.start(),
    replacement.start(),
    plain.run(`GRANT ALL ON *.* TO anna@'%' IDENTIFIED BY 'unused'`),
  ]);
}, 300_000);
beforeEach(async () => {
  await Promise.all([rig.emptySite(), replacement.emptySite(), plain.drop(shop.name), plain.drop('former')]);
}, 120_000);
afterAll(() => Promise.all([rig.close(), replacement.close(), plain.close()]), 120_000);

const readSite = (server: TransferRig) => Promise.all(anna.databases.map((name) => server.readContents(name)));
const ignoreOrigin = (contents: Contents): Contents =>
  mapContents(contents, (value, property) => (property === 'definer' ? null : value.replaceAll('`former`', '`shop`')));

/** MariaDB has no list of its types, so this tries every word that it knows as the type of a column. */
async function listServerTypes(sql: Sql): Promise<string[]> {
  const words = await sql(`SELECT word FROM information_schema.keywords UNION SELECT name FROM mysql.help_topic
    UNION SELECT plugin_name FROM information_schema.plugins WHERE plugin_type = 'DATA TYPE'`);
  const types = new Set<string>();
  for (const word of new Set(words.flatMap((row) => row['word']?.toLowerCase().match(/\w+/g) ?? []))) {
    for (const size of ['', '(1)', "('a')"]) {
      const creation = sql(`CREATE OR REPLACE TEMPORARY TABLE mysql.probe (a ${word}${size})`);
      if ((await creation.catch(() => null)) === null) continue;
      types.add((await sql('SHOW COLUMNS FROM mysql.probe'))[0]?.['Type']?.replace(/\W[^]*/, '') ?? '');
    }
  }
  return [...types];
}

it('generates every type and character set that the server has', { timeout: 300_000 }, async () => {
  await plain.run('CREATE DATABASE shop', ...generateSchema({ seed: 1, databases: [shop.name], hasComments: false }));
  await withSql(plain.access, async (sql) => {
    const columns = await sql(`SELECT data_type AS type, character_set_name AS name FROM information_schema.columns
      WHERE table_schema = 'shop'`);
    expect(new Set(columns.map(({ type }) => type))).toEqual(new Set(await listServerTypes(sql)));
    const characterSets = (await sql('SHOW CHARACTER SET')).map((row) => row['Charset']);
    expect(new Set(columns.map(({ name }) => name ?? 'binary'))).toEqual(new Set(characterSets));
  });
});

describe.each(SEEDS)('the schema of seed %i', { timeout: 300_000 }, (seed) => {
  it('survives imports that do not mention it, and a restore on the same and on an empty server', async () => {
    await rig.inShop(...generateSchema({ seed, databases: anna.databases, hasComments: true }));
    const before = await readSite(rig);
    const { paths, notes } = await rig.backUp();
    expect(notes).toEqual([]);
    await expect(rig.importText(`ALTER DATABASE COLLATE ascii_bin COMMENT 'other'; DO nothing;`)).rejects.toThrow(
      'Unknown column',
    );
    await rig.importText('DO 1;');
    expect(await readSite(rig)).toEqual(before);
    for (const server of [replacement, rig]) {
      const results = await server.restore(paths);
      expect([...results.values()].flatMap((result) => result.notes)).toEqual([]);
      expect(await readSite(server)).toEqual(before);
    }
  });

  it('moves to a plain MariaDB', async () => {
    await rig.inShop(...generateSchema({ seed, databases: [shop.name], hasComments: true }));
    const { file } = await rig.node.agent.transfers.dump(rig.orderFor(shop.name));
    await plain.run('CREATE DATABASE shop');
    await plain.load(shop.name, gunzipSync(await readFile(file)));
    expect(await readContents(plain.access, shop.name)).toEqual(await rig.readContents());
  });

  it('is imported under another name as a plain MariaDB loads it', async () => {
    const dice = new Dice(seed);
    const schema = generateSchema({ seed, databases: ['former'], hasComments: false });
    // mariadb-dump would hang on an event that uses a name with `;;`, and no server loads its binary choices.
    const dumpable = schema.map((statement) => statement.replaceAll(';;', ';').replaceAll(" DEFAULT x'00FE'", ''));
    await plain.run('CREATE DATABASE former', ...dumpable);
    const style = DUMP_STYLES.filter(() => dice.below(2) === 0);
    const options = [...style, '--routines', '--events', '--dump-history', '--databases', 'former'];
    await rig.importText(await plain.dump(...options));
    const loadable = await plain.dump('--skip-add-locks', ...options);
    await plain.drop('former');
    await plain.load('mysql', loadable);
    expect(ignoreOrigin(await rig.readContents())).toEqual(ignoreOrigin(await readContents(plain.access, 'former')));
  });
});
