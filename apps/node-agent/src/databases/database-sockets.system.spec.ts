import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { databaseSocketPath } from '#libs/contracts';
import { systemClock } from '../shared/clock.js';
import { DatabaseSockets } from './database-sockets.js';

const serviceId = '01K0C0NTRACT0FDATABASES000';

describe('the socket of a database service whose address changes', { timeout: 60_000 }, () => {
  let [directory, aheadMs] = ['', 0];
  let sockets: DatabaseSockets;
  let servers: Record<'old' | 'new', ReturnType<typeof createServer>>;

  const startAgent = async () => {
    const clock = { ...systemClock, monotonicMs: () => systemClock.monotonicMs() + aheadMs };
    const context = { config: { stateDir: directory }, runDirectory: join(directory, 'run'), bootId: 'boot' };
    sockets = new DatabaseSockets({ ...context, clock, random: Math.random, onService: () => undefined });
    await sockets.load();
  };
  const forwardTo = async (name: keyof typeof servers, isManaged = true) => {
    const { port } = servers[name].address() as { port: number };
    expect(await sockets.reconcile([{ serviceId, host: '127.0.0.1', port, isManaged }])).toEqual([]);
  };
  /** Returns a function that asks, always over the same connection, which server is at its other end. */
  const open = () => {
    const socket = connect(databaseSocketPath(serviceId, join(directory, 'run'))).on('error', () => undefined);
    const closed = new Promise((resolve) => socket.on('close', () => resolve('closed')));
    return () => {
      socket.write('?');
      return Promise.race([once(socket, 'data').then(String, () => 'closed'), closed]);
    };
  };
  const reach = async (name: keyof typeof servers, isManaged = true) => {
    await forwardTo(name, isManaged);
    await expect.poll(() => open()(), { timeout: 20_000 }).toBe(name);
    const ask = open();
    await ask();
    return ask;
  };
  const listen = async (name: string) => {
    const server = createServer((socket) => socket.on('data', () => socket.write(name)).on('error', () => undefined));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return server;
  };

  beforeEach(async () => {
    [directory, aheadMs] = [await mkdtemp(join(tmpdir(), 'sockets-')), 0];
    servers = { old: await listen('old'), new: await listen('new') };
    await startAgent();
  });
  afterEach(async () => {
    await sockets.reconcile([]);
    for (const server of Object.values(servers)) server.close();
    await rm(directory, { recursive: true });
  });

  it('keeps open connections for longer than a request lasts, but not for ever', async () => {
    const ask = await reach('old');
    await reach('new');
    aheadMs = 300_000;
    await forwardTo('new');
    expect(await ask()).toBe('old');
    aheadMs = 400_000;
    await forwardTo('new');
    expect(await ask()).toBe('closed');
  });

  it('closes them at once for an external server, whose former host may have other data', async () => {
    const ask = await reach('old', false);
    await reach('new', false);
    expect(await ask()).toBe('closed');
  });

  it('closes them when the service is removed', async () => {
    const ask = await reach('old');
    await reach('new');
    await sockets.reconcile([]);
    expect(await ask()).toBe('closed');
  });

  it('leads back to the first address, also if the agent has restarted in between', async () => {
    await reach('old');
    await reach('new');
    await startAgent();
    expect(await (await reach('old'))()).toBe('old');
  });

  it('keeps open connections when only the agent restarts', async () => {
    const ask = await reach('old');
    await startAgent();
    await forwardTo('old');
    expect(await ask()).toBe('old');
  });
});
