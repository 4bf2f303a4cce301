import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { importUserOf } from '#libs/contracts';
import { OWNERS_TABLE } from '../accounts/observe-accounts.js';
import { CHECKPOINTS_TABLE } from '../server/checkpoint-records.js';
import { withSql } from '../server/sql.js';
import { addMegabytes, anna, archive, foreign, HARM, PATIENT, shop, TransferRig } from '../testing/transfer-rig.js';

const run = promisify(execFile);

let rig: TransferRig;
beforeAll(async () => {
  rig = await TransferRig.create();
  await rig.start();
}, 300_000);
afterAll(() => rig.close(), 120_000);

describe('a failed import', { timeout: 300_000 }, () => {
  it('changes nothing after bad SQL', () =>
    rig.expectNoChange(() => rig.importText(`${HARM}SELECT nothing;`), /at line 3/));

  it('is undone although a view is broken', async () => {
    const before = await rig.readSite();
    await rig.inShop('CREATE TABLE gone (id int)', 'CREATE VIEW broken AS SELECT id FROM gone', 'DROP TABLE gone');
    await expect(rig.importText(`${HARM}SELECT nothing;`)).rejects.toThrow(/at line 3.*unchanged/);
    await rig.inShop('DROP VIEW IF EXISTS broken');
    expect(await rig.readSite()).toEqual(before);
  });

  it('changes nothing if the dump ends early, even between two statements', async () => {
    const dump = await rig.readDump(shop.name);
    await rig.expectNoChange(
      () => rig.importText(dump.slice(0, dump.indexOf('INSERT INTO `invoices`'))),
      /is incomplete/,
    );
  });

  it("changes nothing in the site's other database, and reads nothing of another site", async () => {
    await rig.expectNoChange(() => rig.importText('DELETE FROM `shop-archive`.audit;'), /DELETE command denied/);
    await rig.expectNoChange(
      () => rig.importText('CREATE VIEW v AS SELECT * FROM `foreign`.secrets;'),
      /command denied/,
    );
  });

  it('changes nothing if the result exceeds the quota', async () => {
    onTestFinished(async () => {
      await rig.node.apply(rig.server);
    });
    await rig.node.apply({ ...rig.server, databases: [{ ...shop, quotaBytes: 2 ** 20 }, archive, foreign] });
    await rig.expectNoChange(() => rig.importText(HARM + addMegabytes(3)), /quota/);
  });
});

describe.each([
  ['import', (text: string) => rig.importText(HARM + text)],
  [
    'restore',
    async (text: string) => {
      const last = await rig.writeImport('last.sql', (await rig.readDump(archive.name)) + text);
      return rig.restore(new Map([...rig.dumps, [archive.name, last]]));
    },
  ],
])('an interrupted %s', { timeout: 300_000 }, (_what, loadAndRun) => {
  beforeAll(async () => {
    await rig.inShop(`INSERT INTO invoices (item) VALUES ('newer than the dumps')`);
  });

  it('is undone by the next agent if its own agent has died', async () => {
    const before = await rig.readSite();
    const importing = loadAndRun('DO sleep(1000);').catch(() => undefined);
    await expect.poll(() => rig.findSleeper(), PATIENT).toHaveLength(1);
    // A write that the site made now would be lost.
    await expect(rig.inShop('SELECT 1')).rejects.toThrow('locked');
    await rig.node.restartAgent();
    await rig.node.apply(rig.server);
    await expect.poll(() => rig.readSite().catch(() => null), PATIENT).toEqual(before);
    await importing;
    await rig.expectWorking();
  });

  it('is undone after a crash of the server', async () => {
    const before = await rig.readSite();
    const importing = loadAndRun('DO sleep(1000);').catch((error: unknown) => error);
    await expect.poll(() => rig.findSleeper(), PATIENT).toHaveLength(1);
    await rig.node.service.server.kill();
    expect(await importing).toBeInstanceOf(Error);
    await expect.poll(() => rig.readSite().catch(() => null), PATIENT).toEqual(before);
    await rig.expectWorking();
  });

  it('stops before it fills the disk of all sites', async () => {
    const disk = join(rig.node.directory, 'db');
    const { stdout } = await run('df', ['--output=used', '-BM', disk]);
    const resize = async (size: string): Promise<void> => {
      await run('mount', ['-o', `remount,size=${size}`, disk]);
    };
    onTestFinished(() => resize('1g'));
    await resize(`${Number(/\d+/.exec(stdout)?.[0]) + 150}m`);
    await rig.expectNoChange(() => loadAndRun(addMegabytes(200)), /free space/);
  });
});

describe('a checkpoint that an agent of release 0.3 has ignored', { timeout: 300_000 }, () => {
  it('takes away neither what the site has written since nor the former tables', async () => {
    const root = rig.node.service.access();
    const importing = rig.importText('DO sleep(1000);').catch(() => undefined);
    await expect.poll(() => rig.findSleeper(), PATIENT).toHaveLength(1);
    await rig.node.restartAgent();
    const known = [anna.name, 'bert', ...rig.server.databases.map(importUserOf)];
    // That agent unlocks the users of its document, and removes all other users of the owners table.
    await withSql(root, async (sql) => {
      await sql(`ALTER USER anna@'%' ACCOUNT UNLOCK`);
      await sql(`DELETE FROM ${OWNERS_TABLE} WHERE kind = 'user' AND NOT find_in_set(name, ?)`, [known.join()]);
      await sql('CREATE TABLE shop.written_since SELECT 1 AS id');
    });
    await rig.node.apply(rig.server);
    await importing;
    await expect.poll(() => rig.node.asRoot(`SELECT 1 FROM ${CHECKPOINTS_TABLE}`), PATIENT).toEqual([]);
    await rig.node.service.refresh();
    expect(await rig.inShop('SELECT id FROM written_since')).toEqual([{ id: '1' }]);
    const [former] = await rig.node.asRoot(`SELECT table_schema AS name FROM information_schema.tables
      WHERE table_schema LIKE 'directorate_former%' AND table_name = 'invoices'`);
    await rig.node.asRoot(`DROP DATABASE ${former?.['name']}`);
    await rig.expectWorking();
  });
});
