import { Redis } from 'ioredis';
import { Logger } from '@nestjs/common';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { type CommandEnvelope, type MachineState, redisPrefix, reportStream, reportsTaken } from '#libs/contracts';
import { RedisRuns } from '../../../apps/manager/src/platform/redis/redis-runs.js';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import { command, HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let machine: HandMachine;
let redis: Redis;
let serial = 0;

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
});
afterAll(() => cluster.stop());
beforeEach(async () => {
  machine = await HandMachine.join(manager, stores, `node-${String((serial += 1))}`);
  redis = await machine.connect();
});
afterEach(() => machine.leave());

const operationState = async (id: string): Promise<string> =>
  ((await admin.get(`/operations/${id}`)).body as { state: string }).state;
const commandState = async (id: string): Promise<string> =>
  ((await admin.get(`/commands/${id}`)).body as { status: { state: string } }).status.state;
const ended = (id: string, state: string, limitMs = 30_000): Promise<number> =>
  eventually(`operation ${id} to be ${state}`, limitMs, async () => (await operationState(id)) === state);

const alarmAbout = ({ id }: HandMachine, code: string): Promise<number> =>
  eventually(`the alarm ${code}`, 5000, async () => {
    const { items } = (await admin.get('/alarms')).body as { items: { code: string; subject: { id: string } }[] };
    return items.some((alarm) => alarm.code === code && alarm.subject.id === id);
  });

const epoch = async (): Promise<number> =>
  ((await admin.get('/cluster')).body as { status: { epoch: number } }).status.epoch;

const stateFor = (id: string, revision: number): MachineState => ({
  version: 1,
  clusterId: manager.clusterId,
  machineId: id,
  name: 'node',
  revision,
  epoch: 1,
  roles: [],
  addresses: [],
  director: null,
  realServer: [],
  services: [],
});

describe('a command', () => {
  it('reaches its node under the current epoch, and ends its operation once', async () => {
    const seen: CommandEnvelope[] = [];
    await machine.work(async (envelope) => {
      seen.push(envelope);
      await machine.answer(redis, envelope.commandId, { result: { uptime: 1 } });
      await machine.answer(redis, envelope.commandId, { outcome: 'failed', repeated: true });
    });
    const { commandId, operationId } = await command(manager, machine, 'diagnosis.collect', {});
    await ended(operationId, 'succeeded');
    expect(seen).toMatchObject([{ commandId, machineId: machine.id, epoch: await epoch(), type: 'diagnosis.collect' }]);
    expect((await admin.get(`/operations/${operationId}`)).body).toMatchObject({
      result: { uptime: 1 },
      steps: [{ state: 'succeeded' }],
    });
    expect(await commandState(commandId)).toBe('acknowledged');
  });

  it('is logged with its operation: the trace of the request, when it was sent, and its result', async () => {
    const log = vi.spyOn(Logger.prototype, 'log');
    try {
      const asked = await admin.post('/commands', { nodeId: machine.id, type: 'diagnosis.collect' });
      const operationId = (asked.body as { operation: { id: string } }).operation.id;
      const { items } = (await admin.get(`/commands?operationId=${operationId}`)).body as { items: { id: string }[] };
      const [{ id } = { id: '' }] = items;
      const { redis: store } = manager.app.get(RedisRuns, { strict: false });
      const job = `${redisPrefix(machine.id)}:commands:${id}`;
      await eventually('the job', 5000, async () => (await store.hget(job, 'opts'))?.includes(operationId) === true);
      await machine.work((envelope) => machine.answer(redis, envelope.commandId));
      await ended(operationId, 'succeeded');
      const lines = log.mock.calls.map(([line]) => String(line)).filter((line) => line.includes(operationId));
      const command = `Operation ${operationId}: command ${id} (diagnosis.collect) to ${machine.name}`;
      expect(lines).toContainEqual(expect.stringMatching(/: POST \/api\/v1\/commands \[[0-9a-f]{32}\]$/));
      expect(lines).toEqual(expect.arrayContaining([`${command}: sent`, `${command}: succeeded`]));
    } finally {
      log.mockRestore();
    }
  });

  it('fails its operation with the node’s error message', async () => {
    await machine.work((envelope) =>
      machine.answer(redis, envelope.commandId, {
        outcome: 'failed',
        error: { code: 'command-failed', message: 'systemctl: no such unit' },
      }),
    );
    const { operationId } = await command(manager, machine, 'service.control', { service: 'web', action: 'restart' });
    await ended(operationId, 'failed');
    const body = (await admin.get(`/operations/${operationId}`)).body as object;
    expect(body).toMatchObject({
      error: { code: 'command-failed', message: `${machine.name}: systemctl: no such unit` },
    });
  });

  it('can be answered only by its own node', async () => {
    const other = await HandMachine.join(manager, stores, `other-${machine.name}`);
    const { commandId, operationId } = await command(manager, machine, 'diagnosis.collect', {});
    await other.answer(await other.connect(), commandId);
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect(await operationState(operationId)).toBe('running');
    await machine.answer(redis, commandId);
    await ended(operationId, 'succeeded');
    await alarmAbout(other, 'invalid-reports');
    await other.leave();
  });

  it('is resent until it is answered, also after a manager has stopped', async () => {
    const seen: CommandEnvelope[] = [];
    await machine.work((envelope) => {
      seen.push(envelope);
      return Promise.resolve();
    });
    const { commandId, operationId } = await command(manager, machine, 'diagnosis.collect', {});
    await eventually('a second delivery', 8000, () => Promise.resolve(seen.length >= 2));
    await manager.stop();
    const again = seen.length;
    await cluster.startNextManager();
    ({ manager, admin } = cluster);
    const ms = await eventually('a delivery by the next manager', 3000, () => Promise.resolve(seen.length > again));
    expect(ms).toBeLessThan(3000);
    const epochs = seen.map(({ epoch }) => epoch);
    expect(Math.max(...epochs)).toBeGreaterThan(epochs[0] ?? 0);
    await machine.answer(redis, commandId);
    await ended(operationId, 'succeeded');
  });

  it('that was refused for its epoch is resent under the current epoch', async () => {
    const seen: CommandEnvelope[] = [];
    await machine.work(async (envelope) => {
      seen.push(envelope);
      const isFirst = seen.length === 1;
      const refused = { outcome: 'refused', error: { code: 'stale-epoch', message: 'Epoch 1 is over' } } as const;
      await machine.answer(redis, envelope.commandId, isFirst ? refused : {});
    });
    const { operationId } = await command(manager, machine, 'service.control', { service: 'web', action: 'start' });
    await ended(operationId, 'succeeded');
    expect(new Set(seen.map(({ commandId }) => commandId)).size).toBe(2);
  });
});

describe('the documents of a node', () => {
  it('are skipped except for the newest, whose answer also ends the operations of the older ones', async () => {
    // No worker starts until all three documents are queued.
    const first = await command(manager, machine, 'machine-state.apply', { state: stateFor(machine.id, 1) });
    await eventually('the first to be sent', 3000, async () => (await commandState(first.commandId)) === 'sent');
    const second = await command(manager, machine, 'machine-state.apply', { state: stateFor(machine.id, 2) });
    const third = await command(manager, machine, 'machine-state.apply', { state: stateFor(machine.id, 3) });
    await eventually('the third to be sent', 3000, async () => (await commandState(third.commandId)) === 'sent');
    await eventually(
      'only the third to wait',
      3000,
      async () => (await redis.llen(`${redisPrefix(machine.id)}:commands:wait`)) === 1,
    );
    const seen: string[] = [];
    await machine.work(async (envelope) => {
      seen.push(envelope.commandId);
      await machine.answer(redis, envelope.commandId);
    });
    for (const { operationId } of [first, second, third]) await ended(operationId, 'succeeded');
    expect(seen).toEqual([third.commandId]);
    expect(await commandState(first.commandId)).toBe('superseded');
  });
});

describe('Redis killed and started empty', () => {
  it('loses no command, and users and commands are back at once', async () => {
    const seen: string[] = [];
    const before = await command(manager, machine, 'diagnosis.collect', {});
    await eventually('it to be queued', 3000, async () => (await commandState(before.commandId)) === 'sent');
    await stores.redis.kill({ stayDown: true });
    const during = await command(manager, machine, 'service.control', { service: 'web', action: 'restart' });
    expect((await admin.get('/commands')).status).toBe(200);
    expect((await admin.get('/health')).status).toBe(200);
    await new Promise((resolve) => setTimeout(resolve, 1500));
    await stores.redis.start();
    await eventually('the machine to be let in', 5000, () =>
      redis.ping().then(
        () => true,
        () => false,
      ),
    );
    await machine.work(async (envelope) => {
      seen.push(envelope.commandId);
      await machine.answer(redis, envelope.commandId);
    });
    const ms = await ended(before.operationId, 'succeeded', 8000);
    await ended(during.operationId, 'succeeded', 8000);
    // On a slow host a command may arrive twice. An agent runs it only once.
    expect([...new Set(seen)].sort()).toEqual([before.commandId, during.commandId].sort());
    expect(ms).toBeLessThan(8000);
  });

  it('reads the reports of the new Redis process although their ids start over', async () => {
    await machine.report(redis, machine.machineReport({ agentVersion: '0.4.1' }));
    const version = async (): Promise<string> =>
      ((await admin.get(`/nodes/${machine.id}`)).body as { status: { agentVersion: string } }).status.agentVersion;
    await eventually('the first report', 4000, async () => (await version()) === '0.4.1');
    await stores.redis.kill({});
    await stores.redis.whenReady(5000);
    await eventually('the machine to be let in', 5000, async () =>
      redis
        .xadd(
          reportStream(machine.id),
          '1-1',
          'report',
          JSON.stringify(machine.machineReport({ agentVersion: '0.4.2' })),
        )
        .then(
          () => true,
          () => false,
        ),
    );
    await eventually('the second report', 4000, async () => (await version()) === '0.4.2');
  });

  it('recovers when nodes have filled Redis while no manager ran, and removes what it has read', async () => {
    const info = /^used_memory:(\d+)/m.exec(await manager.app.get(RedisRuns, { strict: false }).redis.info('memory'));
    await manager.stop();
    const control = new Redis({ path: stores.redis.socket, username: 'manager', password: stores.redis.password });
    await control.config('SET', 'maxmemory', String(Number(info?.[1]) + 8 * 1024 * 1024));
    // An agent of an older release keeps a thousand reports, however large they are.
    const failures = Array.from({ length: 100 }, () => ({ subject: 's', message: 'x'.repeat(1000) }));
    const large = { ...machine.machineReport({ failures }), agentVersion: '0.4.3' };
    const written = Array.from({ length: 200 }, () => machine.report(redis, large));
    await expect(Promise.all(written)).rejects.toThrow('OOM');
    await cluster.startNextManager();
    ({ manager, admin } = cluster);
    const taken = async (): Promise<boolean> => (await control.xlen(reportStream(machine.id))) === 0;
    await eventually('the reports to be taken', 10_000, taken);
    expect(await control.get(reportsTaken(machine.id))).toMatch(/^\d+-\d+$/);
    const { commandId } = await command(manager, machine, 'diagnosis.collect', {});
    await eventually('a command to be queued', 5000, async () => (await commandState(commandId)) === 'sent');
    control.disconnect();
  });

  it('stores nothing from an invalid report, and says so', async () => {
    await redis.xadd(reportStream(machine.id), '*', 'report', '{"kind":"machine","at":"now"}');
    await redis.xadd(reportStream(machine.id), '*', 'other', 'x', 'more', 'y');
    await redis.xadd(
      reportStream(machine.id),
      '*',
      'report',
      JSON.stringify(machine.machineReport({ hostname: 'a\nb' })),
    );
    await alarmAbout(machine, 'invalid-reports');
    expect(((await admin.get(`/nodes/${machine.id}`)).body as { status: { at: unknown } }).status.at).toBeNull();
  });
});
