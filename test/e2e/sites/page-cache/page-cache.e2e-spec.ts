import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import supertest from 'supertest';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { type CommandOutcome, type DailyTraffic, KNOWN_SECTIONS } from '#libs/contracts';
import { run } from '../../../../apps/cli/src/run.js';
import { Transactor } from '../../../../apps/manager/src/platform/database/transactor.js';
import { storeTraffic } from '../../../../apps/manager/src/sites/logs/traffic-rows.js';
import type { ApiClient } from '../../harness/api-client.js';
import { TestCluster } from '../../harness/cluster.js';
import { readServedSite, restartsPhp } from '../../harness/documents.js';
import { HandMachine } from '../../harness/hand-machine.js';
import { queueTls } from '../../harness/queue-tls.js';
import { runCli } from '../../redundancy/command-line.js';

const ONE_TIME = 'good for one login';
const WAIT = { prefer: 'wait=40' };
const DAY_MS = 86_400_000;

interface PlayedNode {
  readonly machine: HandMachine;
  readonly redis: Redis;
  agentVersion: string;
  /** How the node answers documents. With null, it keeps them in `unanswered`. */
  applying: CommandOutcome['outcome'] | null;
  readonly unanswered: string[];
}
type Answer = { operation: Schemas['OperationView']; object: Schemas['SiteView']; revision: number | null };

let cluster: TestCluster;
let owner: ApiClient;
let one: PlayedNode;
let two: PlayedNode;
let pulse: NodeJS.Timeout;
let path: string;
let siteId: string;
let importing: CommandOutcome['outcome'] | null = 'succeeded';
let importId = '';

const cli = (line: string, expected = 0): Promise<string> => runCli(cluster.manager, cluster.stores, line, expected);
const served = () => readServedSite(cluster.manager, 'shop');
const readSite = async () => (await cluster.admin.get(path)).body as Schemas['SiteView'];
const readStatus = async () => (await readSite()).status.pageCache;
const post = async (action: string, client = cluster.admin, headers = WAIT) =>
  (await client.post(`${path}/${action}`, {}, headers)).body as Answer;
const readOperation = async ({ operation }: Answer) =>
  (await cluster.admin.get(`/operations/${operation.id}`)).body as Schemas['OperationView'];
const forgetRequests = () =>
  cluster.manager.query(`UPDATE operation SET created_at = created_at - interval '1 minute'`);
const newestRevision = async () =>
  (await cluster.manager.query<{ number: number }>('SELECT max(number) AS number FROM configuration_revision'))[0]!
    .number;

async function playNode(name: string, address: string): Promise<PlayedNode> {
  const { manager, stores } = cluster;
  const machine = await HandMachine.join(manager, stores, name, ['app-server', 'storage']);
  const facts = JSON.stringify({ agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] });
  const addresses = JSON.stringify([{ address, prefixLength: 24 }]);
  await manager.query(`UPDATE machine SET facts = '${facts}', addresses = '${addresses}' WHERE id = '${machine.id}'`);
  const redis = await machine.connect();
  const node: PlayedNode = { machine, redis, agentVersion: '0.4.0', applying: 'succeeded', unanswered: [] };
  await machine.work(async ({ commandId, type }) => {
    if (type === 'site.import') importId = commandId;
    const outcome = type === 'machine-state.apply' ? node.applying : type === 'site.import' ? importing : 'succeeded';
    if (outcome === null) node.unanswered.push(commandId);
    else await machine.answer(redis, commandId, { outcome, result: type === 'addresses.ask' ? { answers: [] } : null });
  });
  return node;
}

async function report({ machine, redis, agentVersion }: PlayedNode): Promise<void> {
  const [store] = await cluster.manager.query<{ id: string }>('SELECT id FROM store');
  const room = { totalBytes: 2 ** 34, freeBytes: 2 ** 33, folders: [], archives: [] };
  const since = '2026-11-21T10:00:00.000Z';
  const stores =
    store && machine === one.machine ? [{ id: store.id, state: 'ready' as const, detail: '', since, ...room }] : [];
  await machine.report(redis, machine.machineReport({ agentVersion, sections: [...KNOWN_SECTIONS], stores }));
}

async function resume(node: PlayedNode): Promise<void> {
  node.applying = 'succeeded';
  for (const commandId of node.unanswered.splice(0)) await node.machine.answer(node.redis, commandId);
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  [one, two] = [await playNode('node-1', '10.77.0.11'), await playNode('node-2', '10.77.0.12')];
  pulse = setInterval(() => void Promise.allSettled([one, two].map(report)), 500);
  await cluster.setUp();
  await cli('login');
  await cli('addresses add 192.0.2.80');
  await cli('stores add main --node node-1 --size 10G');
  await cli('sites add shop.example --wait');
  siteId = (await served()).id;
  path = `/sites/${siteId}`;
  const user = await cluster.admin.post('/users', { name: 'owner', password: ONE_TIME, spec: { role: 'customer' } });
  const items = [{ resource: 'site', id: siteId, scopes: ['sites:write'] }];
  await cluster.admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  owner = await cluster.manager.firstLogIn('owner', ONE_TIME, 'a password of their own');
});
beforeEach(async () => {
  await forgetRequests();
});
afterAll(async () => {
  clearInterval(pulse);
  for (const { machine } of [one, two]) await machine.leave();
  await cluster.stop();
});

describe('the caches of a site', () => {
  it('begin with cached links, no page cache and no former store', async () => {
    const site = await served();
    expect([site.cachesLinks, site.usesPageCache, site.formerStore]).toEqual([true, undefined, undefined]);
    expect(await readStatus()).toMatchObject({ state: 'off', hitPercent: null, purgedAt: null });
  });

  it('are switched by flags and by the owner, and survive an export and an undo', async () => {
    await cli('sites update shop --page-cache --no-php-link-cache --wait');
    const site = await served();
    expect([site.cachesLinks, site.usesPageCache]).toEqual([undefined, true]);
    const file = join(cluster.stores.dir, 'site.yaml');
    await writeFile(file, await cli('export --kinds site'));
    const { revision } = (await owner.patch(path, { spec: { usesPageCache: false, cachesLinks: true } }))
      .body as Answer;
    expect(await cli(`apply -f ${file} --dry-run`)).toMatch(/(?=[^]*usesPageCache)(?=[^]*cachesLinks)/);
    await cli(`revisions undo ${revision}`);
    await cli(`apply -f ${file} --dry-run --exit-code`);
  });

  it('are changed with one line of output, unless all steps are asked for', async () => {
    expect(await cli('sites update shop --max-workers 7 --wait')).toMatch(/^.+: succeeded \(revision \d+\)\.\n$/);
    expect(await cli('sites update shop --max-workers 8 --wait -o wide')).toContain('machine-state.apply succeeded');
  });

  it('leave the page cache unused while the site uses Apache, and say so', async () => {
    expect(await cli('sites update shop --apache --wait')).toContain('not used while the site uses Apache');
    expect((await served()).usesPageCache).toBeUndefined();
    expect(await readSite()).toMatchObject({
      spec: { usesPageCache: true },
      status: { pageCache: { state: 'unused' } },
    });
    await cli('sites update shop --no-apache --wait');
    expect((await served()).usesPageCache).toBe(true);
  });
});

describe('a purge and a restart of PHP', () => {
  it('end only when every app server has applied them', async () => {
    two.applying = null;
    const purge = await post('purge-cache', owner, { prefer: 'wait=0' });
    const listSteps = async () => (await readOperation(purge)).steps.filter(({ title }) => title.includes('node-'));
    await expect.poll(async () => (await listSteps()).filter(({ state }) => state === 'succeeded')).toHaveLength(1);
    expect((await readOperation(purge)).state).toBe('running');
    await expect.poll(() => two.unanswered).not.toEqual([]);
    await resume(two);
    await expect.poll(() => readOperation(purge)).toMatchObject({ state: 'succeeded' });
  });

  it('differ in what they renew, and change nothing in a dry run', async () => {
    const before = await served();
    expect(await cli('sites restart-php shop --dry-run')).toMatch(
      /end all processes of shop.example[^]*restart PHP of shop.example[^]*purge the page cache/,
    );
    expect(await served()).toEqual(before);
    await cli('sites purge-cache shop --wait');
    const { pagesPurgedAt = '', phpRestartedAt } = await served();
    expect([pagesPurgedAt > before.pagesPurgedAt!, phpRestartedAt]).toEqual([true, before.phpRestartedAt]);
    expect((await readStatus()).purgedAt).toBe(pagesPurgedAt);
    expect(await restartsPhp(cluster.manager, 'shop', () => post('restart-php', owner))).toBe(true);
    expect(((await served()).processesEndedAt ?? '') > (before.processesEndedAt ?? '')).toBe(true);
  });

  it('cost no revision, outdate no ETag, and outlast a rollback', async () => {
    const former = await newestRevision();
    await cli('sites update shop --description changed');
    const [{ revision }, number] = [await readSite(), await newestRevision()];
    expect((await post('restart-php')).operation.state).toBe('succeeded');
    expect([(await readSite()).revision, await newestRevision()]).toEqual([revision, number]);
    const restarted = await served();
    expect((await cluster.admin.post(`/revisions/${former}/restore`, {}, WAIT)).status).toBeLessThan(300);
    expect([(await readSite()).spec.description, await served()]).toEqual(['', restarted]);
  });

  it('still count after the clock was set back', async () => {
    await cluster.manager.query(`UPDATE site SET pages_purged_at = '2099-01-01Z'`);
    await post('purge-cache');
    expect((await served()).pagesPurgedAt).toBe('2099-01-01T00:00:00.001Z');
  });

  it('are limited for each user, and the command line waits for its turn', async () => {
    const storm = await Promise.all(Array.from({ length: 14 }, () => owner.post(`${path}/purge-cache`, {})));
    expect(storm.filter(({ status }) => status === 429)).toHaveLength(4);
    expect((await post('purge-cache')).operation.state).toBe('succeeded');
    const { port } = cluster.manager.server.address() as AddressInfo;
    const waitsMs: number[] = [];
    const status = await run(['sites', 'purge-cache', 'shop'], {
      environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_TOKEN: owner.token ?? '' },
      streams: { out: () => undefined, err: () => undefined },
      prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
      sleep: async (ms) => {
        waitsMs.push(ms);
        await forgetRequests();
      },
    });
    expect([status, waitsMs.map((ms) => ms >= 1000 && ms <= 60_000)]).toEqual([0, [true]]);
  });
});

describe('an import', () => {
  const startImport = async (headers = WAIT) =>
    (await cluster.admin.post(`${path}/import`, { source: 'shop.tar.gz' }, headers)).body as Answer;

  it.each([
    ['succeeded', 'succeeded', true],
    ['failed', 'failed', true],
    ['interrupted', 'failed', true],
    ['refused', 'failed', false],
  ] as const)('that is %s ends as %s, and has restarted PHP by then: %s', async (outcome, state, isRestarted) => {
    importing = outcome;
    const work = async () => expect((await startImport()).operation.state).toBe(state);
    expect(await restartsPhp(cluster.manager, 'shop', work)).toBe(isRestarted);
  });

  it('succeeds with a warning if an app server fails to restart PHP', async () => {
    [importing, two.applying] = ['succeeded', 'failed'];
    onTestFinished(() => resume(two));
    const { state, steps, warning } = (await startImport()).operation;
    expect([state, steps.at(-1)?.state]).toEqual(['succeeded', 'skipped']);
    expect(warning).toContain('Some app servers have not confirmed this');
  });

  it('restarts PHP only after its end, even if the manager was restarted meanwhile', async () => {
    [importing, importId] = [null, ''];
    const before = await served();
    const begun = await startImport({ prefer: 'wait=0' });
    await expect.poll(() => importId).not.toBe('');
    await cluster.restart();
    expect(await served()).toEqual(before);
    const finish = async () => {
      await one.machine.answer(one.redis, importId);
      await expect.poll(() => readOperation(begun)).toMatchObject({ state: 'succeeded' });
    };
    expect(await restartsPhp(cluster.manager, 'shop', finish)).toBe(true);
  });
});

describe('the hit rate', () => {
  it('adds up the recent requests of all nodes, and never exceeds 100 %', async () => {
    const { manager, admin } = cluster;
    const now = new Date();
    const store = ({ machine }: PlayedNode, daysAgo: number, counts: Partial<DailyTraffic>) => {
      const day = new Date(now.getTime() - daysAgo * DAY_MS).toISOString().slice(0, 10);
      const totals = { siteId, day, requests: 5000, receivedBytes: 1, sentBytes: 1, ...counts };
      return storeTraffic(manager.app.get(Transactor, { strict: false }).reader, machine.id, [totals], now);
    };
    await store(one, 0, { pageRequests: 1000, cacheHits: 900 });
    // An agent that was downgraded reports no counts, which must not erase the earlier ones.
    await store(one, 0, { requests: 6000 });
    await store(two, 0, { pageRequests: 2000, cacheHits: 2500 });
    await store(two, 3, { pageRequests: 4000, cacheHits: 0 });
    expect(await readStatus()).toMatchObject({ pageRequests: 3000, cacheHits: 2900, hitPercent: 96.6 });
    expect(await cli('sites show shop')).toMatch(/Page cache .* 96\.6 % hits/);
    expect(await cli('sites traffic shop --days')).toContain('96 %');
    const metrics = await supertest(manager.server).get('/metrics').set('authorization', `Bearer ${admin.token}`);
    expect(metrics.text).toContain('directorate_site_month_cache_hits{site="shop"} 2900');
  });
});
