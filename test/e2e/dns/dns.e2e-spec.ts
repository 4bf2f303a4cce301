import dns from 'node:dns';
import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { freePort } from '#libs/testing';
import { run } from '../../../apps/cli/src/run.js';
import { DnsWatch } from '../../../apps/manager/src/dns/dns-watch.js';
import { ZoneImports } from '../../../apps/manager/src/dns/zone-imports.js';
import { SYSTEM_ACTOR } from '../../../apps/manager/src/platform/actor/system-actor.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { DnsNode } from '../harness/dns-node.js';
import { TestManager } from '../harness/manager.js';
import { Pebble } from '../../shared/servers/pebble.js';
import { queueTls } from '../harness/queue-tls.js';
import { Stores } from '../harness/stores.js';
import { WebNode, type WebPorts } from '../harness/web-node.js';

type Zone = Schemas['DnsZoneView'];

const SOON = { timeout: 120_000, interval: 250 };
const WEB_ADDRESS = '127.0.0.21';
const ONE_TIME = 'good for one login';
const KEY_SECRET = Buffer.from('a secret that the two sides share').toString('base64');
const ZONE_FILE = `\uFEFF$TTL 4h\r
@ IN SOA ns.old.example. admin.old.example. ( 1 1d 2h 4w 1h )\r
  IN NS ns.old.example. ; the previous provider\r
  IN MX 10 mail.old.example.\r
www A 192.0.2.80\r
`;

let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
/** A viewer with a grant on the site `shop`. */
let customer: ApiClient;
let first: DnsNode;
let second: DnsNode;
let web: WebNode;
let ports: WebPorts;
let pebble: Pebble | undefined;
let shopId: string;
let zoneId: string;

async function directorate(...args: string[]): Promise<{ status: number; text: string }> {
  let text = '';
  const { port } = manager.server.address() as AddressInfo;
  const status = await run(args, {
    environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml') },
    streams: { out: (more) => void (text += more), err: (more) => void (text += more) },
    prompt: {
      isInteractive: false,
      secret: (question) => Promise.resolve(question.startsWith('Key') ? KEY_SECRET : 'a password for tests only'),
      confirm: () => Promise.resolve(false),
    },
    sleep: () => new Promise((resolve) => setTimeout(resolve, 200)),
  });
  return { status, text };
}

async function succeed(...args: string[]): Promise<string> {
  const { status, text } = await directorate(...args);
  if (status !== 0) throw new Error(text);
  return text;
}

async function accepted(request: PromiseLike<{ status: number; text: string; body: unknown }>) {
  const { status, text, body } = await request;
  if (status !== 202) throw new Error(text);
  return body as { object: { id: string }; revision: number };
}

const onZone = (verb: string, ...args: string[]) => succeed('dns', verb, 'shop', 'shop.test', ...args);
const readZone = async (): Promise<Zone> => (await admin.get(`/dns-zones/${zoneId}`)).body as Zone;
const addSite = (name: string, ...domains: string[]) =>
  accepted(admin.post('/sites', { name, spec: { domains, php: false, virtualIp: '192.0.2.80' } }));
const setDomains = (...domains: string[]) => accepted(admin.patch(`/sites/${shopId}`, { spec: { domains } }));
const readSerial = async (node: DnsNode): Promise<number> =>
  Number((await node.server.dig('shop.test', 'SOA')).split(' ')[2]);

/** Waits until both name servers give this answer. */
async function expectAnswer(question: string, answer: string): Promise<void> {
  for (const { server } of [first, second])
    await expect
      .poll(async () => (await server.dig(...question.split(' '))).split('\n').sort().join(', '), SOON)
      .toBe(answer);
}

async function listRealServers(): Promise<string[]> {
  const rows = await manager.query<{ entry: string }>(
    `SELECT v.name || ' ' || m.name AS entry FROM virtual_service v JOIN real_server r ON r.virtual_service_id = v.id
     JOIN machine m ON m.id = r.node_id WHERE v.port = 53 ORDER BY 1`,
  );
  return rows.map(({ entry }) => entry);
}

beforeAll(async () => {
  stores = await Stores.start({ redisTls: queueTls });
  manager = await TestManager.start(stores);
  admin = await manager.logIn();
  ports = { http: await freePort(), https: await freePort() };
  web = await WebNode.join(manager, stores, 'web-1', WEB_ADDRESS, ports);
  first = await DnsNode.join(manager, stores, 'dns-1', '192.0.2.11');
  second = await DnsNode.join(manager, stores, 'dns-2', '192.0.2.12');
  dns.promises.setServers([`127.0.0.1:${first.server.port}`]);
  await admin.put('/cluster', { name: 'main', spec: { topology: 'two-nic', quorumIp: '10.77.0.1' } });
  for (const address of ['192.0.2.53', '192.0.2.80', '192.0.2.81'])
    await admin.post('/addresses', { spec: { address } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  shopId = (await addSite('shop', 'shop.test', 'bücher.test', 'hosting.test', 'agency.test', 'team.rival.test')).object
    .id;
  await addSite('rival', 'rival.test', 'rival.agency.test');
  const user = await admin.post('/users', { name: 'customer', password: ONE_TIME, spec: { role: 'viewer' } });
  const items = [{ resource: 'site', id: shopId, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('customer', ONE_TIME, 'a password of their own');
  await succeed('login');
});
afterAll(async () => {
  await Promise.all([first.leave(), second.leave(), web.leave(), pebble?.stop()]);
  await manager.stop();
  await stores.stop();
});

describe('the DNS service', () => {
  const service = { addresses: ['192.0.2.53'], nameServers: ['ns1.hosting.test'], contact: 'dns@hosting.test' };

  it('is needed for zones, and no node runs a name server without it', async () => {
    const refused = problemOf(await admin.post('/dns-zones', { site: 'shop', name: 'shop.test', spec: {} }));
    expect([refused.detail, first.document?.sections?.dns]).toEqual(['The cluster has no DNS service.', undefined]);
  });

  it.each([
    [{ addresses: ['ns1.example'] }, /not an IP address/],
    [{ nameServers: ['192.0.2.53'] }, /not a full host name/],
    [{ contact: 'dns@bad host' }, /not a valid name/],
    [{ secondaries: ['ns.example.net'] }, /must be ADDRESS or ADDRESS@PORT/],
    [{ secondaries: ['127.0.0.1'] }, /is needed, because there are secondaries/],
  ])('refuses %j', async (change, message) => {
    const answer = await admin.post('/dns-services', { name: 'main', spec: { ...service, ...change } });
    expect([answer.status, answer.text]).toEqual([400, expect.stringMatching(message)]);
  });

  it('adds a free address as a virtual IP in the same change, if the user may add addresses', async () => {
    const body = { name: 'main', spec: { ...service, addresses: ['192.0.2.53', '192.0.2.54'] } };
    const expiresAt = new Date(Date.now() + 86_400_000);
    const token = await admin.post('/tokens', { name: 'sites', spec: { scopes: ['sites:write'], expiresAt } });
    const forSites = admin.with((token.body as { secret: string }).secret);
    expect((await forSites.post('/dns-services', body)).text).toContain('the scope addresses:write');
    const onQuorumIp = { name: 'main', spec: { ...service, addresses: ['10.77.0.1'] } };
    expect(problemOf(await admin.post('/dns-services', onQuorumIp)).code).toBe('address-in-use');
    const { revision } = (await admin.post('/dns-services', body)).body as { revision: number };
    expect((await admin.get('/addresses')).text).toContain('192.0.2.54');
    expect((await admin.post(`/revisions/${revision}/undo`, {})).status).toBe(202);
    expect((await admin.get('/addresses')).text).not.toContain('192.0.2.54');
  });

  it('balances both protocols over the nodes with the role', async () => {
    const flags = [
      '--addresses',
      '192.0.2.53',
      '--name-servers',
      'NS1.hosting.test.,ns2.example.net',
      '--contact',
      service.contact,
    ];
    await succeed('dns', 'services', 'add', 'main', ...flags);
    expect(await listRealServers()).toEqual(
      ['tcp', 'udp'].flatMap((one) => [1, 2].map((n) => `dns-${one}-192-0-2-53 dns-${n}`)),
    );
    await expectAnswer('health.directorate.invalid TXT', '"serving"');
    expect([first.document?.roles, web.document?.sections?.dns]).toEqual([['dns'], undefined]);
    expect(await succeed('redundancy', 'what-if', 'dns-1')).toMatch(/dns-udp-192-0-2-53 +degraded/);
  });
});

describe('a zone', () => {
  it('is imported by its owner, and answers for the site on every node with one serial', async () => {
    const zone = { site: 'shop', name: 'shop.test', spec: { zoneFile: ZONE_FILE } };
    zoneId = (await accepted(customer.post('/dns-zones', zone))).object.id;
    await expectAnswer('www.shop.test', '192.0.2.80');
    await expectAnswer('shop.test NS', 'ns1.hosting.test., ns2.example.net.');
    await expect.poll(async () => (await readZone()).status.state, SOON).toBe('up');
    expect(await readSerial(first)).toBe(await readSerial(second));
    expect((await readZone()).spec.records).toEqual([
      { name: '@', type: 'MX', ttl: 14_400, value: '10 mail.old.example.' },
    ]);
  });

  it.each([
    ['rival.test', 400, /not a domain of the site/],
    ['shop.test', 409, /overlaps with the zone shop.test/],
    ['team.rival.test', 409, /is below a domain of another site/],
    ['agency.test', 403, /another site uses a domain below it/],
    ['hosting.test', 403, /the cluster itself uses a name in it/],
  ])('for %s is refused to that owner', async (domain, status, message) => {
    const answer = await customer.post('/dns-zones', { site: 'shop', name: 'other', spec: { domain } });
    expect([answer.status, answer.text]).toEqual([status, expect.stringMatching(message)]);
  });

  it("below another site's domain is refused to an admin too, even if that domain has no zone", async () => {
    const { status, text } = await admin.post('/dns-zones', { site: 'shop', name: 'team.rival.test', spec: {} });
    expect([status, text]).toEqual([409, expect.stringContaining('is below a domain of another site')]);
  });

  it('of another site is closed to that owner, and no zone can be put below it', async () => {
    const { id } = (await accepted(admin.post('/dns-zones', { site: 'rival', name: 'rival.test', spec: {} }))).object;
    expect((await customer.patch(`/dns-zones/${id}`, { spec: { records: [] } })).status).toBe(403);
    const below = await admin.post('/dns-zones', { site: 'shop', name: 'team.rival.test', spec: {} });
    expect(problemOf(below).detail).toContain('overlaps with a zone of another site');
  });

  it('can be for an international domain', async () => {
    await succeed('dns', 'add', 'shop', 'books', '--domain', 'Bücher.test');
    await expectAnswer('xn--bcher-kva.test +noidnin', '192.0.2.80');
  });

  it('gets and loses records by the command line, and refuses those that cannot work', async () => {
    await onZone('add-record', '_dmarc', 'txt', 'v=DMARC1; p=none', '--ttl', '5m');
    await onZone('add-record', '@', 'MX', '20 mail.new.example');
    await expectAnswer('_dmarc.shop.test TXT', '"v=DMARC1; p=none"');
    await expectAnswer('shop.test MX', '10 mail.old.example., 20 mail.new.example.');
    await onZone('remove-record', 'shop.test', 'MX', '10 mail.old.example');
    await expectAnswer('shop.test MX', '20 mail.new.example.');
    await expect(onZone('add-record', '_dmarc', 'CNAME', 'other.example')).rejects.toThrow(
      /CNAME must be the only record/,
    );
    await expect(onZone('add-record', 'a', 'A', 'host')).rejects.toThrow(/"host" is not an IPv4 address/);
    await expect(onZone('remove-record', 'www', 'A')).rejects.toThrow(/derived record cannot be removed/);
    const file = await admin.patch(`/dns-zones/${zoneId}`, { spec: { zoneFile: '\n@ MX 10 mail.shop.test' } });
    expect(file.text).toMatch(/line 2: .* has no final dot/);
    expect(await onZone('records')).toMatch(/^www +A +300 +yes +192\.0\.2\.80$/m);
  });

  it('is unchanged by its own export, as a zone file and for apply', async () => {
    const [before, file] = [(await readZone()).spec, join(stores.dir, 'export')];
    await writeFile(file, await onZone('export'));
    await onZone('update', '--zone-file', file);
    expect((await readZone()).spec).toEqual(before);
    const documents = await succeed('export', '--kinds', 'dns-service,dns-zone');
    await writeFile(file, documents.replace('20 mail.new.example.', '20  MAIL.new.example'));
    expect(documents).toContain('20 mail.new.example.');
    await succeed('apply', '-f', file, '--dry-run', '--exit-code');
  });

  it('names all faulty lines of a file at once, and imports the others on request', async () => {
    const [{ records }, file] = [(await readZone()).spec, join(stores.dir, 'faulty')];
    await writeFile(file, '@ MX 10 mx.provider.de\nkept TXT v=spf1 mx -all\nshop 60 A Parked\n@ CNAME cdn.example.\n');
    const { status, text } = await directorate('dns', 'update', 'shop', 'shop.test', '--zone-file', file);
    expect([status === 0, (await readZone()).spec.records]).toEqual([false, records]);
    expect(text).toMatch(
      /3 lines .*\n.*line 1: .*final dot.*\n.*line 3: .*GoDaddy.*\n.*line 4: .*CNAME.*\n.*--skip-faulty-lines/,
    );
    expect(await onZone('update', '--zone-file', file, '--skip-faulty-lines')).toMatch(
      /Skipped line 1: .*Skipped line 3: .*Skipped line 4: .*Note on line 2: /s,
    );
    await expectAnswer('kept.shop.test TXT', '"v=spf1 mx -all"');
    const foreign = { zoneFile: '$ORIGIN other.test.\nwww A 192.0.2.1', skipFaultyLines: true };
    expect((await admin.patch(`/dns-zones/${zoneId}`, { spec: foreign })).text).toContain('no record can be imported');
    await accepted(admin.patch(`/dns-zones/${zoneId}`, { spec: { records } }));
  });

  it("is planned from a backup without its faulty lines, and is kept when the backup's import is repeated", async () => {
    const files = ['shop.test', 'agency.test'].map((domain) => ({ domain, text: '@ MX 10 mx.example.\n@ RP a. b.' }));
    const { changes, notes, addedDomains } = await manager.app
      .get(ZoneImports, { strict: false })
      .plan(SYSTEM_ACTOR, shopId, files);
    expect(changes.map(({ title }) => title)).toEqual(['Add the DNS zone agency.test']);
    expect(notes.join('\n')).toMatch(
      /^The zone shop.test exists already.*\nThe zone agency.test: Skipped line 2: "RP"/,
    );
    expect(addedDomains).toEqual(['agency.test']);
  });

  it('serves the rarer types of records', async () => {
    const { records } = (await readZone()).spec;
    const added = [
      [
        'new',
        'HTTPS',
        '1 . mandatory=alpn alpn="h3,h2" no-default-alpn port=443 ech="AAECAw==" ipv6hint="2001:db8::1"',
      ],
      ['new', 'LOC', '52 22 23.500 N 4 53 0.000 E -2.00m 1m 10000m 10m'],
      ['new', 'HINFO', '"PC" "Linux 6"'],
      ['new', 'NAPTR', '1 0 "s" "SIP+D2T" "" _sip+d2t._tcp.shop.test.'],
      ['_sip+d2t._tcp', 'SRV', '0 0 5060 sip.example.'],
    ].map(([name = '', type = '', value = '']) => ({ name, type, value }));
    await accepted(admin.patch(`/dns-zones/${zoneId}`, { spec: { records: [...records, ...added] } }));
    for (const { name, type, value } of added)
      await expect
        .poll(async () => (await second.server.dig(`${name}.shop.test`, type)).replaceAll('"', ''), SOON)
        .toBe(value.replaceAll('"', ''));
    await accepted(admin.patch(`/dns-zones/${zoneId}`, { spec: { records } }));
  });

  it('follows the virtual IP and the name servers, with a serial that also rises on an undo', async () => {
    const { revision } = await accepted(admin.patch(`/sites/${shopId}`, { spec: { virtualIp: '192.0.2.81' } }));
    await expectAnswer('www.shop.test', '192.0.2.81');
    const serial = await readSerial(first);
    await accepted(admin.post(`/revisions/${revision}/undo`, {}));
    await expectAnswer('www.shop.test', '192.0.2.80');
    expect(await readSerial(first)).toBeGreaterThan(serial);
    await succeed('dns', 'services', 'update', 'main', '--name-servers', 'ns1.hosting.test');
    await expectAnswer('shop.test NS', 'ns1.hosting.test.');
  });

  it('is signed with a key that stays secret, and that is the same when DNSSEC is turned on again', async () => {
    await onZone('update', '--dnssec');
    const { dnskey = '' } = (await readZone()).status.signingKey ?? {};
    await expectAnswer('shop.test DNSKEY +nosplit', dnskey);
    expect(await onZone('update', '--no-dnssec')).toContain('If the registrar still has the DS record');
    await expectAnswer('shop.test DNSKEY', '');
    await onZone('update', '--dnssec');
    await expectAnswer('shop.test DNSKEY +nosplit', dnskey);
    const shown = await Promise.all(['/dns-zones', '/revisions', '/audit', '/commands'].map((path) => admin.get(path)));
    const stored = await manager.query('SELECT * FROM site_object, shared_object');
    expect(shown.map(({ text }) => text).join() + JSON.stringify(stored)).not.toContain('PRIVATE KEY');
  });

  it('is copied by a secondary that has the key', async () => {
    await succeed(
      'dns',
      'services',
      'update',
      'main',
      '--secondaries',
      `127.0.0.1@${await freePort()}`,
      '--key-secret',
    );
    const copy = () => first.server.dig('shop.test', 'AXFR', '-y', `hmac-sha256:directorate:${KEY_SECRET}`);
    await expect.poll(copy, SOON).toContain('20 mail.new.example.');
    await expect.poll(() => onZone('secondaries'), SOON).toMatch(/^127\.0\.0\.1@\d+ +silent .*does not answer/m);
    await expect
      .poll(async () => (await readZone()).status, SOON)
      .toMatchObject({ state: 'degraded', reason: expect.stringContaining('The secondary') as string });
    await succeed('dns', 'services', 'update', 'main', '--secondaries', '');
    await expect.poll(copy, SOON).toContain('Transfer failed');
  });

  it('says that it is delegated, and that the registrar lacks its DS record', async () => {
    expect(await onZone('check')).toContain('is delegated to this cluster. DNSSEC is not active until');
  });

  it('resolves while its site is suspended, but not while the site is deleted or lacks the domain', async () => {
    await succeed('sites', 'suspend', 'shop');
    await expect.poll(async () => (await readZone()).status.state, SOON).toBe('up');
    await succeed('sites', 'resume', 'shop');
    await setDomains('hosting.test');
    await expectAnswer('shop.test', '');
    expect((await readZone()).status).toMatchObject({
      state: 'down',
      reason: 'shop.test is no longer a domain of the site.',
    });
    await setDomains('shop.test', '*.shop.test');
    await expectAnswer('any.shop.test', '192.0.2.80');
    await accepted(admin.delete(`/sites/${shopId}`));
    await expectAnswer('shop.test', '');
    await succeed('sites', 'restore', 'shop');
    await expectAnswer('shop.test', '192.0.2.80');
  });

  it('gets its site a wildcard certificate, and keeps no challenge', async () => {
    const address = `127.0.0.1:${second.server.port}`;
    pebble = await Pebble.start({ address }, ports.http);
    for (const name of ['@', 'www']) await onZone('add-record', name, 'A', WEB_ADDRESS, '--replace');
    await expectAnswer('www.shop.test', WEB_ADDRESS);
    const network = { nameServers: address, publicAddresses: WEB_ADDRESS, validationPort: ports.http };
    const spec = { directoryUrl: pebble.directoryUrl, trustedRoots: pebble.rootPem, ...network };
    await accepted(admin.post('/certificate-authorities', { name: 'pebble', spec }));
    const readNames = () =>
      new Promise((resolve) => {
        const socket = connect({
          host: WEB_ADDRESS,
          port: ports.https,
          servername: 'any.shop.test',
          rejectUnauthorized: false,
        });
        socket.on('error', resolve).on('secureConnect', () => {
          resolve(socket.getPeerCertificate().subjectaltname?.split(', ').sort());
          socket.destroy();
        });
      });
    await expect.poll(readNames, SOON).toEqual(['DNS:*.shop.test', 'DNS:shop.test']);
    const { status } = (await admin.get(`/sites/${shopId}`)).body as Schemas['SiteView'];
    expect(status.automaticHttps.state).toBe('secured');
    await expect.poll(() => first.server.dig('_acme-challenge.shop.test', 'TXT'), SOON).toBe('');
  });
});

describe('a name server', () => {
  const watch = () => manager.app.get(DnsWatch, { strict: false }).work();
  const readAlarms = () =>
    watch().then(() => manager.query(`SELECT message FROM alarm WHERE code = 'name-server' AND cleared_at IS NULL`));

  it('that hangs raises an alarm, and degrades the zones and the health of the cluster', async () => {
    const pid = await second.server.findPid();
    process.kill(pid, 'SIGSTOP');
    const message = 'The name server on dns-2 has a fault: Knot runs, but does not answer';
    await expect.poll(readAlarms, SOON).toEqual([{ message }]);
    expect((await readZone()).status).toMatchObject({ state: 'degraded', reason: message });
    const readHealth = async () =>
      ((await admin.get('/health')).body as Schemas['HealthView']).parts.find(({ name }) => name === 'dns');
    await expect.poll(readHealth, SOON).toMatchObject({ state: 'degraded' });
    process.kill(pid, 'SIGCONT');
    await expect.poll(readAlarms, SOON).toEqual([]);
  });

  it('leaves and joins the virtual services with its role', async () => {
    const setRoles = async (...roles: string[]) => {
      await succeed('nodes', 'update', 'dns-2', '--roles', roles.join());
      await watch();
    };
    await setRoles('witness');
    await expect.poll(listRealServers, SOON).toEqual(['dns-tcp-192-0-2-53 dns-1', 'dns-udp-192-0-2-53 dns-1']);
    await expect.poll(() => second.server.part.programs(), SOON).toEqual([]);
    await setRoles('dns');
    await expect.poll(listRealServers, SOON).toHaveLength(4);
    await expectAnswer('any.shop.test', '192.0.2.80');
  });

  it('stops when the service is deleted, which its zones prevent', async () => {
    await expect(succeed('dns', 'services', 'remove', 'main')).rejects.toThrow(/still has 3 zones/);
    await succeed('dns', 'remove', 'shop', 'shop.test', 'books');
    await succeed('dns', 'remove', 'rival', 'rival.test');
    await succeed('dns', 'services', 'remove', 'main');
    await expect.poll(() => first.server.part.programs(), SOON).toEqual([]);
    expect(await listRealServers()).toEqual([]);
  });
});
