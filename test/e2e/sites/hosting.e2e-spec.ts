import type { AddressInfo } from 'node:net';
import { setTimeout as sleepMs } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import supertest from 'supertest';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type {
  CheckTrial,
  CheckTrialResult,
  CommandOutcome,
  NfsExportFindings,
  ImportAnswer,
  ImportQuestion,
  MachineReport,
  MachineState,
  SiteImport,
} from '#libs/contracts';
import { run } from '../../../apps/cli/src/run.js';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';
import { NewSiteNodes } from '../../../apps/manager/src/sites/core/new-nodes.js';
import { StorageWatch } from '../../../apps/manager/src/storage/watch/storage-watch.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { observeTable } from '../harness/played-director.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';

const GIB = 1024 ** 3;
const SINCE = '2026-11-21T10:00:00.000Z';
const SECTIONS = ['stores', 'mounts', 'sites'];

interface Identified {
  readonly id: string;
}

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let database: TestDatabase;
const machines: { readonly machine: HandMachine; readonly redis: Redis }[] = [];
let filer: HandMachine;
/** The last document that each node received. */
const told = new Map<string, MachineState>();
let store: Identified;
let site: Identified;

async function join(name: string, role: 'storage' | 'app-server' | 'director', address: string): Promise<HandMachine> {
  const machine = await HandMachine.join(manager, stores, name, [role]);
  await database.rows('UPDATE machine SET addresses = $2, facts = $3 WHERE id = $1', [
    machine.id,
    JSON.stringify([{ address, prefixLength: 24 }]),
    JSON.stringify({ agentVersion: '0.4.0', sections: SECTIONS }),
  ]);
  const redis = await machine.connect();
  machines.push({ machine, redis });
  await machine.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') told.set(machine.id, (payload as { state: MachineState }).state);
    if (['import.examine', 'site.import'].includes(type) && lacksEncoding(payload as ImportQuestion)) {
      const error = { code: 'encoding-required', message: 'A name is not UTF-8.' };
      return machine.answer(redis, commandId, { outcome: 'refused', error });
    }
    if (type === 'site.import') return takeIn(payload as SiteImport, (how) => machine.answer(redis, commandId, how));
    const result =
      type === 'health.trial'
        ? triedBy(payload as CheckTrial)
        : type === 'filer.examine'
          ? toldTo(name)
          : type === 'import.examine'
            ? readyFor(payload as ImportQuestion)
            : null;
    await machine.answer(redis, commandId, { result });
  });
  return machine;
}

/** The second node answers nothing. */
const triedBy = ({ servers, checks }: CheckTrial): CheckTrialResult => ({
  servers: servers.map(({ name, address, port }) => {
    const [outcome, reason] = name === 'node-2' ? (['fails', 'no answer'] as const) : (['passes', '200'] as const);
    const asked = checks.map((check) =>
      'host' in check && 'target' in check ? `${check.host ?? ''}${check.target}` : '',
    );
    return { address, port, outcome, reason: `${asked.join()}: ${reason}`, probes: [] };
  }),
});

/** The NFS server does not know the second node. */
const toldTo = (name: string): NfsExportFindings => ({
  server: '10.77.0.40',
  findings: [
    {
      code: 'may-mount',
      asked: 'May this machine mount it?',
      ...(name === 'node-2'
        ? { verdict: 'error', explanation: 'No', mend: 'Add this address to the export' }
        : { verdict: 'ok', explanation: 'Yes', mend: null }),
    },
  ],
});

/** The imports that the node was asked to run, and the import that it has not answered yet. */
const taken: SiteImport[] = [];
const open: (() => Promise<void>)[] = [];
const leftOut = [{ path: 'homedir/mail', files: 7, bytes: 700 }];

async function takeIn(wanted: SiteImport, answer: (how: Partial<CommandOutcome>) => Promise<void>): Promise<void> {
  taken.push(wanted);
  if (wanted.source === 'broken.tar') {
    const error = { code: 'import-refused', message: 'tar: This does not look like a tar archive' };
    return answer({ outcome: 'refused', error });
  }
  const result = { from: 'homedir/public_html', entries: 3, former: 'html-before-2026-12-21-x', leftOut };
  if (wanted.source === 'large.tar') open.push(() => answer({ result }));
  else await answer({ result });
}

const lacksEncoding = ({ source, encoding }: ImportQuestion): boolean =>
  source === 'shop.zip' && encoding === undefined;

const readyFor = ({ source, from }: ImportQuestion): ImportAnswer => ({
  folder: '/srv/imports',
  sources: [{ name: 'shop.tar.gz', kind: 'archive', bytes: 2000, changedAt: SINCE }],
  plan:
    source === null
      ? null
      : { from: from ?? 'homedir/public_html', choices: ['homedir/public_html'], files: 3, bytes: 300, leftOut },
});

/** Makes every node send a report. The named nodes add the given fields to theirs. */
async function report(words: Readonly<Record<string, Partial<MachineReport>>>): Promise<void> {
  const at = new Date().toISOString();
  for (const { machine, redis } of machines) {
    const virtualServices = observeTable(told.get(machine.id));
    const own = { at, agentVersion: '0.4.0', sections: SECTIONS, virtualServices, ...words[machine.name] };
    await machine.report(redis, machine.machineReport(own));
  }
  await eventually('all reports to be heard', 10_000, () => {
    const heard = manager.app.get(ObservationStore, { strict: false });
    return Promise.resolve(machines.every(({ machine }) => heard.getLatest(machine.id)?.report.at === at));
  });
}

const kept = (usedBytes: number, freeBytes: number): Partial<MachineReport> => ({
  stores: [
    {
      id: store.id,
      state: 'ready',
      detail: 'It is exported.',
      since: SINCE,
      totalBytes: 100 * GIB,
      freeBytes,
      folders: [{ name: 'shop', usedBytes, usedFiles: 10 }],
      archives: [],
    },
  ],
});
const using = (state: 'mounted' | 'hung', serves: 'serving' | 'failed', detail = 'As it shall be.') => ({
  mounts: [{ id: store.id, state, detail, since: SINCE }],
  sites: [{ id: site.id, state: serves, detail, since: SINCE }],
});
const shown = async (path: string): Promise<object> => (await admin.get(path)).body as object;
const alarms = async (): Promise<string[]> => {
  await manager.app.get(StorageWatch, { strict: false }).work();
  const { items } = (await shown('/alarms')) as { items: { code: string; severity: string; message: string }[] };
  return items
    .filter(({ code }) => /^(store|site)-/.test(code))
    .map(({ severity, message }) => `${severity}: ${message}`)
    .sort();
};

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin, database } = cluster);
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  filer = await join('filer-1', 'storage', '10.77.0.30');
  await join('node-1', 'app-server', '10.77.0.21');
  await join('node-2', 'app-server', '10.77.0.22');
  await join('director-1', 'director', '10.77.0.11');
  const spec = { nodeId: filer.id, sizeBytes: 100 * GIB };
  store = ((await admin.post('/stores', { name: 'main', spec })).body as { object: Identified }).object;
  const wanted = { domains: ['shop.example'], quotaBytes: 10 * GIB };
  site = ((await admin.post('/sites', { spec: wanted })).body as { object: Identified }).object;
});
afterAll(async () => {
  for (const { machine } of machines) await machine.leave();
  await cluster.stop();
});

describe('the reports of nodes on stores and sites', () => {
  it('start after each node has received its part of the configuration', async () => {
    await eventually('the filer to know the folder', 10_000, () =>
      Promise.resolve(told.get(filer.id)?.sections?.stores?.[0]?.folders[0]?.name === 'shop'),
    );
  });

  it('provide the status, including which nodes serve a site and which do not', async () => {
    await report({
      'filer-1': kept(2 * GIB, 60 * GIB),
      'node-1': using('mounted', 'serving'),
      'node-2': using('hung', 'failed', 'The store main does not answer.'),
    });
    expect(await shown(`/stores/${store.id}`)).toMatchObject({
      status: {
        state: 'ready',
        totalBytes: 100 * GIB,
        freeBytes: 60 * GIB,
        usedBytes: 40 * GIB,
        forecast: null,
        sites: 1,
        mounts: [
          { name: 'node-1', state: 'mounted' },
          { name: 'node-2', state: 'hung', reason: 'The store main does not answer.' },
        ],
      },
    });
    expect(await shown(`/sites/${site.id}`)).toMatchObject({
      status: {
        state: 'degraded',
        reason: 'Not served by node-2: The store main does not answer.',
        usedBytes: 2 * GIB,
        nodes: [{ state: 'serving' }, { state: 'failed' }],
      },
    });
    expect(await alarms()).toEqual(['warning: node-2 cannot use the store main: The store main does not answer.']);
  });

  it('prevent a quota below the space in use', async () => {
    const refused = problemOf(await admin.patch(`/sites/${site.id}`, { spec: { quotaBytes: GIB } }));
    expect(refused.errors).toMatchObject([{ pointer: '/spec/quotaBytes' }]);
    expect((await admin.patch(`/sites/${site.id}`, { spec: { quotaBytes: 3 * GIB } })).status).toBe(202);
  });

  it('predict when the store will be full, and cause a warning beforehand', async () => {
    await database.rows('DELETE FROM store_usage');
    await database.rows(
      `INSERT INTO store_usage SELECT $1, date_trunc('hour', now()) - make_interval(hours => h), (88 - h / 24.0) * $2, 100 * $2
       FROM generate_series(0, 120) h ON CONFLICT DO NOTHING`,
      [store.id, GIB],
    );
    await report({
      'filer-1': kept(Math.round(2.8 * GIB), 12 * GIB),
      'node-1': using('mounted', 'serving'),
      'node-2': using('mounted', 'serving'),
    });
    expect(await shown(`/stores/${store.id}`)).toMatchObject({
      status: { forecast: { fullInDays: 12, text: 'full in about 12 days' } },
    });
    expect(await alarms()).toEqual([
      'warning: The site shop.example has used 93 % of its quota.',
      'warning: The store main is 88 % full, and will be full in about 12 days.',
    ]);
    await report({
      'filer-1': kept(GIB, 70 * GIB),
      'node-1': using('mounted', 'serving'),
      'node-2': using('mounted', 'serving'),
    });
    await database.rows('DELETE FROM store_usage');
    expect(await alarms()).toEqual([]);
    expect(await shown(`/sites/${site.id}`)).toMatchObject({ status: { state: 'up' } });
  });

  it('predict when a site will fill its quota, or its store if that comes first', async () => {
    await report({ 'filer-1': kept(GIB, 70 * GIB) });
    await database.rows('DELETE FROM site_usage');
    await alarms();
    expect(await shown(`/sites/${site.id}`)).toMatchObject({ status: { forecast: null } });
    await database.rows(
      `INSERT INTO site_usage SELECT site_id, day - interval '120 hours', used_bytes / 2 FROM site_usage`,
    );
    expect(await shown(`/sites/${site.id}`)).toMatchObject({ status: { forecast: { fullInDays: 20 } } });
    await report({ 'filer-1': kept(GIB, GIB) });
    expect(await shown(`/sites/${site.id}`)).toMatchObject({ status: { forecast: { fullInDays: 10 } } });
  });

  it('can be compared with what a director gets when it fetches the site', async () => {
    await report({});
    const body = (await admin.post(`/sites/${site.id}/proof`, {}, { prefer: 'wait=20' })).body as { object: object };
    expect(body.object).toMatchObject({
      directorName: 'director-1',
      passing: 1,
      visit: {
        state: 'down',
        reason: expect.stringContaining('shop.example through 192.0.2.80, from the manager') as string,
      },
      servers: [
        { name: 'node-1', state: 'would-pass', reason: 'shop.example/: 200' },
        { name: 'node-2', state: 'would-fail', reason: 'shop.example/: no answer' },
      ],
    });
  });

  it('are preceded, for an external NFS server, by a test of that server from every node', async () => {
    await report({});
    const answer = await admin.post('/stores/examine', { servers: ['10.77.0.40'], path: '/export/www' });
    expect([answer.status, answer.body]).toMatchObject([
      200,
      {
        verdict: 'error',
        reason: 'node-2: May this machine mount it? No.',
        nodes: [
          { name: 'node-1', verdict: 'ok', server: '10.77.0.40' },
          { name: 'node-2', verdict: 'error', findings: [{ mend: 'Add this address to the export' }] },
        ],
      },
    ]);
    const faulty = await admin.post('/stores/examine', { servers: ['filer'], path: 'export www' });
    expect(problemOf(faulty).errors?.map(({ pointer }) => pointer)).toEqual(['/servers', '/path']);
  });

  it('send traffic to a node that joins later as soon as it serves all sites, and only once', async () => {
    const third = await join('node-3', 'app-server', '10.77.0.23');
    const look = async (): Promise<(string | null)[]> => {
      await manager.app.get(NewSiteNodes, { strict: false }).work();
      const rows = await database.rows<{ node: string | null }>('SELECT node_id AS node FROM real_server ORDER BY id');
      return rows.map(({ node }) => node);
    };
    const others = { 'node-1': using('mounted', 'serving'), 'node-2': using('mounted', 'serving') };
    await report(others);
    expect(await look()).not.toContain(third.id);
    await report({ ...others, 'node-3': using('mounted', 'failed') });
    expect(await look()).not.toContain(third.id);
    await report({ ...others, 'node-3': using('mounted', 'serving') });
    expect(await look()).toContain(third.id);
    const sql = 'SELECT id, virtual_service_id AS service FROM real_server WHERE node_id = $1';
    for (const { id, service } of await database.rows<{ id: string; service: string }>(sql, [third.id])) {
      expect((await admin.delete(`/virtual-services/${service}/real-servers/${id}`)).status).toBe(202);
    }
    expect(await look()).not.toContain(third.id);
  });

  it('include sites exported by another panel, once they are examined and imported', async () => {
    await report({ 'filer-1': kept(GIB, 70 * GIB) });
    const path = `/sites/${site.id}/import`;
    expect((await admin.post(`${path}/examine`, {})).body).toMatchObject({
      node: 'filer-1',
      folder: '/srv/imports',
      sources: [{ name: 'shop.tar.gz' }],
      plan: null,
      roomBytes: 2 * GIB,
    });
    const examined = await admin.post(`${path}/examine`, { source: 'shop.tar.gz' });
    expect(examined.body).toMatchObject({ plan: { from: 'homedir/public_html', files: 3, leftOut } });
    for (const source of ['../shop', '/etc', '.', '']) {
      expect(problemOf(await admin.post(path, { source })).errors).toMatchObject([{ pointer: '/source' }]);
    }
    expect(taken).toEqual([]);
    const done = await admin.post(path, { source: 'shop.tar.gz' }, { prefer: 'wait=20' });
    expect(done.body).toMatchObject({
      operation: { state: 'succeeded', result: { leftOut } },
      object: { name: 'shop' },
    });
    expect(taken).toMatchObject([
      { site: 'shop', store: 'main', domains: ['shop.example'], source: 'shop.tar.gz', from: null, roomBytes: 2 * GIB },
    ]);
    await report({ 'filer-1': kept(GIB, 70 * GIB) });
    const failed = await admin.post(path, { source: 'broken.tar' }, { prefer: 'wait=20' });
    expect(failed.body).toMatchObject({
      operation: {
        state: 'failed',
        error: { message: expect.stringContaining('not look like a tar archive') as string },
      },
    });
  });

  it('pass the encoding of a ZIP archive only to an agent that knows it', async () => {
    const [path, body] = [`/sites/${site.id}/import`, { source: 'shop.zip', encoding: 'cp866' }];
    await report({ 'filer-1': { ...kept(GIB, 70 * GIB), agentVersion: '0.4.0' } });
    for (const route of [path, `${path}/examine`])
      expect(problemOf(await admin.post(route, body)).detail).toContain('too old to accept an encoding');
    await report({ 'filer-1': { ...kept(GIB, 70 * GIB), agentVersion: '0.5.0' } });
    expect(problemOf(await admin.post(`${path}/examine`, { source: 'shop.zip' })).code).toBe('encoding-required');
    expect((await admin.post(path, { source: 'shop.zip' }, { prefer: 'wait=20' })).body).toMatchObject({
      operation: {
        error: { code: 'encoding-required', hint: expect.stringContaining('"encoding": "cp850"') as string },
      },
    });
    expect((await admin.post(`${path}/examine`, body)).status).toBe(200);
    await admin.post(path, body, { prefer: 'wait=20' });
    expect(taken.at(-1)).toMatchObject(body);
  });

  it('run imports one at a time, and not while the site moves to another store', async () => {
    await report({ 'filer-1': kept(GIB, 70 * GIB) });
    const begin = () => admin.post(`/sites/${site.id}/import`, { source: 'large.tar' });
    expect((await begin()).status).toBe(202);
    await eventually('the import to begin', 10_000, () => Promise.resolve(open.length === 1));
    expect(problemOf(await begin())).toMatchObject({
      code: 'conflict',
      detail: 'An import, a restore or a dump of shop is running.',
    });
    await open[0]?.();
    await eventually('the import to end', 10_000, async () => (await begin()).status === 202);
    await eventually('the next one to begin', 10_000, () => Promise.resolve(open.length === 2));
    await open[1]?.();
  });

  it('also cover imports from the command line', async () => {
    await report({ 'filer-1': kept(GIB, 70 * GIB) });
    let said = '';
    const type = async (...words: string[]): Promise<string> => {
      said = '';
      const { port } = manager.server.address() as AddressInfo;
      const streams = { out: (text: string) => void (said += text), err: (text: string) => void (said += text) };
      const environment = { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_TOKEN: admin.token ?? '' };
      const prompt = { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) };
      const status = await run(['sites', 'import', 'shop', ...words], {
        environment,
        streams,
        prompt,
        sleep: async (ms) => sleepMs(ms),
      });
      expect([status, said]).toMatchObject([0, said]);
      return said;
    };
    expect(await type()).toMatch(/shop\.tar\.gz +archive[^]*first copy it to \/srv\/imports on filer-1/);
    expect(await type('shop.tar.gz', '--dry-run')).toMatch(/homedir\/mail +7[^]*would get 3 files/);
    expect(await type('shop.tar.gz', '--wait')).toMatch(/succeeded[^]*Skipped: homedir\/mail/);
  });

  it('appear in the metrics', async () => {
    await report({ 'filer-1': kept(GIB, 70 * GIB) });
    const answer = supertest(manager.server)
      .get('/metrics')
      .set('authorization', `Bearer ${admin.token ?? ''}`);
    const { text } = await answer;
    expect(text).toContain(`directorate_store_free_bytes{store="main"} ${70 * GIB}`);
    expect(text).toContain(`directorate_site_used_bytes{site="shop"} ${GIB}`);
  });
});
