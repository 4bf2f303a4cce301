import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { OperationsService } from '../../../../apps/manager/src/records/operations/operations.service.js';
import { FIND_NOTES } from '../../../../migrations/1800095000000-operation-notes.js';
import { type ApiClient, problemOf } from '../../harness/api-client.js';
import type { TestCluster } from '../../harness/cluster.js';
import { addOwnedSite, type OwnedSite, requireAccepted, startProvider } from '../../harness/hosting-provider.js';
import { startOperation } from './start-operation.js';

const JOB = { name: 'nightly', spec: { schedule: '@daily', command: 'true' } };

let cluster: TestCluster;
let operations: OperationsService;
let shop: OwnedSite;
let blog: OwnedSite;

const readPage = async (client: ApiClient, path: string, query = '') =>
  (await client.get(`${path}/activity${query}`)).body as {
    items: Schemas['SiteActivityView'][];
    page: { next: string };
  };
const listKinds = async (...request: Parameters<typeof readPage>) =>
  (await readPage(...request)).items.map(({ kind }) => kind);

beforeAll(async () => {
  cluster = await startProvider();
  operations = cluster.manager.app.get(OperationsService);
  shop = await addOwnedSite(cluster, 'shop');
  blog = await addOwnedSite(cluster, 'blog');
});
afterAll(() => cluster.stop());

it('lists the operations of one site page by page, also those of a deleted object', async () => {
  const id = await requireAccepted(shop.owner.post('/cron-jobs', { site: 'shop', ...JOB }));
  await requireAccepted(shop.owner.delete(`/cron-jobs/${id}`));
  const { items, page } = await readPage(shop.owner, shop.path, '?limit=1');
  expect(items).toMatchObject([{ kind: 'cron-job.delete', objectName: 'nightly', userName: 'shop' }]);
  expect(await listKinds(shop.owner, shop.path, `?cursor=${page.next}`)).toEqual([
    'cron-job.create',
    'mail-domain.create',
    'site.create',
  ]);
  expect((await blog.owner.get(`${shop.path}/activity`)).status).toBe(403);
});

it('refuses the cursor of another list, and that of another site', async () => {
  const sites = (await cluster.admin.get('/sites?limit=1')).body as { page: { next: string } };
  for (const { page } of [sites, await readPage(cluster.admin, blog.path, '?limit=1')]) {
    expect(problemOf(await cluster.admin.get(`${shop.path}/activity?cursor=${page.next}`)).errors).toMatchObject([
      { pointer: '/query/cursor', message: 'is a cursor of another list' },
    ]);
  }
});

it('names the file of a dump, and what it lacks', async () => {
  const subject = { type: 'database', id: 'orders', name: 'shop/orders' };
  const id = await startOperation(cluster, shop.owner, { kind: 'database.dump', title: 'Dump', subject });
  await operations.log(id, { line: 'node-1: 30 % the document is stored', isRoutine: true });
  await operations.succeed(id, { file: 'dumps/orders.sql.gz', notes: ['The dump has no routines.'] });
  const [newest] = (await readPage(shop.owner, shop.path)).items;
  expect(newest?.notes).toEqual(['The dump is in dumps/orders.sql.gz.', 'The dump has no routines.']);
});

it("hides moves and the details of an operator's work from the customer", async () => {
  const subject = { type: 'site', id: shop.id, name: 'shop' };
  const id = await startOperation(cluster, cluster.admin, { kind: 'backup.create', title: 'Back up', subject });
  await operations.log(id, { line: 'node-1: 50 % Writing to the vault', note: 'Writing to the vault' });
  await operations.fail(id, { code: 'conflict', message: 'The vault is full.', hint: null });
  await startOperation(cluster, cluster.admin, { kind: 'site.move', title: 'Move', subject });
  expect((await readPage(shop.owner, shop.path)).items[0]).toMatchObject({
    id,
    state: 'failed',
    userName: null,
    notes: [],
    error: null,
  });
  expect((await readPage(cluster.admin, shop.path)).items[1]).toMatchObject({
    notes: ['Writing to the vault'],
    error: { message: 'The vault is full.' },
  });
});

it('rewords messages only for a customer who asks for that', async () => {
  const readReason = async (client: ApiClient, prefer: string) =>
    ((await client.call('get', shop.path, { prefer })).body as Schemas['SiteView']).status.reason;
  expect(await readReason(shop.owner, 'owner-wording')).not.toContain('node-1');
  expect(await readReason(shop.owner, 'wait=1')).toContain('node-1');
  expect(await readReason(cluster.admin, 'owner-wording')).toContain('node-1');
});

it('shows the owner nothing of the cluster in the operations of an earlier release', async () => {
  const restore = { kind: 'backup.restore', title: 'Restore', subject: { type: 'site', id: blog.id, name: 'blog' } };
  const warning = 'The replaced files still take space. gone-7: It failed.';
  const lines = [
    'node-1: 30 % the document is stored',
    'Skip the files: not in the backup, and left as it is',
    'node-1: 99 % Restored html as of noon.',
    'node-1: 99 % The store main is slow.',
    'manager: 100 % It stays on node-1.',
    `manager: 100 % ${warning}`,
  ];
  const succeeded = await startOperation(cluster, blog.owner, restore);
  for (const line of lines) await operations.log(succeeded, line);
  await operations.succeed(succeeded, null, undefined, warning);
  const failed = await startOperation(cluster, blog.owner, restore);
  const hint = 'Enlarge it with "directorate stores update".';
  await operations.fail(failed, { code: 'conflict', message: 'node-1: The store main is full.', hint });
  await cluster.manager.query(FIND_NOTES);

  const read = async (path: string): Promise<unknown> =>
    (await blog.owner.call('get', path, { prefer: 'owner-wording' })).body;
  const error = {
    code: 'conflict',
    message: 'The server could not do this. Ask your provider for the details.',
    hint: null,
  };
  const pending = 'Some of the work is not finished. If that lasts, ask your provider.';
  const notes = ['Skip the files: not in the backup, and left as it is', 'Restored html as of noon.'];
  expect(await read(`${blog.path}/activity?limit=2`)).toMatchObject({
    items: [{ error }, { notes: [...notes, pending] }],
  });
  expect(await read(`${blog.path}/backups/runs`)).toMatchObject({
    runs: [{ messages: [error.message] }, { messages: notes }],
  });
  expect(await read(`/operations/${failed}`)).toMatchObject({ error });
  expect(await read(`/operations/${succeeded}`)).toMatchObject({ warning: pending });
  expect((await cluster.admin.get(`/operations/${failed}`)).body).toMatchObject({ error: { hint } });
});
