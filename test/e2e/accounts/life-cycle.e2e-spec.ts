import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import {
  CUSTOMER_PASSWORD,
  type OrderedAccount,
  orderAccount,
  type PublicDns,
  startPublicDns,
} from '../harness/accounts.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import type { TestCluster } from '../harness/cluster.js';
import { readServedSite } from '../harness/documents.js';
import { addOwnedSite, requireAccepted, startProvider } from '../harness/hosting-provider.js';
import { runCli } from '../redundancy/command-line.js';

const ANY = { 'if-match': '*' };
let cluster: TestCluster;
let admin: ApiClient;
/** Has only the scopes `accounts:read` and `accounts:write`. */
let billing: ApiClient;
let dns: PublicDns;

const cli = (line: string, status = 0) => runCli(cluster.manager, cluster.stores, line, status);
const addSite = (client: ApiClient, domain: string, spec = {}) =>
  client.post('/sites', { spec: { domains: [domain], ...spec } });
const readStates = (...sites: string[]) =>
  Promise.all(sites.map(async (site) => (await readServedSite(cluster.manager, site)).state));
const readUserId = async (client: ApiClient) => ((await client.get('/users/me')).body as { id: string }).id;
const revisionOf = ({ body }: { readonly body: unknown }): number => (body as { revision: number }).revision;

async function withToken(client: ApiClient, name: string, scopes: readonly string[]): Promise<ApiClient> {
  const made = await client.post('/tokens', { name, spec: { scopes, expiresAt: new Date(Date.now() + 86_400_000) } });
  return client.with((made.body as { secret: string }).secret);
}

beforeAll(async () => {
  dns = await startPublicDns();
  cluster = await startProvider();
  ({ admin } = cluster);
  billing = await withToken(admin, 'billing', ['accounts:read', 'accounts:write']);
  await cli('login');
});
afterAll(async () => {
  await cluster.stop();
  dns.stop();
});

describe('an order', () => {
  const order = {
    name: 'acme',
    domain: 'https://www.Bücher.example/',
    externalId: '4711',
    password: CUSTOMER_PASSWORD,
  };

  it('creates one account with a login and a site, however often and at once it is sent', async () => {
    const answers = await Promise.all([1, 2, 3].map(() => billing.post('/account-orders', order)));
    expect(answers.map(({ headers }) => headers['x-changed']).sort()).toEqual(['false', 'false', 'true']);
    // The node of this cluster has no agent.
    for (const { status, body } of answers) {
      expect(status).toBe(202);
      expect(body).toMatchObject({
        hint: expect.stringContaining('bücher.example is not served yet') as string,
        object: { status: { logins: ['acme'], sites: [{ title: 'bücher.example', publicAddresses: ['192.0.2.80'] }] } },
      });
    }
    await requireAccepted(billing.post('/account-orders', { ...order, password: 'a password that is not set' }));
    const customer = await cluster.manager.logIn('acme', CUSTOMER_PASSWORD);
    expect((await customer.get('/sites')).body).toMatchObject({ items: [{ spec: { account: 'acme' } }] });
    expect((await billing.get('/accounts?externalId=4711')).body).toMatchObject({ items: [{ name: 'acme' }] });
  });

  it.each([
    ['the name of another customer', { name: 'acme', externalId: '1', domain: order.domain }, 409, '/name'],
    ['a known name with another domain', { name: 'acme', externalId: '4711' }, 409, '/name'],
    ['a known external ID', { externalId: '4711' }, 409, '/externalId'],
    ['the name of an admin', { name: 'Admin' }, 409, '/name'],
    ['the login of another account', { login: 'acme' }, 409, '/login'],
    ['a domain that another account has', { domain: 'bücher.example' }, 409, '/domain'],
    ['a domain below that of another account', { domain: 'shop.bücher.example' }, 403, undefined],
    ["a domain of the provider's", { domain: 'login.hosting.example' }, 403, undefined],
    ['a text that is no domain', { domain: 'two words' }, 400, '/domain'],
    ['an unknown plan', { plan: 'gold' }, 400, '/plan'],
    ['a password of ten characters', { password: '0123456789' }, 400, '/password'],
    ['two e-mail addresses', { email: 'a@a.example, b@b.example' }, 400, '/email'],
  ])('with %s is refused, and leaves nothing behind', async (_what, fields, status, pointer) => {
    const count = 'SELECT (SELECT count(*) FROM account) a, (SELECT count(*) FROM site) s, count(*) u FROM app_user';
    const before = await cluster.manager.query(count);
    const problem = problemOf(
      await billing.post('/account-orders', { name: 'next', domain: 'next.example', ...fields }),
    );
    expect([problem.status, problem.errors?.[0]?.pointer]).toEqual([status, pointer]);
    expect(await cluster.manager.query(count)).toEqual(before);
  });

  it('may have an account name that no Linux user could have', async () => {
    await requireAccepted(billing.post('/account-orders', { name: 'store', domain: 'reserved.example' }));
    await requireAccepted(billing.post('/account-orders', { name: '4711.Root', domain: 'digits.example' }));
  });

  it('can be undone and restored with its login, or sent again', async () => {
    const body = { name: 'again', domain: 'again.example', password: CUSTOMER_PASSWORD };
    const number = revisionOf(await billing.post('/account-orders', body));
    const customer = await cluster.manager.logIn('again', CUSTOMER_PASSWORD);
    await requireAccepted(admin.post(`/revisions/${number}/undo`, {}));
    expect((await customer.get('/sites')).body).toMatchObject({ items: [] });
    await requireAccepted(admin.post(`/revisions/${number}/restore`, {}));
    expect((await customer.get('/sites')).body).toMatchObject({ items: [{ title: 'again.example' }] });
    await requireAccepted(admin.post(`/revisions/${number - 1}/restore`, {}));
    await requireAccepted(billing.post('/account-orders', body));
    expect((await customer.get('/sites')).status).toBe(401);
  });
});

describe("a customer's new site", () => {
  let own: OrderedAccount;
  beforeAll(async () => {
    own = await orderAccount(cluster, 'builder');
  });

  it('joins the account, and can be managed with the next request', async () => {
    const id = await requireAccepted(addSite(own.customer, 'blog.builder.example'));
    await requireAccepted(own.customer.patch(`/sites/${id}`, { spec: { php: false } }));
    expect((await own.customer.get('/users/me/grants')).body).toMatchObject({ items: [{ id: own.siteId }, { id }] });
  });

  it.each([
    { account: 'acme' },
    { account: 'unknown' },
    { store: 'main' },
    { virtualIp: '192.0.2.53' },
    { allowsShell: true },
    { quotaFiles: 1 },
    { limits: { memoryMegabytes: 99_999 } },
    { domains: ['*.co.uk.example', 'x.bücher.example'] },
  ])('cannot have %j', async (spec) => {
    expect((await addSite(own.customer, 'new.builder.example', spec)).status).toBe(403);
  });

  it('needs a token with sites:write', async () => {
    const reader = await withToken(own.customer, 'reader', ['sites:read', 'accounts:read']);
    expect((await reader.get(own.path)).status).toBe(200);
    expect((await addSite(reader, 'token.builder.example')).status).toBe(403);
    await requireAccepted(addSite(await withToken(own.customer, 'writer', ['sites:write']), 'token.builder.example'));
  });

  it('leaves the account, and the customer’s reach, only through an operator', async () => {
    const path = `/sites/${await requireAccepted(addSite(own.customer, 'leaving.example'))}`;
    expect((await own.customer.patch(path, { spec: { account: null } })).status).toBe(403);
    await requireAccepted(own.customer.patch(path, { spec: { account: 'builder' } }));
    await requireAccepted(admin.patch(path, { spec: { account: null } }));
    expect((await own.customer.get(path)).status).toBe(403);
  });
});

describe("a customer's mail domain", () => {
  let own: OrderedAccount;
  const add = (query = '?dryRun=true') =>
    own.customer.post(`/mail-domains${query}`, { site: own.siteId, name: 'letters.example', spec: {} });
  beforeAll(async () => {
    own = await orderAccount(cluster, 'letters');
  });

  it('is refused while its DNS records lead elsewhere, or cannot be read', async () => {
    dns.records = [
      { type: 'A', name: 'letters.example', data: '198.51.100.1' },
      { type: 'MX', name: 'letters.example', data: { exchange: 'mx.elsewhere.example' } },
      { type: 'TXT', name: '_directorate.letters.example', data: 'account=01J9Z3N8Q4W7Y2T5R6V0X1B3C5' },
    ];
    expect(problemOf(await add())).toMatchObject({
      detail: expect.stringContaining('do not lead here') as string,
      hint: expect.stringContaining(`"account=${own.id}" at _directorate.letters.example`) as string,
    });
    dns.responseCode = 2;
    expect(problemOf(await add()).detail).toContain('lookup failed (ESERVFAIL)');
    dns.responseCode = 0;
  });

  it('is accepted with any one record that leads here, and can be changed and deleted', async () => {
    for (const record of [
      { type: 'A', name: 'letters.example', data: '192.0.2.80' },
      { type: 'MX', name: 'letters.example', data: { exchange: 'Mail.Hosting.Example' } },
      { type: 'TXT', name: '_directorate.letters.example', data: `account=${own.id}` },
    ] as const) {
      dns.records = [record];
      expect((await add()).status, record.type).toBe(200);
    }
    const path = `/mail-domains/${await requireAccepted(add(''))}`;
    await requireAccepted(own.customer.patch(path, { spec: { acceptsMail: false } }));
    await requireAccepted(own.customer.delete(path));
  });

  it('may only sign while its mail goes to another provider', async () => {
    dns.records = [
      { type: 'A', name: 'letters.example', data: '192.0.2.80' },
      { type: 'MX', name: 'letters.example', data: { exchange: 'mx.elsewhere.example' } },
    ];
    expect(problemOf(await add()).detail).toContain('its mail goes to mx.elsewhere.example');
    const signing = { site: own.siteId, name: 'letters.example', spec: { acceptsMail: false } };
    const path = `/mail-domains/${await requireAccepted(own.customer.post('/mail-domains', signing))}`;
    expect((await own.customer.patch(path, { spec: { acceptsMail: true } })).status).toBe(409);
    await requireAccepted(own.customer.delete(path));
  });

  it('does not take the mail of a server that is only named after the domain', async () => {
    const lead = (address: string) => {
      dns.records = [
        { type: 'A', name: 'letters.example', data: '192.0.2.80' },
        { type: 'MX', name: 'letters.example', data: { exchange: 'mail.letters.example' } },
        { type: 'A', name: 'mail.letters.example', data: address },
      ];
      return add();
    };
    expect((await lead('198.51.100.1')).text).toContain('its mail goes to mail.letters.example');
    expect((await lead('192.0.2.80')).status).toBe(200);
  });

  it('is not proven by the records that a former customer has left', async () => {
    const former = await orderAccount(cluster, 'former');
    await requireAccepted(billing.patch(former.path, { spec: { state: 'terminated' } }));
    const site = await requireAccepted(addSite(admin, 'former.example', { account: 'letters' }));
    const claim = () => own.customer.post('/mail-domains?dryRun=true', { site, name: 'former.example', spec: {} });
    dns.records = [{ type: 'MX', name: 'former.example', data: { exchange: 'mail.hosting.example' } }];
    expect(problemOf(await claim()).detail).toContain('former owner');
    dns.records = [{ type: 'TXT', name: '_directorate.former.example', data: `account=${own.id}` }];
    expect((await claim()).status).toBe(200);
  });

  it("does not get below another owner's domain when its site leaves the account", async () => {
    const site = await requireAccepted(addSite(own.customer, 'news.letters.example'));
    await requireAccepted(admin.post('/mail-domains', { site, name: 'news.letters.example', spec: {} }));
    for (const id of [site, own.siteId])
      expect(problemOf(await admin.patch(`/sites/${id}`, { spec: { account: null } })).detail).toContain(
        'would be below',
      );
  });

  it('still needs an operator if the site has no account', async () => {
    const { owner } = await addOwnedSite(cluster, 'plain', { domains: ['plain.example', 'plain2.example'] });
    dns.records = [{ type: 'A', name: 'plain2.example', data: '192.0.2.80' }];
    expect((await owner.post('/mail-domains', { site: 'plain', name: 'plain2.example', spec: {} })).status).toBe(403);
  });
});

describe('suspending an account', () => {
  let own: OrderedAccount;
  const paths = { abused: '', paused: '' };
  const setState = (state: string, more = {}) => billing.patch(own.path, { spec: { state, ...more } });

  beforeAll(async () => {
    own = await orderAccount(cluster, 'late');
    paths.abused = `/sites/${await requireAccepted(addSite(own.customer, 'abused.example'))}`;
    paths.paused = `/sites/${await requireAccepted(addSite(own.customer, 'paused.example', { state: 'suspended' }))}`;
  });

  it('suspends its sites and no others, and lets the customer only read', async () => {
    await requireAccepted(setState('suspended', { suspendReason: 'Invoice 1042 is overdue.' }));
    expect(await readStates('late', 'abused', 'builder')).toEqual(['suspended', 'suspended', 'active']);
    expect((await own.customer.get(own.path)).body).toMatchObject({
      spec: { suspendReason: 'Invoice 1042 is overdue.' },
    });
    expect(problemOf(await addSite(own.customer, 'late2.example')).detail).toContain('suspended. Invoice 1042');
    for (const path of [own.sitePath, paths.paused])
      expect((await own.customer.patch(path, { spec: { state: 'active' } })).status).toBe(403);
    expect((await own.customer.patch(own.path, { spec: { state: 'active' } })).status).toBe(403);
    expect(problemOf(await own.customer.post(`${paths.paused}/purge-cache`, {})).detail).toContain('late is suspended');
  });

  it('holds for a site that an operator resumes or adds', async () => {
    expect((await admin.patch(own.sitePath, { spec: { state: 'active' } })).body).toMatchObject({
      hint: expect.stringContaining('until the account late is resumed') as string,
      object: { spec: { state: 'suspended' }, status: { isSuspendedWithAccount: true } },
    });
    await requireAccepted(addSite(admin, 'added.example', { account: 'late' }));
    expect(await readStates('late', 'added')).toEqual(['suspended', 'suspended']);
  });

  it('survives export and apply without suspending the sites for good', async () => {
    const file = join(cluster.stores.dir, 'export.yaml');
    await writeFile(file, await cli('export'));
    await cli(`apply -f ${file} --dry-run --exit-code`);
    await cli(`apply -f ${file} --yes`);
    expect((await admin.get(own.sitePath)).body).toMatchObject({ status: { isSuspendedWithAccount: true } });
  });

  it('ends without resuming the sites that were suspended for a reason of their own', async () => {
    await requireAccepted(admin.patch(paths.abused, { spec: { state: 'suspended' } }));
    const resumed = await setState('active');
    expect(resumed.body).toMatchObject({ object: { spec: { suspendReason: '' } } });
    expect(await readStates('late', 'added', 'abused', 'paused')).toEqual([
      'active',
      'active',
      'suspended',
      'suspended',
    ]);
    await requireAccepted(admin.post(`/revisions/${revisionOf(resumed)}/undo`, {}));
    expect(await readStates('late')).toEqual(['suspended']);
    await requireAccepted(setState('active'));
    await requireAccepted(own.customer.patch(paths.paused, { spec: { state: 'active' } }));
    expect((await own.customer.patch(paths.abused, { spec: { state: 'active' } })).status).toBe(403);
  });

  it('is not lifted by undoing the earlier suspension of one site', async () => {
    const earlier = await admin.patch(own.sitePath, { spec: { state: 'suspended' } });
    await requireAccepted(setState('suspended'));
    await requireAccepted(admin.post(`/revisions/${revisionOf(earlier)}/undo`, {}));
    expect(await readStates('late')).toEqual(['suspended']);
    await requireAccepted(setState('active'));
    expect(await readStates('late')).toEqual(['active']);
  });
});

describe('terminating an account', () => {
  it('archives its sites, and the account can be deleted once they are purged', async () => {
    const { customer, path, sitePath, read } = await orderAccount(cluster, 'gone');
    await requireAccepted(billing.patch(path, { spec: { state: 'suspended' } }));
    await requireAccepted(billing.patch(path, { spec: { state: 'terminated' } }));
    expect((await read()).status.sites).toMatchObject([{ state: 'archived' }]);
    expect((await customer.post(`${sitePath}/restore`, {})).status).toBe(401);
    expect(problemOf(await admin.post(`${sitePath}/restore`, {})).detail).toContain('is terminated');
    expect((await billing.post('/account-orders', { name: 'gone', domain: 'gone.example' })).status).toBe(409);
    expect(problemOf(await billing.delete(path)).detail).toContain('still has the sites gone');
    await requireAccepted(admin.post(`${sitePath}/purge`, { confirm: 'gone' }));
    await requireAccepted(billing.delete(path));
    expect((await customer.get('/users/me')).status).toBe(401);
    await requireAccepted(billing.post('/account-orders', { name: 'gone', domain: 'gone.example' }));
  });

  it('says that its deleted site keeps the domain from a new order, and what to do', async () => {
    const { path, sitePath } = await orderAccount(cluster, 'left');
    await requireAccepted(billing.patch(path, { spec: { state: 'terminated' } }));
    const order = () => billing.post('/account-orders', { name: 'returned', domain: 'left.example' });
    expect(problemOf(await order())).toMatchObject({
      detail: expect.stringContaining('a deleted site of the terminated account left keeps left.example') as string,
      hint: expect.stringMatching(/purge the deleted site.*resume the account left/) as string,
    });
    await requireAccepted(admin.post(`${sitePath}/purge`, { confirm: 'left' }));
    await requireAccepted(order());
  });

  it('says that its sites stay deleted when it is resumed', async () => {
    const { path } = await orderAccount(cluster, 'back');
    await requireAccepted(billing.patch(path, { spec: { state: 'terminated' } }));
    expect((await billing.patch(path, { spec: { state: 'active' } })).body).toMatchObject({
      hint: "The account's sites stay deleted until you restore them: back.",
    });
  });
});

describe("a customer's change to another customer's site", () => {
  it('is refused without a word about scopes, and audited with its action and the site', async () => {
    const [{ customer }, { sitePath, siteId }] = [
      await orderAccount(cluster, 'nosy'),
      await orderAccount(cluster, 'private'),
    ];
    await requireAccepted(admin.patch(sitePath, { tags: ['private'] }));
    const refusal = await customer.delete(sitePath, { ...ANY, prefer: 'owner-wording' });
    expect([refusal.status, refusal.text.includes('scope')]).toEqual([403, false]);
    expect((await admin.get(`/audit?subjectId=${siteId}&limit=1`)).body).toMatchObject({
      items: [
        { action: 'site.delete', subjectName: expect.stringContaining('private') as string, result: 'forbidden' },
      ],
    });
  });
});

describe('a sign-in link', () => {
  let own: OrderedAccount;
  const createLink = async (body = {}): Promise<string> => {
    const { url } = (await billing.post(`${own.path}/sign-in-links`, body)).body as Schemas['SignInLinkView'];
    return /^http:\/\/127\.0\.0\.1:\d+\/panel\/#sign-in=([\w-]{43})$/.exec(url ?? '')?.[1] ?? 'no link';
  };
  const useLink = (secret: string) => cluster.manager.stranger().post('/sessions/link', { secret });

  beforeAll(async () => {
    own = await orderAccount(cluster, 'linked');
  });

  it('opens one session, even if it is used twice at once, and is audited without its secret', async () => {
    const secret = await createLink();
    const answers = await Promise.all([useLink(secret), useLink(secret)]);
    expect(answers.map(({ status }) => status).sort((a, b) => a - b)).toEqual([201, 401]);
    expect(answers.find(({ ok }) => ok)?.body).toMatchObject({ user: { name: 'linked', spec: { role: 'customer' } } });
    const { text } = await admin.get('/audit?limit=5');
    expect(text).toMatch(/bySignInLink.*account\.create-sign-in-link|account\.create-sign-in-link.*bySignInLink/s);
    const stored = await cluster.manager.query('SELECT * FROM idempotency_record');
    expect(text + JSON.stringify(stored)).not.toContain(secret);
  });

  it('ends after a minute', async () => {
    const secret = await createLink();
    await cluster.manager.query(`UPDATE sign_in_link SET expires_at = expires_at - interval '60 s'`);
    expect((await useLink(secret)).status).toBe(401);
  });

  it('does not work for a user who has become an admin since', async () => {
    const id = await requireAccepted(billing.post(`${own.path}/logins`, { name: 'promoted' }));
    const secret = await createLink({ login: 'promoted' });
    await requireAccepted(
      admin.patch(`/users/${id}`, { password: 'a password for an admin', spec: { account: null, role: 'admin' } }),
    );
    expect((await useLink(secret)).status).toBe(401);
  });

  it('uses the name of the panel if it has one', async () => {
    const id = await requireAccepted(
      admin.post('/service-domains', { name: 'p', spec: { domain: 'p.hosting.example' } }),
    );
    expect(await cli('accounts sign-in-link linked')).toMatch(/^https:\/\/p\.hosting\.example:\d+\/panel\/#sign-in=/);
    await requireAccepted(admin.delete(`/service-domains/${id}`));
  });
});

describe('the scope accounts:write', () => {
  let own: OrderedAccount;
  beforeAll(async () => {
    own = await orderAccount(cluster, 'scoped');
  });

  it.each(['admin', 'acme'])('does not reach the user %s through another account', async (name) => {
    const answers = [
      await billing.post(`${own.path}/logins`, { name, password: CUSTOMER_PASSWORD }),
      await billing.post(`${own.path}/sign-in-links`, { login: name }),
      await billing.delete(`${own.path}/logins/${name}`, ANY),
    ];
    expect(answers.map(({ status }) => status)).toEqual([409, 409, 404]);
  });

  it('reaches only users who have no rights outside their account', async () => {
    const path = `/users/${await readUserId(own.customer)}`;
    const outsider = await addOwnedSite(cluster, 'outsider');
    const items = [{ resource: 'site', id: outsider.id, scopes: ['sites:write'] }];
    const join = () => admin.patch(`/users/${outsider.userId}`, { spec: { account: 'scoped' } });
    const answers = [
      await admin.patch(path, { spec: { role: 'admin' } }),
      await admin.put(`${path}/grants`, { items }),
      await admin.patch(`/users/${await readUserId(admin)}`, { spec: { account: 'scoped' } }),
      await join(),
    ];
    expect(answers.map(({ status }) => status)).toEqual([400, 409, 400, 409]);
    await requireAccepted(admin.patch(outsider.path, { spec: { account: 'scoped' } }));
    await requireAccepted(join());
    expect((await outsider.owner.get(own.sitePath)).status).toBe(200);
  });

  it('keeps no password, session or token of a login that leaves its account', async () => {
    const id = await requireAccepted(
      billing.post(`${own.path}/logins`, { name: 'hired', password: CUSTOMER_PASSWORD }),
    );
    const session = await cluster.manager.logIn('hired', CUSTOMER_PASSWORD);
    const token = await withToken(session, 'kept', ['sites:read']);
    const leave = (more = {}) => admin.patch(`/users/${id}`, { ...more, spec: { account: null, role: 'admin' } });
    expect(problemOf(await leave()).errors).toMatchObject([{ pointer: '/password' }]);
    await requireAccepted(leave({ password: 'a password for an admin' }));
    expect([(await session.get('/sites')).status, (await token.get('/sites')).status]).toEqual([401, 401]);
  });

  it('sets a password that ends the sessions and need not be changed', async () => {
    await requireAccepted(billing.post(`${own.path}/logins`, { name: 'scoped', password: 'the next password' }));
    expect((await own.customer.get('/sites')).status).toBe(401);
    expect((await (await cluster.manager.logIn('scoped', 'the next password')).get('/sites')).status).toBe(200);
  });

  it('is not needed by a token from before accounts, which still changes sites', async () => {
    const older = await withToken(admin, 'older', ['sites:read', 'sites:write', 'services:write']);
    const changed = await older.patch(own.sitePath, { spec: { php: false } });
    await requireAccepted(older.post(`/revisions/${revisionOf(changed)}/undo`, {}));
    expect((await older.get('/accounts')).status).toBe(403);
  });
});

describe('the command line', () => {
  it('takes an account from its order to its removal', async () => {
    await cli('plans add small --disk 2000M --sites 2 --mailboxes 5');
    await cli('plans update small --mailboxes unlimited');
    expect(await cli('plans list --search small')).toMatch(/small +2G +2 +unlimited +unlimited +unlimited/);
    await cli('accounts order ada ada.example --plan small --email ada@ada.example --password');
    expect(await cli('accounts order ada ada.example --wait 1', 8)).toContain('ada.example is not served yet');
    await cli('sites add blog.ada.example --account ada --with-database');
    expect(await cli('sites add shop.ada.example --account ada', 5)).toContain('allows 2 sites');
    expect(await cli('accounts usage ada')).toMatch(/ada +1\.7G\/2G +0\/2G +0 +2\/2 +2 +1 /);
    await cli('accounts save-login ada bob --no-password');
    await cli('accounts remove-login ada ada');
    await cli('accounts suspend ada --reason unpaid');
    expect(await cli('accounts list --search ada')).toMatch(/ada +small +ada@ada.example +suspended +2\/2 +bob/);
    await cli('accounts resume ada');
    await cli('accounts terminate ada');
    for (const site of ['ada', 'blog-ada']) await cli(`sites purge ${site} --confirm ${site}`);
    await cli('plans remove small', 5);
    await cli('accounts remove ada');
    await cli('plans remove small');
  });

  it('applies a plan, an account and its sites together or not at all', async () => {
    const file = join(cluster.stores.dir, 'account.yaml');
    const apply = async (sites: number | null, status: number): Promise<string> => {
      const documents = [
        ...['a', 'b'].map((n) => ({
          kind: 'site',
          name: `code-${n}`,
          spec: { domains: [`${n}.code.example`], account: 'code' },
        })),
        { kind: 'account', name: 'code', spec: { plan: 'code' } },
        { kind: 'plan', name: 'code', spec: { sites } },
      ];
      await writeFile(file, documents.map((one) => `---\n${JSON.stringify(one)}\n`).join(''));
      return cli(`apply -f ${file} --yes`, status);
    };
    expect(await apply(1, 5)).toContain('allows 1 site, but the account would have 2');
    expect((await admin.get('/plans?q=code')).body).toMatchObject({ items: [] });
    await apply(2, 0);
    await apply(null, 0);
    await cli(`apply -f ${file} --dry-run --exit-code`);
    expect(await cli('export')).toMatch(/kind: plan\nname: code\ntags: \[\]\nspec:\n( {2}\w+: null\n)* {2}sites: null/);
  });
});
