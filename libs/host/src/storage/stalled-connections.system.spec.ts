import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { SpawnRunner } from '../command/spawn-runner.js';
import { resetStalledConnections } from './stalled-connections.js';

const runner = new SpawnRunner();
const nft = (stdin: string) => runner.run({ program: 'nft', args: ['-f', '-'], stdin });

describe.runIf(process.getuid?.() === 0)(resetStalledConnections.name, () => {
  it.each([
    ['127.0.0.1', '127.0.0.1'],
    ['::1', '[::1]'],
  ])(
    'resets a connection to %s whose packets are lost, but not the one that replaces it',
    async (host, listedHost) => {
      const server = createServer((socket) => onTestFinished(() => void socket.on('error', () => undefined).destroy()));
      await once(server.listen(0, host), 'listening');
      onTestFinished(() => void server.close());
      const { port } = server.address() as AddressInfo;
      const open = async () => {
        const socket = connect(port, host).on('error', () => undefined);
        await once(socket, 'connect');
        return socket;
      };
      const reset = () => resetStalledConnections(runner, `${listedHost}:${port}`);
      expect(await reset()).toBe(false);

      const stalled = await open();
      const table = `table inet stalled_${port}`;
      const drop = `iif lo tcp sport ${stalled.localPort} tcp dport ${port} drop`;
      await nft(`${table} { chain input { type filter hook input priority 0; ${drop}; }; }`);
      onTestFinished(() => nft(`delete ${table}`).then(() => undefined));
      stalled.write('a request');
      const working = await open();

      await expect.poll(reset, { timeout: 8000 }).toBe(true);
      await expect.poll(() => stalled.errored).toMatchObject({ code: 'ECONNABORTED' });
      expect(working.readyState).toBe('open');
    },
    30_000,
  );
});
