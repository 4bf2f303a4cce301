import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HARM, shop, TransferRig } from '../testing/transfer-rig.js';

let rig: TransferRig;
beforeAll(async () => {
  rig = await TransferRig.create();
  await rig.start();
}, 300_000);
afterAll(() => rig.close(), 120_000);

describe('a view whose check option has become impossible', { timeout: 300_000 }, () => {
  const createStaleView = () =>
    rig.inShop(
      'CREATE OR REPLACE VIEW base AS SELECT item FROM invoices',
      'CREATE OR REPLACE VIEW stale AS SELECT item FROM base WITH CHECK OPTION',
      'CREATE OR REPLACE VIEW base AS SELECT DISTINCT item FROM invoices',
    );

  it('is left out of a restore, unlike a sound one that comes before the view that it uses', async () => {
    await createStaleView();
    await rig.inShop(
      'CREATE VIEW z_base AS SELECT item FROM invoices',
      'CREATE VIEW checked AS SELECT item FROM z_base WITH CHECK OPTION',
    );
    const { file } = await rig.node.agent.transfers.dump(rig.orderFor(shop.name));
    await rig.inShop('DROP VIEW stale');
    const results = await rig.restore(new Map([[shop.name, file]]));
    expect(results.get(shop.name)?.notes).toEqual([expect.stringMatching(/`stale` was left out: CHECK OPTION/)]);
    await rig.inShop('DROP VIEW checked, z_base');
  });

  it('does not keep a failed import from being undone', async () => {
    await createStaleView();
    await expect(rig.importText(`${HARM}SELECT nothing;`)).rejects.toThrow(/at line 3.*unchanged.*VIEW shop.stale/);
    await rig.expectWorking();
  });
});

describe('a view that the server cannot show', { timeout: 300_000 }, () => {
  it('stops neither an import nor a restore, and is named', async () => {
    await rig.inShop(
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
    const imported = await rig.importText('SELECT 1;');
    const restored = (await rig.restore(rig.dumps)).get(shop.name);
    for (const name of ['forced', 'mixed', 'circular'])
      for (const result of [imported, restored])
        expect(result?.notes.join()).toContain(`The view \`${name}\` is broken`);
    await rig.expectWorking();
  });
});

describe('an import into a database with invalid definitions', { timeout: 300_000 }, () => {
  it('keeps those that it repairs, and names those that are lost', async () => {
    await rig.inShop(
      'CREATE TABLE absent (id int)',
      'CREATE VIEW waiting AS SELECT id FROM absent',
      'CREATE TABLE narrowed (id int, a int, b int)',
      'CREATE TRIGGER repaired BEFORE INSERT ON narrowed FOR EACH ROW SET NEW.a = 7',
      'CREATE TRIGGER hopeless BEFORE INSERT ON narrowed FOR EACH ROW SET NEW.b = 7',
      'DROP TABLE absent',
      'ALTER TABLE narrowed DROP a, DROP b',
    );
    const { notes } = await rig.importText('CREATE TABLE absent (id int); ALTER TABLE narrowed ADD a int;');
    expect(await rig.inShop('SELECT id FROM waiting')).toEqual([]);
    expect(await rig.inShop('INSERT INTO narrowed () VALUES ()', 'SELECT a FROM narrowed')).toEqual([{ a: '7' }]);
    expect(notes).toEqual([
      expect.stringContaining('Previous contents: The view `waiting` is broken'),
      expect.stringContaining('The trigger hopeless was removed'),
    ]);
  });
});
