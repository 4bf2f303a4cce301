import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it } from 'vitest';
import { visitSftp } from './visit-sftp.js';

it.each([
  ['SSH-2.0-mod_sftp\r\n', 'up', 'the server answers'],
  ['220 FTP\r\n', 'down', 'another kind of server'],
  ['', 'down', 'without a greeting'],
])('judges the greeting %j as %s', async (greeting, state, reason) => {
  const server = createServer((socket) => socket.on('error', () => undefined).end(greeting)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const visit = await visitSftp({ virtualIp: '127.0.0.1', port, ownAddresses: [] });
  server.close();
  expect(visit).toEqual({ state, reason: expect.stringContaining(reason) as string });
});

it('does not judge a virtual IP that this host has', async () => {
  expect((await visitSftp({ virtualIp: '127.0.0.1', port: 2222 })).state).toBe('unknown');
});
