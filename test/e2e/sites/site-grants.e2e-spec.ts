import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';

const DIRECTOR = '01J9Z3N8Q4W7Y2T5R6V0X1B3CA';
const ONE_TIME = 'good for one log-in';

interface Answer {
  readonly object: { readonly id: string; readonly spec: { readonly domains: string[] } };
  readonly revision: number;
}

let cluster: TestCluster;
let admin: ApiClient;
/** A viewer who has grants for single sites. */
let customer: ApiClient;
let customerId: string;
const granted: string[] = [];

/** Creates a site and returns its path in the API. */
async function createSite(...domains: string[]): Promise<string> {
  const answer = await admin.post('/sites', { spec: { domains } });
  if (answer.status !== 202) throw new Error(answer.text);
  return `/sites/${(answer.body as Answer).object.id}`;
}

const idOf = (site: string): string => site.slice('/sites/'.length);

async function createGrantedSite(...domains: string[]): Promise<string> {
  const site = await createSite(...domains);
  granted.push(idOf(site));
  const items = granted.map((id) => ({ resource: 'site', id, scopes: ['sites:write'] }));
  await admin.put(`/users/${customerId}/grants`, { items });
  return site;
}

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([
    { id: DIRECTOR, name: 'director-1', role: 'director', address: '10.77.0.11' },
  ]);
  ({ admin } = cluster);
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const user = await admin.post('/users', { name: 'customer', password: ONE_TIME, spec: { role: 'viewer' } });
  customerId = (user.body as { id: string }).id;
  customer = await cluster.manager.firstLogIn('customer', ONE_TIME, 'a password of their own');
});
afterAll(() => cluster.stop());

describe('the domains that a grant can add', () => {
  const OWN = ['own.example', 'me.provider.example'];
  let site: string;

  beforeAll(async () => {
    site = await createGrantedSite(...OWN);
    await createGrantedSite('second.example');
    await createSite('*.wild.example', 'plain.example', 'shop.deep.example', 'provider.example', 'other.co.uk');
    await createSite('team.own.example');
    await admin.delete(await createSite('archived.example'));
  });

  it.each([
    'pay.wild.example',
    '*.pay.wild.example',
    'wild.example',
    'login.plain.example',
    'HTTPS://Login.Plain.Example./',
    '*.plain.example',
    'deep.example',
    '*.deep.example',
    'pay.deep.example',
    'you.provider.example',
    'x.team.own.example',
    'archived.example',
    'co.uk',
    '*.github.io',
  ])('exclude %s', async (domain) => {
    const refused = problemOf(await customer.patch(site, { spec: { domains: [...OWN, domain] } }));
    expect(refused).toMatchObject({ code: 'forbidden', hint: expect.stringContaining('operator') as string });
  });

  it.each([
    'new.example',
    'mine.co.uk',
    'notplain.example',
    'blog.own.example',
    '*.own.example',
    'blog.me.provider.example',
    'blog.second.example',
  ])('include %s', async (domain) => {
    expect((await customer.patch(site, { spec: { domains: [...OWN, domain] } })).status).toBe(202);
    expect((await customer.patch(site, { spec: { domains: OWN } })).status).toBe(202);
  });

  it('do not limit an operator, and what the operator added can stay', async () => {
    const domains = [...OWN, 'pay.wild.example'];
    expect((await admin.patch(site, { spec: { domains } })).status).toBe(202);
    expect((await customer.patch(site, { spec: { domains: [...domains, 'more.example'] } })).status).toBe(202);
  });

  it('are checked again when the grant restores a site', async () => {
    const sleeper = await createGrantedSite('pay.later.example');
    await customer.delete(sleeper);
    await createSite('*.later.example');
    expect(problemOf(await customer.post(`${sleeper}/restore`, {})).code).toBe('forbidden');
    expect((await admin.post(`${sleeper}/restore`, {})).status).toBe(202);
  });
});

describe('a site that an operator placed between the domains of other sites', () => {
  it('can be restored with a grant, unless such a domain was added after the deletion', async () => {
    const provider = await createSite('hoster.example');
    const site = await createGrantedSite('cust.hoster.example');
    await createSite('mail.cust.hoster.example');
    await customer.delete(site);
    await admin.patch(provider, { spec: { domains: ['hoster.example', 'unrelated.hoster.example'] } });
    expect((await customer.post(`${site}/restore`, {})).status).toBe(202);

    await customer.delete(site);
    await admin.patch(provider, { spec: { domains: ['hoster.example', '*.hoster.example'] } });
    expect(problemOf(await customer.post(`${site}/restore`, {})).code).toBe('forbidden');
    const { revision } = (await admin.post(`${site}/restore`, {})).body as Answer;
    expect((await admin.post(`/revisions/${revision}/undo`, {})).status).toBe(202);
  });
});

describe('a host name that another site serves, or a whole public suffix,', () => {
  beforeAll(() => createSite('twin.example', 'www.www.double.example'));

  it.each([
    ['www.www.twin.example', 'name-taken'],
    ['double.example', 'name-taken'],
    ['*.co.uk', 'invalid-input'],
    ['*.公司.cn', 'invalid-input'],
  ])('is refused for everybody on every route: %s', async (domain, code) => {
    const body = { spec: { domains: [domain] } };
    const site = await createSite(`site${(await cluster.database.rows('SELECT 1 FROM site')).length}.example`);
    const answers = [
      await admin.post('/sites', body),
      await admin.post('/sites/bulk', { sites: [body] }),
      await admin.patch(site, body),
      await admin.post('/change-sets/apply', {
        title: 'Add a site',
        items: [{ action: 'create', resource: 'site', body }],
      }),
    ];
    expect(answers.map((answer) => problemOf(answer).code)).toEqual([code, code, code, code]);
  });

  it('is refused within one bulk request', async () => {
    const sites = ['pair.example', 'www.www.pair.example'].map((domain) => ({ spec: { domains: [domain] } }));
    expect(problemOf(await admin.post('/sites/bulk', { sites })).errors).toMatchObject([
      { pointer: '/sites/1/spec/domains' },
    ]);
  });

  it('does not come back by a restore or an undo', async () => {
    const site = await createSite('www.www.back.example');
    const { revision } = (await admin.delete(site)).body as Answer;
    await createSite('back.example');
    expect(problemOf(await admin.post(`${site}/restore`, {})).code).toBe('name-taken');
    expect(problemOf(await admin.post(`/revisions/${revision}/undo`, {})).status).toBe(409);
  });

  it('stays with a site that release 0.2 stored, which remains editable', async () => {
    const site = await createGrantedSite('legacy.example');
    await createSite('first.example');
    const domains = ['www.first.example', '*.org.uk'];
    await cluster.database.rows('INSERT INTO site_domain SELECT unnest($1::text[]), $2', [domains, idOf(site)]);
    await cluster.database.rows('UPDATE site SET domains = $1 WHERE id = $2', [domains, idOf(site)]);
    for (const [client, added] of [
      [admin, 'one.example'],
      [customer, 'two.example'],
    ] as const) {
      const answer = await client.patch(site, { spec: { domains: [...domains, added] } });
      expect(answer.body).toMatchObject({ object: { spec: { domains: [...domains, added] } } });
    }
  });
});

describe('a suspension', () => {
  const SUSPEND = { spec: { state: 'suspended' } };
  const RESUME = { spec: { state: 'active' } };

  it('by an operator cannot be lifted or bypassed with a grant', async () => {
    const site = await createGrantedSite('unpaid.example');
    await admin.patch(site, SUSPEND);
    expect((await customer.patch(site, { spec: { state: 'suspended', description: 'Paid soon' } })).status).toBe(202);
    expect(problemOf(await customer.patch(site, RESUME)).detail).toContain('An operator suspended');
    expect((await customer.patch(site, { spec: { domains: ['elsewhere.example'] } })).status).toBe(403);
    expect((await customer.delete(site)).status).toBe(403);
    await admin.patch(site, RESUME);
    expect((await customer.patch(site, SUSPEND)).status).toBe(202);
    expect((await customer.patch(site, RESUME)).status).toBe(202);
  });

  it('passes to the operator when the operator repeats or restores it', async () => {
    const site = await createGrantedSite('repeated.example');
    await customer.patch(site, SUSPEND);
    await admin.patch(site, SUSPEND);
    expect((await customer.patch(site, RESUME)).status).toBe(403);
    await admin.patch(site, RESUME);
    const { revision } = (await customer.patch(site, SUSPEND)).body as Answer;
    expect((await admin.post(`/revisions/${revision}/undo`, {})).status).toBe(202);
    expect((await admin.post(`/revisions/${revision}/restore`, {})).status).toBe(202);
    expect((await customer.patch(site, RESUME)).status).toBe(403);
  });

  it('follows the same rule as a deletion by an operator', async () => {
    const site = await createGrantedSite('abuse.example');
    await customer.delete(site);
    expect((await customer.post(`${site}/restore`, {})).status).toBe(202);
    await admin.delete(site);
    expect((await customer.post(`${site}/restore`, {})).status).toBe(403);
    expect((await customer.post(`${site}/purge`, { confirm: 'abuse' })).status).toBe(403);
    const other = await createGrantedSite('fresh.example');
    expect((await customer.patch(other, { spec: { domains: ['abuse.example'] } })).status).toBe(403);
  });
});
