import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { KNOWN_SECTIONS, servedSite } from '#libs/contracts';
import { defaultOf, SITE_SETTING_LIST } from '#libs/kinds';
import { optionsOf } from '../../../apps/cli/src/kinds/field-flags.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { readServedSite } from '../harness/documents.js';
import { chooseOtherValue } from '../harness/site-settings.js';
import { runCli } from '../redundancy/command-line.js';

const ONE_TIME = 'good for one login';

interface Answer {
  readonly object: Schemas['SiteView'];
  readonly revision: number;
}

let cluster: TestCluster;
/** A customer, who gets a grant for each site. */
let owner: ApiClient;
let ownerId: string;
let siteCount = 0;

async function createSite(spec: object = {}): Promise<Schemas['SiteView']> {
  siteCount += 1;
  const answer = await cluster.admin.post('/sites', { spec: { domains: [`site${siteCount}.example`], ...spec } });
  expect(answer.status, answer.text).toBe(202);
  return (answer.body as Answer).object;
}

const readSpec = async ({ id }: Schemas['SiteView']): Promise<object> =>
  ((await cluster.admin.get(`/sites/${id}`)).body as Schemas['SiteView']).spec;

/** Reads the site as an agent does. An agent treats a missing switch like one that is off. */
async function readOnNode({ name }: Schemas['SiteView']): Promise<object> {
  const served = servedSite.parse(await readServedSite(cluster.manager, name));
  return Object.fromEntries(Object.entries(served).filter(([, value]) => value !== false));
}

async function readLastAudit({ id }: Schemas['SiteView']): Promise<Schemas['AuditView']> {
  const { items } = (await cluster.admin.get(`/audit?subjectId=${id}&limit=1`)).body as {
    items: Schemas['AuditView'][];
  };
  return items[0]!;
}

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([
    { id: '01J9Z3N8Q4W7Y2T5R6V0X1B3CA', name: 'director-1', role: 'director', address: '10.77.0.11' },
    { id: '01J9Z3N8Q4W7Y2T5R6V0X1B3CB', name: 'node-1', role: 'app-server', address: '10.77.0.21' },
  ]);
  const { admin, database, manager, stores } = cluster;
  await database.rows('UPDATE machine SET facts = $1', [{ agentVersion: '0.5.0', sections: KNOWN_SECTIONS }]);
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const user = await admin.post('/users', { name: 'owner', password: ONE_TIME, spec: { role: 'customer' } });
  ownerId = (user.body as { id: string }).id;
  owner = await manager.firstLogIn('owner', ONE_TIME, 'a password of their own');
  await runCli(manager, stores, 'login', 0);
});
afterAll(() => cluster.stop());

describe.each(SITE_SETTING_LIST)('the setting %s', (name, setting) => {
  const [usual, other] = [defaultOf(setting), chooseOtherValue(setting)];
  const onNode = setting.isForNodes && other !== false ? other : undefined;

  it('has its default in a new site, unless the request has a value', async () => {
    expect(await readSpec(await createSite())).toHaveProperty(name, usual);
    const site = await createSite({ [name]: other });
    expect(await readSpec(site)).toHaveProperty(name, other);
    expect((await readLastAudit(site)).after).toHaveProperty(name, other);
    expect(Reflect.get(await readOnNode(site), name)).toEqual(onNode);
  });

  it('changes alone in the view, the audit log and the document, and an undo brings it back', async () => {
    const site = await createSite();
    const served = await readOnNode(site);
    const { revision } = (await cluster.admin.patch(`/sites/${site.id}`, { spec: { [name]: other } })).body as Answer;
    expect(await readSpec(site)).toEqual({ ...site.spec, [name]: other });
    const { before, after } = await readLastAudit(site);
    expect(before).toHaveProperty(name, usual);
    expect(after).toEqual({ ...before, [name]: other });
    expect(await readOnNode(site)).toEqual({ ...served, [name]: onNode });

    await runCli(cluster.manager, cluster.stores, `revisions undo ${revision}`, 0);
    expect(await readSpec(site)).toEqual(site.spec);
    expect(await readOnNode(site)).toEqual(served);
  });

  it('stays when a patch leaves it out, or has a value of another type', async () => {
    const site = await createSite({ [name]: other });
    const path = `/sites/${site.id}`;
    expect((await cluster.admin.patch(path, { spec: { quotaBytes: 2 ** 30 } })).status).toBe(202);
    const refused = await cluster.admin.patch(path, { spec: { [name]: { value: usual } } });
    expect(problemOf(refused)).toMatchObject({ code: 'invalid-input', errors: [{ pointer: `/spec/${name}` }] });
    expect(await readSpec(site)).toHaveProperty(name, other);
  });

  it(`is changed by ${setting.isForOperators ? 'operators only' : 'the owner'}`, async () => {
    const site = await createSite();
    const items = [{ resource: 'site', id: site.id, scopes: ['sites:write'] }];
    await cluster.admin.put(`/users/${ownerId}/grants`, { items });
    const path = `/sites/${site.id}`;
    expect((await owner.patch(path, { spec: { [name]: usual } })).status).toBe(202);
    expect((await owner.patch(path, { spec: { [name]: other } })).status).toBe(setting.isForOperators ? 403 : 202);
    expect(await readSpec(site)).toHaveProperty(name, setting.isForOperators ? usual : other);
  });

  it('has a flag that changes nothing else', async () => {
    const site = await createSite();
    const [first, off] = optionsOf(name, setting, 'update').map(({ long }) => long!);
    const flags = typeof other === 'boolean' ? [other ? first! : off!] : [first!, String(other)];
    await runCli(cluster.manager, cluster.stores, ['sites', 'update', site.name, ...flags], 0);
    expect(await readSpec(site)).toEqual({ ...site.spec, [name]: other });
  });
});
