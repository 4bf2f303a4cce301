import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { createServer as createTcpServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createCa, issueServerCertificate, managerServerName, nodeServerName } from '#libs/pki';
import { parseEndpoint } from './endpoint.js';
import { createTransport } from './transport.js';

const CLUSTER = '01JCLSTER00000000000000000';

const listen = (server: Server, where: { path: string } | { port: number; host: string }): Promise<number> =>
  new Promise((done) => {
    server.listen(where, () => {
      const address = server.address();
      done(typeof address === 'object' && address !== null ? address.port : 0);
    });
  });

const echo: RequestListener = (request, response) => {
  const chunks: Buffer[] = [];
  request.on('data', (chunk: Buffer) => chunks.push(chunk));
  request.on('end', () => {
    if (request.url === '/empty') {
      response.writeHead(204).end();
      return;
    }
    response.writeHead(201, { 'content-type': 'text/plain', etag: '"7"' });
    response.end(
      `${request.method ?? ''} ${request.url ?? ''} ${String(request.headers['x-test'] ?? '')} ${Buffer.concat(chunks).toString()}`,
    );
  });
};

describe(createTransport.name, () => {
  let dir: string;
  const servers: Server[] = [];

  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), 'dtest-transport-'));
  });
  afterAll(async () => {
    for (const server of servers) server.close();
    await rm(dir, { recursive: true });
  });

  it('speaks HTTP over a unix socket', async () => {
    const path = join(dir, 'http.sock');
    const server = createServer(echo);
    servers.push(server);
    await listen(server, { path });
    const fetch = createTransport({ endpoint: parseEndpoint(`unix:${path}`) });
    const request = new Request('http://localhost/a?b=c', {
      method: 'POST',
      body: 'grüße',
      headers: { 'x-test': '1' },
    });
    const answer = await fetch(request);
    expect(answer.status).toBe(201);
    expect(answer.headers.get('etag')).toBe('"7"');
    expect(await answer.text()).toBe('POST /a?b=c 1 grüße');
    expect((await fetch(new Request('http://localhost/empty'))).status).toBe(204);
  });

  it('trusts a manager with a certificate from the cluster CA at any address, and no other server', async () => {
    const now = new Date();
    const [ca, foreign] = await Promise.all([
      createCa({ clusterId: CLUSTER, now, years: 1 }),
      createCa({ clusterId: CLUSTER, now, years: 1 }),
    ]);
    const certificate = async (name: string): Promise<{ key: string; cert: string }> => {
      const made = await issueServerCertificate({ ...ca, dnsNames: [name], now, days: 1 });
      return { key: made.keyPem, cert: made.certificatePem };
    };
    const manager = await certificate(managerServerName(CLUSTER));
    const node = await certificate(nodeServerName('01JMACH1NE0000000000000000', CLUSTER));
    const ask = async (who: typeof manager, caPem?: string): Promise<number> => {
      const server = createTlsServer(who, echo);
      servers.push(server);
      const url = `https://127.0.0.1:${await listen(server, { port: 0, host: '127.0.0.1' })}`;
      const endpoint = parseEndpoint(url);
      const fetch = createTransport(caPem === undefined ? { endpoint } : { endpoint, caPem });
      return (await fetch(new Request(`${url}/x`))).status;
    };
    expect(await ask(manager, ca.caPem)).toBe(201);
    await expect(ask(manager)).rejects.toThrow(/cannot be reached: .*certificate/);
    await expect(ask(manager, foreign.caPem)).rejects.toThrow(/cannot be reached/);
    await expect(ask(node, ca.caPem)).rejects.toThrow(/does not belong to a manager/);
  });

  it('probes a silent connection, so that it notices when the manager has failed over', async () => {
    const server = createTcpServer((socket) => socket.resume());
    const port = await listen(server, { port: 0, host: '127.0.0.1' });
    const url = `https://127.0.0.1:${port}`;
    const ending = new AbortController();
    onTestFinished(() => {
      ending.abort();
      server.close();
    });
    createTransport({ endpoint: parseEndpoint(url) })(new Request(url, { signal: ending.signal })).catch(() => null);
    // The columns are the peer, the state (01 is established), the queues and the timer (02 is keepalive).
    const probed = new RegExp(String.raw`:${port.toString(16).padStart(4, '0')} 01 \S+ 02:`, 'i');
    await expect.poll(() => readFile('/proc/net/tcp', 'utf8'), { timeout: 10_000 }).toMatch(probed);
  });

  it('names the endpoint that it could not reach', async () => {
    const fetch = createTransport({ endpoint: parseEndpoint('unix:/nonexistent.sock') });
    await expect(fetch(new Request('http://localhost/'))).rejects.toThrow(
      /The manager at \/nonexistent\.sock cannot be reached: .*ENOENT/,
    );
  });

  it('times out when the server does not answer', async () => {
    const path = join(dir, 'silent.sock');
    const server = createServer(() => undefined);
    servers.push(server);
    await listen(server, { path });
    const fetch = createTransport({ endpoint: parseEndpoint(`unix:${path}`), silenceMs: 100 });
    await expect(fetch(new Request('http://localhost/'))).rejects.toThrow(/no answer within 100 ms/);
    server.closeAllConnections();
  });
});
