import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, it, onTestFinished } from 'vitest';
import { LinuxNfsClients, moveClientRecords } from './linux-nfs-clients.js';

const TABLES = ['rec-0000000000000007', 'rec-0000000000000008'];
const [DEAD, LIVING] = ['Linux NFSv4.1 web-1', 'Linux NFSv4.1 web-10'];

/** Creates the database of an nfsdcld that has stopped during a grace period. */
async function createRecords() {
  const directory = await mkdtemp(join(tmpdir(), 'directorate-nfs-clients-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, 'main.sqlite');
  using database = new DatabaseSync(path);
  database.exec('CREATE TABLE grace (current INTEGER, recovery INTEGER); INSERT INTO grace VALUES (8, 7)');
  for (const table of TABLES) {
    database.exec(`CREATE TABLE "${table}" (id BLOB PRIMARY KEY, princhash BLOB)`);
    for (const name of [DEAD, LIVING])
      database.prepare(`INSERT INTO "${table}" VALUES (?, NULL)`).run(Buffer.from(name));
  }
  return { path, clients: new LinuxNfsClients(directory, () => directory) };
}

describe('deleting the records of NFS clients', () => {
  it('removes exactly the named clients from every epoch', async () => {
    const { path, clients } = await createRecords();
    await clients.prepareRecords('main', [DEAD, 'unknown']);
    using database = new DatabaseSync(path);
    const names = TABLES.map((table) => database.prepare(`SELECT CAST(id AS text) AS name FROM "${table}"`).all());
    expect(names).toEqual([[{ name: LIVING }], [{ name: LIVING }]]);
    expect(database.prepare('SELECT * FROM grace').all()).toEqual([{ current: 8, recovery: 7 }]);
  });

  it('leaves a database with an unfinished transaction to nfsdcld', async () => {
    const { path, clients } = await createRecords();
    await writeFile(`${path}-journal`, 'pages');
    const before = await readFile(path);
    await expect(clients.prepareRecords('main', [DEAD])).rejects.toThrow('unfinished');
    expect(await readFile(path)).toEqual(before);
  });

  it.each([
    ['header', 0],
    ['tables', 8192],
  ])('puts a database aside that has damaged %s, so that nfsdcld creates a new one', async (_part, offset) => {
    const { path, clients } = await createRecords();
    const damaged = (await readFile(path)).fill('damaged', offset);
    await writeFile(path, damaged);
    await expect(clients.prepareRecords('main', [])).rejects.toThrow('was damaged');
    expect([existsSync(path), await readFile(`${path}.damaged`)]).toEqual([false, damaged]);
    await expect(clients.prepareRecords('main', [DEAD])).resolves.toBeUndefined();
  });
});

it('moves the records, and replaces others only if asked', async () => {
  const [{ path: own }, { path: other }] = [await createRecords(), await createRecords()];
  await writeFile(other, 'other records');
  await moveClientRecords(dirname(other), dirname(own), { replaces: false });
  expect(await readFile(own, 'latin1')).toContain(LIVING);
  await moveClientRecords(dirname(other), dirname(own), { replaces: true });
  expect([await readFile(own, 'utf8'), existsSync(other)]).toEqual(['other records', false]);
  await moveClientRecords(dirname(other), dirname(own), { replaces: true });
  await moveClientRecords(dirname(own), join(dirname(other), 'new'), { replaces: false });
  expect(await readFile(join(dirname(other), 'new/main.sqlite'), 'utf8')).toBe('other records');
});

it('moves a journal only together with its own database', async () => {
  const [{ path: own }, { path: other }] = [await createRecords(), await createRecords()];
  await writeFile(`${own}-journal`, 'of the replaced database');
  await moveClientRecords(dirname(other), dirname(own), { replaces: true });
  expect(existsSync(`${own}-journal`)).toBe(false);
  await writeFile(`${own}-journal`, 'unfinished');
  await moveClientRecords(dirname(own), dirname(other), { replaces: true });
  expect([await readFile(`${other}-journal`, 'utf8'), existsSync(`${own}-journal`)]).toEqual(['unfinished', false]);
});

it("does not replace damaged records with those of the node's former stores", async () => {
  const [{ path: own }, { path: other }] = [await createRecords(), await createRecords()];
  await rename(own, `${own}.damaged`);
  await moveClientRecords(dirname(other), dirname(own), { replaces: false });
  expect(existsSync(own)).toBe(false);
});
