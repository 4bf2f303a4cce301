import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { type CronRunReport, type MachineState, type ServedCronJob, servedCronJob } from '#libs/contracts';
import { type Field, kindOf } from '#libs/kinds';
import { run } from '../../../../apps/cli/src/run.js';
import { ConfigurationKinds } from '../../../../apps/manager/src/changes/kinds/configuration-kinds.js';
import { assertUnreferenced } from '../../../../apps/manager/src/changes/kinds/field-references.js';
import { completeFields, showFields } from '../../../../apps/manager/src/changes/kinds/field-values.js';
import { KindServices } from '../../../../apps/manager/src/changes/kinds/kind-services.js';
import { CronWatch } from '../../../../apps/manager/src/sites/cron/cron-watch.js';
import { MissedRuns } from '../../../../apps/manager/src/sites/cron/missed-runs.js';
import { type ApiClient, problemOf } from '../../harness/api-client.js';
import { TestCluster } from '../../harness/cluster.js';
import { HandMachine } from '../../harness/hand-machine.js';
import type { TestManager } from '../../harness/manager.js';
import { queueTls } from '../../harness/queue-tls.js';
import type { Stores } from '../../harness/stores.js';

type Job = Schemas['CronJobView'];
interface Changed<T> {
  readonly object: T;
  readonly revision: number;
  readonly hint?: string;
}

const SPEC = { schedule: '*/5 * * * *', command: 'php html/cron.php' };
const ONE_TIME = 'good for one login';
const MINUTE_MS = 60_000;
const START_MS = Date.now() - 60 * MINUTE_MS;

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
/** A viewer with a grant on the site `shop`. */
let customer: ApiClient;
let node: HandMachine;
let report: (job: Job, change: Partial<CronRunReport>) => Promise<void>;
/** The newest document that the app server has received. */
let received: MachineState | null = null;

async function accepted<T>(request: PromiseLike<{ status: number; text: string; body: unknown }>): Promise<Changed<T>> {
  const { status, text, body } = await request;
  if (status !== 202) throw new Error(text);
  return body as Changed<T>;
}

const createSite = (name: string): Promise<Changed<{ id: string }>> =>
  accepted(admin.post('/sites', { name, spec: { domains: [`${name}.example`], php: false } }));
const createJob = async (site: string, name: string, spec: object = {}): Promise<Job> =>
  (await accepted<Job>(admin.post('/cron-jobs', { site, name, spec: { ...SPEC, ...spec } }))).object;
const readJob = async ({ id }: Job): Promise<Job> => (await admin.get(`/cron-jobs/${id}`)).body as Job;
const listNames = async (query: string): Promise<string[]> =>
  ((await admin.get(`/cron-jobs?${query}`)).body as { items: Job[] }).items.map(({ site, name }) => `${site}/${name}`);
const readRuns = async ({ id }: Job, client = admin): Promise<Schemas['CronRunView'][]> =>
  ((await client.get(`/cron-jobs/${id}/runs`)).body as Schemas['CronRunsView']).items;
const served = ({ id }: Job): ServedCronJob | undefined =>
  received?.sections?.sites?.served.flatMap(({ cronJobs = [] }) => cronJobs).find((job) => job.id === id);
const minute = (count: number): string => new Date(START_MS + count * MINUTE_MS).toISOString();
const setAgentVersion = (agentVersion: string): Promise<unknown> =>
  manager.query(`UPDATE machine SET facts = '${JSON.stringify({ agentVersion, sections: ['mounts', 'sites'] })}'`);

async function directorate(
  args: readonly string[],
  onSleep?: () => Promise<void>,
): Promise<{ status: number; out: string; err: string }> {
  let [out, err] = ['', ''];
  const { port } = manager.server.address() as AddressInfo;
  const status = await run([...args], {
    environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml') },
    streams: { out: (text) => void (out += text), err: (text) => void (err += text) },
    prompt: {
      isInteractive: false,
      secret: () => Promise.resolve('a password for tests only'),
      confirm: () => Promise.resolve(false),
    },
    sleep: async () => {
      await onSleep?.();
      await new Promise((resolve) => setTimeout(resolve, 200));
    },
  });
  return { status, out, err };
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  node = await HandMachine.join(manager, stores, 'node-1');
  await setAgentVersion('0.4.0');
  const redis = await node.connect();
  await node.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') received = (payload as { state: MachineState }).state;
    await node.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {});
  });
  report = ({ id, siteId }, change) =>
    node.report(redis, {
      kind: 'cron-run',
      at: new Date().toISOString(),
      siteId,
      jobId: id,
      dueAt: minute(0),
      trigger: 'schedule',
      state: 'succeeded',
      nodeId: node.id,
      startedAt: change.dueAt ?? minute(0),
      durationMs: 1500,
      exitStatus: 0,
      output: '',
      ...change,
    });
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const { object: shop } = await createSite('shop');
  await createSite('blog');
  const user = await admin.post('/users', { name: 'customer', password: ONE_TIME, spec: { role: 'viewer' } });
  const items = [{ resource: 'site', id: shop.id, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('customer', ONE_TIME, 'a password of their own');
  await directorate(['login']);
});
afterAll(async () => {
  await node.leave();
  await cluster.stop();
});

describe('a cron job', () => {
  it('gets defaults, and reaches the app server with its command unchanged', async () => {
    const command = String.raw`tar cf "b-$(date +%F).tar" html | sed 's/\\/\t/'`;
    const job = await createJob('shop.example', 'backup', { command });
    expect(job).toMatchObject({
      site: 'shop',
      spec: { command, timeZone: 'UTC', timeLimitSeconds: 3600, enabled: true },
    });
    expect(job.status).toMatchObject({
      blockedBy: null,
      lastRun: null,
      nextRunAt: expect.stringMatching(/[05]:00\.000Z$/) as string,
    });
    await expect.poll(() => served(job)).toMatchObject({ command, schedule: SPEC.schedule, timeLimitSeconds: 3600 });
  });

  it('has the same time limits in its descriptor as on the nodes', () => {
    const { min, max } = kindOf('cron-job').fields.timeLimitSeconds;
    const { minValue, maxValue } = servedCronJob.shape.timeLimitSeconds;
    expect([min, max]).toEqual([minValue, maxValue]);
  });

  it.each([
    [String.raw`date +\%F`, 'needs no backslash'],
    ['php cron.php &>/dev/null', 'only bash knows'],
  ])('warns that `%s` from a crontab means something else here', async (command, hint) => {
    const body = { site: 'shop', name: 'pasted', spec: { ...SPEC, command } };
    expect(((await admin.post('/cron-jobs?dryRun=true', body)).body as Changed<Job>).hint).toContain(hint);
  });

  it('shows its command only to those who may change its site, wherever the command appears', async () => {
    const spec = { ...SPEC, command: 'curl https://blog.example/cron?key=hunter2' };
    const { object, revision } = await accepted<Job>(admin.post('/cron-jobs', { site: 'blog', name: 'keyed', spec }));
    const own = await createJob('shop', 'keyed', { command: 'echo for the customer' });
    const set = (await admin.post('/change-sets', { title: 'Edit' })).body as { id: string };
    const edit = { action: 'create', resource: 'cron-job', body: { site: 'blog', name: 'next', spec } };
    expect((await admin.post(`/change-sets/${set.id}/items`, edit)).status).toBe(201);
    await expect.poll(() => served(own)).toBeDefined();
    const { items } = (await admin.get('/commands?sort=createdAt:desc&limit=1')).body as {
      items: { id: string }[];
    };
    const forChangers = [
      '/cron-jobs',
      `/cron-jobs/${object.id}`,
      `/revisions/${revision}`,
      `/revisions/${revision}/compare?with=${revision - 1}`,
      `/revisions/${revision - 1}/compare?with=${revision}`,
    ];
    for (const path of forChangers) expect((await admin.get(path)).text, path).toContain('hunter2');
    for (const path of [...forChangers, '/change-sets', `/change-sets/${set.id}`, `/commands/${items[0]?.id}`]) {
      const { text } = await customer.get(path);
      expect([text.includes(SPEC.schedule), text.includes('hunter2')], path).toEqual([true, false]);
    }
    expect((await customer.get('/cron-jobs?q=keyed')).body).toMatchObject({
      items: [{ spec: { command: null } }, { spec: { command: own.spec.command } }],
    });
    for (const { id } of [object, own]) await accepted(admin.delete(`/cron-jobs/${id}`));
  });

  it.each([
    [{ spec: { ...SPEC, schedule: '* * * *' } }, '/spec/schedule', 'five fields'],
    [{ spec: { ...SPEC, schedule: '0 0 30 2 *' } }, '/spec/schedule', 'does not exist'],
    [{ spec: { ...SPEC, timeZone: 'Mars/Olympus' } }, '/spec/timeZone', 'not a time zone'],
    [{ spec: { ...SPEC, command: 'true\nfalse' } }, '/spec/command', ''],
    [{ spec: { schedule: '@daily' } }, '/spec/command', 'is missing'],
    [{ site: 'nowhere' }, '/site', 'no site nowhere'],
    [{ site: undefined }, '/site', 'is missing'],
  ])('is refused as %j', async (change, pointer, message) => {
    const refused = problemOf(await admin.post('/cron-jobs', { site: 'shop', name: 'bad', spec: SPEC, ...change }));
    expect(refused.errors).toMatchObject([{ pointer, message: expect.stringContaining(message) as string }]);
  });

  it('has a name that is unique within its site, in a list that the server filters and pages', async () => {
    for (const site of ['shop', 'blog']) await createJob(site, 'twin');
    expect(problemOf(await admin.post('/cron-jobs', { site: 'blog', name: 'twin', spec: SPEC })).code).toBe(
      'name-taken',
    );
    expect((await listNames('q=twi')).sort()).toEqual(['blog/twin', 'shop/twin']);
    const { page } = (await admin.get('/cron-jobs?site=shop&limit=1')).body as { page: { next: string } };
    expect(await listNames(`site=shop&cursor=${page.next}`)).toEqual(['shop/twin']);
    expect((await admin.get(`/cron-jobs?site=blog&cursor=${page.next}`)).status).not.toBe(200);
  });

  it('catches up no runs from before its schedule changed, and an undo brings back its former settings', async () => {
    const job = await createJob('shop', 'timed');
    await expect.poll(() => served(job)).toBeDefined();
    const since = served(job)?.scheduledSince ?? '';
    await accepted(admin.patch(`/cron-jobs/${job.id}`, { spec: { command: 'true' } }));
    await expect.poll(() => served(job)).toMatchObject({ command: 'true', scheduledSince: since });
    const { revision } = await accepted(admin.patch(`/cron-jobs/${job.id}`, { spec: { enabled: false } }));
    await expect.poll(() => served(job)?.schedule).toBeNull();
    await accepted(admin.post(`/revisions/${revision}/undo`, {}));
    await expect.poll(() => served(job)?.schedule).toBe(SPEC.schedule);
    expect(Date.parse(served(job)?.scheduledSince ?? '')).toBeGreaterThan(Date.parse(since));
  });

  it('runs on request without a revision, and an undo of its deletion does not run it again', async () => {
    const job = await createJob('shop', 'asked', { enabled: false });
    const { object, revision } = await accepted<Job>(admin.post(`/cron-jobs/${job.id}/runs`, {}));
    expect([revision, object.revision]).toEqual([null, job.revision]);
    await expect.poll(() => served(job)?.runRequestedAt).toBe(object.status.runRequestedAt);
    const removal = await accepted(admin.delete(`/cron-jobs/${job.id}`));
    await expect.poll(() => served(job)).toBeUndefined();
    await accepted(admin.post(`/revisions/${removal.revision}/undo`, {}));
    await expect.poll(() => served(job)).toBeDefined();
    expect(served(job)?.runRequestedAt).toBeUndefined();
  });

  it('says so if no app server can run it', async () => {
    const job = await createJob('shop', 'early');
    await manager.query(`UPDATE machine SET state = 'quarantined'`);
    const [{ status }, refused] = [await readJob(job), await admin.post(`/cron-jobs/${job.id}/runs`, {})];
    await manager.query(`UPDATE machine SET state = 'member'`);
    expect(status).toMatchObject({ nextRunAt: null, blockedBy: expect.stringContaining('role app-server') as string });
    expect(refused.status).toBe(409);
  });
});

describe('the objects of a site', () => {
  it('can be changed with a grant on that site, and on no other', async () => {
    const { object: own } = await accepted<Job>(customer.post('/cron-jobs', { site: 'shop', name: 'own', spec: SPEC }));
    await accepted(customer.patch(`/cron-jobs/${own.id}`, { spec: { enabled: false } }));
    await accepted(customer.post(`/cron-jobs/${own.id}/runs`, {}));
    await accepted(customer.post(`/cron-jobs/${own.id}/stop`, {}));
    await accepted(customer.delete(`/cron-jobs/${own.id}`));
    const other = await createJob('blog', 'other');
    const refused = [
      await customer.post('/cron-jobs', { site: 'blog', name: 'new', spec: SPEC }),
      await customer.post('/cron-jobs?site=shop', { site: 'blog', name: 'new', spec: SPEC }),
      await customer.patch(`/cron-jobs/${other.id}`, { site: 'shop', spec: { command: 'true' } }),
      await customer.post(`/cron-jobs/${other.id}/runs`, {}),
      await customer.post(`/cron-jobs/${other.id}/stop`, {}),
      await customer.delete(`/cron-jobs/${other.id}`),
    ];
    expect(refused.map(({ status }) => status)).toEqual([403, 403, 403, 403, 403, 403]);
  });

  it('follow their site through suspension, removal, restore and purge', async () => {
    const site = `/sites/${(await createSite('brief')).object.id}`;
    const job = await createJob('brief', 'follower');
    const expectServed = (isServed: boolean): Promise<void> =>
      expect.poll(() => served(job) !== undefined).toBe(isServed);
    await expectServed(true);
    await accepted(admin.patch(site, { spec: { state: 'suspended' } }));
    await expectServed(false);
    expect(problemOf(await admin.post(`/cron-jobs/${job.id}/runs`, {})).detail).toContain('brief is suspended');
    await accepted(admin.patch(site, { spec: { state: 'active' } }));
    await expectServed(true);

    await accepted(admin.delete(site));
    await expectServed(false);
    expect([await listNames('q=follower'), await listNames('site=brief')]).toEqual([[], ['brief/follower']]);
    expect(problemOf(await admin.delete(`/cron-jobs/${job.id}`)).detail).toContain('brief is archived');
    await accepted(admin.post(`${site}/restore`, {}));
    await expectServed(true);

    const gone = await createJob('brief', 'gone');
    const removal = await accepted(admin.delete(`/cron-jobs/${gone.id}`));
    await accepted(admin.delete(site));
    const purge = await accepted(admin.post(`${site}/purge`, { confirm: 'brief' }));
    expect((await admin.get(`/cron-jobs/${job.id}`)).status).toBe(404);
    expect(problemOf(await admin.post(`/revisions/${removal.revision}/undo`, {})).detail).toContain(
      'brief/gone no longer exists',
    );
    await accepted(admin.post(`/revisions/${purge.revision}/undo`, {}));
    expect(await listNames('site=brief')).toEqual(['brief/follower']);
  });

  it('keep an undo from removing their site', async () => {
    const { revision } = await createSite('young');
    await createJob('young', 'later');
    expect(problemOf(await admin.post(`/revisions/${revision}/undo`, {})).detail).toContain('added later: young/later');
  });

  it('can have fields with secrets, and with references to other objects of the same site', async () => {
    const fields: Record<string, Field> = {
      password: { type: 'secret', label: 'Password', help: '', minLength: 8, maxLength: 64 },
      after: { type: 'reference', label: 'After', help: '', kind: 'cron-job', isList: true },
    };
    const kind = { ...kindOf('cron-job'), fields };
    const services = manager.app.get(KindServices, { strict: false });
    const [first, second] = [await createJob('blog', 'first'), await createJob('blog', 'second')];
    const context = { tx: services.transactor.reader, services, kind, siteId: first.siteId };
    const complete = (written: object, present: object | null = null): Promise<object> =>
      completeFields(context, written, present, (_field, secret) => Promise.resolve(secret));

    const spec = await complete({ password: 'top secret', after: ['first', first.id] });
    expect(spec).toEqual({ password: expect.stringMatching(/^sealed:/) as string, after: [first.id] });
    expect(await complete({ password: null }, spec)).toEqual(spec);
    expect((await showFields(services, kind, [{ spec }]))(spec)).toEqual({ password: null, after: ['first'] });
    await expect(complete({ after: ['backup'] })).rejects.toMatchObject({
      faults: [{ pointer: '/spec/password' }, { pointer: '/spec/after/0', message: 'is not a cron job of this site' }],
    });

    const kinds = manager.app.get(ConfigurationKinds, { strict: false });
    await manager.query(`UPDATE site_object SET spec = spec || '{"after": ["${first.id}"]}' WHERE id = '${second.id}'`);
    await expect(assertUnreferenced(context.tx, kinds, kind, first, [kind])).rejects.toThrow(
      'used by the cron job blog/second',
    );
    await assertUnreferenced(context.tx, kinds, kind, second, [kind]);
  });
});

describe('the runs of a cron job', () => {
  async function readAlarms(): Promise<string[]> {
    await manager.app.get(CronWatch, { strict: false }).work();
    const { items } = (await admin.get('/alarms')).body as { items: Schemas['AlarmView'][] };
    return items
      .filter(({ code, clearedAt }) => code === 'site-cron' && clearedAt === null)
      .map(({ message }) => message);
  }
  const lastRun = async (job: Job): Promise<Schemas['CronRunSummaryView'] | null> =>
    (await readJob(job)).status.lastRun;

  it('keep the best informed report, and show their output only to those who may change the site', async () => {
    const job = await createJob('blog', 'reported');
    await report(job, { state: 'lost', exitStatus: null, durationMs: null });
    await report(job, { output: 'done\n' });
    await report(job, { state: 'running', exitStatus: null });
    await report(job, { state: 'missed', nodeId: null, output: 'The store does not answer.' });
    await report(job, { dueAt: minute(600) });
    await report(job, { dueAt: minute(1), siteId: node.id });
    await report(job, { dueAt: minute(2) });
    await expect.poll(() => lastRun(job)).toMatchObject({ dueAt: minute(2) });
    const first = { dueAt: minute(0), state: 'succeeded', node: 'node-1', exitStatus: 0, durationMs: 1500 };
    expect(await readRuns(job)).toMatchObject([{ dueAt: minute(2) }, { ...first, output: 'done\n' }]);
    expect(await readRuns(job, customer)).toMatchObject([{ output: null }, { ...first, output: null }]);
  });

  it('raise an alarm from a failure until a success, however many runs are skipped in between', async () => {
    const job = await createJob('shop', 'flaky');
    await report(job, { dueAt: minute(-1) });
    await report(job, { state: 'failed', exitStatus: 3 });
    for (let count = 1; count <= 22; count += 1) await report(job, { dueAt: minute(count), state: 'skipped' });
    await expect.poll(() => lastRun(job)).toMatchObject({ dueAt: minute(22) });
    expect((await readRuns(job)).map(({ state }) => state)).toEqual([...Array<string>(20).fill('skipped'), 'failed']);
    expect(await readAlarms()).toEqual([
      'The last run of the cron job flaky of the site shop failed with exit status 3.',
    ]);
    await report(job, { dueAt: minute(23) });
    await expect.poll(readAlarms).toEqual([]);
  });

  it('show the run in progress with its output, until a user stops it without an alarm', async () => {
    const job = await createJob('shop', 'worker');
    const running = { dueAt: new Date().toISOString(), state: 'running', exitStatus: null, durationMs: null } as const;
    await report(job, running);
    await report(job, { dueAt: minute(70), state: 'skipped' });
    await report(job, { ...running, output: 'ready\n' });
    await expect.poll(() => readRuns(job)).toMatchObject([{ state: 'skipped' }, { output: 'ready\n' }]);
    expect(await lastRun(job)).toMatchObject({ state: 'running' });
    expect((await directorate(['sites', 'cron', 'output', 'shop', 'worker'])).out).toBe('ready\n');
    const { hint } = await accepted(customer.patch(`/cron-jobs/${job.id}`, { spec: { command: 'true' } }));
    expect(hint).toContain('continues');

    expect(await directorate(['sites', 'cron', 'stop', 'shop', 'worker', '--wait'])).toMatchObject({ status: 0 });
    expect(Date.parse(served(job)?.stopRequestedAt ?? '')).toBeGreaterThan(Date.parse(running.dueAt));
    await report(job, { ...running, state: 'stopped', exitStatus: 143 });
    await expect.poll(() => readRuns(job)).toMatchObject([{ state: 'skipped' }, { state: 'stopped' }]);
    expect(await readAlarms()).toEqual([]);
  });

  it('count as missed if no node reported them, until one does', async () => {
    const dueAt = new Date(START_MS - (START_MS % MINUTE_MS));
    const spec = { schedule: `${dueAt.getUTCMinutes()} ${dueAt.getUTCHours()} * * *` };
    const [silent, ran] = [await createJob('blog', 'silent', spec), await createJob('blog', 'ran', spec)];
    const [disabled, young] = [
      await createJob('blog', 'disabled', { ...spec, enabled: false }),
      await createJob('blog', 'young', spec),
    ];
    const ageing = `SET updated_at = now() - interval '1 day' WHERE id IN`;
    await manager.query(`UPDATE site ${ageing} ('${silent.siteId}')`);
    await manager.query(`UPDATE site_object ${ageing} ('${silent.id}', '${ran.id}', '${disabled.id}')`);
    await report(ran, { dueAt: dueAt.toISOString() });
    await expect.poll(() => lastRun(ran)).not.toBeNull();
    await manager.app.get(MissedRuns, { strict: false }).work();
    expect(await Promise.all([silent, ran, disabled, young].map((job) => readRuns(job)))).toMatchObject([
      [{ dueAt: dueAt.toISOString(), state: 'missed', output: expect.stringContaining('No app server') as string }],
      [{ state: 'succeeded' }],
      [],
      [],
    ]);
    await report(silent, { dueAt: dueAt.toISOString() });
    await expect.poll(() => readRuns(silent)).toMatchObject([{ state: 'succeeded' }]);
  });

  it('count as lost if no node reports their end, with an alarm until the job is disabled', async () => {
    const job = await createJob('shop', 'orphan', { timeLimitSeconds: 60 });
    await report(job, { state: 'running', exitStatus: null, durationMs: null });
    await expect.poll(readAlarms).toEqual([expect.stringContaining('orphan of the site shop was lost')]);
    await accepted(admin.patch(`/cron-jobs/${job.id}`, { spec: { enabled: false } }));
    expect(await readAlarms()).toEqual([]);
  });
});

describe('the command line', () => {
  const cron = (...args: string[]) => directorate(['sites', 'cron-jobs', ...args]);
  const show = async (name: string): Promise<Job> =>
    JSON.parse((await cron('show', 'shop', name, '-o', 'json')).out) as Job;

  it('adds, changes, lists and removes a job', async () => {
    expect((await cron('add', 'shop.example', 'cli', '--schedule', '@daily')).err).toContain('--command');
    expect(await cron('add', 'shop.example', 'cli', '--schedule', '@daily', '--command', 'true')).toMatchObject({
      status: 0,
    });
    expect(await cron('update', 'shop', 'cli', '--time-limit', '15m', '--disable')).toMatchObject({ status: 0 });
    const job = await show('cli');
    expect(job.spec).toMatchObject({ schedule: '@daily', timeLimitSeconds: 900, enabled: false });
    expect((await cron('list', 'shop', '-q', 'cli')).out).toMatch(/^shop +cli +@daily +true .*disabled$/m);
    expect(await cron('remove', 'blog', job.id)).toMatchObject({ status: 4 });
    expect(await cron('remove', 'shop', 'cli')).toMatchObject({ status: 0 });
    expect(await listNames('q=cli')).toEqual([]);
  });

  it('waits for a requested run, prints its output as text, and fails with it', async () => {
    const job = await createJob('shop', 'waited', { enabled: false });
    const runOnNode = async (): Promise<void> => {
      const dueAt = served(job)?.runRequestedAt;
      if (dueAt !== undefined)
        await report(job, { dueAt, trigger: 'request', state: 'failed', exitStatus: 2, output: 'a\tb\u202e\nc\n' });
    };
    const { status, out, err } = await directorate(['sites', 'cron', 'run', 'shop', 'waited', '--wait'], runOnNode);
    expect([status, out]).toEqual([6, 'a\tb\\u202e\nc\n']);
    expect(err).toContain('failed on node-1 with exit status 2');
    expect((await cron('output', 'shop', 'waited')).out).toBe(out);
    expect((await cron('runs', 'shop', 'waited')).out).toMatch(/request +failed +node-1 +2 +1\.5 s +c$/m);
  });

  it('applies a new site together with its job, and exports documents that change nothing', async () => {
    const file = join(stores.dir, 'cron.yaml');
    const job = `{ kind: cron-job, site: applied, name: twin, spec: { schedule: '@hourly', command: 'true' } }`;
    await writeFile(file, `[${job}, { kind: site, name: applied, spec: { domains: [applied.example], php: false } }]`);
    expect(await directorate(['apply', '-f', file, '--yes'])).toMatchObject({ status: 0 });
    expect(await listNames('site=applied')).toEqual(['applied/twin']);
    const { out } = await directorate(['export', '--kinds', 'cron-job']);
    expect(out).toContain('kind: cron-job\nname: twin\nsite: applied\n');
    await writeFile(file, out);
    expect(await directorate(['apply', '-f', file, '--dry-run', '--exit-code'])).toMatchObject({ status: 0 });
    await writeFile(file, 'kind: cron-job\nname: twin\n');
    expect((await directorate(['apply', '-f', file, '--yes'])).err).toContain('site');
  });
});
