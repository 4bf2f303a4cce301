import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { type OrderedAccount, orderAccount, type PublicDns, startPublicDns } from '../harness/accounts.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import type { TestCluster } from '../harness/cluster.js';
import { readServedSite } from '../harness/documents.js';
import { requireAccepted, startProvider } from '../harness/hosting-provider.js';
import { runCli } from '../redundancy/command-line.js';

const SERVER_FAILURE = 2;
let cluster: TestCluster;
let admin: ApiClient;
let billing: ApiClient;
let dns: PublicDns;
let anna: OrderedAccount;
let bert: OrderedAccount;

const cli = (line: string, status = 0) => runCli(cluster.manager, cluster.stores, line, status);
const postSite = (client: ApiClient, ...domains: string[]) => client.post('/sites', { spec: { domains } });
const addSite = (client: ApiClient, ...domains: string[]) => requireAccepted(postSite(client, ...domains));
const readSite = async (id: string) => (await admin.get(`/sites/${id}`)).body as Schemas['SiteView'];
const readDomains = async (id: string) =>
  (await readServedSite(cluster.manager, (await readSite(id)).name)).domains.filter((name) => !name.startsWith('www.'));
const order = (client: ApiClient, domain: string, more = {}) =>
  client.post('/account-orders', { name: domain.replaceAll('.', '-'), domain, ...more });
const pointHere = (name: string) => ({ type: 'A' as const, name, data: '192.0.2.80' });
const proofOf = ({ id }: OrderedAccount, name: string) => ({ type: 'TXT' as const, name: `_directorate.${name}`, data: `account=${id}` }); // prettier-ignore

beforeAll(async () => {
  dns = await startPublicDns();
  cluster = await startProvider();
  ({ admin } = cluster);
  const spec = { scopes: ['accounts:read', 'accounts:write'], expiresAt: new Date(Date.now() + 86_400_000) };
  billing = admin.with(((await admin.post('/tokens', { name: 'billing', spec })).body as { secret: string }).secret);
  [anna, bert] = [await orderAccount(cluster, 'anna'), await orderAccount(cluster, 'bert')];
  await cli('login');
});
beforeEach(() => void Object.assign(dns, { records: [], responseCode: 0 }));
afterAll(async () => {
  await cluster.stop();
  dns.stop();
});

describe('an order', () => {
  it.each([
    ['carla.example', () => billing],
    ['dora.example', () => admin],
  ])('for %s takes the unused names that another customer has added', async (domain, client) => {
    const mixed = await addSite(bert.customer, `*.${domain}`, `shop.${domain}`, `other-${domain}`);
    const requestSettings = { canonicalHost: `shop.${domain}` };
    await requireAccepted(admin.patch(`/sites/${mixed}`, { spec: { requestSettings } }, { 'if-match': '*' }));
    const exact = await addSite(bert.customer, domain, `webmail.${domain}`);
    dns.records = [{ type: 'A', name: domain, data: '198.51.100.9' }];

    const answer = await order(client(), domain);
    expect([answer.status, (answer.body as { hint: string }).hint]).toEqual([
      202,
      expect.stringContaining(`shop.${domain}`),
    ]);
    expect(await readDomains(mixed)).toEqual([`other-${domain}`]);
    expect((await readSite(mixed)).spec.requestSettings.canonicalHost).toBeNull();
    expect(await readDomains(exact)).toEqual([expect.stringMatching(/\.invalid$/)]);
    expect((await postSite(bert.customer, `shop.${domain}`)).status).toBe(403);
  });

  it('is not blocked by a deleted site, a parent or a sibling, and leaves no wildcard above itself', async () => {
    const deleted = await addSite(bert.customer, 'x.shop.erna.example');
    await requireAccepted(bert.customer.delete(`/sites/${deleted}`, { 'if-match': '*' }));
    const around = await addSite(bert.customer, 'erna.example', '*.erna.example', 'blog.erna.example');
    await requireAccepted(order(billing, 'shop.erna.example'));
    expect(await readDomains(around)).toEqual(['erna.example', 'blog.erna.example']);
    expect((await readSite(deleted)).spec.domains).toEqual([expect.stringMatching(/\.invalid$/)]);
    expect((await postSite(bert.customer, '*.erna.example')).status).toBe(403);
  });

  it('stops at names that are in use, proven or cannot be checked, until an operator hands them over', async () => {
    const site = await addSite(anna.customer, 'shop.fred.example', '*.fred.example');
    for (const change of [
      { records: [pointHere('www.shop.fred.example')] },
      { records: [proofOf(anna, 'fred.example')] },
      { records: [], responseCode: SERVER_FAILURE },
    ]) {
      Object.assign(dns, change);
      for (const client of [billing, admin]) {
        const refused = await order(client, 'fred.example');
        expect([refused.status, problemOf(refused).detail]).toEqual([
          409,
          expect.stringContaining('shop.fred.example'),
        ]);
      }
    }
    expect((await order(billing, 'fred.example', { takesOverDomain: true })).status).toBe(403);
    expect(await readDomains(site)).toEqual(['shop.fred.example', '*.fred.example']);
    await cli('accounts order fred fred.example --take-over');
    expect(await readDomains(site)).toEqual([expect.stringMatching(/\.invalid$/)]);
  });

  it('does not take what was ordered before, or what an operator has given to another account', async () => {
    await requireAccepted(order(billing, 'gina.example'));
    expect((await order(billing, 'gina.example', { name: 'second' })).status).toBe(409);
    await requireAccepted(admin.post('/sites', { spec: { domains: ['shop.hans.example'], account: 'anna' } }));
    expect(problemOf(await order(admin, 'hans.example')).detail).toContain('shop.hans.example');
  });
});

describe("a customer's domain", () => {
  it('is served at once, and is proven by its TXT record or by an operator', async () => {
    const site = await addSite(anna.customer, 'ida.example', 'jan.example', 'blog.anna.example');
    const prove = (client: ApiClient, domain: string) => client.post(`/sites/${site}/prove-domain`, { domain });
    const { name, status } = await readSite(site);
    expect(await readDomains(site)).toEqual(['ida.example', 'jan.example', 'blog.anna.example']);
    expect(status).toMatchObject({
      unprovenDomains: ['ida.example', 'jan.example'],
      domainProof: `account=${anna.id}`,
    });

    dns.records = [proofOf(bert, 'ida.example'), pointHere('ida.example')];
    expect(problemOf(await prove(anna.customer, 'ida.example')).hint).toContain(`account=${anna.id}`);
    expect((await prove(bert.customer, 'ida.example')).status).toBe(403);
    dns.records = [proofOf(anna, 'ida.example')];
    await requireAccepted(prove(anna.customer, 'ida.example'));
    await cli(`sites prove-domain ${name} jan.example`);
    dns.records = [];
    expect((await readSite(site)).status.unprovenDomains).toEqual([]);
    expect((await order(billing, 'ida.example')).status).toBe(409);
  });

  it('goes to the customer who has the TXT record, even if it is in use or was ordered', async () => {
    const squatted = await addSite(bert.customer, 'shop.karl.example', 'kept.example');
    await requireAccepted(order(billing, 'lena.example'));
    dns.records = [pointHere('shop.karl.example')];
    for (const domain of ['karl.example', 'lena.example']) {
      expect(problemOf(await postSite(anna.customer, domain)).hint).toContain(`_directorate.${domain}`);
      dns.records = [...dns.records, proofOf(anna, domain)];
      expect((await readSite(await addSite(anna.customer, domain))).status.unprovenDomains).toEqual([]);
    }
    expect(await readDomains(squatted)).toEqual(['kept.example']);
  });

  it('stays with a customer who has proven it, whatever records another shows', async () => {
    dns.records = [proofOf(bert, 'anna.example')];
    expect((await postSite(bert.customer, 'anna.example')).status).toBe(409);
    expect((await postSite(bert.customer, 'webmail.anna.example')).status).toBe(403);
  });
});

describe('a mail domain', () => {
  it('needs DNS records that lead here, also when its site gets the domain back', async () => {
    const site = await addSite(bert.customer, 'nora.example', 'second.example');
    const addMailDomain = () => bert.customer.post('/mail-domains', { site, name: 'nora.example', spec: {} });
    const addAgain = () => bert.customer.patch(`/sites/${site}`, { spec: { domains: ['nora.example'] } }, { 'if-match': '*' }); // prettier-ignore
    expect((await addMailDomain()).status).toBe(409);
    dns.records = [pointHere('nora.example')];
    await requireAccepted(addMailDomain());
    await cli('sites release-domain nora.example');
    dns.records = [];
    expect((await addAgain()).status).toBe(409);
    dns.records = [pointHere('nora.example')];
    await requireAccepted(addAgain());
  });
});

describe('an operator', () => {
  it('is stopped by unproven names below a new domain, and can release them', async () => {
    const squatted = await addSite(bert.customer, 'autoconfig.mia.example', 'also-kept.example');
    expect(problemOf(await postSite(admin, 'mia.example')).detail).toContain('autoconfig.mia.example');
    expect((await bert.customer.post('/sites/release-domain', { domain: 'anna.example' })).status).toBe(403);
    await cli('sites release-domain mia.example --dry-run');
    expect(await readDomains(squatted)).toHaveLength(2);
    await cli('sites release-domain mia.example');
    expect(await readDomains(squatted)).toEqual(['also-kept.example']);
    await addSite(admin, 'mia.example');
  });
});
