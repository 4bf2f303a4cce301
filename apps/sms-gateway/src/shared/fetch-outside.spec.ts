import dns from 'node:dns/promises';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { fetchOutside } from './fetch-outside.js';

const paths: string[] = [];
const server = createServer((request, response) => {
  paths.push(request.url ?? '');
  if (request.url === '/moved') response.writeHead(302, { location: '/' });
  void text(request).then((body) => response.end(`${request.headers['content-length']} ${body}`));
});
const call = (host: string, path: string) => {
  const url = `http://${host}:${(server.address() as AddressInfo).port}${path}`;
  const request = new Request(url, { method: 'POST', body: 'grün', redirect: 'error' });
  return fetchOutside(request, AbortSignal.timeout(20_000), true);
};

beforeAll(async () => {
  // Every name points to loopback, as one does whose DNS a hostile user controls.
  vi.spyOn(dns, 'lookup').mockResolvedValue([{ address: '127.0.0.1', family: 4 }] as never);
  syncBuiltinESMExports();
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterAll(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  server.close().closeAllConnections();
});

describe(fetchOutside.name, () => {
  it.each(['localhost', '127.0.0.1'])('posts to %s, and follows no redirect', async (host) => {
    expect(await call(host, '/')).toEqual({ status: 200, text: '5 grün' });
    await expect(call(host, '/moved')).rejects.toThrow(/redirect|fetch failed/);
  });

  it('sends nothing to a name that DNS points to this node', async () => {
    await expect(call('evil.example', '/private')).rejects.toThrow('leads to this node itself');
    expect(paths).not.toContain('/private');
  });
});
