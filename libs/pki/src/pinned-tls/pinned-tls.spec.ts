import { createServer, type Server } from 'node:https';
import { createServer as createTcpServer, type AddressInfo, type Socket } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import {
  connectPinned,
  createSelfSigned,
  exchange,
  fingerprintOf,
  OtherCertificate,
  type PinnedEndpoint,
} from '../index.js';

const QUESTION = { method: 'POST', path: '/', host: 'localhost', headers: {}, body: '{"a":1}', longestAnswer: 100 };
const seen: string[] = [];
let server: Server;
let endpoint: PinnedEndpoint;

beforeAll(async () => {
  const { keyPem, certificatePem } = await createSelfSigned({ commonName: 'peer', now: new Date(), days: 1 });
  server = createServer({ key: keyPem, cert: certificatePem }, (request, response) => {
    request.on('data', (chunk: Buffer) => seen.push(chunk.toString()));
    request.on('end', () => {
      if (request.url === '/silent') return;
      response.end(request.url === '/long' ? 'x'.repeat(101) : 'good');
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  endpoint = { host: '127.0.0.1', port, fingerprint: fingerprintOf(certificatePem) };
});
afterAll(async () => {
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
});

describe(connectPinned.name, () => {
  it('connects to the host that has the pinned certificate', async () => {
    const socket = await connectPinned(endpoint, 1000);
    expect(await exchange(socket, { ...QUESTION, limitMs: 1000 })).toMatchObject({ status: 200, text: 'good' });
    expect(seen).toEqual(['{"a":1}']);
  });

  it('waits longer for the TLS handshake of a busy program than for the TCP connection', async () => {
    const busy = createTcpServer({ pauseOnConnect: true }, (socket) => {
      setTimeout(() => server.emit('connection', socket), 1100);
    });
    await new Promise<void>((resolve) => busy.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void busy.close());
    const socket = await connectPinned({ ...endpoint, port: (busy.address() as AddressInfo).port }, 1000);
    expect(socket.getProtocol()).toMatch(/^TLS/);
    socket.destroy();
  });

  it.each([
    ['says nothing', (socket: Socket) => socket.resume(), 'no answer within'],
    ['hangs up at once', (socket: Socket) => socket.resetAndDestroy(), /ECONNRESET|EPIPE|disconnected/],
  ])('gives up on a port that %s', async (what, treat, fault) => {
    const other = createTcpServer((socket) => treat(socket.on('error', () => undefined)));
    await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void other.close());
    const { port } = other.address() as AddressInfo;
    await expect(connectPinned({ ...endpoint, port }, what === 'says nothing' ? 50 : 10_000)).rejects.toThrow(fault);
  });

  it.each(['ab'.repeat(32), 'ab', ''])('disconnects when the fingerprint is not "%s"', async (fingerprint) => {
    await expect(connectPinned({ ...endpoint, fingerprint }, 1000)).rejects.toBeInstanceOf(OtherCertificate);
  });
});

describe(exchange.name, () => {
  it('aborts when the response is late or too long', async () => {
    const ask = async (path: string): Promise<unknown> =>
      exchange(await connectPinned(endpoint, 1000), { ...QUESTION, path, limitMs: 200 });
    await expect(ask('/silent')).rejects.toMatchObject({ name: 'TimeoutError' });
    await expect(ask('/long')).rejects.toThrow('the answer is too long');
  });
});
