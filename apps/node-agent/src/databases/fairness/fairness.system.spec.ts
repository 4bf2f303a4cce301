import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { withSql } from '../server/sql.js';
import { PASSWORD } from '../testing/database-node.js';
import { PATIENT, shop, TransferRig } from '../testing/transfer-rig.js';

let rig: TransferRig;
beforeAll(async () => {
  rig = await TransferRig.create();
  await rig.start();
}, 300_000);
afterAll(() => rig.close(), 120_000);

const ENDED = /killed|Connection lost|closed state|ECONNRESET/;
const expectNeighbourToWrite = () => rig.node.asUser('bert', 'INSERT INTO `foreign`.secrets VALUES (1)');
const runPatiently = (statement: string) =>
  withSql(
    { user: 'anna', password: PASSWORD, host: rig.node.address, port: rig.server.port },
    (sql) => sql('USE shop').then(() => sql(statement)),
    300_000,
  );
const countAnnas = async (condition: string): Promise<number> =>
  (await rig.node.asRoot(`SELECT id FROM information_schema.processlist WHERE user = 'anna' AND ${condition}`)).length;

/** Keeps a connection in its login, by sending the bytes of a long answer one at a time. */
async function stallLogin(): Promise<Socket> {
  const socket = connect(rig.server.port, rig.node.address).on('error', () => undefined);
  await once(socket, 'data');
  socket.write(Buffer.from([0xff, 0x0f, 0, 1]));
  const timer = setInterval(() => socket.write('\0'), 1000);
  onTestFinished(() => void socket.destroy());
  return socket.on('close', () => clearInterval(timer));
}

async function setQuota(quotaBytes: number): Promise<void> {
  const databases = rig.server.databases.map((one) => (one === shop ? { ...one, quotaBytes } : one));
  await rig.node.apply({ ...rig.server, databases });
}

describe('a site that overuses a database service', { timeout: 300_000 }, () => {
  it('leaves connections for the others with all that an app server lets it open without a login', async () => {
    for (let round = 0; round < 21; round += 1) await Promise.all(Array.from({ length: 50 }, stallLogin));
    await expectNeighbourToWrite();
    const count = `SELECT 1 FROM information_schema.processlist WHERE user = 'unauthenticated user'`;
    await expect.poll(async () => (await rig.node.asRoot(count)).length, PATIENT).toBe(0);
  });

  it('cannot take all prepared statements', async () => {
    const prepare = `BEGIN NOT ATOMIC ${Array.from({ length: 17_000 }, (_, index) => `PREPARE s${index} FROM 'DO 1';`).join('')} END`;
    await expect(runPatiently(prepare)).resolves.toEqual([]);
  });

  it('loses the endless routines beyond eight, and the rest after twelve hours', async () => {
    await rig.inShop('CREATE PROCEDURE endless() LOOP DO benchmark(1000, 1); END LOOP');
    const calls = Array.from({ length: 9 }, () => runPatiently('CALL endless').catch(() => undefined));
    const countAfter = (ms: number) => () => (rig.node.clock.skip(ms), countAnnas(`command = 'Query'`));
    await expect.poll(countAfter(0), PATIENT).toBe(9);
    await expect.poll(countAfter(20_000), PATIENT).toBe(8);
    await expect.poll(countAfter(13 * 3_600_000), PATIENT).toBe(0);
    await Promise.all(calls);
  });

  it('loses a statement whose temporary files would fill the disk', async () => {
    const rows = `SELECT repeat('x', 1e6 + seq) AS text, sleep(0.02) AS pause FROM seq_1_to_9999 LIMIT 9999`;
    await expect(runPatiently(`SELECT max(crc32(text)), max(pause) FROM (${rows}) kept`)).rejects.toThrow(ENDED);
    await expectNeighbourToWrite();
  });

  it('cannot fill the disk with a temporary table', async () => {
    const filling = `CREATE TEMPORARY TABLE big SELECT repeat('x', 1e6) AS text FROM seq_1_to_300`;
    await expect(runPatiently(filling)).rejects.toThrow('is full');
    await expectNeighbourToWrite();
  });

  it('exceeds its quota with large views and routines too', async () => {
    onTestFinished(() => setQuota(0));
    const text = `'${'x'.repeat(4_000_000)}'`;
    await rig.inShop(`CREATE VIEW large AS SELECT ${text} AS a`);
    await setQuota(2 ** 20);
    await rig.inShop(`CREATE FUNCTION large() RETURNS longtext RETURN ${text}`);
    await rig.node.service.refresh();
    await expect(rig.inShop('CREATE VIEW another AS SELECT 1')).rejects.toThrow('denied');
  });
});
