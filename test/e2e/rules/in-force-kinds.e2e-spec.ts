import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { MachineState, ObservedRealServer } from '#libs/contracts';
import { newestDocuments } from '../harness/documents.js';
import { listFields, PATCH_BODIES } from './support/api-fields.js';
import { findSpecial, proposeChanges } from './support/field-change.js';
import { type Operation, outlastPatience, readEnd, readOperation, waitUntilHeard } from './support/operation-states.js';
import { PlayedAgent } from './support/played-agent.js';
import { SampleCluster } from './support/sample-cluster.js';
import { settle } from './support/snapshot.js';
import { type Subject, SUBJECTS } from './support/subjects.js';

/** One node of each role. Their agents hang, while the other director still sends them clients. */
const HUNG = { 'director-2': 12, 'web-2': 32, 'sms-2': 42, 'spare-1': 52 };

/** The kinds whose changes reach no node of the sample cluster. */
const NOT_SENT: Readonly<Record<string, string>> = {
  'sms-group': 'Only the manager expands a group.',
  'settings of one director':
    'They reach one director, and wait for it even if it is off, as no other one has answered.',
  'firewall-rule': 'The firewall is off, because only real agents can confirm its changes.',
};

/** The usual samples of these kinds concern none of the hung nodes. */
const SAMPLES: Readonly<Record<string, string>> = { policy: 'web' };

const KINDS = SUBJECTS.filter(({ hasHistory, name }) => hasHistory && !(name in NOT_SENT)).map((kind) => ({
  ...kind,
  sample: SAMPLES[kind.name] ?? kind.sample,
}));

let sample: SampleCluster;
const agents: PlayedAgent[] = [];
const operationIds = new Map<string, string | null>();
const attempts = new Map<string, string[]>();
let checkState: 'up' | 'down' = 'up';

function describeChecks({ director }: MachineState) {
  const [{ id, key, config, realServers }] = director!.virtualServices as [
    NonNullable<typeof director>['virtualServices'][number],
  ];
  const since = '2026-11-21T10:00:00.000Z';
  const servers = Object.values(HUNG).map((host): ObservedRealServer => ({
    id: realServers[0]!.id,
    address: `198.51.100.${host}`,
    port: 80,
    role: 'pool',
    checks: [],
    config: { ...realServers[0]!.config, weight: checkState === 'up' ? 1 : 0 },
    health: { state: checkState, reason: 'checked', since, consecutive: 3, lastLatencyMs: 1 },
    causes: [],
    drain: null,
    activeConnections: 0,
    inactiveConnections: 0,
    persistentConnections: 0,
    counters: null,
  }));
  return {
    virtualServices: [{ id, key, config, presence: 'ours' as const, counters: null, pool: null, realServers: servers }],
  };
}

/** Changes one field after the other, until a change is sent to a node that hangs. */
async function changeUntilSent(subject: Subject): Promise<string | null> {
  const { admin, database } = sample.cluster;
  const tried = attempts.getOrInsert(subject.name, []);
  for (const field of listFields(PATCH_BODIES.get(subject.route)!)) {
    // The routes of a disabled link or account would be left out of the documents.
    if (field.name === 'spec.enabled' && ['sms-link', 'sms-account'].includes(subject.name)) continue;
    if (findSpecial(subject, field).untried !== undefined || !field.name.startsWith('spec.')) continue;
    for (const { path, body } of await proposeChanges(sample, subject, field, 1)) {
      const answer = await admin.patch(path, body);
      const { operation, changed } = answer.body as { operation?: Operation; changed: boolean };
      tried.push(`${JSON.stringify(body)}: ${answer.status} ${answer.status >= 400 ? answer.text : ''}`);
      if (!operation || !changed) continue;
      const sql = 'SELECT FROM command WHERE operation_id = $1 AND machine_name = ANY ($2)';
      if ((await database.rows(sql, [operation.id, Object.keys(HUNG)])).length > 0) return operation.id;
    }
  }
  return null;
}

beforeAll(async () => {
  sample = await SampleCluster.start();
  await settle(sample);
  const documents = await newestDocuments(sample.cluster.manager);
  for (const node of sample.nodes) {
    await node.leave();
    const agent = await PlayedAgent.start(node, documents.get(node.id));
    // No node claims a store or a database, because the two nodes of a pair would both do so.
    const checks = () => (node.name === 'director-1' ? describeChecks(documents.get(node.id)!) : {});
    agent.describeMore = () => ({ stores: undefined, databaseServers: undefined, mailServer: undefined, ...checks() });
    agents.push(agent);
  }
  await waitUntilHeard(sample.cluster, agents);
  const hung = agents.filter(({ machine }) => machine.name in HUNG);
  for (const agent of hung) agent.isSilent = true;
  for (const kind of KINDS) operationIds.set(kind.name, await changeUntilSent(kind));
  const sql = `SELECT FROM command WHERE finished_at IS NULL AND machine_name <> ALL ($1)`;
  await vi.waitUntil(async () => (await sample.cluster.database.rows(sql, [Object.keys(HUNG)])).length === 0, 60_000);
  await outlastPatience(sample.cluster, hung);
}, 600_000);
afterAll(async () => {
  for (const agent of agents) await agent.stop();
  await sample.cluster.stop();
});

const findOperationId = (name: string): string =>
  operationIds.get(name) ??
  expect.fail(`No change of ${name} reached a hung node. See NOT_SENT.\n${attempts.get(name)?.join('\n')}`);

describe('while a node that gets clients lacks it, an operation keeps running after a change of', () => {
  it.each(KINDS)('$name', async ({ name }) => {
    expect((await readOperation(sample.cluster.admin, findOperationId(name))).state).toBe('running');
  });
});

describe('once that node fails its health checks, the operation succeeds with a warning for', () => {
  beforeAll(() => void (checkState = 'down'));

  it.each(KINDS)('$name', async ({ name }) => {
    const { state, warning, error } = await readEnd(sample.cluster.admin, findOperationId(name));
    expect([state, error]).toEqual(['succeeded', null]);
    expect(warning).toContain('when it reconnects');
  });
});
