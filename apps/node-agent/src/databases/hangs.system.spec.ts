import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect, createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Connection, createConnection } from 'mysql2/promise';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { databaseSocketPath, type MachineState } from '#libs/contracts';
import { freePort, whileHung } from '#libs/testing';
import { isKilledWhenHung, survives } from '../testing/hangs.js';
import { withSql } from './server/sql.js';
import { DatabaseNode, newDatabase, newServer, newUser, PASSWORD } from './testing/database-node.js';

const shop = newDatabase('shop');
const service = newServer({ databases: [shop], users: [newUser('anna', shop)] });
/** The packet with which MariaDB accepts a login. */
const LOGIN_OK = Buffer.from('0700000200000002000000', 'hex');

describe('the probes of a database service', { timeout: 180_000 }, () => {
  let node: DatabaseNode;
  const apply = () => node.apply(service, [{ serviceId: service.id, host: '127.0.0.1', port: service.port }]);
  const serverPid = async () => (await node.service.server.findProcess())?.pid ?? NaN;
  const forwarderPid = async () =>
    Number(/"pid":(\d+)/.exec(await readFile(`${node.directory}/agent/database-sockets/services.json`, 'utf8'))?.[1]);
  const readAsSite = () => {
    const socketPath = databaseSocketPath(service.id, `${node.directory}/run`);
    return withSql({ user: 'anna', password: PASSWORD, socketPath }, (sql) => sql('SELECT item FROM shop.orders'));
  };
  const expectServing = () =>
    expect.poll(() => apply().then(readAsSite), { timeout: 60_000 }).toEqual([{ item: 'tea' }]);

  beforeAll(async () => {
    node = await DatabaseNode.create('127.0.0.1');
    await apply();
    await node.asUser('anna', 'USE shop', 'CREATE TABLE orders (item text)', `INSERT INTO orders VALUES ('tea')`);
  });
  afterAll(() => node.remove());

  it('leave an idle forwarder alone, and replace one that lets a site wait', async () => {
    const pid = await forwarderPid();
    expect(await survives(pid, 150, node.clock, apply)).toBe(true);
    await whileHung([pid], async () => {
      readAsSite().catch(() => undefined);
      expect(await survives(pid, 1200, node.clock, apply)).toBe(false);
    });
    await expectServing();
  });

  it('leave a forwarder alone that refuses a user with too many connections, and serves the others', async () => {
    const sockets: Socket[] = [];
    const keep = (socket: Socket) => sockets.push(socket.on('error', () => undefined));
    const port = await freePort();
    const target = createServer((socket) => keep(socket) && socket.write(LOGIN_OK)).listen(port, '127.0.0.1');
    onTestFinished(async () => {
      for (const socket of sockets) socket.destroy();
      target.close();
      await expectServing();
    });
    const forward = () => node.apply(service, [{ serviceId: service.id, host: '127.0.0.1', port }]);
    await forward();
    const path = databaseSocketPath(service.id, `${node.directory}/run`);
    for (let count = 0; count < 256; count++) {
      keep(connect(path));
      await once(target, 'connection');
    }
    await expect(readAsSite()).rejects.toThrow('Too many connections of this site');
    const other = spawn('socat', ['-u', `UNIX-CONNECT:${path}`, '-'], { uid: 58_421, gid: 58_421, cwd: '/' });
    const [accepted] = (await once(target, 'connection')) as [Socket];
    accepted.end('x'.repeat(3_000_000));
    expect(await text(other.stdout)).toHaveLength(LOGIN_OK.length + 3_000_000);
    expect(await survives(await forwarderPid(), 300, node.clock, forward)).toBe(true);
  });

  it('wait for an overloaded server for longer than other queries do', async () => {
    const { server } = node.service;
    let result;
    await whileHung([await serverPid()], async () => {
      result = server.probe(AbortSignal.timeout(30_000));
      await sleep(12_000);
    });
    await expect(result).resolves.toBe('answered');
  });

  it.each([
    ['its users', { users: [] }, true],
    ['its memory', { memoryMegabytes: 256 }, false],
  ])('say whether a stalled server goes on with the former state of %s', async (_what, change, isReload) => {
    onTestFinished(expectServing);
    const sections = { databaseServers: [{ ...service, ...change }] };
    await whileHung([await serverPid()], async () => {
      await node.agent.part.reconcile({ machineId: node.machineId, revision: 2, sections } as MachineState);
      const delays = node.effects.waitForAll();
      node.effectsClock.pass(60_000);
      expect((await delays).at(-1)).toMatchObject({ isReload });
    });
  });

  it('leave a server alone that has too many connections', async () => {
    const connections: Connection[] = [];
    onTestFinished(async () => {
      await connections[0]?.query('SET GLOBAL max_connections = 1000');
      for (const connection of connections) connection.destroy();
    });
    const logIn = async () => connections.push(await createConnection(node.service.access()));
    await node.asRoot('SET GLOBAL max_connections = 10');
    // The server keeps one more connection for root.
    await expect.poll(logIn).toBe(11);
    await expect(node.asRoot('SELECT 1')).rejects.toThrow('Too many connections');
    expect(await survives(await serverPid(), 300, node.clock)).toBe(true);
    expect(node.report().state).toBe('failed');
  });

  it('replace a server that hangs without being suspended', async () => {
    await expectServing();
    expect(await isKilledWhenHung(await serverPid(), node.clock)).toBe(true);
    await expectServing();
  });
});
