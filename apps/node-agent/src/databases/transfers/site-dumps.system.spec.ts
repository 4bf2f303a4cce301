import { chown, mkdir, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { importUserOf } from '#libs/contracts';
import { createLinuxHost } from '#libs/host';
import { PASSWORD } from '../testing/database-node.js';
import { addMegabytes, anna, archive, foreign, HARM, PATIENT, shop, TransferRig } from '../testing/transfer-rig.js';
import { SiteDumps } from './site-dumps.js';

let rig: TransferRig;
beforeAll(async () => {
  rig = await TransferRig.create();
  await rig.start();
}, 300_000);
afterAll(() => rig.close(), 120_000);

describe("a customer's import", { timeout: 300_000 }, () => {
  const uid = 58_411;
  const inSite = (path: string): string => join(rig.node.directory, 'www/shop', path);
  /** Runs both commands of the operation, and fails with the first error, as the manager does. */
  async function importAsCustomer(text: string, password = PASSWORD): Promise<void> {
    await writeFile(inSite('dumps/mine.sql'), text);
    const places = { www: inSite('..'), runDirectory: join(rig.node.directory, 'run'), clock: rig.node.clock };
    const appServer = new SiteDumps({ ...places, sites: () => [{ user: 'shop', uid, state: 'active' }] });
    const order = { ...rig.orderFor(shop.name), user: anna.name, password, file: 'mine.sql' };
    const guard = { id: ulid(), importUser: importUserOf(shop) };
    const outcomes = await Promise.allSettled([
      rig.node.agent.transfers.guard({ ...order, guardId: guard.id }),
      appServer.transfer({ ...order, site: 'shop', store: 'main', until: '2999-01-01T00:00:00Z', guard }),
    ]);
    const [guarded, loaded] = outcomes;
    if (guarded.status === 'fulfilled') expect(guarded.value.isImported).toBe(loaded.status === 'fulfilled');
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }
  const apply = (quotaBytes: number) =>
    rig.node.apply({ ...rig.server, databases: [{ ...shop, quotaBytes }, archive, foreign] }, [
      { serviceId: rig.server.id, host: rig.node.address, port: rig.server.port },
    ]);

  beforeAll(async () => {
    await mkdir(inSite('dumps'), { recursive: true });
    for (const path of ['.', 'dumps']) await chown(inSite(path), uid, uid);
    await apply(0);
  });

  it('brings a dump back, with the importing user as the definer', async () => {
    const before = await rig.readSite();
    await rig.inShop('DELETE FROM invoices');
    await importAsCustomer((await rig.readDump(shop.name)).replaceAll('`anna`@', '`somebody`@'));
    expect(await rig.readSite()).toEqual(before);
    await rig.expectWorking();
  });

  it('changes nothing after bad SQL', () =>
    rig.expectNoChange(() => importAsCustomer(`${HARM}SELECT nothing;`), /at line 3/));

  it('changes nothing if it is refused before it begins', async () => {
    await rig.expectNoChange(() => importAsCustomer(''), /is empty/);
    await rig.expectNoChange(() => importAsCustomer(HARM, 'wrong'), /cannot open the database/);
  });

  it('reads no message through a link, because an error would quote it', async () => {
    await mkdir(inSite('mail'));
    const folders = [{ name: 'shop', uid }];
    await createLinuxHost().storeServer.apply({ kind: 'close-mail', target: inSite('..'), folders, reason: '' });
    await rm(inSite('dumps/mine.sql'), { force: true });
    await symlink('../mail/letter', inSite('dumps/mine.sql'));
    onTestFinished(() => rm(inSite('dumps/mine.sql')));
    await expect(importAsCustomer('Subject: private words')).rejects.toThrow('no readable file');
  });

  it('changes nothing if the app server dies', async () => {
    const dying = async (): Promise<void> => {
      const importing = importAsCustomer(`${HARM}DO sleep(1000);`).catch((error: unknown) => error);
      await expect.poll(() => rig.findSleeper(), PATIENT).toHaveLength(1);
      await rig.node.asRoot(`KILL CONNECTION USER ${importUserOf(shop)}`);
      throw await importing;
    };
    await rig.expectNoChange(dying, /stopped/);
  });

  it('changes nothing if the result exceeds the quota', async () => {
    onTestFinished(async () => {
      await apply(0);
    });
    await apply(2 ** 20);
    await rig.expectNoChange(() => importAsCustomer(HARM + addMegabytes(3)), /quota/);
  });
});
