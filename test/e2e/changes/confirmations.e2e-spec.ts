import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import type { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';
import { insertMachine } from '../harness/machine-rows.js';
import type { TestManager } from '../harness/manager.js';
import { hear, type SeenServer } from '../harness/reports.js';
import { TestCluster } from '../harness/cluster.js';

const DIRECTOR = '01J9Z3N8Q4W7Y2T5R6V0X1B3C5';

interface Answer {
  readonly object: { readonly id: string };
  readonly revision: number | null;
}
interface RevisionBody {
  readonly number: number;
  readonly state: string;
  readonly reason: string | null;
  readonly title: string;
}

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;
let database: TestDatabase;
let serviceId = '';
let speaking: NodeJS.Timeout | undefined;
let seen: Record<string, SeenServer> = {};

const schedulerNow = async (): Promise<string> =>
  ((await admin.get(`/virtual-services/${serviceId}`)).body as { spec: { scheduler: string } }).spec.scheduler;
const revision = async (number: number): Promise<RevisionBody> =>
  (await admin.get(`/revisions/${number}`)).body as RevisionBody;
const change = async (scheduler: string, query = '?confirmWithinSeconds=30'): Promise<number> => {
  const answer = await admin.patch(`/virtual-services/${serviceId}${query}`, { spec: { scheduler } });
  expect(answer.status).toBe(202);
  return (answer.body as Answer).revision ?? -1;
};
const expire = (): Promise<unknown> =>
  database.rows(`UPDATE configuration_revision SET confirm_by = now() - interval '1 s' WHERE state = 'unconfirmed'`);
const ended = (number: number): Promise<number> =>
  eventually(`revision ${number} to end`, 20_000, async () => (await revision(number)).state !== 'unconfirmed');

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([
    { id: DIRECTOR, name: 'director-1', role: 'director', address: '10.77.0.11' },
  ]);
  ({ manager, admin, database } = cluster);
  const spec = { protocol: 'tcp', address: '192.0.2.80', port: 80, scheduler: 'wlc' };
  const realServers = [{ spec: { address: '10.88.0.1' } }, { spec: { address: '10.88.0.2' } }];
  const made = await admin.post('/virtual-services', { name: 'shop', spec, realServers });
  serviceId = (made.body as Answer).object.id;
});
beforeEach(async () => {
  seen = {};
  await hear(manager.app, DIRECTOR, seen);
  speaking = setInterval(() => void hear(manager.app, DIRECTOR, seen).catch(() => undefined), 500);
});
afterEach(() => clearInterval(speaking));
afterAll(async () => {
  await cluster.stop();
});

describe('a change that must be confirmed', () => {
  it('stays when it is confirmed in time, even twice, and cannot be confirmed late', async () => {
    const number = await change('rr');
    expect(await revision(number)).toMatchObject({ state: 'unconfirmed' });
    expect((await admin.post(`/revisions/${number}/confirm`, {})).body).toMatchObject({ state: 'confirmed' });
    expect((await admin.post(`/revisions/${number}/confirm`, {})).status).toBe(200);
    expect(await schedulerNow()).toBe('rr');
    const plain = await change('wlc', '');
    expect(problemOf(await admin.post(`/revisions/${plain}/confirm`, {})).code).toBe('conflict');
  });

  it('blocks other changes to its objects, and can be undone at once', async () => {
    const number = await change('sed');
    const refused = await admin.patch(`/virtual-services/${serviceId}`, { spec: { scheduler: 'nq' } });
    expect(problemOf(refused)).toMatchObject({
      status: 409,
      code: 'revision-unconfirmed',
      detail: expect.stringContaining(`Revision ${number}`) as string,
    });
    const seconds = Number(refused.headers['retry-after']);
    expect([seconds > 0, seconds <= 30]).toEqual([true, true]);
    expect(problemOf(await admin.post('/revisions/0/restore', {})).code).toBe('revision-unconfirmed');
    const dryRun = await admin.patch(`/virtual-services/${serviceId}?dryRun=true`, { spec: { scheduler: 'nq' } });
    expect(problemOf(dryRun).code).toBe('revision-unconfirmed');
    expect((await admin.post(`/revisions/${number}/undo`, {})).status).toBe(202);
    expect(await schedulerNow()).toBe('wlc');
    expect(await revision(number)).toMatchObject({ state: 'undone' });
    await change('wlc', '');
  });

  it('blocks the removal of a node that it affects, unless the removal is forced', async () => {
    const node = '01J9Z3N8Q4W7Y2T5R6V0X1B3N1';
    const addresses = [{ address: '10.88.0.9', prefixLength: 24 }];
    await insertMachine(database, { id: node, name: 'node-9', roles: ['app-server'], addresses });
    const servers = `/virtual-services/${serviceId}/real-servers`;
    expect((await admin.post(servers, { spec: { nodeId: node } })).status).toBe(202);
    const number = await change('sed');
    expect(problemOf(await admin.delete(`/nodes/${node}`)).code).toBe('revision-unconfirmed');
    expect(problemOf(await admin.delete(`/nodes/${node}?dryRun=true`)).code).toBe('revision-unconfirmed');
    expect((await admin.delete(`/nodes/${node}?dryRun=true&force=true`)).status).toBe(200);
    expect((await admin.post(`/revisions/${number}/undo`, {})).status).toBe(202);
    const plan = await admin.delete(`/nodes/${node}?dryRun=true`);
    expect(JSON.stringify(plan.body)).toContain('10.88.0.9');
    expect((await admin.delete(`/nodes/${node}?force=true`)).status).toBe(202);
    await eventually('the node to be gone', 20_000, async () => (await admin.get(`/nodes/${node}`)).status === 404);
    const { items } = (await admin.get(servers)).body as { items: { spec: { address: string } }[] };
    expect(items.map(({ spec }) => spec.address).sort()).toEqual(['10.88.0.1', '10.88.0.2']);
    const revisions = (await admin.get('/revisions?limit=1')).body as { items: RevisionBody[] };
    expect(revisions.items[0]?.title).toContain('node-9');
  });

  it('blocks neither other services nor taking a broken server out', async () => {
    const number = await change('sed', '?confirmWithinSeconds=600');
    const spec = { protocol: 'tcp', address: '192.0.2.80', port: 8080 };
    const other = await admin.post('/virtual-services', { name: 'other', spec });
    expect(other.status).toBe(202);
    const path = `/virtual-services/${(other.body as Answer).object.id}`;
    expect((await admin.patch(path, { spec: { scheduler: 'rr' } })).status).toBe(202);
    expect(problemOf(await admin.patch(`${path}?confirmWithinSeconds=60`, { tags: ['a'] })).detail).toContain(
      'Only one',
    );
    const servers = `/virtual-services/${serviceId}/real-servers`;
    const [server] = ((await admin.get(servers)).body as { items: { id: string }[] }).items;
    for (const adminState of ['drain', 'disabled']) {
      const answer = await admin.patch(`${servers}/${server?.id ?? ''}`, { spec: { adminState } });
      expect([adminState, answer.status]).toEqual([adminState, 202]);
    }
    expect((await admin.post(`/revisions/${number}/undo`, {})).status).toBe(202);
    expect((await admin.patch(`${servers}/${server?.id ?? ''}`, { spec: { adminState: 'enabled' } })).status).toBe(202);
    expect((await admin.delete(path)).status).toBe(202);
  });

  it('is rolled back automatically when nobody confirms it, and the reason is shown everywhere', async () => {
    const number = await change('rr');
    await expire();
    await ended(number);
    expect(await schedulerNow()).toBe('wlc');
    expect(await revision(number)).toMatchObject({ state: 'rolled-back', reason: 'It was not confirmed in time.' });
    expect(await revision(number + 1)).toMatchObject({
      title: expect.stringContaining('not confirmed in time') as string,
    });
    const [event] = ((await admin.get('/events?type=revision-rolled-back')).body as { items: { message: string }[] })
      .items;
    expect(event?.message).toContain('It was not confirmed in time.');
    const [operation] = (
      (await admin.get('/operations?kind=revision.roll-back')).body as { items: { title: string }[] }
    ).items;
    expect(operation?.title).toContain(`Roll back revision ${number}`);
    const audited = await database.rows<{ after: { reason: string } }>(
      `SELECT after FROM audit_entry WHERE action = 'revision.roll-back' ORDER BY position DESC LIMIT 1`,
    );
    expect(audited[0]?.after.reason).toBe('It was not confirmed in time.');
    expect(problemOf(await admin.post(`/revisions/${number}/confirm`, {})).detail).toContain('not confirmed in time');
  });

  it('is rolled back early when the state of its service gets worse and stays worse', async () => {
    const number = await change('rr', '?confirmWithinSeconds=3600');
    seen = { '10.88.0.1': { state: 'down' } };
    await ended(number);
    expect((await revision(number)).reason).toContain('shop was up and is now degraded');
    expect(await schedulerNow()).toBe('wlc');
  });

  it('is not rolled back for a server that it takes out itself', async () => {
    const listed = await admin.get(`/virtual-services/${serviceId}/real-servers`);
    const [server] = (listed.body as { items: { id: string }[] }).items;
    const path = `/virtual-services/${serviceId}/real-servers/${server?.id ?? ''}`;
    const answer = await admin.patch(`${path}?confirmWithinSeconds=60`, { spec: { adminState: 'disabled' } });
    const number = (answer.body as Answer).revision ?? -1;
    await new Promise((resolve) => setTimeout(resolve, 11_000));
    expect(await revision(number)).toMatchObject({ state: 'unconfirmed' });
    await admin.post(`/revisions/${number}/undo`, {});
  });

  it('survives a manager restart: the next manager keeps the deadline and rolls it back on time', async () => {
    const number = await change('sed', '?confirmWithinSeconds=600');
    clearInterval(speaking);
    await manager.stop();
    await cluster.startNextManager();
    ({ manager, admin } = cluster);
    // The director has not reported yet, which is no reason to roll back.
    await new Promise((resolve) => setTimeout(resolve, 3000));
    expect(await revision(number)).toMatchObject({ state: 'unconfirmed' });
    await manager.stop();
    await expire();
    await cluster.startNextManager();
    ({ manager, admin } = cluster);
    await ended(number);
    expect(await revision(number)).toMatchObject({ state: 'rolled-back' });
    expect(await schedulerNow()).toBe('wlc');
  });

  it('rolls back only its own edits when others have changed something since', async () => {
    const number = await change('rr');
    await database.rows(`UPDATE virtual_service SET tags = '{later}' WHERE id = $1`, [serviceId]);
    await expire();
    await ended(number);
    expect((await admin.get(`/virtual-services/${serviceId}`)).body).toMatchObject({
      tags: ['later'],
      spec: { scheduler: 'wlc' },
    });
  });

  it('accepts a timeout between 30 seconds and an hour', async () => {
    const patch = await admin.patch(`/virtual-services/${serviceId}?confirmWithinSeconds=29`, { spec: {} });
    expect(problemOf(patch).errors?.[0]?.pointer).toBe('/query/confirmWithinSeconds');
  });
});

describe('the blast radius', () => {
  it('refuses too large a change with its counts, unless overridden; new services do not count', async () => {
    await admin.patch('/change-control', { spec: { maxServices: 0, maxServers: 0, maxServerPercent: 10 } });
    const path = `/virtual-services/${serviceId}`;
    const refused = problemOf(await admin.patch(path, { spec: { scheduler: 'rr' } }));
    expect(refused).toMatchObject({ status: 409, code: 'blast-radius' });
    expect(refused.detail).toBe(
      'This change affects 1 service (limit: 0) and removes traffic from 0 of 2 active servers (limit: 0, or 10 %).',
    );
    expect(problemOf(await admin.delete(`${path}?dryRun=true`)).detail).toContain('from 2 of 2 active servers');
    const spec = { protocol: 'tcp', address: '192.0.2.80', port: 81 };
    expect((await admin.post('/virtual-services', { name: 'new', spec })).status).toBe(202);
    expect((await admin.patch(`${path}?confirmBlastRadius=true`, { spec: { scheduler: 'rr' } })).status).toBe(202);
    await admin.patch('/change-control', { spec: { maxServices: 10, maxServers: 50, maxServerPercent: 25 } });
    expect((await admin.patch(path, { spec: { scheduler: 'wlc' } })).status).toBe(202);
  });
});
