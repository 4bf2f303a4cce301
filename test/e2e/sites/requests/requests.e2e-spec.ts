import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { MachineState, ServedSite } from '#libs/contracts';
import { matchesDirectoryPassword } from '#libs/sites';
import { run } from '../../../../apps/cli/src/run.js';
import type { ApiClient } from '../../harness/api-client.js';
import { TestCluster } from '../../harness/cluster.js';
import { HandMachine } from '../../harness/hand-machine.js';
import { queueTls } from '../../harness/queue-tls.js';

type Answer = Awaited<ReturnType<ApiClient['post']>>;

const ONE_TIME = 'good for one login';
const PASSWORD = 'a password for tests only';

let cluster: TestCluster;
let admin: ApiClient;
/** Has a grant on the site `shop`. */
let customer: ApiClient;
let node: HandMachine;
let shopId: string;
/** The newest document that the app server has received. */
let received: MachineState | null = null;

const served = (user = 'shop'): ServedSite | undefined =>
  received?.sections?.sites?.served.find((site) => site.user === user);
const setAgentVersion = (agentVersion: string): Promise<unknown> =>
  cluster.manager.query(
    `UPDATE machine SET facts = '${JSON.stringify({ agentVersion, sections: ['mounts', 'sites'] })}'`,
  );
const patch = (spec: object): ReturnType<ApiClient['patch']> => customer.patch(`/sites/${shopId}`, { spec });
const redirect = (name: string, spec: object, site = 'shop'): ReturnType<ApiClient['post']> =>
  admin.post('/redirects', { site, name, spec });

function expectRefusal({ status, text }: Answer, words: string): void {
  expect(status, text).toBe(400);
  expect(text).toContain(words);
}

async function directorate(line: string): Promise<string> {
  let text = '';
  const { port } = cluster.manager.server.address() as AddressInfo;
  const config = join(cluster.stores.dir, 'cli.yaml');
  const status = await run(line.split(' '), {
    environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_CLI_CONFIG: config },
    streams: { out: (more) => void (text += more), err: (more) => void (text += more) },
    prompt: { isInteractive: false, secret: () => Promise.resolve(PASSWORD), confirm: () => Promise.resolve(false) },
    sleep: (ms) => sleep(ms),
  });
  if (status !== 0) throw new Error(`${line} exited with ${status}: ${text}`);
  return text;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  const { manager, stores } = cluster;
  ({ admin } = cluster);
  node = await HandMachine.join(manager, stores, 'node-1');
  await setAgentVersion('0.4.0');
  const redis = await node.connect();
  await node.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') received = (payload as { state: MachineState }).state;
    await node.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {});
  });
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const shop = await admin.post('/sites', { name: 'shop', spec: { domains: ['shop.example', 'bücher.example'] } });
  shopId = (shop.body as { object: { id: string } }).object.id;
  await admin.post('/sites', { name: 'blog', spec: { domains: ['blog.example', '*.blog.example'] } });
  const user = await admin.post('/users', { name: 'owner', password: ONE_TIME, spec: { role: 'customer' } });
  const items = [{ resource: 'site', id: shopId, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('owner', ONE_TIME, 'a password of their own');
  await directorate('login');
});
afterAll(async () => {
  await node.leave();
  await cluster.stop();
});

describe('the request settings of a site', () => {
  it('put index.php first for a new site, but not for a site of an earlier release', async () => {
    await expect.poll(() => served()?.requestSettings).toEqual({ indexOrder: 'php-first' });
    await cluster.manager.query(`UPDATE site SET request_settings = DEFAULT WHERE name = 'blog'`);
    await directorate('sites update blog --description older');
    await expect.poll(() => served('blog')?.requestSettings).toBeUndefined();
    expect(await directorate('sites show blog -o wide')).toContain('html-first');
  });

  it('are changed one by one, and reach the app server', async () => {
    await directorate('sites update shop --canonical-host https://WWW.Bücher.example/ --not-found-page /404.html');
    await directorate('sites update shop --fallback-page /index.html --not-found-page default');
    await expect
      .poll(() => served()?.requestSettings)
      .toEqual({ indexOrder: 'php-first', canonicalHost: 'www.xn--bcher-kva.example', fallbackPage: '/index.html' });
  });

  it('keep the canonical host among the domains', async () => {
    expectRefusal(await patch({ requestSettings: { canonicalHost: 'blog.example' } }), "one of the site's domains");
    expectRefusal(await patch({ domains: ['shop.example'] }), 'must include the canonical host www.bücher.example');
  });

  it.each(['404.html', '/../404.html', '/.env.html', '/a";.html', 'https://blog.example/404.html', '/dump.sql'])(
    'refuse the page %s',
    async (page) => {
      expectRefusal(await patch({ requestSettings: { notFoundPage: page } }), 'such as /404.html');
    },
  );
});

describe('a redirect', () => {
  it('reaches the app server with a decoded path and an encoded target', async () => {
    await directorate('sites redirects add shop about --path /%C3%BCber/ --target /café?a=$b --prefix --drop-query');
    await expect
      .poll(() => served()?.redirects)
      .toEqual([
        { path: '/über', target: '/caf%C3%A9?a=%24b', status: 301, isPrefix: true, keepsPath: true, keepsQuery: false },
      ]);
  });

  it('is refused with the reason', async () => {
    expectRefusal(await redirect('x', { path: '/über', target: '/x', isPrefix: true }), 'has the redirect about');
    expectRefusal(await redirect('x', { path: '/a?id=1', target: '/x' }), 'only the path of a request');
    expectRefusal(await redirect('x', { path: '/a', target: 'shop.example/x' }), 'starts with https://');
    expectRefusal(await redirect('x', { path: '/a', target: '/x', status: 304 }), '/spec/status');
  });

  it('must not close a loop, within the site or through another one', async () => {
    expectRefusal(await redirect('x', { path: '/', target: '/new', isPrefix: true }), 'loop');
    expectRefusal(await redirect('x', { path: '/café/a', target: 'https://www.shop.example/über/a' }), 'loop');
    expect((await redirect('there', { path: '/news', target: 'https://de.blog.example/' })).status).toBe(202);
    const back = await redirect('back', { path: '/', target: 'http://shop.example/news/' }, 'blog');
    expectRefusal(back, '/ → shop.example/news/ → de.blog.example/');
  });

  it('keeps a domain from being added that would close a loop', async () => {
    await redirect('moved', { path: '/store', target: 'https://new.example/store' });
    const domains = ['shop.example', 'bücher.example', 'new.example'];
    expectRefusal(await admin.patch(`/sites/${shopId}`, { spec: { domains } }), 'loop');
  });
});

describe('a protected directory', () => {
  const login = { path: '/staff/', user: 'ada', password: PASSWORD };

  it('reaches the app server as a hash, which no answer and no table contains', async () => {
    const created = await customer.post('/protected-directories', { site: 'shop', name: 'staff', spec: login });
    await expect.poll(() => served()?.protectedDirectories).toMatchObject([{ path: '/staff', user: 'ada' }]);
    expect(matchesDirectoryPassword(PASSWORD, served()?.protectedDirectories?.[0]?.passwordHash ?? '')).toBe(true);
    const texts = [
      created.text,
      (await admin.get('/audit')).text,
      await directorate('export'),
      JSON.stringify(await cluster.manager.query('SELECT spec FROM site_object')),
    ];
    for (const text of texts) expect(text).toContain('/staff/');
    expect(texts.join()).not.toMatch(/SSHA|for tests only/);
  });

  it('has each user once, and belongs to its site', async () => {
    const twin = { site: 'shop', name: 'twin', spec: { ...login, path: '/Staff' } };
    expectRefusal(await customer.post('/protected-directories', twin), 'already has a password');
    expect((await customer.post('/protected-directories', { ...twin, site: 'blog' })).status).toBe(403);
  });

  it('survives applying an export, together with the other settings', async () => {
    const before = served();
    const file = join(cluster.stores.dir, 'export.yaml');
    await writeFile(file, await directorate('export'));
    await directorate('sites redirects update shop about --status 307');
    await directorate('sites update shop --forbidden-page /403.html');
    await expect.poll(() => served()?.requestSettings?.forbiddenPage).toBe('/403.html');
    await directorate(`apply -f ${file} --yes`);
    await expect.poll(() => served()).toEqual(before);
  });
});
