import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { freePort } from './free-port.js';

const firstAssigned = Number.parseInt(readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8'), 10);

it.runIf(firstAssigned >= 22_000)('returns a port that the kernel never gives to another socket', async () => {
  expect(await freePort()).toBeLessThan(firstAssigned);
});

it('does not return a port twice, although nothing listens on it yet', async () => {
  const port = await freePort();
  await expect(freePort({ first: port, last: port })).rejects.toThrow('in use or reserved');
});

it('does not return a port that is in use on another address than 127.0.0.1', async () => {
  const server = createServer().listen(0, '127.0.0.2');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  await expect(freePort({ first: port, last: port })).rejects.toThrow('in use or reserved');
});
