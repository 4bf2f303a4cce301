import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { KNOWN_SECTIONS, type MachineReport, type MachineState, type ObservedCopy } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { readServedSite } from '../harness/documents.js';
import type { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';

const GIB = 1024 ** 3;
const SINCE = '2026-11-21T10:00:00.000Z';
const LIMIT_MS = 60_000;

interface SiteBody {
  readonly id: string;
  readonly spec: { readonly store: string };
  readonly status: { readonly move: { readonly phase: string } | null; readonly copies: readonly { store: string }[] };
}
interface OperationBody {
  readonly id: string;
  readonly state: string;
  readonly percent: number;
  readonly error: { readonly code: string; readonly message: string } | null;
  readonly warning: string | null;
  readonly steps: readonly { readonly detail: string | null }[];
}

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let database: TestDatabase;
const machines: { readonly machine: HandMachine; readonly redis: Redis }[] = [];
/** The last document that each node received, and the successive states in which the node had to serve the site. */
const told = new Map<string, MachineState>();
const served: string[] = [];
/** The serving states of all sites, with one line for each document. */
const allServed = new Set<string>();
/** What the agents report: how far the copies have progressed. */
let copying: ObservedCopy['state'] = 'near';
/** Names of sites whose files cannot be copied. */
const broken = new Set<string>();
let talking: NodeJS.Timeout;
let site: { readonly id: string };

async function join(name: string, role: MachineRole, address: string): Promise<HandMachine> {
  const machine = await HandMachine.join(manager, stores, name, [role]);
  await database.rows('UPDATE machine SET addresses = $2, facts = $3 WHERE id = $1', [
    machine.id,
    JSON.stringify([{ address, prefixLength: 24 }]),
    JSON.stringify({ agentVersion: '0.4.0', sections: KNOWN_SECTIONS }),
  ]);
  const redis = await machine.connect();
  machines.push({ machine, redis });
  await machine.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') {
      const { state } = payload as { state: MachineState };
      told.set(machine.id, state);
      const all = state.sections?.sites?.served.map((one) => `${one.state} on ${one.store}`);
      if (all !== undefined) allServed.add(all.join(', '));
      const shown = state.sections?.sites?.served.find(({ user }) => user === 'shop');
      const as = shown === undefined ? '' : `${shown.state} on ${shown.store}`;
      if (as !== '' && served.at(-1) !== as) served.push(as);
    }
    await machine.answer(redis, commandId);
  });
  return machine;
}

/** Acts as an agent that applies its document at once. */
function wordsOf({ id }: HandMachine): Partial<MachineReport> {
  const document = told.get(id);
  const { stores: kept = [], mounts = [], copies = [], outsideCopies = [] } = document?.sections ?? {};
  return {
    at: new Date().toISOString(),
    agentVersion: '0.4.0',
    sections: [...KNOWN_SECTIONS],
    appliedRevision: document?.revision ?? 0,
    stores: kept.map((store) => ({
      id: store.id,
      state: 'ready',
      detail: 'As it shall be.',
      since: SINCE,
      archives: [],
      totalBytes: 100 * GIB,
      freeBytes: store.name === 'small' ? GIB : 50 * GIB,
      folders: store.folders.map(({ name }) => ({ name, usedBytes: 2 * GIB, usedFiles: 1000 })),
    })),
    mounts: mounts.map((mount) => ({
      id: mount.id,
      state: 'mounted',
      detail: 'It answers.',
      since: SINCE,
      room: { totalBytes: 10 * GIB, freeBytes: 8 * GIB },
    })),
    copies: [...copies, ...outsideCopies].map((copy) => ({
      id: copy.id,
      state: broken.has(copy.site) ? 'failed' : copying,
      since: new Date().toISOString(),
      detail: broken.has(copy.site) ? 'The other store is full.' : 'All files are copied.',
      lastRound: copy.lastRound,
      percent: 40,
      copiedBytes: GIB,
      roundMs: 100,
    })),
  };
}

const talk = (): void => {
  for (const { machine, redis } of machines) {
    void machine.report(redis, machine.machineReport(wordsOf(machine))).catch(() => undefined);
  }
};
const siteNow = async (): Promise<SiteBody> => (await admin.get(`/sites/${site.id}`)).body as SiteBody;
const begin = async (body: object): Promise<OperationBody> => {
  const answer = await admin.post(`/sites/${site.id}/move`, body);
  if (answer.status !== 202) throw new Error(answer.text);
  return (answer.body as { operation: OperationBody }).operation;
};
async function endOf({ id }: OperationBody): Promise<OperationBody> {
  let operation: OperationBody | undefined;
  await eventually('the operation to end', LIMIT_MS, async () => {
    operation = (await admin.get(`/operations/${id}`)).body as OperationBody;
    return operation.state !== 'running';
  });
  if (operation === undefined) throw new Error('There is no operation');
  return operation;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin, database } = cluster);
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  const first = await join('filer-1', 'storage', '10.77.0.30');
  const second = await join('filer-2', 'storage', '10.77.0.31');
  await join('node-1', 'app-server', '10.77.0.21');
  for (const [name, { id }] of [['main', first], ['fast', second], ['small', second]] as const) {
    await admin.post('/stores', { name, spec: { nodeId: id, sizeBytes: 100 * GIB } });
  } // prettier-ignore
  const made = await admin.post('/sites', { spec: { domains: ['shop.example'], quotaBytes: 10 * GIB } });
  site = (made.body as { object: { id: string } }).object;
  talking = setInterval(talk, 300);
  await eventually('the stores to be ready', LIMIT_MS, async () => {
    const { status } = await admin.post(`/sites/${site.id}/move?dryRun=true`, { store: 'fast' });
    return status === 200;
  });
}, 120_000);
afterAll(async () => {
  clearInterval(talking);
  for (const { machine } of machines) await machine.leave();
  await cluster.stop();
});

describe('a site that moves to another store', () => {
  it('gets a forecast from a dry run, which changes nothing', async () => {
    const answer = await admin.post('/sites/move?dryRun=true', { from: 'main', store: 'fast' });
    expect(answer.body).toMatchObject({
      operation: null,
      neededBytes: 2 * GIB,
      freeBytes: 50 * GIB,
      items: [{ name: 'shop', from: 'main', bytes: 2 * GIB, files: 1000, pauseSeconds: 1.6, isPauseMeasured: false }],
    });
    expect((await siteNow()).status.move).toBeNull();
  });

  it.each([
    ['a store without room', 'small', 'capacity', 'has 1024 MiB free, and 2048 MiB are needed'],
    ['the store that it is on', 'main', 'conflict', 'is already on the store main'],
    ['a store that is none', 'none', 'invalid-input', ''],
  ])('is not moved to %s', async (_, store, code, words) => {
    const refused = problemOf(await admin.post(`/sites/${site.id}/move`, { store }));
    expect(refused).toMatchObject({ code, detail: expect.stringContaining(words) as string });
  });

  it('is paused, switched and released in this order, and leaves a copy behind', async () => {
    served.length = 0;
    await database.rows(`UPDATE site SET former_store = 'main'`, []);
    const ended = await endOf(await begin({ store: 'fast' }));
    const { formerStore, phpRestartedAt, pagesPurgedAt } = await readServedSite(manager, 'shop');
    expect([formerStore, phpRestartedAt, pagesPurgedAt]).toEqual(['main', expect.any(String), expect.any(String)]);
    expect(ended).toMatchObject({ state: 'succeeded', percent: 100, result: { sites: [{ phase: 'moved' }] } });
    // The first document only brings the former store, which was set above.
    expect(served).toEqual(['active on main', 'paused on main', 'paused on fast', 'active on fast']);
    expect(await siteNow()).toMatchObject({
      spec: { store: 'fast' },
      status: { move: null, copies: [{ store: 'main' }] },
    });
  }, 120_000);

  it('gets a forecast based on the measured pause', async () => {
    const [{ ms }] = (await database.rows('SELECT pause_ms AS ms FROM site_move', [])) as [{ ms: number }];
    expect((await admin.post(`/sites/${site.id}/move?dryRun=true`, { store: 'main' })).body).toMatchObject({
      items: [{ isPauseMeasured: true, pauseSeconds: Math.round((ms / 1000) * 10) / 10 }],
    });
  });

  it('stays where it is whatever revision is restored', async () => {
    const { items } = (await admin.get('/revisions?limit=100')).body as { items: { number: number; title: string }[] };
    const made = items.find(({ title }) => title.includes('Create the site'));
    expect((await admin.post(`/revisions/${made?.number ?? 0}/restore`, {})).status).toBe(202);
    expect((await siteNow()).spec.store).toBe('fast');
    expect((await readServedSite(manager, 'shop')).formerStore).toBe('main');
  });

  it('keeps its former store from being removed until its copy is deleted', async () => {
    const { items } = (await admin.get('/stores')).body as { items: { id: string; name: string }[] };
    const main = items.find(({ name }) => name === 'main')?.id ?? '';
    const remove = (): ReturnType<ApiClient['delete']> => admin.delete(`/stores/${main}`);
    expect(problemOf(await remove()).detail).toBe('The store main still holds copies of moved sites: shop.');
    expect((await admin.post(`/sites/${site.id}/move/release`, {})).status).toBe(202);
    const [filer] = machines;
    await eventually('the copy to be deleted', LIMIT_MS, () => {
      const [store] = told.get(filer?.machine.id ?? '')?.sections?.stores ?? [];
      return Promise.resolve(store?.folders.length === 0 && store.purged?.[0]?.name === 'shop');
    });
    expect((await siteNow()).status.copies).toEqual([]);
  });

  it('stays when the move is cancelled, and the partial copy is deleted', async () => {
    copying = 'copying';
    const begun = await begin({ store: 'main' });
    await eventually('the copy to begin', LIMIT_MS, async () => {
      return ((await admin.get(`/operations/${begun.id}`)).body as OperationBody).percent > 10;
    });
    expect(problemOf(await admin.post(`/sites/${site.id}/move`, { store: 'main' })).detail).toContain(
      'already being moved',
    );
    expect((await admin.post(`/sites/${site.id}/move/cancel`, {})).status).toBe(200);
    expect(await endOf(begun)).toMatchObject({ state: 'failed', error: { code: 'cancelled' } });
    expect(await siteNow()).toMatchObject({ spec: { store: 'fast' }, status: { move: null, copies: [] } });
  }, 120_000);

  it('completes the move even if the manager stops during it', async () => {
    const begun = await begin({ store: 'main', keepDays: 0 });
    await eventually('the copy to begin', LIMIT_MS, async () => (await siteNow()).status.move?.phase === 'copying');
    await cluster.restart();
    ({ manager, admin } = cluster);
    copying = 'near';
    expect(await endOf(begun)).toMatchObject({ state: 'succeeded' });
    expect(await siteNow()).toMatchObject({ spec: { store: 'main' }, status: { copies: [] } });
  }, 180_000);
});

describe('an external NFS server', () => {
  const node = (): MachineState | undefined => told.get(machines.at(-1)?.machine.id ?? '');

  beforeAll(async () => {
    await admin.post('/stores', { name: 'nas', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
    await eventually('it to be ready', LIMIT_MS, async () => {
      return (await admin.post(`/sites/${site.id}/move?dryRun=true`, { store: 'nas' })).status === 200;
    });
  }, 120_000);

  it('has its free space reported by the nodes that use it', async () => {
    const { items } = (await admin.get('/stores')).body as { items: { name: string; status: object }[] };
    expect(items.find(({ name }) => name === 'nas')?.status).toMatchObject({
      state: 'ready',
      totalBytes: 10 * GIB,
      freeBytes: 8 * GIB,
    });
  });

  it('receives a site that a node copies, and the site can move back', async () => {
    copying = 'copying';
    const going = await begin({ store: 'nas' });
    await eventually('the node to copy', LIMIT_MS, () =>
      Promise.resolve(node()?.sections?.outsideCopies !== undefined),
    );
    expect(node()?.sections?.outsideCopies).toMatchObject([
      { site: 'shop', from: 'main', to: 'nas', isToOutside: true },
    ]);
    [copying, served.length] = ['near', 0];
    expect(await endOf(going)).toMatchObject({ state: 'succeeded' });
    expect(served).toEqual(['paused on main', 'paused on nas', 'active on nas']);
    const ended = await endOf(await begin({ store: 'main' }));
    expect([ended.state, ended.steps[0]?.detail]).toEqual([
      'succeeded',
      expect.stringMatching(/stays on the external NFS server/),
    ]);
    expect(await siteNow()).toMatchObject({ spec: { store: 'main' }, status: { copies: [] } });
  }, 120_000);
});

describe('a whole store', () => {
  const idOf = async (path: string, name: string): Promise<string> => {
    const { items } = (await admin.get(path)).body as { items: { id: string; name: string }[] };
    return items.find((one) => one.name === name)?.id ?? '';
  };
  const placeOf = async (name: string): Promise<string> =>
    ((await admin.get(`/sites/${await idOf('/sites', name)}`)).body as SiteBody).spec.store;
  const ask = async (verb: string, body: object = {}): Promise<OperationBody> => {
    const answer = await admin.post(`/stores/${await idOf('/stores', 'main')}/move${verb}`, body);
    if (answer.status !== 202) throw new Error(answer.text);
    return (answer.body as { operation: OperationBody }).operation;
  };

  beforeAll(async () => {
    for (const name of ['blog', 'gone']) {
      expect((await admin.post('/sites', { name, spec: { domains: [`${name}.example`], store: 'main' } })).status).toBe(
        202,
      );
    }
    const deleted = await admin.delete(`/sites/${await idOf('/sites', 'gone')}`);
    expect(deleted.status, deleted.text).toBe(202);
  });

  it('moves site by site, and names the sites that stay', async () => {
    broken.add('blog');
    const ended = await endOf(await ask('', { store: 'fast' }));
    expect([ended.state, ended.error?.message]).toEqual(['failed', expect.stringMatching(/^blog: .*is full/)]);
    expect([await placeOf('shop'), await placeOf('blog')]).toEqual(['fast', 'main']);
    broken.clear();
    const rest = await endOf(await ask('', { store: 'fast' }));
    expect([rest.state, rest.warning]).toEqual(['succeeded', expect.stringMatching(/^gone stays: It is archived/)]);
    expect(await placeOf('blog')).toBe('fast');
  }, 180_000);

  it('can be moved back the same way', async () => {
    expect(await endOf(await ask('/return'))).toMatchObject({ state: 'succeeded' });
    expect([await placeOf('shop'), await placeOf('blog')]).toEqual(['fast', 'main']);
  }, 120_000);

  it('keeps all sites that have not switched when the move is cancelled', async () => {
    await endOf(await begin({ store: 'main' }));
    copying = 'copying';
    const begun = await ask('', { store: 'fast' });
    await eventually('the first copy', LIMIT_MS, async () => {
      return ((await admin.get(`/operations/${begun.id}`)).body as OperationBody).percent > 10;
    });
    const main = await idOf('/stores', 'main');
    expect((await admin.post(`/stores/${main}/move/cancel`, {})).status).toBe(200);
    expect(await endOf(begun)).toMatchObject({ state: 'failed', error: { code: 'cancelled' } });
    expect([await placeOf('shop'), await placeOf('blog')]).toEqual(['main', 'main']);
    expect(problemOf(await admin.post(`/stores/${main}/move/cancel`, {})).detail).toContain('is being moved');
  }, 180_000);

  it('keeps all sites when they must move together and one cannot', async () => {
    copying = 'near';
    broken.add('shop');
    const ended = await endOf(await ask('', { store: 'fast', together: true }));
    broken.clear();
    expect(ended.error?.message).toMatch(
      /^blog: It was to move together with shop, which cannot move: The other store is full/,
    );
    expect([await placeOf('shop'), await placeOf('blog')]).toEqual(['main', 'main']);
  }, 120_000);

  it.each([
    ['switches in one common pause', '', { store: 'fast', together: true }, 'main', 'fast'],
    ['comes back in one, too', '/return', {}, 'fast', 'main'],
  ])(
    '%s',
    async (_, verb, body, from, to) => {
      allServed.clear();
      expect(await endOf(await ask(verb, body))).toMatchObject({ state: 'succeeded', percent: 100 });
      expect([...allServed]).toEqual(
        [`paused on ${from}`, `paused on ${to}`, `active on ${to}`].map((as) => `${as}, ${as}`),
      );
      expect([await placeOf('shop'), await placeOf('blog')]).toEqual([to, to]);
    },
    120_000,
  );
});
