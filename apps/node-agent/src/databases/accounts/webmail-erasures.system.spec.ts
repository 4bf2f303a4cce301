import { existsSync, readFileSync } from 'node:fs';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { WebmailErasure } from '#libs/contracts';
import { DatabaseNode, newDatabase, newServer } from '../testing/database-node.js';

const SCHEMA = '/usr/share/roundcube/SQL/mysql.initial.sql';
const [shop, blog] = [ulid(), ulid()];
const database = newDatabase('webmail_test');
const base = newServer({ databases: [database] });
const [ADA, BOB] = ['ada@shop.example', "o'bob@shop.example"];

describe.skipIf(!existsSync(SCHEMA))("webmail's database", { timeout: 120_000 }, () => {
  let node: DatabaseNode;

  async function erase(erasure: Partial<WebmailErasure>, databases = base.databases): Promise<void> {
    const erasures = [{ siteId: shop, address: null, generation: null, at: new Date().toISOString(), ...erasure }];
    expect(await node.apply({ ...base, databases, webmail: { database: database.name, erasures } })).toEqual([]);
    expect(node.report()).toMatchObject({ state: 'serving', troubles: [] });
  }

  const addUser = (contact: string, address: string, host: string, login = 'now() - INTERVAL 1 HOUR'): Promise<void> =>
    node.service.server.query(async (sql) => {
      await sql(`USE ${database.name}`);
      const columns = 'users (username, mail_host, created, last_login)';
      await sql(`INSERT INTO ${columns} VALUES (?, ?, '2020-01-01', ${login})`, [address, host.toLowerCase()]);
      await sql(`INSERT INTO contacts (name, email, user_id) VALUES (?, '', last_insert_id())`, [contact]);
    });

  const listContacts = async (): Promise<unknown[]> =>
    (await node.asRoot(`SELECT name FROM ${database.name}.contacts ORDER BY contact_id`)).map(({ name }) => name);

  beforeAll(async () => {
    node = await DatabaseNode.create('127.0.0.1');
    // Roundcube has not created its tables yet.
    await erase({});
    await node.apply(base);
    await node.service.server.query(async (sql) => {
      await sql(`USE ${database.name}`);
      for (const statement of readFileSync(SCHEMA, 'utf8').trim().split(/;$/m).slice(0, -1)) await sql(statement);
    });
    await addUser('ada 1', ADA, shop);
    for (const generation of [2, 21]) await addUser(`ada ${generation}`, ADA, `${shop}-${generation}`);
    await addUser('bob 1', BOB, shop);
    await addUser('bob 2', BOB, `${shop}-2`);
    await addUser('next owner', ADA, blog);
  }, 120_000);
  afterAll(() => node.remove(), 120_000);

  it('loses the contacts of only the generation that is erased', async () => {
    await erase({ address: ADA, generation: 2 });
    expect(await listContacts()).toEqual(['ada 1', 'ada 21', 'bob 1', 'bob 2', 'next owner']);
    await erase({ address: ADA, generation: 1 });
    expect(await listContacts()).toEqual(['ada 21', 'bob 1', 'bob 2', 'next owner']);
  });

  it('loses those of all generations of an address, except of a mailbox that has been used since', async () => {
    await addUser('bob 3', BOB, `${shop}-3`, 'now()');
    await erase({ address: BOB, at: new Date(Date.now() - 60_000).toISOString() });
    expect(await listContacts()).toEqual(['ada 21', 'next owner', 'bob 3']);
  });

  it('loses those of a purged site, also while webmail is off', async () => {
    await erase({}, []);
    expect(await listContacts()).toEqual(['next owner']);
  });
});
