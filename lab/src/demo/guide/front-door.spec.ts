import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type RequestListener, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { FrontDoor, newGuidePath } from './front-door.js';
import { Guide } from './guide.js';
import { Tally } from './tally.js';

const guidePath = newGuidePath();
let folder: string;
let socket: string;
let origin: string;
let switched: string[];

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'front-door-'));
  socket = join(folder, 'nobody');
  switched = [];
  const note = (text: string): Promise<void> => Promise.resolve(void switched.push(text));
  const door = new FrontDoor({ projectDir: process.cwd(), guidePath, managerSocket: () => socket });
  door.guide = new Guide({
    variant: 'pairs',
    blog: null,
    tally: new Tally(),
    power: { off: ({ name }) => note(`${name} off`), on: ({ name }) => note(`${name} on`) },
    pairs: {
      standings: () => Promise.reject(new Error('no manager')),
      active: (pair) => Promise.resolve([`${pair}-2`]),
    },
    sms: null,
    site: null,
  });
  origin = `http://127.0.0.1:${await door.open(0)}`;
  return async () => {
    await door.close();
    await rm(folder, { recursive: true });
  };
});

async function putInCharge(name: string, listener: RequestListener): Promise<Server> {
  socket = join(folder, name);
  const server = createServer(listener).listen(socket);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return server;
}

const post = (path: string, body = ''): Promise<Response> => fetch(`${origin}${path}`, { method: 'POST', body });

describe(FrontDoor.name, () => {
  it('forwards each request to the currently active manager', async () => {
    await putInCharge('first', (request, response) => request.pipe(response));
    expect(await (await post('/api', 'echo')).text()).toBe('echo');
    await putInCharge('second', (request, response) => response.end(request.url));
    expect(await (await post('/api?a=b')).text()).toBe('/api?a=b');
  });

  it('aborts a stream when its manager dies', async () => {
    const manager = await putInCharge('first', (_request, response) => response.flushHeaders());
    const stream = await fetch(`${origin}/events`);
    manager.closeAllConnections();
    await expect(stream.text()).rejects.toThrow();
  });

  it('serves the guide while no manager answers', async () => {
    expect((await fetch(`${origin}/panel/`)).status).toBe(503);
    expect(await (await fetch(`${origin}${guidePath}`)).text()).toContain('Guide to the demo');
  });

  it('kills nothing without the secret, on a GET request, or outside the cluster', async () => {
    for (const path of ['/guide/', newGuidePath(), guidePath.slice(0, -2)]) {
      expect((await post(`${path}kill/node-1`)).status).toBe(404);
    }
    expect((await fetch(`${origin}${guidePath}kill/node-1`)).status).toBe(404);
    expect((await post(`${guidePath}kill/client`)).status).toBe(404);
    expect((await post(`${guidePath}kill/node-1`, 'x'.repeat(1001))).status).toBe(413);
    expect(switched).toEqual([]);
  });

  it('kills the active manager and restarts it once, however often that is requested', async () => {
    for (const action of ['kill/active-manager', 'revive/manager-2']) {
      const answers = await Promise.all([post(`${guidePath}${action}`), post(`${guidePath}${action}`)]);
      expect(answers.map(({ status }) => status).toSorted()).toEqual([200, 409]);
    }
    expect(switched).toEqual(['manager-2 off', 'manager-2 on']);
  });
});
