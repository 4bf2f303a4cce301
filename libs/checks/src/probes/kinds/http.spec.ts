import { createServer } from 'node:http';
import { createServer as createHttps } from 'node:https';
import { once } from 'node:events';
import type { AddressInfo, Server } from 'node:net';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { closeServers, makeCertificates, probePort, streamServer } from '../../testing/little-servers.js';

describe('an HTTP check', () => {
  let server: Server;
  let port: number;
  let seen: { method: string; url: string; headers: Record<string, unknown>; body: string }[];
  const check = (changes: object = {}) => ({ kind: 'http', ...changes });

  beforeEach(async () => {
    seen = [];
    server = createServer((request, response) => {
      const { method = '', url = '', headers } = request;
      let body = '';
      request.on('data', (chunk: Buffer) => (body += chunk.toString()));
      request.on('end', () => {
        seen.push({ method, url, headers, body });
        if (url === '/hang') return;
        if (url === '/slow-body') response.write('part');
        else if (url.startsWith('/unavailable/')) {
          response.statusCode = 503;
          response.end(decodeURIComponent(url));
        } else if (url === '/large') response.end('x'.repeat(200_000));
        else response.writeHead(Number(url.slice(1)) || 200, { 'set-cookie': 'session=1' }).end('all is well');
      });
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    port = (server.address() as AddressInfo).port;
  });
  afterEach(async () => {
    (server as unknown as { closeAllConnections(): void }).closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
    await closeServers();
  });

  it.each([
    ['this node is shutting down\n', true],
    ['{"detail":"This gateway is being taken out of service."}', true],
    ['the store main hangs', false],
  ])('recognises a shutdown by the page %j: %s', async (page, isShuttingDown) => {
    const result = await probePort(port, check({ target: `/unavailable/${encodeURIComponent(page)}` }));
    expect(result).toMatchObject({ ok: false, isShuttingDown });
  });

  it.each([
    ['the store main hangs\nthis node serves only cached pages\n', true],
    ['this node is shutting down\nthis node serves only cached pages\n', false],
    ['the store main hangs', false],
  ])('recognises a server with cached pages by the page %j: %s', async (page, servesCachedPages) => {
    const result = await probePort(port, check({ target: `/unavailable/${encodeURIComponent(page)}` }));
    expect(result).toMatchObject({ ok: false, servesCachedPages });
    expect(result.reason.endsWith('because it serves only cached pages')).toBe(servesCachedPages);
  });

  it('recognises a server with cached pages although it lists many failed stores', async () => {
    const page = `this node serves only cached pages\n${'x'.repeat(1200)}`;
    const result = await probePort(port, check({ target: `/unavailable/${encodeURIComponent(page)}` }));
    expect(result.servesCachedPages).toBe(true);
  });

  it.each([
    [{}, true, 'answered 200 to GET /'],
    [{ target: '/301' }, true, 'answered 301 to GET /301'],
    [{ target: '/404' }, false, 'answered 404 to GET /404, wanted 200–399'],
    [
      {
        target: '/404',
        statuses: [
          { from: 200, to: 200 },
          { from: 404, to: 404 },
        ],
      },
      true,
      'answered 404 to GET /404',
    ],
    [{ expect: 'is (well|fine)' }, true, 'answered 200 to GET /, with the expected text'],
    [{ expect: 'broken' }, false, 'answered 200 to GET / with "all is well", in which /broken/ was not found'],
    [{ expect: 'well', inverse: true }, false, 'answered 200 to GET / with "all is well", in which /well/ was found'],
    [{ target: '/large', expect: 'x{100}' }, true, 'answered 200 to GET /large, with the expected text'],
    [{ target: '/slow-body' }, true, 'answered 200 to GET /slow-body'],
    [
      { target: '/slow-body', expect: 'x', timeoutMs: 200 },
      false,
      'answered 200 to GET /slow-body, but the body did not arrive completely in 200 ms',
    ],
  ])('evaluates %j', async (changes, ok, reason) => {
    expect(await probePort(port, check(changes))).toMatchObject({ ok, reason: `127.0.0.1 port ${port} ${reason}` });
  });

  it('sends the configured method, host, headers and body', async () => {
    const headers = [
      { name: 'User-Agent', value: 'us' },
      { name: 'X-Probe', value: 'é'.normalize('NFD').slice(0, 1) },
    ];
    await probePort(port, check({ method: 'POST', target: '/a?b=c', host: 'shop.example', headers, body: 'ping' }));
    expect(seen).toMatchObject([
      {
        method: 'POST',
        url: '/a?b=c',
        body: 'ping',
        headers: { host: 'shop.example', 'user-agent': 'us', 'x-probe': 'e' },
      },
    ]);
  });

  it('sends the virtual IP as the Host header when no name is configured', async () => {
    await probePort(port, check(), { virtualAddress: 'fd00::1' });
    await probePort(port, check(), { hostName: 'www.example' });
    expect(seen.map(({ headers }) => headers['host'])).toEqual(['[fd00::1]', 'www.example']);
  });

  it('returns the raw response without its cookies', async () => {
    const { raw } = await probePort(port, check({ expect: 'well' }));
    expect(raw).toContain('> GET / HTTP/1.1\n> Host: 10.0.0.1\n< HTTP/1.1 200 OK\n< set-cookie: …');
    expect(raw).toContain('< all is well');
  });

  it('accepts the answer of a script that does not wait for the request', async () => {
    const script = await streamServer((socket) => socket.end('HTTP/1.1 200 OK\r\n\r\nsynced'));
    expect((await probePort(script, check({ expect: 'synced' }))).reason).toContain('with the expected text');
  });

  it('reports a server that hangs, sends a malformed response or closes the connection', async () => {
    expect((await probePort(port, check({ target: '/hang', timeoutMs: 200 }))).reason).toBe(
      `no answer from 127.0.0.1 port ${port} in 200 ms after GET /hang`,
    );
    const nonsense = await streamServer((socket) => socket.end('220 smtp\r\n'));
    expect((await probePort(nonsense, check())).reason).toMatch(/Parse Error/);
    const rude = await streamServer((socket) => socket.on('data', () => socket.destroy()));
    expect((await probePort(rude, check())).reason).toMatch(/connection reset|hang up/);
  });
});

describe('a check that follows redirects', () => {
  const pages = createServer((request, response) => {
    const { url = '', headers } = request;
    const leads: Record<string, string> = { '/': '/app/', '/app/': 'http://shop.example/in?a=1', '/loop': '/loop' };
    const location = leads[url];
    if (location !== undefined) response.writeHead(302, { location }).end('moved');
    else if (url === '/secure') response.writeHead(301, { location: `https://shop.example:${securePort}/s` }).end();
    else response.end(`Welcome to ${url} of ${headers.host ?? ''}`);
  });
  let securePort = 0;
  const follow = (changes: object) => ({
    kind: 'http',
    host: 'www.example',
    redirects: 7,
    statuses: [{ from: 200, to: 299 }],
    expect: 'Welcome',
    ...changes,
  });
  beforeAll(async () => {
    pages.listen(0, '127.0.0.1');
    await once(pages, 'listening');
  });
  afterAll(() => {
    pages.closeAllConnections();
    pages.close();
  });
  const port = (): number => (pages.address() as AddressInfo).port;

  it('requests the final page from the same server, with the host name of the redirect', async () => {
    const result = await probePort(port(), follow({ expect: 'Welcome to /in\\?a=1 of shop.example$' }));
    expect(result).toMatchObject({
      ok: true,
      reason: expect.stringMatching(/200 to GET \/in\?a=1, with the exp/) as string,
    });
  });

  it('follows a redirect to HTTPS on the port that the redirect names', async () => {
    const { good } = await makeCertificates();
    const secure = createHttps(good, (_, response) => response.end('Welcome')).listen(0, '127.0.0.1');
    await once(secure, 'listening');
    securePort = (secure.address() as AddressInfo).port;
    const result = await probePort(port(), follow({ target: '/secure' }));
    secure.closeAllConnections();
    secure.close();
    expect(result).toMatchObject({
      ok: true,
      reason: `127.0.0.1 port ${securePort} answered 200 to GET /s, with the expected text`,
    });
  });

  it('stops at the redirect limit, and at a redirect without a usable target', async () => {
    const wanted = 'answered 302 to GET /loop, wanted 200–299';
    expect((await probePort(port(), follow({ target: '/loop' }))).reason).toContain(wanted);
    expect((await probePort(port(), follow({ redirects: 1 }))).reason).toContain('302 to GET /app/, wanted 200–299');
    expect((await probePort(port(), follow({ redirects: undefined }))).reason).toContain('302 to GET /, wanted');
  });
});

describe('an HTTPS check', () => {
  let certificates: Awaited<ReturnType<typeof makeCertificates>>;
  beforeAll(async () => {
    certificates = await makeCertificates();
  });

  it.each([
    ['good', { verify: true }, null, true, /answered 200/],
    ['good', { verify: true }, 'mail.example', true, /answered 200/],
    ['good', { verify: true }, 'www.example:443', false, /not for www.example/],
    ['good', { verify: true, serverName: 'mail.example' }, 'www.example', true, /answered 200/],
    ['expired', { verify: true }, null, false, /has expired/],
    ['expired', { verify: false }, null, true, /answered 200/],
  ] as const)('with the %s certificate, %j and host %s', async (which, tls, host, ok, reason) => {
    const server = createHttps(certificates[which], (_, response) => response.end('ok')).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const result = await probePort(port, { kind: 'https', host, tls: { ...tls, ca: certificates.ca } });
    server.closeAllConnections();
    server.close();
    expect(result.reason).toMatch(reason);
    expect(result.ok).toBe(ok);
  });
});
