import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { MachineState } from '#libs/contracts';
import { SiteCertificateWatch } from '../../../apps/manager/src/https/site-certificates.js';
import { newestDocuments } from '../harness/documents.js';
import { problemOf } from '../harness/api-client.js';
import { makeCertificatePair } from '../harness/certificate-pair.js';
import { QueryCount } from '../harness/query-count.js';
import { TestCluster } from '../harness/cluster.js';

const [DIRECTOR, FILER, NODE] = ['A', 'B', 'C'].map((letter) => `01J9Z3N8Q4W7Y2T5R6V0X1B3C${letter}`) as [
  string,
  string,
  string,
];
const GIB = 1024 ** 3;

interface SiteBody {
  readonly id: string;
  readonly name: string;
  readonly title: string;
  readonly uid: number;
  readonly spec: Record<string, unknown> & { readonly domains: string[] };
}
interface Answer {
  readonly object: SiteBody;
  readonly hint?: string;
  readonly revision: number;
  readonly plan: { readonly name: string; readonly steps: { readonly command: string }[] }[];
}

let cluster: TestCluster;

const create = async (domains: string[], spec: object = {}, more: object = {}): Promise<Answer> => {
  const answer = await cluster.admin.post('/sites', { ...more, spec: { domains, ...spec } });
  if (answer.status !== 202) throw new Error(answer.text);
  return answer.body as Answer;
};
const documentOf = async (machineId: string): Promise<Partial<MachineState>> =>
  (await newestDocuments(cluster.manager)).get(machineId) ?? {};
const servedAs = async (user: string): Promise<object | undefined> =>
  (await documentOf(NODE)).sections?.sites?.served.find((site) => site.user === user);
const folderOf = async (name: string): Promise<object | undefined> =>
  (await documentOf(FILER)).sections?.stores?.[0]?.folders.find((one) => one.name === name);

/** Creates a self-signed certificate for these names. */
const pairFor = (...names: string[]) => makeCertificatePair(30, names);

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([
    { id: DIRECTOR, name: 'director-1', role: 'director', address: '10.77.0.11' },
    { id: FILER, name: 'filer-1', role: 'storage', address: '10.77.0.30' },
    { id: NODE, name: 'node-1', role: 'app-server', address: '10.77.0.21' },
  ]);
  await cluster.database.rows(
    `UPDATE machine SET facts = '{"agentVersion":"0.4.0","sections":["stores","mounts","sites"]}'`,
  );
});
afterAll(async () => {
  await cluster.stop();
});

describe('sites', () => {
  it('need a store first', async () => {
    const refused = problemOf(await cluster.admin.post('/sites', { spec: { domains: ['shop.example'] } }));
    expect(refused).toMatchObject({ code: 'conflict', hint: expect.stringContaining('/api/v1/stores') as string });
    await cluster.admin.post('/stores', { name: 'main', spec: { nodeId: FILER, sizeBytes: 100 * GIB } });
  });

  it('show in a dry run what would be created, including the virtual service', async () => {
    const answer = await cluster.admin.post('/sites?dryRun=true', { spec: { domains: ['shop.example'] } });
    const { plan } = answer.body as Answer;
    const steps = Object.fromEntries(plan.map(({ name, steps }) => [name, steps.map(({ command }) => command)]));
    expect(steps['filer-1']).toEqual(['create the directory main/shop']);
    expect(steps['node-1']).toContain('serve shop.example');
    expect(steps['director-1']?.some((command) => command.startsWith('ipvsadm -A'))).toBe(true);
    expect((await cluster.admin.get('/virtual-services')).body).toMatchObject({ items: [] });
  });

  it('get a user, directory, service and nodes from a domain in any common spelling', async () => {
    const { object, hint } = await create(['https://www.Bücher.Example./', 'books.example'], { quotaBytes: GIB });
    expect(object).toMatchObject({
      name: 'bucher',
      title: 'bücher.example',
      spec: { domains: ['xn--bcher-kva.example', 'books.example'], store: 'main', virtualIp: '192.0.2.80', php: true },
    });
    expect(hint).toBeUndefined();
    expect(await folderOf('bucher')).toEqual({
      name: 'bucher',
      uid: object.uid,
      quotaBytes: GIB,
      quotaFiles: 0,
      state: 'present',
    });
    expect(await servedAs('bucher')).toMatchObject({
      domains: ['xn--bcher-kva.example', 'www.xn--bcher-kva.example', 'books.example', 'www.books.example'],
      store: 'main',
      uid: object.uid,
      state: 'active',
      php: true,
      tls: null,
    });
    const { items } = (await cluster.admin.get('/virtual-services')).body as { items: { id: string; spec: object }[] };
    expect(items).toMatchObject([
      {
        name: 'web-192-0-2-80',
        spec: {
          ports: ['tcp/80', 'tcp/443'],
          health: { checks: [{ kind: 'http', target: '/.well-known/directorate/health' }] },
        },
      },
    ]);
    const servers = await cluster.admin.get(`/virtual-services/${items[0]?.id ?? ''}/real-servers`);
    expect(servers.body).toMatchObject({ items: [{ spec: { nodeId: NODE, forwardingMethod: 'direct-routing' } }] });
  });

  it('cannot share a domain within the cluster', async () => {
    await create(['taken.example']);
    const input = { spec: { domains: ['free.example', 'WWW.taken.example'] } };
    expect(problemOf(await cluster.admin.post('/sites', input))).toMatchObject({
      code: 'name-taken',
      detail: 'taken.example already belongs to the site taken.',
      errors: [{ pointer: '/spec/domains' }],
    });
  });

  it.each([
    ['a domain that is none', { spec: { domains: ['192.0.2.1'] } }, '/spec/domains/0'],
    ['a user of the system', { name: 'www-data', spec: { domains: ['a.example'] } }, '/name'],
    ['a name that leaves its folder', { name: '../etc', spec: { domains: ['a.example'] } }, '/name'],
    ['a store that is none', { spec: { domains: ['a.example'], store: 'none' } }, '/spec/store'],
    ['the quorum IP', { spec: { domains: ['a.example'], virtualIp: '10.77.0.1' } }, '/spec/virtualIp'],
    ['no domain', { spec: {} }, '/spec/domains'],
  ])('are refused with %s', async (_, input, pointer) => {
    expect(problemOf(await cluster.admin.post('/sites', input)).errors).toMatchObject([{ pointer }]);
  });

  it('show a matching certificate, and store its key encrypted', async () => {
    const pair = pairFor('secure.example', 'www.secure.example');
    const { object } = await create(['secure.example'], { certificate: { ...pair, redirect: true } });
    expect(object).toMatchObject({
      spec: { certificate: { key: null, redirect: true } },
      status: { certificate: { names: ['secure.example', 'www.secure.example'] } },
    });
    expect(await servedAs('secure')).toMatchObject({
      tls: { keyPem: expect.stringMatching(/^sealed:/) as string, redirect: true },
    });
    const other = await cluster.admin.patch(`/sites/${object.id}`, {
      spec: { domains: ['secure.example', 'b.example'] },
    });
    expect(problemOf(other).errors).toMatchObject([
      { pointer: '/spec/certificate/chain', message: 'is not valid for b.example' },
    ]);
    const stranger = { chain: pair.chain, key: pairFor('secure.example').key };
    const wrong = await cluster.admin.patch(`/sites/${object.id}`, { spec: { certificate: stranger } });
    expect(problemOf(wrong).errors).toMatchObject([{ pointer: '/spec/certificate/key' }]);
    const everything = await cluster.database.rows<{ text: string }>(
      `SELECT t::text AS text FROM machine_state t UNION ALL SELECT t::text FROM site t UNION ALL SELECT t::text FROM command t
       UNION ALL SELECT t::text FROM audit_entry t UNION ALL SELECT t::text FROM configuration_object t
       UNION ALL SELECT t::text FROM shared_object t`,
    );
    expect(everything.filter(({ text }) => text.includes('PRIVATE KEY'))).toEqual([]);
    const body = (await cluster.admin.get(`/commands?limit=500`)).body as object;
    expect(JSON.stringify(body)).not.toContain('sealed:');
  });

  it('are searched by words, and listed without their certificates on request', async () => {
    const list = async (query: string): Promise<SiteBody[]> =>
      ((await cluster.admin.get(`/sites?${query}`)).body as { items: SiteBody[] }).items;
    expect(await list('search=SECURE.ex+main+192.0.2.80&brief=true')).toMatchObject([
      {
        name: 'secure',
        spec: { certificate: { chain: '' } },
        status: { certificate: { names: ['secure.example', 'www.secure.example'] } },
      },
    ]);
    expect(JSON.stringify(await list('search=secure'))).toContain('BEGIN CERTIFICATE');
    expect(await list(`search=${encodeURIComponent('bücher')}`)).toMatchObject([{ name: 'bucher' }]);
    for (const query of ['search=secure+elsewhere', 'search=%25', 'only=moved']) expect(await list(query)).toEqual([]);
  });

  it('raise an alarm before their certificate expires, until it is replaced', async () => {
    const watch = cluster.manager.app.get(SiteCertificateWatch, { strict: false });
    const said = async (): Promise<string[]> => {
      await watch.work();
      const { items } = (await cluster.admin.get('/alarms')).body as { items: { code: string; message: string }[] };
      return items.filter(({ code }) => code === 'site-certificate').map(({ message }) => message);
    };
    const names = ['ending.example', 'www.ending.example'];
    const { object } = await create(['ending.example'], { certificate: makeCertificatePair(5, names) });
    expect(await said()).toEqual([
      expect.stringMatching(/^The certificate of the site ending.example expires in [45] days, on /),
    ]);
    const other = { spec: { certificate: makeCertificatePair(90, names) } };
    expect((await cluster.admin.patch(`/sites/${object.id}`, other)).status).toBe(202);
    expect(await said()).toEqual([]);
  });

  it('can be suspended and soft-deleted', async () => {
    const { id, name } = (await create(['life.example'])).object;
    await cluster.admin.patch(`/sites/${id}`, { spec: { state: 'suspended' } });
    expect(await servedAs(name)).toMatchObject({ state: 'suspended' });
    expect((await cluster.admin.delete(`/sites/${id}`)).status).toBe(202);
    expect([await servedAs(name), await folderOf(name)]).toMatchObject([undefined, { state: 'archived' }]);
    const body = (await cluster.admin.get('/sites?state=archived')).body as object;
    expect(body).toMatchObject({ items: [{ name, spec: { state: 'archived' } }] });
    expect(problemOf(await cluster.admin.delete(`/stores/${await storeId()}`)).code).toBe('conflict');
  });

  it('can be restored while their domains are free, and purged permanently', async () => {
    const gone = (await cluster.admin.get('/sites?state=archived')).body as { items: SiteBody[] };
    const { id = '', name = '' } = gone.items[0] ?? {};
    const successor = (await create(['life.example'])).object;
    expect(successor.name).toBe('life2');
    expect(problemOf(await cluster.admin.post(`/sites/${id}/restore`, {})).code).toBe('name-taken');
    await cluster.admin.patch(`/sites/${successor.id}`, { spec: { domains: ['afterlife.example'] } });
    expect((await cluster.admin.post(`/sites/${id}/restore`, {})).status).toBe(202);
    expect(await folderOf(name)).toMatchObject({ state: 'present' });

    expect(problemOf(await cluster.admin.post(`/sites/${id}/purge`, { confirm: name })).code).toBe('conflict');
    await cluster.admin.delete(`/sites/${id}`);
    expect(problemOf(await cluster.admin.post(`/sites/${id}/purge`, { confirm: 'x' })).code).toBe(
      'confirmation-required',
    );
    expect((await cluster.admin.post(`/sites/${id}/purge`, { confirm: name })).status).toBe(202);
    expect(await folderOf(name)).toBeUndefined();
    expect((await documentOf(FILER)).sections?.stores?.[0]?.purged).toMatchObject([{ name }]);
    const again = problemOf(await cluster.admin.post('/sites', { name, spec: { domains: ['z.example'] } }));
    expect(again.code).toBe('name-taken');
  });

  it('use an existing virtual service, and warn if it cannot detect a hung store', async () => {
    await cluster.admin.post('/addresses', { spec: { address: '192.0.2.81' } });
    const spec = { protocol: 'tcp', address: '192.0.2.81', port: 80 };
    await cluster.admin.post('/virtual-services', { name: 'old', template: 'http', spec });
    const { hint } = await create(['old.example'], { virtualIp: '192.0.2.81' });
    expect(hint).toContain('The virtual service old cannot detect a store that hangs');
  });

  it('come back with an undo, and are found by any spelling of their domain', async () => {
    const { object, revision } = await create(['Ünder.example']);
    expect(
      (await cluster.admin.get(`/sites?domain=${encodeURIComponent('https://ünder.example')}`)).body,
    ).toMatchObject({
      items: [{ id: object.id }],
    });
    expect((await cluster.admin.post(`/revisions/${revision}/undo`, {})).status).toBe(202);
    expect((await cluster.admin.get(`/sites/${object.id}`)).status).toBe(404);
    expect((await create(['ünder.example'])).object.name).toBe('under2');
  });

  it('change their title with their domains, and keep their user and files', async () => {
    const { id, name, uid } = (await create(['former.example'])).object;
    const renamed = await cluster.admin.patch(`/sites/${id}`, { spec: { domains: ['latter.example'] } });
    expect(renamed.body).toMatchObject({ object: { name, title: 'latter.example' } });
    expect(await servedAs(name)).toMatchObject({ uid, domains: ['latter.example', 'www.latter.example'] });
    expect(await folderOf(name)).toMatchObject({ uid, state: 'present' });
  });

  it('warn that an external NFS server does not enforce their quota', async () => {
    await cluster.admin.post('/stores', {
      name: 'nas',
      spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' },
    });
    const { hint } = await create(['limited.example'], { store: 'nas', quotaBytes: GIB });
    expect(hint).toContain('The quota of limited is not enforced, because the store nas is on an external NFS server');
  });

  it('are created by the hundred with no more queries than a single site', async () => {
    const count = new QueryCount(cluster.admin.server);
    const many = (number: number, stem: string): object => ({
      sites: Array.from({ length: number }, (_, index) => ({ spec: { domains: [`${stem}${index}.example`] } })),
    });
    const few = await count.during(() => cluster.admin.post('/sites/bulk', many(3, 'few')));
    const began = performance.now();
    let made: readonly unknown[] = [];
    const all = await count.during(async () => {
      made = ((await cluster.admin.post('/sites/bulk', many(300, 'many'))).body as { items: unknown[] }).items;
    });
    count.stop();
    expect(made).toHaveLength(300);
    expect(all.length).toBe(few.length);
    expect(performance.now() - began).toBeLessThan(10_000);
    expect((await cluster.admin.get('/sites?limit=500')).body).toMatchObject({ page: { next: null } });
  });
});

const storeId = async (): Promise<string> =>
  ((await cluster.admin.get('/stores')).body as { items: { id: string }[] }).items[0]?.id ?? '';
