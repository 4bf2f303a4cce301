import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { newestDocuments } from '../harness/documents.js';
import { problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';

const [DIRECTOR, FILER, NODE] = ['A', 'B', 'C'].map((letter) => `01J9Z3N8Q4W7Y2T5R6V0X1B3C${letter}`) as [
  string,
  string,
  string,
];
const GIB = 1024 ** 3;

interface StoreBody {
  readonly id: string;
  readonly name: string;
  readonly revision: number;
  readonly spec: { readonly fsid: number | null; readonly isDefault: boolean };
}

let cluster: TestCluster;

const create = async (name: string, spec: object): Promise<StoreBody> => {
  const answer = await cluster.admin.post('/stores', { name, spec });
  if (answer.status !== 202) throw new Error(answer.text);
  return (answer.body as { object: StoreBody }).object;
};
const sectionsOf = async (machineId: string): Promise<Record<string, unknown> | undefined> =>
  (await newestDocuments(cluster.manager)).get(machineId)?.sections;

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([
    { id: DIRECTOR, name: 'director-1', role: 'director', address: '10.77.0.11' },
    { id: FILER, name: 'filer-1', role: 'storage', address: '10.77.0.30' },
    { id: NODE, name: 'node-1', role: 'app-server', address: '10.77.0.21' },
  ]);
  await cluster.database.rows(
    `UPDATE machine SET facts = '{"agentVersion":"0.4.0","sections":["stores","mounts","sites"]}' WHERE id <> $1`,
    [DIRECTOR],
  );
});
afterAll(() => cluster.stop());

describe('stores', () => {
  it('are sent to the node that exports them and to the nodes that mount them', async () => {
    const { id, spec } = await create('main', { nodeId: FILER, sizeBytes: 100 * GIB });
    expect(spec).toMatchObject({ kind: 'machine', isDefault: true, fsid: expect.any(Number) as number });
    const kept = {
      id,
      name: 'main',
      fsid: spec.fsid,
      backing: { kind: 'image', sizeBytes: 100 * GIB },
      clients: [{ address: '10.77.0.21', isStore: false }],
      folders: [],
    };
    expect(await sectionsOf(FILER)).toEqual({ stores: [kept] });
    const source = { kind: 'nfs', servers: ['10.77.0.30'], path: '/main', version: '4.2', fsid: spec.fsid };
    expect(await sectionsOf(NODE)).toEqual({ mounts: [{ id, name: 'main', source }], sites: { served: [] } });
    expect(await sectionsOf(DIRECTOR)).toBeUndefined();
  });

  it('show in a dry run what the nodes would do', async () => {
    const spec = { nodeId: FILER, device: '/dev/vdb' };
    const body = (await cluster.admin.post('/stores?dryRun=true', { name: 'disk', spec })).body as object;
    const { plan } = body as { plan: { name: string; steps: { command: string }[] }[] };
    expect(plan.map(({ name, steps }) => [name, steps.map(({ command }) => command)])).toEqual([
      ['filer-1', ['host the store disk on /dev/vdb', 'export disk to 1 addresses']],
      ['node-1', ['mount disk from 10.77.0.30:/disk']],
    ]);
  });

  it('can be on an external NFS server, and can be the default', async () => {
    const servers = ['10.77.0.40', '10.77.0.41'];
    const nas = await create('nas', { kind: 'external', servers, path: '/export/sites', isDefault: true });
    expect(nas.spec).toMatchObject({ nfsVersion: '4.2', fsid: null, isDefault: true });
    expect(await sectionsOf(NODE)).toMatchObject({
      mounts: [
        { name: 'main' },
        { name: 'nas', source: { servers, path: '/export/sites', version: '4.2', fsid: null } },
      ],
    });
    const body = (await cluster.admin.get('/stores')).body as object;
    expect((body as { items: StoreBody[] }).items.map(({ name, spec }) => [name, spec.isDefault])).toEqual([
      ['main', false],
      ['nas', true],
    ]);
    await cluster.admin.patch(`/stores/${nas.id}`, { spec: { fsid: 7 } });
    expect(await sectionsOf(NODE)).toMatchObject({ mounts: [{ name: 'main' }, { source: { fsid: 7 } }] });
    expect((await cluster.admin.delete(`/stores/${nas.id}`)).status).toBe(202);
  });

  it('can grow, but cannot shrink or change their location', async () => {
    const { id } = await create('growing', { nodeId: FILER, sizeBytes: GIB });
    expect((await cluster.admin.patch(`/stores/${id}`, { spec: { sizeBytes: 2 * GIB } })).status).toBe(202);
    const { errors } = problemOf(
      await cluster.admin.patch(`/stores/${id}`, { spec: { sizeBytes: GIB, nodeId: NODE, fsid: 7 } }),
    );
    expect(errors).toMatchObject([
      { pointer: '/spec/nodeId', message: 'cannot be changed' },
      { pointer: '/spec/fsid', message: 'cannot be changed' },
      { pointer: '/spec/sizeBytes', message: expect.stringContaining('can only grow') as string },
    ]);
    await cluster.admin.delete(`/stores/${id}`);
  });

  it('get another node when theirs is no longer a member', async () => {
    const { id } = await create('orphan', { nodeId: FILER, device: '/dev/vdb' });
    // This has the same effect on the stores as the removal of their node.
    await cluster.database.rows('UPDATE store SET node_id = NULL WHERE id = $1', [id]);
    const { errors } = problemOf(await cluster.admin.patch(`/stores/${id}`, { spec: { nodeId: NODE } }));
    expect(errors).toMatchObject([{ message: expect.stringContaining('neither the role storage') as string }]);
    const spec = { nodeId: FILER, device: '/dev/sdc' };
    expect((await cluster.admin.patch(`/stores/${id}`, { spec })).status).toBe(202);
    expect((await sectionsOf(FILER))?.['stores']).toContainEqual(
      expect.objectContaining({ id, backing: { kind: 'device', path: '/dev/sdc' } }),
    );
    await cluster.admin.delete(`/stores/${id}`);
  });

  it('never reuse the fsid of another store', async () => {
    const first = await create('short', { nodeId: FILER, sizeBytes: GIB });
    await cluster.admin.delete(`/stores/${first.id}`);
    const second = await create('short', { nodeId: FILER, sizeBytes: GIB });
    expect(second.spec.fsid).toBeGreaterThan(first.spec.fsid ?? 0);
    await cluster.admin.delete(`/stores/${second.id}`);
  });

  it.each([
    ['no node', { sizeBytes: GIB }, '/spec/nodeId', 'is missing'],
    [
      'a node without the role',
      { nodeId: NODE, sizeBytes: GIB },
      '/spec/nodeId',
      'neither the role storage nor manager',
    ],
    ['no size', { nodeId: FILER }, '/spec/sizeBytes', 'unless device is'],
    ['two places', { nodeId: FILER, sizeBytes: GIB, device: '/dev/vdb' }, '/spec/device', 'not be given together'],
    ['a device elsewhere', { nodeId: FILER, device: '/dev/../etc/passwd;' }, '/spec/device', 'must be a device'],
    ['an external one without a path', { kind: 'external', servers: ['10.77.0.40'] }, '/spec/path', 'is missing'],
  ])('are refused with %s', async (_, spec, pointer, message) => {
    const { errors } = problemOf(await cluster.admin.post('/stores', { name: 'refused', spec }));
    expect(errors).toMatchObject([{ pointer, message: expect.stringContaining(message) as string }]);
  });

  it('come back after an undo with the fsid that their clients know', async () => {
    const { id, spec } = await create('undone', { nodeId: FILER, sizeBytes: GIB });
    const { revision } = (await cluster.admin.delete(`/stores/${id}`)).body as { revision: number };
    expect((await cluster.admin.post(`/revisions/${revision}/undo`, {})).status).toBe(202);
    expect((await cluster.admin.get(`/stores/${id}`)).body).toMatchObject({
      name: 'undone',
      spec: { fsid: spec.fsid },
    });
    await cluster.admin.delete(`/stores/${id}`);
  });
});
