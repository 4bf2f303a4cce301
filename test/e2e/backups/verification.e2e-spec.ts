import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import {
  type BackupPartStatus,
  backupStatusQuestion,
  KNOWN_SECTIONS,
  type MachineState,
  type RepositoryVerification,
} from '#libs/contracts';
import { BackupFamilies } from '../../../apps/manager/src/monitoring/metrics/backup-families.js';
import { VerificationWatch } from '../../../apps/manager/src/backups/verification/verification-watch.js';
import { TestCluster } from '../harness/cluster.js';
import { HandMachine } from '../harness/hand-machine.js';
import { queueTls } from '../harness/queue-tls.js';
import { runCli } from '../redundancy/command-line.js';

const NEVER = { backedUpAt: null, verifiedAt: null, hasFailedVerification: false };
let cluster: TestCluster;
let machine: HandMachine;
let timer: NodeJS.Timeout;
let document: MachineState | undefined;
let verification: RepositoryVerification = { checkedAt: null, failure: null, damage: null, revision: null };
let parts: BackupPartStatus[] = [];
let request: unknown;
let at = new Date().toISOString();

const cli = (line: string): Promise<string> => runCli(cluster.manager, cluster.stores, line, 0);
const databaseId = () => document?.sections?.databaseServers?.[0]?.databases[0]?.id ?? '';

function report(part: Partial<BackupPartStatus>, change: Partial<RepositoryVerification> = {}): void {
  const plain = { backedUpAt: at, verifiedAt: null, attemptedAt: null, failure: null };
  parts = [
    { ...plain, key: 'blog', backedUpAt: '2020-01-01T00:00:00Z' },
    { ...plain, ...part, key: 'shop' },
    { ...plain, key: databaseId() },
  ];
  verification = { ...verification, ...change, revision: `${Number(verification.revision) + 1}` };
}

async function readView() {
  await cluster.manager.app.get(VerificationWatch, { strict: false }).work();
  const sites = (await cluster.admin.get('/sites')).body as { items: Schemas['SiteView'][] };
  const alarms = (await cluster.admin.get('/alarms')).body as { items: Schemas['AlarmView'][] };
  const raised = alarms.items.filter(
    ({ code, subject, clearedAt }) => code.startsWith('backup-') && subject.type === 'store' && !clearedAt,
  );
  return {
    ...Object.fromEntries(sites.items.map(({ name, status }) => [name, status.backup])),
    alarms: raised.map(({ code }) => code).sort(),
  };
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  machine = await HandMachine.join(cluster.manager, cluster.stores, 'node-1', ['storage', 'app-server']);
  const facts = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };
  await cluster.manager.query(
    `UPDATE machine SET facts = '${JSON.stringify(facts)}', addresses = '[{"address": "10.77.0.11", "prefixLength": 24}]'`,
  );
  const redis = await machine.connect();
  await machine.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') document = (payload as { state: MachineState }).state;
    if (type === 'backup.verify') request = payload;
    const offset = backupStatusQuestion.safeParse(payload).data?.offset;
    const result =
      offset === undefined ? { answers: [] } : { parts: parts.slice(offset, offset + 2), isLast: offset > 0 };
    await machine.answer(redis, commandId, { result });
  });
  timer = setInterval(() => {
    const common = { detail: '', freeBytes: 2 ** 40, backup: { state: 'done' as const, detail: '', at, verification } };
    const store = { state: 'ready' as const, since: at, totalBytes: 2 ** 40, archives: [], folders: [] };
    const server = { state: 'serving' as const, version: '10.11', isProtected: false, sizes: [], troubles: [] };
    const stores = (document?.sections?.stores ?? []).map(({ id }) => ({ ...common, ...store, id }));
    const databaseServers = (document?.sections?.databaseServers ?? []).map(({ id }) => ({ ...common, ...server, id }));
    machine.report(redis, machine.machineReport({ ...facts, stores, databaseServers })).catch(() => undefined);
  }, 500);
  await cluster.setUp();
  for (const line of [
    'login',
    'addresses add 192.0.2.80',
    'stores add main --node node-1 --size 10G',
    'databases services add main --node node-1',
    'sites add shop.example',
    'sites add blog.example',
    'databases add shop shop_wp --wait',
  ])
    await cli(line);
  at = new Date().toISOString();
});
afterAll(async () => {
  clearInterval(timer);
  await machine.leave();
  await cluster.stop();
});

describe('the verification of backups', () => {
  it('shows the times of each site, but not those of an earlier site with its name', async () => {
    report({ verifiedAt: at, attemptedAt: at }, { checkedAt: at });
    await expect.poll(readView).toEqual({
      shop: { files: { ...NEVER, backedUpAt: at, verifiedAt: at }, databases: { ...NEVER, backedUpAt: at } },
      blog: { files: NEVER, databases: null },
      alarms: [],
    });
    expect(await cli('sites show shop')).toMatch(/verified ?at/i);
    const families = await cluster.manager.app.get(BackupFamilies, { strict: false }).read();
    expect(families.at(-1)?.samples).toContainEqual({
      labels: { site: 'shop', part: 'files' },
      value: Date.parse(at) / 1000,
    });
  });

  it('keeps its results and alarms when a node without records takes over, until that node has verified', async () => {
    const alarms = ['backup-damage', 'backup-unverified'];
    const damage = { state: 'lost', foundAt: at, reason: 'data is missing', lostBackups: '2026-12-20' } as const;
    report({ verifiedAt: at, attemptedAt: at, failure: 'No space.' }, { damage });
    await expect.poll(readView).toMatchObject({ alarms });
    const later = new Date().toISOString();
    report({ backedUpAt: later }, { checkedAt: null, damage: null });
    const files = { backedUpAt: later, verifiedAt: at, hasFailedVerification: true };
    await expect.poll(readView).toMatchObject({ shop: { files }, alarms });
    report({ verifiedAt: later, attemptedAt: later }, { checkedAt: later });
    await expect.poll(readView).toMatchObject({ shop: { files: { verifiedAt: later } }, alarms: [] });
  });

  it('runs on request', async () => {
    await cli('backups verify shop.example --read-all --wait');
    expect(request).toMatchObject({ subjects: { length: 2 }, keys: ['shop', databaseId()], readsAll: true });
  });
});
