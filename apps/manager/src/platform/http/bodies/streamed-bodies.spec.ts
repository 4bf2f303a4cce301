import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { liftBodyTimeLimit, limitBodyTime } from './streamed-bodies.js';

it('ends a request whose body is slow, but not an accepted upload that began earlier', async () => {
  const server = createServer((incoming) => incoming.url === '/upload' && liftBodyTimeLimit(incoming));
  server.requestTimeout = 50;
  limitBodyTime(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const sendHalf = (path: string) => {
    const call = request({ host: '127.0.0.1', port, path, method: 'PUT', headers: { 'content-length': 2 } });
    call.write('a');
    return call;
  };

  const upload = sendHalf('/upload');
  const [received, response] = (await once(server, 'request')) as [IncomingMessage, ServerResponse];
  expect(await once(sendHalf('/other'), 'error')).toMatchObject([{ code: 'ECONNRESET' }]);
  upload.end('b');
  expect(await text(received)).toBe('ab');
  response.end();
  await once(upload, 'response');
});
