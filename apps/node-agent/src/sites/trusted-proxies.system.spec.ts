import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { type IncomingMessage, type OutgoingHttpHeaders, request } from 'node:http';
import { connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { ServedProxy, ServedSite } from '#libs/contracts';
import { bytesOfAddress } from '#libs/domain';
import { createSelfSigned } from '#libs/pki';
import { canServe, WebRig } from '../testing/web-rig.js';

const CDN = '127.0.1.1';
const BALANCER = '127.0.2.1';
/** A node of the cluster in the network of the balancer. */
const NODE = '127.0.2.9';
const TCP_BALANCER = '127.0.3.1';
const GATEWAY = '127.0.4.1';
const STRANGER = '127.0.9.1';
const VISITOR = '198.51.100.7';
const OFFICE = '203.0.113.9';
const SOON = { timeout: 30_000 };
const FOR = 'x-forwarded-for';
const HTTPS = { 'x-forwarded-proto': 'https' };
const FORGED = { ...HTTPS, [FOR]: OFFICE, 'x-real-ip': OFFICE, 'cf-connecting-ip': OFFICE };

const COMMON = { excludedAddresses: [], users: ['nginx', 'apache', 'secure'] };
const PROXIES: ServedProxy[] = [
  {
    ...COMMON,
    networks: ['127.0.1.0/24', '2001:db8:cd::/48'],
    headers: { address: 'CF-Connecting-IP', scheme: 'CF-Visitor' },
  },
  {
    ...COMMON,
    networks: ['127.0.2.0/24'],
    excludedAddresses: [NODE],
    headers: { address: FOR, scheme: 'X-Forwarded-Proto' },
  },
  { ...COMMON, networks: ['127.0.3.0/24'], headers: null },
  { ...COMMON, networks: ['127.0.4.0/24', '::1/128'], headers: { address: FOR, scheme: null } },
];
const OF_CDN = { 'cf-connecting-ip': VISITOR, 'cf-visitor': '{"scheme":"https"}' };
const FILES = {
  'index.php': '<?php echo json_encode($_SERVER);',
  'docs/index.html': 'docs',
  'office/.htaccess': `Require ip ${OFFICE}`,
  'office/index.html': 'office',
  'forced/.htaccess': 'RewriteEngine on\nRewriteCond %{HTTPS} !=on\nRewriteRule ^ https://%{HTTP_HOST}/forced/ [R=301]',
  'forced/index.html': 'forced',
};

const version1 = (client: string): string => `PROXY TCP4 ${client} 192.0.2.1 4000 80\r\n`;
const version2 = (client: string): Buffer =>
  Buffer.from([
    ...Buffer.from('\r\n\r\n\0\r\nQUIT\n'),
    0x21,
    0x11,
    0,
    12,
    ...bytesOfAddress(client),
    192,
    0,
    2,
    1,
    9,
    9,
    1,
    187,
  ]);

interface Way {
  readonly from: string;
  readonly headers?: OutgoingHttpHeaders;
  /** The header of the PROXY protocol. */
  readonly preamble?: string | Buffer;
  readonly isTls?: boolean;
}

describe.skipIf(!canServe)('sites behind trusted proxies', () => {
  let rig: WebRig;
  let sites: ServedSite[];

  async function get(user: string, path: string, { from, headers, preamble, isTls = false }: Way) {
    const ports = preamble === undefined ? { http: rig.httpPort, https: rig.httpsPort } : rig.proxyPorts;
    const socket = connect({ host: '127.0.0.1', port: isTls ? ports.https : ports.http, localAddress: from });
    await once(socket, 'connect');
    if (preamble !== undefined) await new Promise((resolve) => socket.write(preamble, resolve));
    const host = `${user}.example`;
    const createConnection = () =>
      isTls ? connectTls({ socket, servername: host, rejectUnauthorized: false }) : socket;
    const sent = request({ path, headers: { ...headers, host }, createConnection }).end();
    const [answer] = (await once(sent, 'response')) as [IncomingMessage];
    return { status: answer.statusCode, location: answer.headers.location, body: await text(answer) };
  }
  const readServer = async (user: string, way: Way) =>
    JSON.parse((await get(user, '/index.php', way)).body) as Record<string, string>;

  beforeAll(async () => {
    rig = await WebRig.create();
    const { certificatePem, keyPem } = await createSelfSigned({
      commonName: 'secure.example',
      now: new Date(),
      days: 1,
    });
    const tls = { certificatePem, keyPem, redirect: true };
    sites = [
      await rig.createSite('nginx', 58_261, FILES),
      { ...(await rig.createSite('apache', 58_262, FILES)), usesApache: true },
      { ...(await rig.createSite('secure', 58_263, FILES)), tls, acmeThumbprint: 'k'.repeat(43) },
      await rig.createSite('other', 58_264, FILES),
    ];
    rig.trustedProxies = PROXIES;
    expect((await rig.serve(...sites)).failures).toEqual([]);
    await vi.waitFor(() => readServer('apache', { from: STRANGER }), SOON);
  });
  afterAll(() => rig.close());

  describe.each(['nginx', 'apache'])('with %s, PHP', (user) => {
    it.each<[string, Way, string, string]>([
      ['a stranger', { from: STRANGER, headers: FORGED }, STRANGER, 'http'],
      ["another customer's script", { from: NODE, headers: FORGED }, NODE, 'http'],
      ['a CDN', { from: CDN, headers: { ...FORGED, ...OF_CDN } }, VISITOR, 'https'],
      [
        'a balancer that appends',
        { from: BALANCER, headers: { ...FORGED, [FOR]: `${OFFICE}, ${CDN}, ${VISITOR}` } },
        VISITOR,
        'https',
      ],
      ['a balancer that adds a line', { from: BALANCER, headers: { [FOR]: [OFFICE, VISITOR] } }, VISITOR, 'http'],
      ['a balancer that adds a port', { from: BALANCER, headers: { [FOR]: `${VISITOR}:4000` } }, VISITOR, 'http'],
      ['an IPv6 visitor', { from: BALANCER, headers: { [FOR]: '[2001:db8::7]:4000' } }, '2001:db8::7', 'http'],
      ['a mapped address', { from: BALANCER, headers: { [FOR]: `::ffff:${VISITOR}` } }, VISITOR, 'http'],
      ['an invalid address', { from: BALANCER, headers: { [FOR]: `${OFFICE}, 1.2.3.999` } }, BALANCER, 'http'],
      [
        'a balancer that encrypts',
        { from: BALANCER, isTls: true, headers: { 'x-forwarded-proto': 'http' } },
        BALANCER,
        'http',
      ],
      [
        'a proxy without a header for the scheme',
        { from: GATEWAY, headers: { ...HTTPS, [FOR]: VISITOR } },
        VISITOR,
        'http',
      ],
      [
        "a client at the proxy's addresses",
        { from: BALANCER, headers: { [FOR]: `${OFFICE}, 127.0.2.2` } },
        '127.0.2.2',
        'http',
      ],
      [
        'a CDN before a balancer',
        { from: BALANCER, headers: { ...OF_CDN, [FOR]: '2001:db8:cd::1' } },
        VISITOR,
        'https',
      ],
      [
        'two proxies that append',
        { from: BALANCER, headers: { [FOR]: `${OFFICE},${VISITOR}, ${GATEWAY}` } },
        VISITOR,
        'http',
      ],
      ['PROXY version 1', { from: TCP_BALANCER, preamble: version1(VISITOR), headers: FORGED }, VISITOR, 'http'],
      ['PROXY version 2 with TLS', { from: TCP_BALANCER, preamble: version2(VISITOR), isTls: true }, VISITOR, 'https'],
      ['PROXY without a client', { from: TCP_BALANCER, preamble: 'PROXY UNKNOWN\r\n' }, TCP_BALANCER, 'http'],
      ['a CDN before PROXY', { from: TCP_BALANCER, preamble: version2(CDN), headers: OF_CDN }, VISITOR, 'https'],
      ["a stranger's PROXY", { from: STRANGER, preamble: version1(CDN), headers: FORGED }, STRANGER, 'http'],
      [
        'PROXY from a proxy with headers',
        { from: BALANCER, preamble: version1(VISITOR), headers: FORGED },
        BALANCER,
        'http',
      ],
    ])('gets the true address and scheme for %s', async (_name, way, address, scheme) => {
      const server = await readServer(user, way);
      expect(server).toMatchObject({ REMOTE_ADDR: address, REQUEST_SCHEME: scheme });
      expect([server['HTTPS'] === 'on', server['SERVER_PORT'] === '443']).toEqual([
        scheme === 'https',
        scheme === 'https',
      ]);
      expect(server['HTTP_X_FORWARDED_PROTO'] ?? scheme).toBe(scheme);
      expect(JSON.stringify(server)).not.toContain(OFFICE);
    });
  });

  it('changes nothing for a site that trusts no proxy', async () => {
    expect(await readServer('other', { from: BALANCER, headers: FORGED })).toMatchObject({
      REMOTE_ADDR: BALANCER,
      REQUEST_SCHEME: 'http',
      HTTP_X_FORWARDED_FOR: OFFICE,
      HTTP_X_FORWARDED_PROTO: 'https',
      HTTP_CF_CONNECTING_IP: OFFICE,
    });
  });

  it.each([
    ['secure', '/docs/'],
    ['apache', '/forced/'],
  ])('redirects %s to HTTPS without a loop', async (user, path) => {
    expect((await get(user, path, { from: BALANCER, headers: HTTPS })).status).toBe(200);
    for (const way of [{ from: BALANCER }, { from: STRANGER, headers: HTTPS }])
      expect((await get(user, path, way)).location).toBe(`https://${user}.example${path}`);
  });

  it('keeps the scheme and the port when it adds the slash to a directory', async () => {
    const way = { from: TCP_BALANCER, preamble: version1(CDN), headers: OF_CDN };
    expect((await get('nginx', '/docs', way)).location).toBe('/docs/');
    expect((await get('apache', '/docs', way)).location).toBe('https://apache.example/docs/');
  });

  it("applies access rules to the visitor's address", async () => {
    const enter = async (from: string, list: string) =>
      (await get('apache', '/office/', { from, headers: { [FOR]: list } })).status;
    expect(await enter(BALANCER, OFFICE)).toBe(200);
    expect(await enter(BALANCER, `${OFFICE}, ${VISITOR}`)).toBe(403);
    expect(await enter(STRANGER, OFFICE)).toBe(403);
  });

  it('answers ACME challenges, and logs the visitor', async () => {
    const token = 't'.repeat(43);
    const way = { from: TCP_BALANCER, preamble: version2('198.51.100.44') };
    expect((await get('secure', `/.well-known/acme-challenge/${token}`, way)).body).toBe(`${token}.${'k'.repeat(43)}`);
    await expect
      .poll(() => readFile(`${rig.places.state}/log/access.log`, 'utf8'), SOON)
      .toMatch(/^198\.51\.100\.44 secure\.example /m);
  });

  it('knows its own ports after a restart of the agent', async () => {
    await rig.restartAgent();
    expect((await rig.reconcile()).failures).toEqual([]);
  });

  it('applies other changes while another program has a port of the PROXY protocol', async () => {
    rig.trustedProxies = [];
    await rig.serve(...sites);
    await expect.poll(() => rig.port.holders(Object.values(rig.proxyPorts)), SOON).toEqual([]);
    const occupant = createServer().listen(rig.proxyPorts.http, '127.0.0.1');
    await once(occupant, 'listening');
    rig.trustedProxies = PROXIES.map((proxy) => ({ ...proxy, users: null }));
    expect((await rig.serve(...sites)).failures[0]?.message).toMatch(/in use by .* does not accept the PROXY protocol/);
    await expect
      .poll(() => readServer('other', { from: CDN, headers: OF_CDN }), SOON)
      .toMatchObject({ REMOTE_ADDR: VISITOR });
    occupant.close();
    expect((await rig.serve(...sites)).failures).toEqual([]);
    const way = { from: TCP_BALANCER, preamble: version1(VISITOR) };
    await expect.poll(() => readServer('other', way), SOON).toMatchObject({ REMOTE_ADDR: VISITOR });
  });
});
