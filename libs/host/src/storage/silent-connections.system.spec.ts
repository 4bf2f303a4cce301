import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { SpawnRunner } from '../command/spawn-runner.js';
import { closeSilentConnections } from './silent-connections.js';

describe.runIf(process.getuid?.() === 0)(closeSilentConnections.name, () => {
  it.each([
    ['127.0.0.1', '127.0.0.1'],
    ['::1', '[::1]'],
  ])('resets a silent client of %s, but not one that waits for the server', async (host, listedHost) => {
    const server = createServer({ pauseOnConnect: true }, (socket) => onTestFinished(() => void socket.destroy()));
    await once(server.listen(0, host), 'listening');
    onTestFinished(() => void server.close());
    const { port } = server.address() as AddressInfo;
    const open = async () => {
      const socket = connect(port, host).on('error', () => undefined);
      await Promise.all([once(socket, 'connect'), once(server, 'connection')]);
      return socket;
    };
    const [waiting, silent] = [await open(), await open()];
    await new Promise((resolve) => waiting.write('a request that the server does not read', resolve));
    const peer = `${listedHost}:${silent.localPort}`;
    const close = (silenceMs: number) => closeSilentConnections(new SpawnRunner(), port, silenceMs);

    expect(await close(600_000)).toEqual([]);
    expect(await close(0)).toEqual([peer]);
    await expect.poll(() => silent.errored).toMatchObject({ code: 'ECONNRESET' });
    expect(waiting.readyState).toBe('open');
  });
});
