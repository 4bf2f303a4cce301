import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { DatabaseNode, newDatabase, newServer, newUser } from '../../databases/testing/database-node.js';
import { systemClock as clock } from '../../shared/clock.js';
import { BackupRig } from '../../testing/backup-rig.js';
import { DatabaseBackups, toServedService } from '../database-backups.js';
import { runBackups } from '../run-backups.js';
import { StoreBackups } from '../store-backups.js';

const [shop, blog] = [newDatabase('shop'), newDatabase('blog')];
const PATIENCE = { timeout: 90_000 };
let node: DatabaseNode;

describe.runIf(process.getuid?.() === 0)('two database services of a node', { timeout: 400_000 }, () => {
  beforeAll(async () => {
    node = await DatabaseNode.create('127.0.0.1');
    await node.apply(newServer({ databases: [shop, blog], users: [newUser('anna', shop), newUser('bert', blog)] }));
    await node.asUser('anna', 'CREATE TABLE shop.orders (id int)');
    await node.asUser('bert', 'CREATE TABLE blog.posts (id int)');
  }, 300_000);
  afterAll(() => node.remove());

  it.each(['at night', 'on request'])("do not wait for each other's locked tables %s", async (occasion) => {
    const rig = await BackupRig.create();
    onTestFinished(() => rig.remove());
    const options = rig.composeOptions();
    const subjects = [shop, blog].map((one) =>
      toServedService(newServer({ id: one.id, databases: [one] }), node.service.access()),
    );
    const databaseBackups = new DatabaseBackups({ ...options, services: () => subjects, databasesDir: rig.base });
    const storeBackups = new StoreBackups({ ...options, stores: () => [], rootOf: () => rig.root });
    const readStates = () => subjects.map(({ id }) => databaseBackups.statusOf(id).state);
    const request = () =>
      runBackups(
        { databaseBackups, storeBackups, clock },
        { requestedAt: clock.now().toISOString(), subjects },
        { commandId: 'command', origin: {}, progress: () => undefined },
      );

    let requested: Promise<null> | undefined;
    await node.service.server.query(async (sql) => {
      await sql('LOCK TABLES shop.orders WRITE');
      if (occasion === 'at night') databaseBackups.start();
      else requested = request();
      await expect.poll(readStates, PATIENCE).toEqual(['running', 'done']);
    });
    await requested;
    await expect.poll(readStates, PATIENCE).toEqual(['done', 'done']);
    await databaseBackups.stop();
  });
});
