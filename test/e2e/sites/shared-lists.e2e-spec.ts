import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  type CommandOutcome,
  type CommandPayload,
  commandPayloads,
  type MachineReport,
  SERVED_SITES_PATH,
} from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { DocumentUpkeep } from '../../../apps/manager/src/fleet/machine-documents/document-upkeep.js';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';
import { SiteSnapshots } from '../../../apps/manager/src/sites/documents/site-snapshots.js';
import { DocumentStore } from '../../../apps/node-agent/src/machine-state/document.store.js';
import { CommandRefused } from '../../../apps/node-agent/src/shared/command-errors.js';
import { Log } from '../../../apps/node-agent/src/shared/log.js';
import { StateDirectory } from '../../../apps/node-agent/src/shared/state-directory.js';
import { SiteReports } from '../../../apps/node-agent/src/sites/site-reports.js';
import { SharedObjects1798500004000 } from '../../../migrations/1798500004000-shared-objects.js';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { newestDocuments } from '../harness/documents.js';
import { eventually } from '../harness/eventually.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';

const FACTS = { agentVersion: '0.4.0', sections: ['stores', 'mounts', 'sites'] };
const SITES = 200;
const silent = new Log('error', () => undefined, () => new Date()); // prettier-ignore

type Sent = CommandPayload<'machine-state.apply'>;

/** A node with the agent's real document store. */
interface Member {
  readonly machine: HandMachine;
  readonly documents: DocumentStore;
  /** The payloads by command id. */
  readonly received: Map<string, Sent>;
}

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let current: Member;
let other: Member;
let siteId: string;

async function apply({ documents }: Member, { state, edits }: Sent): Promise<Partial<CommandOutcome>> {
  try {
    await documents.accept(documents.complete(state, edits));
    return { result: { listHashes: state.listHashes } };
  } catch (error) {
    if (!(error instanceof CommandRefused)) throw error;
    return { outcome: 'refused', error: { code: error.code, message: error.message } };
  }
}

async function addMember(name: string, number: number, roles: readonly MachineRole[]): Promise<Member> {
  const machine = await HandMachine.join(manager, stores, name, roles);
  const addresses = JSON.stringify([{ address: `10.77.0.${number}`, prefixLength: 24 }]);
  await manager.query(
    `UPDATE machine SET addresses = '${addresses}', facts = '${JSON.stringify({ ...FACTS, links: [] })}' WHERE name = '${name}'`,
  );
  const path = join(stores.dir, name);
  await mkdir(path);
  const member = {
    machine,
    documents: new DocumentStore(new StateDirectory(path), silent),
    received: new Map(),
  };
  const redis = await machine.connect();
  // Like an agent, run each command once, because the relay delivers it again if the answer is slow.
  const outcomes = new Map<string, Partial<CommandOutcome>>();
  await machine.work(async ({ commandId, type, payload }) => {
    if (type !== 'machine-state.apply') return machine.answer(redis, commandId);
    if (!outcomes.has(commandId)) {
      const sent = commandPayloads[type].parse(payload);
      member.received.set(commandId, sent);
      outcomes.set(commandId, await apply(member, sent));
    }
    return machine.answer(redis, commandId, outcomes.get(commandId));
  });
  return member;
}

/** Waits until a change has succeeded, and checks that each node has exactly the manager's lists. */
async function finish(answer: { readonly body: unknown }): Promise<void> {
  const { id } = (answer.body as { operation: { id: string } }).operation;
  const readState = async (): Promise<string> =>
    ((await admin.get(`/operations/${id}`)).body as { state: string }).state;
  await eventually('the operation to end', 20_000, async () => (await readState()) !== 'running');
  expect(await readState()).toBe('succeeded');
  const wanted = await newestDocuments(manager);
  for (const { machine, documents } of [current, other]) {
    expect(documents.current()?.sections).toEqual(wanted.get(machine.id)?.sections);
  }
}

const changeSite = (alias: string, query = ''): ReturnType<ApiClient['patch']> =>
  admin.patch(`/sites/${siteId}${query}`, { spec: { domains: ['site-100.example', `${alias}.example`] } });

/** Makes a change of one site, and returns how many sites each of a node's commands carried. */
async function countSentSites(member: Member, alias: string): Promise<number[]> {
  member.received.clear();
  await finish(await changeSite(alias));
  return [...member.received.values()].map(({ state }) => state.sections?.sites?.served.length ?? 0);
}

async function countObjects(where = 'true'): Promise<number> {
  const [row] = await manager.query<{ count: number }>(`SELECT count(*)::int FROM shared_object WHERE ${where}`);
  return row?.count ?? 0;
}

async function restartManager(): Promise<void> {
  await cluster.restart();
  ({ manager, admin } = cluster);
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  current = await addMember('current', 21, ['app-server', 'storage']);
  other = await addMember('other', 22, ['app-server']);
  await admin.post('/stores', { name: 'main', spec: { nodeId: current.machine.id, sizeBytes: 1024 ** 3 } });
  const sites = Array.from({ length: SITES }, (_, at) => ({ spec: { domains: [`site-${at}.example`], php: false } }));
  await finish(await admin.post('/sites/bulk', { sites }));
  const [site] = await manager.query<{ id: string }>(`SELECT id FROM site WHERE 'site-100.example' = ANY (domains)`);
  siteId = site?.id ?? '';
});
afterAll(async () => {
  for (const { machine } of [current, other]) await machine.leave();
  await cluster.stop();
});

describe('a change of one site', () => {
  it('sends an agent only that site, and stores it once', async () => {
    const before = await countObjects();
    expect(await countSentSites(current, 'first')).toEqual([1]);
    expect(await countObjects(`body->'domains' ? 'first.example'`)).toBe(1);
    // The site, the list, and a chunk that may have been split in two.
    expect((await countObjects()) - before).toBeLessThanOrEqual(4);
  });

  it('is sent again whole to a node that has lost its lists, and the next change is small again', async () => {
    await current.documents.remove();
    expect(await countSentSites(current, 'third')).toEqual([1, SITES]);
    expect(await countSentSites(current, 'fourth')).toEqual([1]);
  });

  it('is shown with the whole document in its command', async () => {
    const body: unknown = (await admin.get(`/commands/${[...current.received.keys()].at(-1) ?? ''}`)).body;
    expect((body as { spec: { payload: Sent } }).spec.payload.state.sections).toEqual(
      current.documents.current()?.sections,
    );
  });
});

describe('a report that omits what is normal', () => {
  interface Status {
    readonly usedBytes: number | null;
    readonly nodes: readonly { readonly name: string; readonly state: string }[];
  }
  const readStatus = async (id: string): Promise<Status> =>
    ((await admin.get(`/sites/${id}`)).body as { status: Status }).status;
  const readState = async (id: string): Promise<string | undefined> =>
    (await readStatus(id)).nodes.find(({ name }) => name === 'current')?.state;

  async function report(part: Partial<MachineReport>): Promise<void> {
    const observations = manager.app.get(ObservationStore, { strict: false });
    for (const { machine } of [current, other]) {
      const own = machine.machineReport({ ...FACTS, appliedRevision: 1, ...part });
      await observations.put(manager.app.get(DataSource).manager, machine.id, { report: own, observedAt: new Date() });
    }
  }

  it('says which sites the node serves, so that a site it lacks is not shown as served', async () => {
    const { sections, listHashes } = current.documents.current() ?? {};
    const reports = new SiteReports();
    reports.observe(sections?.sites?.served ?? [], () => null, new Date(), listHashes?.[SERVED_SITES_PATH]);
    expect(reports.report()).toMatchObject({ sites: [], sitesOmitted: SITES });
    const added = await admin.post('/sites', { spec: { domains: ['late.example'], php: false } });
    const { id } = (added.body as { object: { id: string } }).object;
    await finish(added);
    await report(reports.report());
    expect([await readState(siteId), await readState(id)]).toEqual(['serving', 'waiting']);
    expect((await admin.get('/sites?only=unhealthy')).body).toMatchObject({ items: [{ id }] });
    await report({ ...reports.report(), sitesHash: 'x'.repeat(43) });
    expect(await readState(siteId)).toBe('unknown');
    await finish(await admin.delete(`/sites/${id}`));
  });

  it('leaves the last disk usage in force', async () => {
    const [kept] = current.documents.current()?.sections?.stores ?? [];
    const folders = (kept?.folders ?? []).map(({ name }) => ({ name, usedBytes: 7, usedFiles: 1 }));
    const store = {
      id: kept?.id ?? '',
      state: 'ready' as const,
      detail: '',
      since: new Date().toISOString(),
      totalBytes: 9,
      freeBytes: 2,
      archives: [],
    };
    await report({ stores: [{ ...store, folders }] });
    for (const _time of [1, 2]) await report({ stores: [{ ...store, folders: [], isUsageOmitted: true }] });
    expect((await readStatus(siteId)).usedBytes).toBe(7);
  });
});

describe('the sites that a change reads', () => {
  const served = (): string => JSON.stringify(current.documents.current()?.sections?.sites);

  it('do not include what a dry run wrote', async () => {
    await changeSite('dry', '?dryRun=true');
    await finish(await admin.post('/sites', { spec: { domains: ['added.example'], php: false } }));
    expect(served()).toContain('added.example');
    expect(served()).not.toContain('dry.example');
  });

  it('include rows that were edited or deleted with SQL, which the next revision records', async () => {
    await manager.query(`UPDATE site SET domains = '{by-hand.example}' WHERE 'site-7.example' = ANY (domains)`);
    await manager.query(`DELETE FROM site WHERE 'added.example' = ANY (domains)`);
    await finish(await changeSite('after-sql'));
    expect(served()).toContain('by-hand.example');
    expect(served()).not.toContain('added.example');
    const recorded = await manager.query<{ domain: string }>(
      `SELECT body->'domains'->>0 AS domain FROM configuration_object
       WHERE to_revision = (SELECT max(number) FROM configuration_revision) ORDER BY 1`,
    );
    expect(recorded.map(({ domain }) => domain)).toEqual(['added.example', 'site-100.example', 'site-7.example']);
  });

  it('include a site whose owned object has changed, and no other site', async () => {
    await manager.query(`CREATE TABLE owned (site_id char(26));
      CREATE TRIGGER stamp AFTER INSERT ON owned FOR EACH ROW EXECUTE FUNCTION stamp_owning_site()`);
    const asked = new Set<string>();
    manager.app.get(SiteSnapshots, { strict: false }).contribute({
      table: 'owned',
      read: (_tx, sites) => {
        for (const { id } of sites) asked.add(id);
        return Promise.resolve(new Map([[siteId, { keepsFilesOpen: true }]]));
      },
    });
    await manager.query(`INSERT INTO owned VALUES ('${siteId}')`);
    await finish(await admin.post('/addresses', { spec: { address: '192.0.2.81' } }));
    expect([...asked]).toEqual([siteId]);
    expect(served()).toContain('keepsFilesOpen');
  });
});

describe('the stored lists', () => {
  it('are deleted when no kept document needs them, and the next manager reads the others', async () => {
    await manager.query(
      'DELETE FROM machine_state s WHERE revision < (SELECT max(revision) FROM machine_state WHERE machine_id = s.machine_id)',
    );
    await manager.app.get(DocumentUpkeep, { strict: false }).work();
    expect(await countObjects(`body ? 'domains'`)).toBe(SITES);
    await restartManager();
    expect(Math.max(...(await countSentSites(current, 'seventh')))).toBe(1);
  });

  it('go back into the documents when the migration is reverted, and are shared again afterwards', async () => {
    const before = await newestDocuments(manager);
    await manager.app.get(DataSource).transaction(async ({ queryRunner }) => {
      if (queryRunner === undefined) throw new Error('A transaction has no query runner');
      const migration = new SharedObjects1798500004000();
      await migration.down(queryRunner);
      await migration.up(queryRunner);
    });
    expect(await countObjects()).toBe(0);
    expect(await newestDocuments(manager)).toEqual(before);
    await manager.app.get(DocumentUpkeep, { strict: false }).work();
    expect(await countObjects(`body ? 'domains'`)).toBe(SITES);
    expect(await countSentSites(current, 'eighth')).toEqual([1]);
  });
});

describe('an upgrade of an agent', () => {
  it.each(['0.5.0', '0.5.1'])(
    'to %s brings the whole document again, because its predecessor has dropped unknown fields',
    async (agentVersion) => {
      const redis = await current.machine.connect();
      const addresses = [
        { address: '10.77.0.21', prefixLength: 24, device: 'eth0', mac: '02:00:00:00:00:01', managed: false },
      ];
      await current.documents.remove();
      await current.machine.report(redis, current.machine.machineReport({ ...FACTS, agentVersion, addresses }));
      await expect.poll(() => current.documents.current()?.sections?.sites?.served).toHaveLength(SITES);
    },
  );
});
