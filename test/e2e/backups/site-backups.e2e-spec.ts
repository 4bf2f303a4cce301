import { once } from 'node:events';
import { rm, stat } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Schemas } from '#libs/api-client';
import {
  backupBrowsing,
  type BackupStatus,
  KNOWN_SECTIONS,
  type MachineReport,
  type MachineState,
  restoreStep,
  siteParts,
} from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { DatabaseWatch } from '../../../apps/manager/src/databases/status/database-watch.js';
import { requestFileOf } from '../../../apps/manager/src/backups/model/destination-record.js';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../../apps/manager/src/platform/config/manager-config.js';
import { AbandonedTransfers } from '../../../apps/manager/src/backups/abandoned-transfers.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { restartsPhp } from '../harness/documents.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';
import { runCli } from '../redundancy/command-line.js';

const DONE: BackupStatus = { state: 'done', detail: 'Backed up.', at: new Date().toISOString() };

interface PlayedNode {
  document: MachineState | null;
  backup: BackupStatus | undefined;
  agentVersion: string;
  isSilent?: boolean;
  /** Returns further fields of its report. */
  report?: (revision: number) => Partial<MachineReport>;
  /** The commands that make a backup, or that read one for a restore. The former wait until `working` has resolved. */
  readonly orders: unknown[];
}

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let storage: PlayedNode;
let database: PlayedNode;
let path: string;
let working = Promise.resolve();
let usedBytes = 0;
let backedUpAt = '2020-01-01T00:00:00.000Z';
let olderBackup = { name: '2026-12-19', at: '2019-12-31T00:00:00.000Z' };
/** Why steps of restores fail, by their names. */
let failures: Record<string, string> = {};
let wasLoaded = false;
/** The steps that the nodes have got, each with the state in which the app servers had the site. */
const steps: string[] = [];
const savedBackups: Record<string, string> = {};
const endings: (() => unknown)[] = [];

const cli = (line: string, expected = 0): Promise<string> => runCli(manager, stores, line, expected);
const list = async () => (await admin.post(`${path}/examine`, {})).body as Schemas['SiteBackupsView'];
const readRuns = async () => ((await admin.get(`${path}/runs`)).body as Schemas['BackupRunsView']).runs;

async function readAlarm(): Promise<string> {
  await manager.app.get(DatabaseWatch, { strict: false }).work();
  const { items } = (await admin.get('/alarms')).body as { items: Schemas['AlarmView'][] };
  return items.find(({ code, clearedAt }) => code === 'database-backup' && !clearedAt)?.message ?? '';
}

function listBackups(payload: unknown): object {
  const { store, databaseIds } = siteParts.parse(payload);
  const databases = Object.fromEntries(databaseIds.map((id) => [id, ['2026-12-20', ...Object.keys(savedBackups)]]));
  const times = { '2026-12-20': backedUpAt, [olderBackup.name]: olderBackup.at, ...savedBackups };
  return { files: store === null ? [] : Object.keys(times), databases, times };
}

/** A directory with two files, one on each page. */
function browseBackup(payload: unknown): object {
  const name = `page-${backupBrowsing.parse(payload).offset}.php`;
  return { entries: [{ name, type: 'file', sizeBytes: 2048, modifiedAt: null }], total: 2 };
}

const readServed = (name = 'shop') => database.document?.sections?.sites?.served.find(({ user }) => user === name);

function answerStep(payload: unknown): object {
  const { step, site, backup } = restoreStep.parse(payload);
  const { state, isClosed, documentRoot = '' } = readServed(site) ?? {};
  steps.push(`${step} ${isClosed ? 'closed' : state} /${documentRoot}`);
  const message = failures[step];
  if (message !== undefined) return { outcome: 'failed', error: { code: 'conflict', message } };
  if (step === 'save') savedBackups[backup] = backup;
  return { result: { wasLoaded } };
}

function answerTo(type: string, payload: unknown): object {
  if (type === 'backup.restore-step') return answerStep(payload);
  if (type === 'backup.test') return { result: { markerId: 'ab'.repeat(32), knownHosts: '', warnings: [] } };
  if (type === 'backup.browse') return { result: browseBackup(payload) };
  return { result: type === 'backup.list' ? listBackups(payload) : { answers: [] } };
}

async function playNode(name: string, role: MachineRole, address: string): Promise<PlayedNode> {
  const machine = await HandMachine.join(manager, stores, name, [role]);
  const facts = { agentVersion: '0.5.0', sections: [...KNOWN_SECTIONS], hasEtcd: true };
  await manager.query(
    `UPDATE machine SET facts = '${JSON.stringify(facts)}', addresses = '[{"address": "${address}", "prefixLength": 24}]' WHERE id = '${machine.id}'`,
  );
  const redis = await machine.connect();
  const node: PlayedNode = {
    document: null,
    backup: DONE,
    agentVersion: facts.agentVersion,
    orders: [],
  };
  const report = () => {
    const { stores: kept = [], databaseServers: servers = [] } = node.document?.sections ?? {};
    const common = { detail: '', freeBytes: 2 ** 40, backup: node.backup };
    const store = {
      ...common,
      state: 'ready' as const,
      since: DONE.at!,
      totalBytes: 2 ** 40,
      archives: [],
    };
    const server = {
      ...common,
      state: 'serving' as const,
      version: '10.11',
      isProtected: false,
      sizes: [],
      troubles: [],
    };
    const observed = {
      stores: kept.map(({ id, folders }) => ({
        ...store,
        id,
        folders: folders.map(({ name }) => ({ name, usedBytes, usedFiles: 1 })),
      })),
      databaseServers: servers.map(({ id }) => ({ ...server, id })),
      ...node.report?.(node.document?.revision ?? 0),
    };
    return machine
      .report(redis, machine.machineReport({ ...facts, ...observed, agentVersion: node.agentVersion }))
      .catch(() => undefined);
  };
  const answered = new Set<string>();
  await machine.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') node.document = (payload as { state: MachineState }).state;
    if (answered.has(commandId) && type === 'backup.restore-step') return;
    const { step = '' } = payload as { step?: string };
    const isOrder = type === 'backup.create' || type === 'backup.restore' || ['stage', 'load'].includes(step);
    if (isOrder && !answered.has(commandId)) node.orders.push(payload);
    answered.add(commandId);
    if (type === 'backup.create') await working;
    await machine.answer(redis, commandId, answerTo(type, payload));
  });
  const timer = setInterval(() => node.isSilent || void report(), 500);
  endings.push(
    () => clearInterval(timer),
    () => machine.leave(),
  );
  return node;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  storage = await playNode('storage-1', 'storage', '10.77.0.11');
  database = await playNode('db-1', 'app-server', '10.77.0.12');
  // The mail service needs three voters.
  await playNode('node-3', 'app-server', '10.77.0.13');
  await cluster.setUp();
  await cli('login');
  await cli('addresses add 192.0.2.80');
  await cli('stores add main --node storage-1 --size 10G');
  await cli('databases services add main --node db-1');
  const site = await admin.post('/sites', { name: 'shop', spec: { domains: ['shop.example'] } });
  path = `/sites/${(site.body as { object: { id: string } }).object.id}/backups`;
  await cli('databases add shop shop_wp');
});
afterAll(async () => {
  for (const end of endings) await end();
  await cluster.stop();
});

describe('the backups of a site', () => {
  it('are listed from both nodes, joined by their name', async () => {
    const backups = [
      { name: '2026-12-20', hasFiles: true, databases: ['shop_wp'] },
      { name: '2026-12-19', hasFiles: true, databases: [] },
    ];
    await expect.poll(list).toEqual({ backups, warnings: [] });
    expect(await cli('backups list shop')).toMatch(/2026-12-20 +yes +shop_wp/);
  });

  it('are sorted by their time, although an extra backup from before the nightly one has a later name', async () => {
    const former = olderBackup;
    onTestFinished(() => void (olderBackup = former));
    olderBackup = { ...former, name: '2026-12-20T00:10:00Z' };
    expect((await list()).backups.map(({ name }) => name)).toEqual(['2026-12-20', olderBackup.name]);
  });

  it.each([
    [{ backup: '2026-12-19', databases: ['shop_wp'] }, 'does not have the database shop_wp'],
    [{ backup: '2026-12-18' }, 'There is no backup 2026-12-18'],
    [{ backup: '20.12.2026' }, 'such as 2026-12-20'],
    [{ backup: '2026-12-20', databases: ['blog_wp'] }, 'is not a database of this site'],
    [{ backup: '2026-12-20', files: false, databases: [] }, 'Choose the files or at least one database'],
  ])('are not restored for %j', async (body, reason) => {
    expect((await admin.post(`${path}/restore`, body)).text).toContain(reason);
    expect(await manager.query(`SELECT id FROM operation WHERE kind = 'backup.restore'`)).toEqual([]);
  });

  it('are not restored by default if the dump of a database has failed', async () => {
    const former = olderBackup;
    onTestFinished(() => void (olderBackup = former));
    olderBackup = { name: '2026-12-21', at: '2020-01-02T00:00:00.000Z' };
    expect(await cli('backups restore shop 2026-12-21', 5)).toContain('does not have the database shop_wp');
  });

  it('are restored on both nodes, without a database that was added later', async () => {
    expect(await cli('backups restore shop 2026-12-20 --dry-run')).toMatch(/db-1 +Restore the database shop_wp/);
    await cli('backups restore shop 2026-12-20 --wait');
    expect(await cli('backups restore shop 2026-12-19 --dry-run')).toContain('Skip the database shop_wp');
    await cli('backups restore shop 2026-12-19 --wait');
    const files = { site: 'shop', store: 'main', databaseIds: [] };
    expect(storage.orders.splice(0)).toMatchObject([
      { ...files, backup: '2026-12-20' },
      { ...files, backup: '2026-12-19' },
    ]);
    const databaseIds = database.document?.sections?.databaseServers?.[0]?.databases.map(({ id }) => id);
    expect(database.orders.splice(0)).toMatchObject([{ store: null, databaseIds, backup: '2026-12-20' }]);
  });

  it('bring back DNS records and deleted mail addresses, but no old password of a mailbox that exists', async () => {
    const restore = (flags: string) => cli(`backups restore shop 2026-12-20 --no-databases ${flags}`);
    const readSpecs = async () => {
      const rows = await manager.query<{ key: string; spec: object }>(
        `SELECT kind || ' ' || name AS key, spec FROM site_object`,
      );
      return Object.fromEntries(rows.map(({ key, spec }) => [key, spec]));
    };
    expect(await restore('--mail --zones --dry-run')).toContain('the oldest revision that is kept is newer');
    await cli('nodes update db-1 --roles app-server,mail');
    await cli('mail services add main --host-name mail.hosting.example --address 10.77.0.25 --store main');
    await cli('dns services add main --addresses 192.0.2.80 --name-servers ns.example.net --contact dns@example.net');
    await cli('dns add shop shop.example --dnssec');
    await cli('mail domains add shop shop.example');
    for (const name of ['ada', 'bob']) await cli(`mail mailboxes add shop ${name}@shop.example`);
    const before = await readSpecs();
    backedUpAt = new Date().toISOString();
    await cli('dns add-record shop shop.example @ TXT wrong');
    await cli('mail mailboxes remove shop ada@shop.example');
    await cli('mail mailboxes update shop bob@shop.example --password');
    const changed = await readSpecs();
    const restored = { ...before, 'mailbox bob@shop.example': changed['mailbox bob@shop.example'] };

    expect(await restore('--mail --zones --dry-run')).toMatch(
      /Restore the mailbox ada@[^]*Restore the DNS zone shop\.example/,
    );
    await restore('--wait');
    expect(await readSpecs()).toEqual(changed);
    onTestFinished(() => void (failures = {}));
    failures = { switch: 'The store is full.' };
    await cli('backups restore shop 2026-12-20 --no-databases --mail --zones --wait', 6);
    expect(await readSpecs()).toEqual(changed);
    failures = {};
    await restore('--mail --zones --wait');
    expect(await readSpecs()).toEqual(restored);
    await cli('dns remove shop shop.example');
    await restore('--no-files --zones --wait');
    expect(await readSpecs()).toEqual(restored);
    await restore('--no-files --mail --discard-damaged --wait');
    expect(storage.orders.splice(0)).toMatchObject([
      { step: 'stage', discardsDamaged: false },
      { step: 'stage' },
      { step: 'stage' },
      { restores: 'mail' },
      { restores: 'mail', discardsDamaged: true },
    ]);
  });

  it('are restored by agents of release 0.4 only as far as they can do that', async () => {
    const setVersion = async (version: string) => {
      for (const node of [storage, database]) node.agentVersion = version;
      const listNodes = async (): Promise<unknown> => (await admin.get('/nodes')).body;
      const reporting = (name: string): unknown =>
        expect.objectContaining({ name, status: expect.objectContaining({ agentVersion: version }) as unknown });
      const items: unknown = expect.arrayContaining([reporting('storage-1'), reporting('db-1')]);
      await expect.poll(listNodes).toMatchObject({ items });
      const request = { backup: '2026-12-20', ...(version !== '0.5.0' && { paths: ['html'] }) };
      await expect.poll(async () => (await admin.post(`${path}/restore?dryRun=true`, request)).status).toBe(200);
    };
    onTestFinished(() => setVersion('0.5.0'));
    await setVersion('0.4.0');
    expect(await cli('backups restore shop 2026-12-20', 5)).toMatch(/storage-1.* is older than release 0.5/);
    expect(await cli('backups files shop 2026-12-20 /html/')).toMatch(/page-0.php +file +2K[^]*page-1.php/);
    await cli('backups restore shop 2026-12-20 --only-path /srv/www/shop/html/a --only-path html/b/ --wait');
    expect(storage.orders.splice(0)).toMatchObject([{ restores: 'pages', paths: ['html/a', 'html/b'] }]);
    expect(database.orders).toEqual([]);
    expect(problemOf(await admin.post(`${path}/restore`, { backup: '2026-12-20', paths: [] })).code).toBe(
      'invalid-input',
    );
  });

  it('bring back one database, or one mailbox', async () => {
    await cli('backups restore shop 2026-12-20 --only-database shop_wp --wait');
    for (const name of ['ada', 'bob']) await cli(`mail mailboxes remove shop ${name}@shop.example`);
    await cli('backups restore shop 2026-12-20 --only-mailbox Ada@Shop.Example --wait');
    expect(await manager.query(`SELECT name FROM site_object WHERE kind = 'mailbox'`)).toEqual([
      { name: 'ada@shop.example' },
    ]);
    expect(storage.orders.splice(0)).toMatchObject([{ restores: 'mail', mailboxes: ['ada@shop.example'] }]);
    expect(database.orders.splice(0)).toMatchObject([{ store: null }]);
  });

  it.each([
    ['', true],
    [' --only-path html/a', true],
    [' --only-database shop_wp', true],
    [' --only-mailbox ada@shop.example', false],
  ])('restart PHP after a restore with %j: %s', async (flags, isRestarted) => {
    const restore = () => cli(`backups restore shop 2026-12-20${flags} --wait`);
    expect(await restartsPhp(manager, 'shop', restore)).toBe(isRestarted);
    for (const { orders } of [storage, database]) orders.length = 0;
  });

  it('change files, databases and settings together or not at all, and can be undone', async () => {
    const restore = 'backups restore shop 2026-12-20';
    const readSettings = () => {
      const { state, documentRoot, cronJobs = [], protectedDirectories = [] } = readServed()!;
      return [
        state,
        documentRoot,
        cronJobs.map(({ command }) => command),
        protectedDirectories.map(({ path }) => path).sort(),
      ];
    };
    const protect = (name: string) =>
      admin.post('/protected-directories', {
        site: 'shop',
        name,
        spec: { path: `/${name}`, user: 'ada', password: 'a long password' },
      });
    onTestFinished(() => {
      [failures, wasLoaded] = [{}, false];
      for (const { orders } of [storage, database]) orders.length = 0;
    });
    await cli('sites update shop --document-root public');
    await cli('sites cron-jobs add shop clean --schedule @daily --command ./clean');
    await protect('old');
    backedUpAt = new Date().toISOString();
    await cli('sites cron-jobs remove shop clean');
    await cli('sites protected-directories remove shop old');
    await protect('new');
    await cli('sites cron-jobs add shop infect --schedule @daily --command ./infect');
    await cli('sites update shop --document-root . --wait');
    const current = readSettings();
    expect(await cli(`${restore} --dry-run`)).toMatch(
      /document root: html\/public instead of html\/[^]*Remove the cron job infect[^]*Restore the cron job clean/,
    );
    expect(await cli(`${restore} --no-settings --dry-run`)).not.toContain('cron job');

    const begun = ['stage active /', 'save closed /', 'save closed /', 'switch closed /', 'load closed /'];
    const { processesEndedAt } = readServed()!;
    [failures, steps.length] = [{ load: 'The disk is full.' }, 0];
    expect(await cli(`${restore} --wait`, 6)).toMatch(
      /Nothing was restored: .* as they were before\. db-1: The disk is full/,
    );
    expect(steps.splice(0)).toEqual([...begun, 'settle closed /', 'undo closed /']);
    expect(readSettings()).toEqual(current);
    expect(readServed()?.processesEndedAt).not.toBe(processesEndedAt);

    // The node was lost just after it had accepted the new contents.
    wasLoaded = true;
    const [, savedAs] = /is in the backup (\S+),/.exec(await cli(`${restore} --wait`)) ?? [];
    const savedAgain = ['save active /public', 'save active /public'];
    expect(steps.splice(0)).toEqual([...begun, 'settle closed /', 'finish closed /', ...savedAgain]);
    expect(readSettings()).toEqual(['active', 'public', ['./clean'], ['/new', '/old']]);

    failures = {};
    await cli('backups undo shop --wait');
    expect(storage.orders.at(-1)).toMatchObject({ backup: savedAs, removesMissing: true });
    expect(readSettings()).toEqual(current);

    failures = { save: 'The destination is full.' };
    expect(await cli(`${restore} --no-settings --wait`)).toMatch(
      /replaced data could not be backed up[^]*restored files could not be backed up/,
    );
    expect(database.orders.at(-1)).toMatchObject({ keepsCopies: true });
    expect(await cli('backups undo shop', 5)).toContain('no restore that can be undone');
  });

  it('bring back a database that was purged since, with its user', async () => {
    const post = async (route: string, body: object) =>
      ((await admin.post(route, body)).body as { object: { id: string } }).object.id;
    const listIds = () => database.document?.sections?.databaseServers?.[0]?.databases.map(({ id }) => id) ?? [];
    await cli('databases add shop shop_old --wait');
    const userId = await post('/database-users', {
      site: 'shop',
      name: 'shop_old',
      spec: { password: 'a long password', databases: ['shop_old'] },
    });
    const keptId = await post('/database-users', {
      site: 'shop',
      name: 'shop_both',
      spec: { password: 'a long password', databases: ['shop_wp', 'shop_old'] },
    });
    const listUsers = () => database.document?.sections?.databaseServers?.[0]?.users;
    const [, sourceId = ''] = listIds();
    backedUpAt = new Date().toISOString();
    await admin.delete(`/database-users/${userId}`);
    await admin.patch(`/database-users/${keptId}`, { spec: { databases: ['shop_wp'] } });
    await cli('databases remove shop shop_old --wait');
    await manager.query(`UPDATE database_claim SET purged_at = now() WHERE id = '${sourceId}'`);
    expect(await cli('backups restore shop 2026-12-20 --dry-run')).toMatch(
      /Restore the removed database shop_old[^]*user shop_old/,
    );
    const readObjects = () =>
      manager.query(`SELECT name, spec FROM site_object WHERE kind LIKE 'database%' ORDER BY id`);
    const [before, users] = [await readObjects(), listUsers()];
    onTestFinished(() => void (failures = {}));
    for (const step of ['stage', 'load']) {
      failures = { [step]: 'The backup is damaged.' };
      await cli('backups restore shop 2026-12-20 --wait', 6);
      expect(await readObjects()).toEqual(before);
      await expect.poll(listUsers).toEqual(users);
    }
    [failures, database.orders.length] = [{}, 0];
    await cli('backups restore shop 2026-12-20 --wait');
    expect(database.orders.splice(0)).toMatchObject([
      { databaseIds: listIds(), sourceIds: { [listIds()[1]!]: sourceId } },
    ]);
    expect(listUsers()).toContainEqual(expect.objectContaining({ name: 'shop_old', databases: ['shop_old'] }));
    storage.orders.length = 0;
  });

  it('are held up only by a failure to stop the site, and then quote the node', async () => {
    onTestFinished(() => {
      delete database.report;
      for (const { orders } of [storage, database]) orders.length = 0;
    });
    const id = readServed()!.id;
    const conflict = { subject: 'trusted proxies', message: 'port 81 is in use', part: 'sites' };
    const failing = { appliedRevision: 0, failures: [conflict] };
    const restore = async (): Promise<string> => {
      // The nodes' three minutes pass at once.
      const hurry = `UPDATE site_restore SET progress = progress || '{"begunAt": "2020-01-01T00:00:00Z"}'
        WHERE is_open AND progress -> 'steps' ->> 0 = 'hold' AND progress ? 'awaited'`;
      await cli('backups restore shop 2026-12-20');
      await expect.poll(() => readServed()?.state).toBe('paused');
      await setTimeout(3000);
      await manager.query(hurry);
      await expect.poll(async () => (await readRuns())[0]?.state, { timeout: 60_000 }).not.toBe('running');
      return (await readRuns())[0]!.messages.join(' ');
    };
    database.report = (revision) => ({ ...failing, siteStates: { revision, exceptions: [] } });
    await cli('backups restore shop 2026-12-20');
    await expect.poll(async () => (await readRuns())[0]?.messages.join()).toMatch(/now those of (?![^]*not served)/);

    const exceptions = [{ id, message: 'its process 9 has not exited' }];
    database.report = (revision) => ({
      ...failing,
      siteStates: { revision, exceptions: readServed()?.state === 'paused' ? exceptions : [] },
    });
    expect(await restore()).toMatch(/could not be stopped on db-1: its process 9 has not exited\.$/);
    // An agent of release 0.4 does not say whether a failure keeps it from stopping a site.
    database.report = () => (readServed()?.state === 'paused' ? failing : {});
    expect(await restore()).toMatch(/could not be stopped on db-1: port 81 is in use\.$/);
  });

  it('fail if a node does not serve the restored site again, and say that it was restored', async () => {
    onTestFinished(() => {
      delete database.report;
      for (const { orders } of [storage, database]) orders.length = 0;
    });
    const exceptions = [{ id: readServed()!.id, message: 'PHP does not start' }];
    database.report = (revision) => ({
      siteStates: { revision, exceptions: readServed()?.state === 'active' ? exceptions : [] },
    });
    await cli('backups restore shop 2026-12-20');
    const observations = manager.app.get(ObservationStore, { strict: false });
    // Backdate the step to skip its three-minute time limit, once the node has reported that it cannot serve the site.
    const hurry = `WITH hurried AS (UPDATE site_restore SET progress = progress || '{"begunAt": "2020-01-01T00:00:00Z"}'
      WHERE is_open AND progress -> 'steps' ->> 0 = 'release' AND (progress -> 'awaited' ->> $1)::int <= $2 RETURNING 1)
      TABLE hurried`;
    const id = database.document!.machineId;
    const readRevision = () => observations.getLatest(id)?.report.siteStates?.revision ?? 0;
    await expect.poll(() => cluster.database.rows(hurry, [id, readRevision()]), { timeout: 60_000 }).toHaveLength(1);
    await expect.poll(async () => (await readRuns())[0]?.state, { timeout: 60_000 }).toBe('failed');
    expect((await readRuns())[0]!.messages.join(' ')).toMatch(
      /are now those of the backup .* not served again yet on db-1: PHP does not start[.;]/,
    );
  });

  it('refuse other work on the site during a restore, and go on when its node is back', async () => {
    onTestFinished(() => {
      for (const { orders } of [storage, database]) orders.length = 0;
    });
    failures = { load: 'The power failed.', settle: 'The server is starting.' };
    await cli('backups restore shop 2026-12-20');
    await expect.poll(() => steps.at(-1)).toMatch(/^settle closed/);
    for (const line of ['backups restore shop 2026-12-20', 'databases dump shop shop_wp']) await cli(line, 5);
    failures = {};
    await expect.poll(async () => (await readRuns())[0]?.messages.join()).toContain('Nothing was restored');
    expect(readServed()?.state).toBe('active');
  });

  it.each([
    ['backups restore shop 2026-12-20 --no-databases --no-files --mail', 'backup.restore', 'restore'],
    ['backups create shop --no-files', 'backup.create', 'backup'],
    ['databases dump shop shop_wp', 'database.dump', 'dump'],
  ])('end "%s" when its node is lost and another has taken over', async (line, type, work) => {
    await cli(line);
    const readLast = () =>
      manager.query(`SELECT state, error FROM operation WHERE kind = '${type}' ORDER BY id DESC LIMIT 1`);
    await expect.poll(readLast).toMatchObject([{ state: 'succeeded' }]);
    // If it joined earlier, the operation could also be waiting for the node's first document.
    const lost = await HandMachine.join(manager, stores, 'lost', ['witness']);
    onTestFinished(async () => {
      await lost.leave();
      await cli('nodes remove lost --force --confirm lost --wait');
      for (const { orders } of [storage, database]) orders.length = 0;
    });
    await manager.query(
      `WITH reopened AS (
         UPDATE command SET machine_id = '${lost.id}', machine_name = 'lost', state = 'sent', outcome = NULL, finished_at = NULL
         WHERE id = (SELECT max(id) FROM command WHERE type = '${type}') RETURNING operation_id)
       UPDATE operation SET state = 'running', finished_at = NULL FROM reopened WHERE id = operation_id`,
    );
    await expect.poll(readLast).toMatchObject([
      {
        state: 'failed',
        error: { message: expect.stringMatching(`^lost did not finish the ${work}\\. .* again`) as string },
      },
    ]);
    await cli(line);
    await expect.poll(readLast).toMatchObject([{ state: 'succeeded' }]);
  });

  it('wait for a silent node whose data no other node serves', async () => {
    const finish = new AbortController();
    working = once(finish.signal, 'abort').then(() => undefined);
    await cli('backups create shop --no-files');
    database.isSilent = true;
    await expect.poll(async () => (await admin.post(path, {})).text).toContain('No node serves the databases');
    await manager.app.get(AbandonedTransfers, { strict: false }).work();
    database.isSilent = false;
    finish.abort();
    await expect.poll(async () => (await readRuns())[0]?.state).toBe('succeeded');
    await expect.poll(list).toMatchObject({ warnings: [] });
    database.orders.length = 0;
  });

  it('are made on request under one name, one at a time', async () => {
    working = new Promise((resolve) => onTestFinished(() => resolve()));
    await cli('backups create shop');
    expect(problemOf(await admin.post(path, {})).detail).toBe('A backup or a restore of shop is running.');
    await expect.poll(() => storage.orders.length + database.orders.length).toBe(2);
    const { backup } = storage.orders[0] as { backup: string };
    expect(database.orders).toMatchObject([{ backup }]);
  });

  it('never leave out the databases silently', async () => {
    expect(await readAlarm()).toBe('');
    database.backup = undefined;
    await expect.poll(readAlarm).toBe('The database service main is not backed up while db-1 serves it.');
    const warning =
      'The databases are not backed up, because db-1 has no destination. An admin can set one with "directorate backups enable".';
    expect((await list()).warnings).toEqual([warning]);
    expect(problemOf(await admin.post(path, {})).detail).toBe(warning);
    database.backup = { state: 'failed', detail: 'The backup disk is full.', at: null };
    await expect.poll(readAlarm).toContain('has never been backed up: The backup disk is full.');
    database.backup = DONE;
    await expect.poll(readAlarm).toBe('');
  });

  it('are open to the customer who owns the site, within limits', async () => {
    const add = async (name: string) => {
      const created = await admin.post('/sites', {
        name,
        spec: { domains: [`${name}.example`], quotaBytes: 2 ** 30 },
      });
      return (created.body as { object: { id: string } }).object.id;
    };
    const id = await add('blog');
    const own = `/sites/${id}/backups`;
    const user = await admin.post('/users', {
      name: 'owner',
      password: 'good for one login',
      spec: { role: 'customer' },
    });
    await admin.put(`/users/${(user.body as { id: string }).id}/grants`, {
      items: [{ resource: 'site', id, scopes: ['sites:write'] }],
    });
    const customer = await manager.firstLogIn('owner', 'good for one login', 'a password of their own');
    const restore = { backup: '2026-12-20' };
    await cli('sites update blog --php-memory 4096M --document-root web --wait');
    backedUpAt = new Date().toISOString();
    await cli('sites update blog --php-memory 128M --document-root . --wait');
    const finish = async (route: string, body: object) => {
      const answer = await customer.post(route, body);
      expect(answer.status, answer.text).toBe(202);
      const follow = () => customer.get(`/operations/${(answer.body as { operation: { id: string } }).operation.id}`);
      await expect.poll(async () => (await follow()).body as object).toMatchObject({ state: 'succeeded' });
      expect(answer.text + (await follow()).text).not.toContain('shop');
    };

    for (const [route, body] of [
      ['/examine', {}],
      ['/files/examine', restore],
      ['', {}],
      ['/restore', restore],
      ['/undo', {}],
    ] as const)
      expect((await customer.post(path + route, body)).status).toBe(403);
    expect((await customer.post(own, { databases: ['shop_wp'] })).text).toContain('is not a database of this site');
    expect((await customer.post(`${own}/examine`, {})).body).toMatchObject({
      backups: expect.arrayContaining([{ name: '2026-12-20', hasFiles: true, databases: [] }]) as unknown,
    });

    const allPages = { ...restore, paths: ['tmp', '/srv/www/blog/html/'] };
    for (let count = 0; count < 2; count++) await finish(`${own}/restore`, allPages);
    const oneFile = { ...restore, paths: ['html/index.php'] };
    for (let count = 0; count < 20; count++) await finish(`${own}/restore`, oneFile);
    expect(storage.orders.at(-1)).toMatchObject({ paths: oneFile.paths, hidesDestination: true });
    expect(problemOf(await customer.post(`${own}/restore`, oneFile)).detail).toContain('20 restores of single paths');
    await finish(`${own}/restore`, restore);
    expect(readServed('blog')).toMatchObject({ documentRoot: 'web', phpSettings: { memoryLimitMegabytes: 128 } });
    await finish(`${own}/undo`, {});
    expect(problemOf(await customer.post(`${own}/restore`, allPages)).detail).toContain('3 restores of a site');
    usedBytes = 2 ** 31;
    await expect
      .poll(async () => (await customer.get(`/sites/${id}`)).body as object)
      .toMatchObject({ status: { usedBytes } });
    expect(problemOf(await customer.post(`${own}/restore`, oneFile)).detail).toContain('over its quota');

    for (let count = 0; count < 3; count++) await finish(own, {});
    expect(problemOf(await customer.post(own, {})).detail).toContain('3 extra backups of a site in 24 hours');
    expect((await admin.post(`${own}/restore`, restore)).status).toBe(202);
    expect((await customer.get(`${own}/runs`)).body).toMatchObject({
      runs: [{ title: 'Back up the site blog' }, {}, {}],
    });
    expect((await customer.get(`${path}/runs`)).status).toBe(403);
  });

  it('back up the manager after a restore has changed settings, so that a recovery has them', async () => {
    const request = requestFileOf(manager.app.get<ManagerConfig>(MANAGER_CONFIG, { strict: false }).stateDir);
    await cli('backups enable sftp://backup@nas.example/srv/sites --wait');
    await expect.poll(() => stat(request)).toBeDefined();
    await rm(request);
    backedUpAt = new Date().toISOString();
    await cli('sites cron-jobs add shop again --schedule @daily --command ./infect');
    await cli('backups restore shop 2026-12-20 --wait');
    await expect(stat(request)).resolves.toBeDefined();
  });

  it('follow one schedule for the cluster', async () => {
    expect((await admin.post('/backup-schedules', { name: 'a', spec: { time: '3 am' } })).text).toContain(
      '00:00 to 23:59',
    );
    await cli('backups schedules add nightly --time 3:15 --kept-days 14 --wait');
    for (const { document } of [storage, database])
      expect(document?.sections?.backupSchedule).toEqual({ atMinute: 195, keptDays: 14 });
    expect((await admin.post('/backup-schedules', { name: 'second', spec: {} })).status).toBe(409);
  });
});
