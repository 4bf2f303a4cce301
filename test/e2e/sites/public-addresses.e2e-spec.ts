import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, request, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { freePort } from '#libs/testing';
import { run } from '../../../apps/cli/src/run.js';
import { AddressActions } from '../../../apps/manager/src/high-availability/address-actions.js';
import { SYSTEM_ACTOR } from '../../../apps/manager/src/platform/actor/system-actor.js';
import { NewSiteNodes } from '../../../apps/manager/src/sites/core/new-nodes.js';
import { ProxyListDownloads } from '../../../apps/manager/src/sites/proxies/list-downloads.js';
import { Pebble } from '../../shared/servers/pebble.js';
import type { ApiClient } from '../harness/api-client.js';
import { DnsNode } from '../harness/dns-node.js';
import { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import { Stores } from '../harness/stores.js';
import { WebNode, type WebPorts } from '../harness/web-node.js';

const SOON = { timeout: 60_000, interval: 250 };
const [WEB, PROXY, ROUTER] = ['127.0.0.31', '127.0.5.1', '127.0.6.1'];

let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let web: WebNode;
let withoutIpv6: WebNode;
let nameServer: DnsNode;
let ports: WebPorts;
let pebble: Pebble | undefined;
const servers: Server[] = [];

/** Runs a command line, and throws its output if it fails. */
async function directorate(line: string): Promise<string> {
  const output: string[] = [];
  const url = `http://127.0.0.1:${(manager.server.address() as AddressInfo).port}`;
  const status = await run(line.split(' '), {
    environment: { DIRECTORATE_URL: url, DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml') },
    streams: { out: (text) => void output.push(text), err: (text) => void output.push(text) },
    sleep: () => new Promise((resolve) => setTimeout(resolve, 100)),
    prompt: {
      isInteractive: false,
      confirm: () => Promise.resolve(false),
      secret: () => Promise.resolve('a password for tests only'),
    },
  });
  if (status !== 0) throw new Error(output.join(''));
  return output.join('');
}

async function listen(host: string, port: number, listener: RequestListener): Promise<void> {
  const server = createServer(listener).listen(port, host);
  servers.push(server);
  await once(server, 'listening');
}

/** Passes requests from this address on to nginx. */
const forwardFrom = (localAddress: string): Promise<void> =>
  listen(localAddress, ports.http, ({ url: path, headers }, response) => {
    request({ host: WEB, port: ports.http, localAddress, path, headers, agent: false }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502)),
    )
      .on('error', () => response.writeHead(502).end())
      .end();
  });

const answerTo = (question: string) => expect.poll(() => nameServer.server.dig(...question.split(' ')), SOON);
const sections = () => expect.poll(() => web.document?.sections, SOON);
const readStatus = async (name: string) =>
  ((await admin.get(`/sites?domain=${name}.test`)).body as { items: Schemas['SiteView'][] }).items[0]?.status;

beforeAll(async () => {
  stores = await Stores.start({ redisTls: queueTls });
  manager = await TestManager.start(stores);
  admin = await manager.logIn();
  ports = { http: await freePort(), https: await freePort() };
  const known = { sections: ['trustedProxies', 'nat', 'uploads', 'mail', 'singleMail'], reportsSites: true };
  web = await WebNode.join(manager, stores, 'web-1', WEB, ports, {
    ...known,
    addresses: ['10.0.0.31', '2001:db8::31'],
  });
  withoutIpv6 = await WebNode.join(manager, stores, 'web-2', '127.0.0.32', ports, known);
  nameServer = await DnsNode.join(manager, stores, 'dns-1', '10.0.0.11');
  await admin.put('/cluster', { name: 'main', spec: { topology: 'two-nic', quorumIp: '10.77.0.1' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  await directorate('login');
  await directorate('addresses add 10.0.0.80');
  await directorate('addresses add 10.0.0.53 --public-address 203.0.113.53');
  await directorate('sites add shop.test');
  await directorate('dns services add main --addresses 10.0.0.53 --name-servers ns.shop.test --contact a@shop.test');
  await directorate('dns add shop shop.test');
  await admin.post('/upload-accounts', { site: 'shop', name: 'ada', spec: { password: 'a long password' } });
});
afterAll(async () => {
  for (const server of servers) server.close();
  await Promise.all([nameServer.leave(), web.leave(), withoutIpv6.leave(), pebble?.stop()]);
  await manager.stop();
  await stores.stop();
});

describe('a public address', () => {
  it('replaces the private one in zones, glue and what clients are told', async () => {
    await answerTo('shop.test').toBe('10.0.0.80');
    await directorate('addresses update 10.0.0.80 --public-address 203.0.113.80');
    await answerTo('www.shop.test').toBe('203.0.113.80');
    await answerTo('ns.shop.test').toBe('203.0.113.53');
    expect(await directorate('sites list')).toContain('203.0.113.80');
    expect((await admin.get('/upload-accounts')).body).toMatchObject({
      items: [{ status: { address: '203.0.113.80' } }],
    });
    await sections().toMatchObject({ nat: { sites: [{ address: '10.0.0.80', publicAddress: '203.0.113.80' }] } });
  });

  it('can be removed, and comes back with an undo', async () => {
    await directorate('addresses update 10.0.0.80 --public-address none');
    await answerTo('shop.test').toBe('10.0.0.80');
    await sections().not.toHaveProperty('nat');
    const [last] = await manager.query<{ number: number }>('SELECT max(number) AS number FROM configuration_revision');
    await directorate(`revisions undo ${last?.number}`);
    await answerTo('shop.test').toBe('203.0.113.80');
  });

  it("is the one that the mail service's MX and SPF records lead to", async () => {
    await manager.query(`UPDATE machine SET roles = '{app-server,mail}' WHERE name = 'web-1'`);
    await directorate('addresses add 10.0.0.31 --node web-1 --public-address 203.0.113.31');
    expect(await directorate('mail services add main --host-name mail.shop.test --store main')).toContain(
      'must resolve to 203.0.113.31',
    );
    await admin.post('/mail-domains', { site: 'shop', name: 'shop.test', spec: {} });
    await answerTo('shop.test TXT').toContain('v=spf1 a:mail.shop.test');
    await answerTo('mail.shop.test').toBe('203.0.113.31');
    await directorate('mail services update main --public-address 203.0.113.25');
    await answerTo('mail.shop.test').toBe('203.0.113.25');
    await sections().toMatchObject({ nat: { mail: { address: '10.0.0.31', publicAddress: '203.0.113.25' } } });
    await manager.query(`DELETE FROM site_object WHERE kind = 'mail-domain'; DELETE FROM mail_service`);
  });
});

describe('a pair of addresses', () => {
  it('gives existing and new sites both, on the nodes that have IPv6', async () => {
    await directorate('addresses add 2001:db8::80 --paired-with 10.0.0.80');
    await answerTo('www.shop.test AAAA').toBe('2001:db8::80');
    await answerTo('www.shop.test A').toBe('203.0.113.80');
    await directorate('sites add blog.test');
    expect((await readStatus('blog'))?.publicAddresses).toEqual(['203.0.113.80', '2001:db8::80']);
    expect(
      await manager.query(
        `SELECT v.name, r.address FROM virtual_service v JOIN real_server r ON virtual_service_id = v.id
         WHERE v.name LIKE '%db8%' ORDER BY 1`,
      ),
    ).toEqual(['sftp', 'web'].map((name) => ({ name: `${name}-2001-db8-80`, address: '2001:db8::31' })));
  });

  it('does not keep a new node without IPv6 from serving IPv4', async () => {
    await expect.poll(async () => (await readStatus('blog'))?.state, SOON).toBe('up');
    await manager.query(`DELETE FROM real_server WHERE address = '127.0.0.32'; DELETE FROM site_node`);
    await manager.app.get(NewSiteNodes, { strict: false }).work();
    expect(await manager.query(`SELECT id FROM real_server WHERE address = '127.0.0.32'`)).toHaveLength(2);
  });

  it.each([
    ['add 2001:db8::81 --paired-with 10.0.0.80', 'already paired with 2001:db8::80'],
    ['add 2001:db8::81 --paired-with 10.77.0.1', "not one of the cluster's IPv4 addresses"],
    ['add 2001:db8::31 --node web-1 --paired-with 10.0.0.53', 'address of the same node'],
    ['update 10.0.0.53 --paired-with 2001:db8::80', 'belongs on the IPv6 address'],
    ['update 10.0.0.53 --public-address 2001:db8::1', 'two IPv4 addresses'],
    ['update 10.0.0.53 --public-address 10.0.0.80', 'of the cluster itself'],
  ])('refuses "addresses %s"', (line, message) => expect(directorate(`addresses ${line}`)).rejects.toThrow(message));

  it('makes its sites degraded if one address is not served, until the pair ends', async () => {
    await manager.query(`UPDATE virtual_service SET is_enabled = false WHERE name = 'web-2001-db8-80'`);
    expect(await readStatus('shop')).toMatchObject({
      state: 'degraded',
      reason: 'Not served at 2001:db8::80: no enabled virtual service balances port 80.',
    });
    await directorate('addresses update 2001:db8::80 --paired-with none');
    await answerTo('shop.test AAAA').toBe('');
    expect((await readStatus('shop'))?.state).toBe('up');
  });

  it('is applied in any order, and exported', async () => {
    const file = join(stores.dir, 'documents.yaml');
    const specs = [
      '{address: "2001:db8::90", pairedWith: 10.0.0.90}',
      '{address: 10.0.0.90, publicAddress: 203.0.113.90}',
    ];
    const proxy =
      'kind: trusted-proxy\nname: balancer\nspec: {type: proxy-protocol, networks: [10.0.0.0/26], sites: [blog]}\n';
    await writeFile(file, [proxy, ...specs.map((spec) => `kind: address\nspec: ${spec}\n`)].join('---\n'));
    await directorate(`apply -f ${file} --yes`);
    expect(await directorate('export')).toMatch(/pairedWith: 10\.0\.0\.90.*kind: trusted-proxy.*blog/s);
  });
});

describe('a trusted proxy', () => {
  it("counts only for its sites, and never includes the cluster's own addresses", async () => {
    const excludedAddresses = ['10.0.0.11', '10.0.0.31', '10.0.0.53'];
    await sections().toMatchObject({ trustedProxies: [{ headers: null, users: ['blog'], excludedAddresses }] });
    await directorate('trusted-proxies remove balancer');
  });

  it.each([
    ['--type header', 'are needed'],
    ['--networks 0.0.0.0/0', 'could forge'],
    ['--networks 10.0.0.4 --address-header Host', 'has only addresses'],
    ['--networks 10.0.0.4 --scheme-header a;b', 'not the name of a header'],
    ['--list-url ftp://127.0.0.1/', 'must begin with https'],
  ])('refuses "%s"', (flags, message) =>
    expect(directorate(`trusted-proxies add x ${flags}`)).rejects.toThrow(message),
  );

  it('follows a published list, and keeps it while its server sends an error page', async () => {
    await directorate('trusted-proxies add cdn --type cloudflare');
    await expect.poll(() => web.document?.sections?.trustedProxies?.[0]?.networks, SOON).toContain('104.16.0.0/13');
    let list = '{"result":{"ipv4_cidrs":["127.0.4.0/24"]}}';
    const port = await freePort();
    await listen('127.0.0.1', port, (_request, response) => response.end(list));
    await directorate(`trusted-proxies update cdn --list-url http://127.0.0.1:${port}/`);
    await sections().toMatchObject({ trustedProxies: [{ networks: ['127.0.4.0/24'] }] });
    const downloadDaysLater = async (text: string) => {
      list = text;
      await manager.query(`UPDATE proxy_list SET attempted_at = '2020-01-01', downloaded_at = '2020-01-01'`);
      await manager.app.get(ProxyListDownloads, { strict: false }).work();
      return manager.query(`SELECT id FROM alarm WHERE code = 'proxy-list' AND cleared_at IS NULL`);
    };
    expect(await downloadDaysLater('<h1>Blocked</h1>')).toHaveLength(1);
    expect(await directorate('trusted-proxies list')).toMatch(/ 1 .*The last attempt failed/);
    expect(await downloadDaysLater('127.0.5.0/24 ::1')).toEqual([]);
    await sections().toMatchObject({ trustedProxies: [{ networks: ['127.0.5.0/24', '::1/128'] }] });
  });
});

it('orders a certificate for names that resolve to a public address and to a proxy', async () => {
  // The API refuses loopback addresses, which are the only ones that the CA can reach here.
  await manager.query(`UPDATE address SET public_address = '${ROUTER}' WHERE address = '10.0.0.80'`);
  await Promise.all([forwardFrom(ROUTER), forwardFrom(PROXY)]);
  await directorate(`dns add-record shop shop.test www A ${PROXY}`);
  await answerTo('www.shop.test').toBe(PROXY);
  const address = `127.0.0.1:${nameServer.server.port}`;
  pebble = await Pebble.start({ address }, ports.http);
  const spec = { directoryUrl: pebble.directoryUrl, trustedRoots: pebble.rootPem, nameServers: address };
  await admin.post('/certificate-authorities', { name: 'pebble', spec: { ...spec, validationPort: ports.http } });
  await expect.poll(async () => (await readStatus('shop'))?.automaticHttps, SOON).toMatchObject({ state: 'secured' });
  await directorate('sites update shop --automatic-https redirect');
  const visitThrough = (host: string) =>
    new Promise((resolve, reject) => {
      const headers = { host: 'www.shop.test', 'x-forwarded-proto': 'https' };
      request({ host, port: ports.http, headers, agent: false }, (answer) => resolve(answer.resume().statusCode))
        .on('error', reject)
        .end();
    });
  await expect.poll(() => visitThrough(ROUTER), SOON).toBe(301);
  expect(await visitThrough(PROXY)).toBe(200);
});

it('pairs the site addresses of "ha enable" also if the IPv6 address was added before', async () => {
  await directorate('addresses add 2001:db8::99');
  const action = { kind: 'offer-services', addresses: ['10.0.0.99', '2001:db8::99'] } as const;
  await manager.app.get(AddressActions, { strict: false }).carryOut(SYSTEM_ACTOR, action);
  expect(await directorate('addresses show 2001:db8::99')).toContain('10.0.0.99');
});
