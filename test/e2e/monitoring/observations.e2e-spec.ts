import { get as httpGet, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { CommandOutcome, MachineReport, MachineState, ObservedRealServer } from '#libs/contracts';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { RecordRetention } from '../../../apps/manager/src/fleet/observations/watch/record-retention.js';
import { EventOverflow } from '../../../apps/manager/src/fleet/observations/reports/event-overflow.js';
import { ReportIntake } from '../../../apps/manager/src/fleet/observations/reports/report-intake.js';
import { NodeUsage } from '../../../apps/manager/src/monitoring/sizing/node-usage.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let director: HandMachine;
let node: HandMachine;
let directorRedis: Redis;
let nodeRedis: Redis;
let state: MachineState | null = null;
let nodeReport: Partial<MachineReport> = {};
let directorOutcome: Partial<CommandOutcome> = {};
let serviceId: string;
const reporting = new Set<() => Promise<void>>();
let timer: NodeJS.Timeout;
let deadServers = new Set<string>();
/** The services that the director has not applied yet. */
let pending = new Set<string>();

/** The report of an agent that has applied its whole document, with these servers down. */
function directorReport(): Partial<MachineReport> {
  const since = '2026-11-21T10:00:00.000Z';
  return {
    appliedRevision: state?.revision ?? 0,
    schedulers: ['rr', 'wlc'],
    virtualServices: (state?.director?.virtualServices ?? [])
      .filter(({ name }) => !pending.has(name))
      .map(({ id, key, config, realServers }) => ({
        id,
        key,
        config,
        presence: 'ours',
        counters: null,
        pool: null,
        realServers: realServers.map((server): ObservedRealServer => {
          const isDead = deadServers.has(server.address);
          const weight = isDead || server.adminState !== 'enabled' ? 0 : server.config.weight;
          const health = {
            state: isDead ? 'down' : 'up',
            reason: isDead ? 'connection refused' : 'answers in 1 ms',
          } as const;
          return {
            id: server.id,
            address: server.address,
            port: server.port,
            config: { ...server.config, weight },
            health: { ...health, since, consecutive: 3, lastLatencyMs: 1 },
            activeConnections: 5,
            inactiveConnections: 2,
            persistentConnections: 0,
            counters: null,
            role: 'pool',
            checks: [],
            causes: [],
            drain: null,
          };
        }),
      })),
  };
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  director = await HandMachine.join(manager, stores, 'director-1', ['director']);
  node = await HandMachine.join(manager, stores, 'node-1', ['app-server']);
  const { reader } = manager.app.get(Transactor, { strict: false });
  for (const [machine, address] of [
    [director, '10.77.0.11'],
    [node, '10.77.0.21'],
  ] as const) {
    const addresses = JSON.stringify([{ address, prefixLength: 24 }]);
    await reader.query('UPDATE machine SET addresses = $2 WHERE id = $1', [machine.id, addresses]);
  }
  directorRedis = await director.connect();
  nodeRedis = await node.connect();
  await director.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') ({ state } = payload as { state: MachineState });
    await director.answer(directorRedis, commandId, directorOutcome);
  });
  await node.work(({ commandId }) => node.answer(nodeRedis, commandId));
  reporting.add(() => director.report(directorRedis, director.machineReport(directorReport())));
  reporting.add(() => node.report(nodeRedis, node.machineReport(nodeReport)));
  timer = setInterval(() => {
    for (const report of reporting) report().catch(() => undefined);
  }, 500);
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  const created = await admin.post(
    '/virtual-services',
    {
      name: 'web',
      spec: { protocol: 'tcp', address: '192.0.2.80', port: 80 },
      realServers: [{ spec: { nodeId: node.id } }, { spec: { address: '10.77.0.99' } }],
    },
    { prefer: 'wait=10' },
  );
  expect(created.status).toBe(201);
  serviceId = (created.body as { object: { id: string } }).object.id;
});
afterAll(async () => {
  clearInterval(timer);
  await director.leave();
  await node.leave();
  await cluster.stop();
});

interface StatusBody {
  readonly state: string;
  readonly reason: string;
  readonly since: string | null;
}
const statusOf = async (path: string): Promise<StatusBody> =>
  ((await admin.get(path)).body as { status: StatusBody }).status;
const becomes = (path: string, wanted: string, limitMs = 8000): Promise<number> =>
  eventually(`${path} to be ${wanted}`, limitMs, async () => (await statusOf(path)).state === wanted);
const health = async (): Promise<{ state: string; reason: string; nodes: object; virtualServices: object }> =>
  (await admin.get('/health')).body as { state: string; reason: string; nodes: object; virtualServices: object };
const events = async (query: string): Promise<{ id: string; message: string; type: string }[]> =>
  ((await admin.get(`/events?${query}`)).body as { items: { id: string; message: string; type: string }[] }).items;

describe('the resources of a node', () => {
  it('are shown on its page, and the busiest hour shows whether they are sufficient', async () => {
    const GIB = 1024 ** 3;
    const load = {
      cpuPressurePercent: 1,
      memoryPressurePercent: 0,
      ioPressurePercent: 0,
      loadPerCpu: 0.5,
      queueLength: null,
    };
    nodeReport = {
      resources: {
        processors: 4,
        memoryBytes: 8 * GIB,
        memoryFreeBytes: 6 * GIB,
        diskBytes: 100 * GIB,
        diskFreeBytes: 60 * GIB,
        links: [{ device: 'eth0', receivedPerSecond: 500, sentPerSecond: 4000 }],
      },
      load: { at: new Date().toISOString(), ...load },
    };
    await eventually('the node to tell what it has', 20_000, async () => {
      const { status } = (await admin.get(`/nodes/${node.id}`)).body as { status: { resources: object | null } };
      return status.resources !== null;
    });
    expect((await admin.get(`/nodes/${node.id}`)).body).toMatchObject({
      status: {
        resources: { processors: 4, loadPerProcessor: 0.5, memoryFreeBytes: 6 * GIB, links: [{ sentPerSecond: 4000 }] },
      },
    });
    await manager.app.get(NodeUsage, { strict: false }).work();
    const measured = [{ name: 'node-1', busyProcessors: 2, usedMemoryBytes: 2 * GIB }];
    expect((await admin.get('/sizing')).body).toMatchObject({ advice: [], nodes: measured });
    await manager.query(`UPDATE node_usage SET hour = hour - interval '2 days'`);
    expect((await admin.get('/sizing')).body).toMatchObject({
      advice: [
        { severity: 'warning', message: expect.stringContaining('node-1 is the only application server') as string },
      ],
    });
    nodeReport = {};
  });
});

describe('a virtual service', () => {
  it('is up while its real servers answer, and shows the desired and kernel state side by side', async () => {
    await becomes(`/virtual-services/${serviceId}`, 'up');
    await eventually('both servers to answer', 8000, async () => {
      return (await statusOf(`/virtual-services/${serviceId}`)).reason === 'All 2 real servers answer.';
    });
    const { items } = (await admin.get(`/virtual-services/${serviceId}/real-servers`)).body as { items: object[] };
    expect(items).toMatchObject([
      { status: { state: 'up', kernel: { weight: 1 }, activeConnections: 5 } },
      { status: { state: 'up' } },
    ]);
    expect(await statusOf(`/nodes/${node.id}`)).toMatchObject({ state: 'up', connections: 7 });
  });

  it('is degraded when one is dead, and says which and why', async () => {
    deadServers = new Set(['10.77.0.99']);
    await becomes(`/virtual-services/${serviceId}`, 'degraded');
    const { reason } = await statusOf(`/virtual-services/${serviceId}`);
    expect(reason).toBe('1 of 2 real servers answer. 10.77.0.99 port 80: connection refused');
    expect(await health()).toMatchObject({ state: 'degraded', nodes: { up: 2 }, virtualServices: { degraded: 1 } });
    const named = async (state: string): Promise<string[]> =>
      ((await admin.get(`/virtual-services?state=${state}`)).body as { items: { name: string }[] }).items.map(
        ({ name }) => name,
      );
    expect([await named('degraded'), await named('up')]).toEqual([['web'], []]);
  });

  it('that is being applied counts as applying, not as a problem of the cluster', async () => {
    deadServers = new Set();
    await becomes(`/virtual-services/${serviceId}`, 'up');
    pending = new Set(['new']);
    const spec = { protocol: 'tcp', address: '192.0.2.80', port: 81 };
    const made = await admin.post('/virtual-services', {
      name: 'new',
      spec,
      realServers: [{ spec: { address: '10.77.0.99' } }],
    });
    const { id } = (made.body as { object: { id: string } }).object;
    expect(await health()).toMatchObject({ state: 'up', virtualServices: { up: 1, applying: 1, unknown: 0 } });
    pending = new Set();
    await becomes(`/virtual-services/${id}`, 'up');
    expect(await health()).toMatchObject({ state: 'up', virtualServices: { up: 2, applying: 0 } });
    expect((await admin.delete(`/virtual-services/${id}`, { 'if-match': '*', prefer: 'wait=10' })).status).toBe(200);
  });

  it('is down when none is left; an alarm is raised, and cleared when they are back', async () => {
    deadServers = new Set(['10.77.0.99', '10.77.0.21']);
    await becomes(`/virtual-services/${serviceId}`, 'down');
    const raised = async (): Promise<{ id: string; subject: { id: string }; clearedAt: string | null }[]> => {
      const { items } = (await admin.get('/alarms')).body as {
        items: { id: string; subject: { id: string }; clearedAt: string | null }[];
      };
      return items.filter(({ subject }) => subject.id === serviceId);
    };
    // Monitoring starts only after the manager has had time to get a report from every node.
    await eventually('the alarm', 20_000, async () => (await raised()).length === 1);
    const [alarm] = await raised();
    const acknowledged = await admin.post(`/alarms/${alarm?.id ?? ''}/acknowledge`, {});
    expect(acknowledged.body).toMatchObject({ acknowledgedBy: { userName: 'admin' }, clearedAt: null });
    deadServers = new Set();
    await becomes(`/virtual-services/${serviceId}`, 'up');
    await eventually('the alarm to be over', 8000, async () => (await raised()).length === 0);
    const body = (await admin.get(`/alarms/${alarm?.id ?? ''}`)).body as object;
    expect((body as { clearedAt: string }).clearedAt).not.toBeNull();
    expect(problemOf(await admin.post('/alarms/01JXYZ0000000000000000000Q/acknowledge', {})).code).toBe('not-found');
  });

  it('drains a node in maintenance', async () => {
    const changed = await admin.patch(`/nodes/${node.id}`, { spec: { maintenance: true } });
    expect(changed.status).toBe(202);
    const drained = (): string | undefined =>
      state?.director?.virtualServices[0]?.realServers.find(({ nodeId }) => nodeId === node.id)?.adminState;
    await eventually('the director to know', 5000, () => Promise.resolve(drained() === 'drain'));
    await admin.patch(`/nodes/${node.id}`, { spec: { maintenance: false } });
    await eventually('the director to know', 5000, () => Promise.resolve(drained() === 'enabled'));
  });

  it('is unknown, not green, when its director has stopped reporting', async () => {
    const report = [...reporting][0];
    if (report === undefined) throw new Error('nobody reports');
    reporting.delete(report);
    const ms = await becomes(`/virtual-services/${serviceId}`, 'unknown', 15_000);
    expect(ms).toBeGreaterThan(8000);
    expect(await statusOf(`/nodes/${director.id}`)).toMatchObject({ state: 'unknown' });
    expect(await health()).toMatchObject({ state: 'unknown', nodes: { up: 1, unknown: 1 } });
    await eventually('the event', 5000, async () => {
      return (await events('type=service-state-changed')).some(({ message }) => message.startsWith('web is unknown'));
    });
    reporting.add(report);
    await becomes(`/virtual-services/${serviceId}`, 'up');
  });
});

describe('a node that becomes a director', () => {
  const hint = async (): Promise<string | undefined> => {
    const roles = ['app-server', 'director'];
    const answer = await admin.patch(`/nodes/${node.id}?dryRun=true`, { spec: { roles } });
    expect(answer.status).toBe(200);
    return (answer.body as { hint?: string }).hint;
  };

  it('comes with advice, unless its kernel has IPVS', async () => {
    expect(await hint()).toContain('node-1 has not reported whether its kernel has IPVS');
    nodeReport = { hasIpvs: false };
    await eventually(
      'the advice',
      10_000,
      async () => (await hint())?.includes('linux-image-$(dpkg --print-architecture)') === true,
    );
    nodeReport = { hasIpvs: true };
    await eventually('no advice', 10_000, async () => (await hint()) === undefined);
  });
});

describe('removing a node', () => {
  it('requires its name if it is the last director or the last real server', async () => {
    const refused = problemOf(await admin.delete(`/nodes/${director.id}`));
    expect(refused).toMatchObject({ status: 409, code: 'confirmation-required' });
    expect(refused.detail).toContain('no director');
    expect(refused.hint).toContain('confirm=director-1');
    const demoted = problemOf(await admin.patch(`/nodes/${director.id}`, { spec: { roles: ['standby'] } }));
    expect(demoted.code).toBe('confirmation-required');
    expect(problemOf(await admin.delete(`/nodes/${director.id}?confirm=node-1`)).code).toBe('confirmation-required');
  });

  it('shows beforehand what the nodes would do', async () => {
    const body = (await admin.delete(`/nodes/${node.id}?dryRun=true`)).body as object;
    expect(body).toMatchObject({
      operation: null,
      plan: [
        {
          name: 'director-1',
          steps: [{ reason: 'stop new connections before removal' }, { reason: 'the real server is no longer wanted' }],
        },
      ],
    });
    expect((await admin.get(`/nodes/${node.id}`)).status).toBe(200);
  });
});

describe('events', () => {
  it('report each state change, but the brief list shows only the alarm when both say the same', async () => {
    const stateIn = (message: string): string => message.slice(0, message.indexOf(':'));
    const all = await events('since=0&limit=500');
    const alarms = all.filter(({ type }) => type === 'alarm-raised').map(({ message }) => stateIn(message));
    const isEcho = ({ type, message }: { type: string; message: string }): boolean =>
      type.endsWith('-state-changed') && alarms.includes(stateIn(message));
    expect(all.filter(isEcho)).not.toEqual([]);
    const brief = await events('since=0&limit=500&brief=true');
    expect(brief.filter(isEcho)).toEqual([]);
    expect(brief.filter(({ type }) => type === 'alarm-raised')).toHaveLength(alarms.length);
    const type = all.find(isEcho)?.type ?? '';
    expect((await events(`since=0&limit=500&brief=true&type=${type}`)).some(isEcho)).toBe(true);
  });

  it('report what changed, in pages, newest first or from a given point', async () => {
    await eventually('the change', 5000, async () => (await events('type=service-state-changed')).length >= 2);
    const [newest, older] = await events('type=service-state-changed&limit=2');
    expect(Number(newest?.id)).toBeGreaterThan(Number(older?.id));
    const since = await events(`type=service-state-changed&since=${older?.id ?? ''}`);
    expect(since.map(({ id }) => id)).toContain(newest?.id);
    expect(since.map(({ id }) => id)).not.toContain(older?.id);
    const first = (await admin.get('/events?limit=1')).body as { page: { next: string } };
    const second = (await admin.get(`/events?limit=1&cursor=${first.page.next}`)).body as { items: object[] };
    expect(second.items).toHaveLength(1);
    expect(await events('since=2020-01-01T00:00:00Z&limit=500')).not.toEqual([]);
    expect(await events('since=2100-01-01T00:00:00Z')).toEqual([]);
    for (const bad of [
      'since=yesterday',
      'since=2026-13-40T99:00:00Z',
      'type=x',
      'limit=0',
      'cursor=abc',
      'colour=1',
    ]) {
      expect(problemOf(await admin.get(`/events?${bad}`)).status, bad).toBe(400);
    }
  });

  it('arrive live, and resume after the last one on a reconnect', async () => {
    const [last] = await events('limit=1');
    const seen: string[] = [];
    const { port } = manager.server.address() as AddressInfo;
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const headers = { authorization: `Bearer ${admin.token ?? ''}`, 'last-event-id': last?.id ?? '0' };
      httpGet({ port, host: '127.0.0.1', path: '/api/v1/events/stream', headers }, resolve).on('error', reject);
    });
    expect(response.headers['content-type']).toContain('text/event-stream');
    response.setEncoding('utf8').on('data', (text: string) => seen.push(text));
    const at = new Date().toISOString();
    await node.report(nodeRedis, {
      kind: 'event',
      at,
      event: 'drift-repaired',
      severity: 'warning',
      subject: 'tcp 192.0.2.80:80',
      message: 'put back',
      steps: ['ipvsadm -A -t 192.0.2.80:80 -s wlc'],
    });
    await eventually('the event', 5000, () => Promise.resolve(seen.join('').includes('tcp 192.0.2.80:80: put back')));
    response.destroy();
    expect(seen.join('')).toMatch(/event: drift-repaired/);
    const [drift] = await events('type=drift-repaired');
    expect(drift).toMatchObject({ severity: 'warning', steps: ['ipvsadm -A -t 192.0.2.80:80 -s wlc'] });
  });

  it('are all kept when a rack fails, but a flood is summarized under an alarm that clears itself', async () => {
    const intake = manager.app.get(ReportIntake, { strict: false });
    const told = async (): Promise<number> =>
      (
        await manager.query<{ count: number }>(
          `SELECT count(*)::int AS count FROM event WHERE type = 'service-changed'`,
        )
      )[0]?.count ?? 0;
    const happen = (count: number): Promise<void> => {
      const at = new Date();
      const event = { kind: 'event', at: at.toISOString(), event: 'service-changed', severity: 'info', subject: 'x' };
      const text = JSON.stringify({ ...event, message: 'it happened', steps: [] });
      return intake.storeReports(node, Array(count).fill({ id: '1-1', at, text }));
    };
    const alarms = async (): Promise<{ message: string; code: string }[]> =>
      ((await admin.get('/alarms')).body as { items: { message: string; code: string }[] }).items.filter(
        ({ code }) => code === 'invalid-reports',
      );
    await happen(280);
    expect(await told()).toBe(280);
    const subject = { type: 'node', id: node.id, name: node.name } as const;
    const event = { kind: 'event', at: new Date().toISOString(), event: 'service-changed', severity: 'info' } as const;
    const overflow = manager.app.get(EventOverflow, { strict: false });
    for (let count = 0; count < 500; count += 1) {
      overflow.count(subject, { ...event, subject: 'x', message: 'it happened', steps: [] });
    }
    await eventually('the sum', 15_000, async () => (await alarms()).length === 1);
    expect((await alarms())[0]?.message).toMatch(
      /^node-1 is reporting more events than can be listed; 500 were summarised/,
    );
    const [sum] = await events('type=service-changed');
    expect(sum?.message).toMatch(/^500 more events of this type\. The last one: x: it happened$/);
    expect(await told()).toBe(281);
    await manager.query(`UPDATE alarm SET last_at = now() - interval '3 minutes' WHERE code = 'invalid-reports'`);
    await eventually('the alarm to be over', 15_000, async () => (await alarms()).length === 0);
  });
});

describe('old records', () => {
  it('are deleted after 90 days, except for unanswered commands', async () => {
    const { reader } = manager.app.get(Transactor, { strict: false });
    const count = async (): Promise<unknown> =>
      reader.query(
        'SELECT (SELECT count(*)::int FROM event) AS events, (SELECT count(*)::int FROM command) AS commands',
      );
    const before = await count();
    await reader.query(
      `INSERT INTO event (at, type, severity, subject_type, subject_name, message)
       VALUES (now() - interval '91 days', 'node-joined', 'info', 'node', 'old', 'old')`,
    );
    await reader.query(
      `INSERT INTO command (id, machine_id, machine_name, type, payload, operation_id, step, state, created_at, finished_at)
       SELECT left(id, 25) || CASE right(id, 1) WHEN 'X' THEN 'Y' ELSE 'X' END, machine_id, machine_name, type, payload, operation_id, step, state,
              now() - interval '92 days', now() - interval '91 days' FROM command LIMIT 1`,
    );
    await manager.app.get(RecordRetention, { strict: false }).forgetOld();
    expect(await count()).toEqual(before);
  });
});

describe('a new quorum IP', () => {
  it('is sent to every node', async () => {
    const moved = await admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '192.0.2.10' } });
    expect(moved.status).toBe(202);
    const { items } = (await admin.get(`/commands?nodeId=${node.id}&limit=5`)).body as {
      items: { id: string; spec: { type: string } }[];
    };
    const told = items.find(({ spec }) => spec.type === 'manager.moved');
    const body = (await admin.get(`/commands/${told?.id ?? ''}`)).body as object;
    expect(body).toMatchObject({
      spec: { payload: { endpoints: { addresses: ['192.0.2.10', '10.77.0.1', '2001:db8::10', 'fd77::1'] } } },
    });
  });
});

describe('a node that is down', () => {
  let away: HandMachine;

  it('is named by the operations that wait for it, and blocks no change to a service', async () => {
    away = await HandMachine.join(manager, stores, 'node-away', ['app-server']);
    const { reader } = manager.app.get(Transactor, { strict: false });
    // An operation keeps waiting for a silent node that passes its health checks.
    deadServers.add('10.77.0.29');
    const addresses = JSON.stringify([{ address: '10.77.0.29', prefixLength: 24 }]);
    await reader.query('UPDATE machine SET addresses = $2 WHERE id = $1', [away.id, addresses]);
    const made = await admin.post(
      '/virtual-services',
      {
        name: 'patient',
        spec: { protocol: 'tcp', address: '192.0.2.80', port: 8081 },
        realServers: [{ spec: { nodeId: node.id } }, { spec: { nodeId: away.id } }],
      },
      { prefer: 'wait=30' },
    );
    const reason = 'node-away has not reported yet; it will get this change when it reconnects.';
    const { operation } = made.body as { operation: { steps: { state: string; detail: string | null }[] } };
    expect(operation).toMatchObject({ state: 'succeeded', warning: reason });
    expect(operation.steps.filter(({ detail }) => detail === reason).map(({ state }) => state)).toEqual(['skipped']);
    const unanswered = await reader.query<{ state: string }[]>(
      'SELECT state FROM command WHERE machine_id = $1 AND finished_at IS NULL',
      [away.id],
    );
    expect(unanswered).toHaveLength(1);
  });

  it('does not hide that a change has failed on another node', async () => {
    await admin.post('/addresses', { spec: { address: '192.0.2.89' } }, { prefer: 'wait=30' });
    directorOutcome = { outcome: 'failed', error: { code: 'command-failed', message: 'The kernel refused a rule.' } };
    const made = await admin.post('/virtual-services', {
      name: 'refused',
      spec: { protocol: 'tcp', address: '192.0.2.89', port: 80 },
      realServers: [{ spec: { nodeId: away.id } }],
    });
    expect(made.status, made.text).toBe(202);
    const { operation } = made.body as { operation: { id: string } };
    const read = async () => (await admin.get(`/operations/${operation.id}`)).body as { state: string };
    await expect.poll(async () => (await read()).state).toMatch(/succeeded|failed/);
    expect(await read()).toMatchObject({
      state: 'failed',
      error: { message: 'director-1: The kernel refused a rule.' },
    });
  });
});
