import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { visit } from './visit.js';

let server: Server;
let port: number;

beforeAll(async () => {
  server = createServer((request, response) => {
    response.statusCode = request.headers.host === 'shop.example' ? 200 : 404;
    response.end('hello');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  port = (server.address() as AddressInfo).port;
});
afterAll(async () => {
  await new Promise((resolve) => server.close(resolve));
});

const asked = { virtualIp: '127.0.0.1', domain: 'shop.example', ownAddresses: [] };

it('reports the response that a visitor gets', async () => {
  expect((await visit({ ...asked, port })).reason).toMatch(
    /^shop\.example through 127\.0\.0\.1, from this host: 200 after \d+ ms\.$/,
  );
  expect((await visit({ ...asked, port, domain: 'other.example' })).reason).toContain(': 404 after');
  expect((await visit({ ...asked, port: 1 })).reason).toContain('ECONNREFUSED');
  expect((await visit({ ...asked, port })).state).toBe('up');
});

it('does not send a request to one of the node’s own addresses', async () => {
  expect((await visit({ ...asked, port, ownAddresses: ['127.0.0.1'] })).reason).toContain('Test from another host');
});
