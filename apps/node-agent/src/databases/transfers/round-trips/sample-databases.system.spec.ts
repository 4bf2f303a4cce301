import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { quoteName } from '../../server/sql.js';
import { PlainMariadb } from '../../testing/plain-mariadb.js';
import { type Contents, mapContents, readContents } from '../../testing/read-contents.js';
import { shop, TransferRig } from '../../testing/transfer-rig.js';

/** Each file is named after the database that it creates, such as `sakila.sql` or `sakila.from-adminer.sql`. */
const DIRECTORY = process.env['DIRECTORATE_SAMPLE_DUMPS'] ?? new URL('samples', import.meta.url).pathname;
/** Columns whose default is the current time have to get the same one on both servers. */
const FIXED_TIME = Buffer.from('SET timestamp = 1700000000;\n');

let rig: TransferRig;
let plain: PlainMariadb;
beforeAll(async () => {
  [rig, plain] = await Promise.all([TransferRig.create(), PlainMariadb.start()]);
  await rig.start('4g');
}, 300_000);
afterAll(() => Promise.all([rig.close(), plain.close()]), 120_000);

/** Removes what an import changes on purpose. */
const ignoreAdaptations = (contents: Contents, database: string): Contents =>
  mapContents(contents, (value, property) =>
    property === 'definer'
      ? null
      : value
          .replaceAll(new RegExp(`(?<!\\.)\`${database}\`\\.`, 'g'), '')
          .replaceAll(/ (?:ENGINE|ROW_FORMAT)=\w+|,?NO_ENGINE_SUBSTITUTION/g, ''),
  );

describe.each(readdirSync(DIRECTORY).filter((file) => file.endsWith('.sql')))('%s', { timeout: 1_800_000 }, (file) => {
  it('is imported as a plain MariaDB loads it, and survives a backup and a restore', async () => {
    const [name = ''] = basename(file).split('.');
    const text = await readFile(join(DIRECTORY, file), 'latin1');
    const dump = Buffer.concat([FIXED_TIME, Buffer.from(text.replace(/^\u00EF\u00BB\u00BF/, ''), 'latin1')]);
    const createsDatabase = /^\s*CREATE (DATABASE|SCHEMA)/im.test(text);
    await Promise.all([rig.emptySite(), plain.drop(name)]);
    if (!createsDatabase) await plain.run(`CREATE DATABASE ${quoteName(name)}`);
    await plain.load(createsDatabase ? 'mysql' : name, dump);
    await rig.importText(dump);
    const imported = await rig.readContents();
    expect(Object.keys(imported).length).toBeGreaterThan(1);
    expect(ignoreAdaptations(imported, shop.name)).toEqual(
      ignoreAdaptations(await readContents(plain.access, name), name),
    );
    const { paths } = await rig.backUp();
    await rig.emptySite();
    await rig.restore(paths);
    expect(await rig.readContents()).toEqual(imported);
  });
});
