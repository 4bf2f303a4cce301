import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { AddressesResult, CommandPayload, MachineReport, MachineState } from '#libs/contracts';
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
let nodeRedis: Redis;
let state: MachineState | null = null;
let serviceId: string;
let directorRedis: Redis;
/** The MAC address that answers for each IP address on the director's network segment. */
const holders = new Map<string, string>();
const asked: string[] = [];

const addressesOf = (...texts: string[]): MachineReport['addresses'] =>
  texts.map((text) => {
    const [device = '', where = ''] = text.split(' ');
    const [address = '', length] = where.split('/');
    return { device, address, prefixLength: Number(length), mac: '02:00:00:00:00:21', managed: false };
  });
const places = async (): Promise<string[]> => {
  const { spec } = (await admin.get(`/nodes/${node.id}`)).body as { spec: { addresses: { address: string }[] } };
  return spec.addresses.map(({ address }) => address);
};
const servers = (): string[] =>
  (state?.director?.virtualServices ?? []).flatMap(({ realServers }) => realServers.map(({ address }) => address));

function answersTo(payload: unknown): AddressesResult {
  const { addresses } = payload as CommandPayload<'addresses.ask'>;
  asked.push(...addresses);
  return {
    answers: addresses.map((address) => ({ address, device: 'eth0', holder: holders.get(address) ?? null })),
  };
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  director = await HandMachine.join(manager, stores, 'director-1', ['director']);
  node = await HandMachine.join(manager, stores, 'node-1', ['app-server']);
  for (const [machine, address] of [
    [director, '10.77.0.11'],
    [node, '10.77.0.21'],
  ] as const) {
    const addresses = JSON.stringify([{ address, prefixLength: 24 }]);
    await manager.query(`UPDATE machine SET addresses = '${addresses}' WHERE id = '${machine.id}'`);
  }
  directorRedis = await director.connect();
  nodeRedis = await node.connect();
  await director.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') ({ state } = payload as { state: MachineState });
    await director.answer(directorRedis, commandId, type === 'addresses.ask' ? { result: answersTo(payload) } : {});
  });
  await node.work(({ commandId }) => node.answer(nodeRedis, commandId));
  await admin.post('/addresses', { spec: { address: '10.77.0.80' } });
  const service = await admin.post('/virtual-services', {
    name: 'shop',
    spec: { protocol: 'tcp', address: '10.77.0.80', port: 80 },
    realServers: [{ spec: { nodeId: node.id } }],
  });
  serviceId = (service.body as { object: { id: string } }).object.id;
});
afterAll(async () => {
  await Promise.all([director.leave(), node.leave()]);
  await cluster.stop();
});

describe('a node that reports another address', () => {
  it('gets the new address in its real servers and the directors’ documents, and an event records it', async () => {
    await eventually('the first document', 10_000, () => Promise.resolve(servers().includes('10.77.0.21')));
    const addresses = addressesOf('lo 127.0.0.1/8', 'eth0 10.77.0.22/24', 'lo 10.77.0.80/32', 'lo 10.77.0.99/32');
    await node.report(nodeRedis, node.machineReport({ addresses }));
    await eventually('the new address', 10_000, async () => (await places()).join() === '10.77.0.22');
    await eventually('the director to be told', 10_000, () => Promise.resolve(servers().join() === '10.77.0.22'));
    const list = await admin.get(`/virtual-services/${serviceId}/real-servers`);
    expect(list.body).toMatchObject({ items: [{ spec: { address: '10.77.0.22', nodeId: node.id } }] });
    const events = (await admin.get('/events?type=node-changed')).body as { items: { message: string }[] };
    expect(events.items.map(({ message }) => message)).toEqual(['node-1 moved from 10.77.0.21 to 10.77.0.22.']);
  });

  it('can return its virtual IP to the cluster, wherever the address was left', async () => {
    await admin.post('/addresses', { spec: { address: '10.77.0.99' } });
    expect((await admin.get('/addresses?address=10.77.0.99')).body).toMatchObject({ items: [{}] });
  });
});

it('gets its documents again when its agent’s release changes', async () => {
  const facts = {
    nodeId: node.id,
    hostname: 'node-1',
    agentVersion: '0.4.0',
    protocolVersion: 1,
    kernelRelease: '6.1',
    osName: 'Debian',
    architecture: 'x64',
    now: new Date().toISOString(),
    memberOf: null,
    links: [],
  };
  await manager.query(`UPDATE machine SET facts = '${JSON.stringify(facts)}' WHERE id = '${node.id}'`);
  const documents = (): Promise<{ agentVersion: string | null }[]> =>
    manager.query(
      `SELECT document->>'agentVersion' AS "agentVersion" FROM machine_state WHERE machine_id = '${node.id}' ORDER BY revision DESC`,
    );
  expect((await documents())[0]?.agentVersion).toBeNull();
  const addresses = addressesOf('eth0 10.77.0.22/24');
  await node.report(nodeRedis, node.machineReport({ addresses, agentVersion: '0.5.0' }));
  await eventually('a new document', 10_000, async () => (await documents())[0]?.agentVersion === '0.5.0');
});

describe('a new virtual IP', () => {
  const stranger = '02:00:00:00:00:66';
  const add = (address: string, query = ''): ReturnType<ApiClient['post']> =>
    admin.post(`/addresses${query}`, { spec: { address } });
  let reporting: NodeJS.Timeout | undefined;
  afterAll(() => clearInterval(reporting));
  /** Reports repeatedly, because the manager does not ask a director whose report is stale. */
  const directorReports = async (): Promise<void> => {
    const addresses = addressesOf('eth0 10.77.0.11/24').map((one) => ({ ...one, mac: '02:00:00:00:00:11' }));
    const report = () => director.report(directorRedis, director.machineReport({ addresses }));
    clearInterval(reporting);
    reporting = setInterval(() => void report(), 2000);
    await report();
  };
  const reasons = (body: unknown): string[] =>
    (body as { plan: { steps: { reason: string }[] }[] }).plan.flatMap(({ steps }) =>
      steps.map(({ reason }) => reason),
    );

  it('is probed before a director holds it, also in a dry run, and is refused with its owner’s MAC', async () => {
    await directorReports();
    holders.set('10.77.0.100', stranger);
    await eventually('the director to be asked', 10_000, async () => {
      const problem = problemOf(await add('10.77.0.100', '?dryRun=true'));
      return problem.code === 'address-in-use';
    });
    const problem = problemOf(await add('10.77.0.100/24'));
    expect(problem).toMatchObject({ status: 409, code: 'address-in-use' });
    expect(problem.detail).toContain(stranger);
    expect(problem.hint).toContain('insistOnAddresses=true');
    expect(problem).toMatchObject({ overrideParameter: 'insistOnAddresses' });
    const service = { name: 'taken', createAddress: true, spec: { protocol: 'tcp', address: '10.77.0.100', port: 80 } };
    expect((await admin.post('/virtual-services', service)).status).toBe(409);
    expect((await admin.get('/addresses?address=10.77.0.100')).body).toMatchObject({ items: [] });
    expect(reasons((await add('10.77.0.101', '?dryRun=true')).body).join()).toContain('no other host');
  });

  it('can be forced, and is not probed again when a service is created on it', async () => {
    expect((await add('10.77.0.100', '?insistOnAddresses=true')).status).toBe(202);
    asked.length = 0;
    const service = { name: 'insisted', spec: { protocol: 'tcp', address: '10.77.0.100', port: 80 } };
    expect((await admin.post('/virtual-services', service)).status).toBe(202);
    expect(asked).toEqual([]);
  });

  it('is not a conflict when a director of the cluster still holds it', async () => {
    holders.set('10.77.0.102', '02:00:00:00:00:11');
    expect((await add('10.77.0.102')).status).toBe(202);
  });

  it('is probed later by the director when no node could probe it, and a dry run says so', async () => {
    clearInterval(reporting);
    await eventually('the director to count as silent', 60_000, async () =>
      reasons((await add('10.77.0.103', '?dryRun=true')).body)
        .join()
        .includes('has been silent'),
    );
    expect((await add('10.77.0.103')).status).toBe(202);
    expect(await manager.query('SELECT address FROM unasked_address JOIN address ON id = address_id')).toContainEqual({
      address: '10.77.0.103',
    });
  });

  it.each(['10.77.0.255', '10.77.0.0/24'])('cannot be %s', async (address) => {
    expect(problemOf(await add(address)).errors).toMatchObject([{ pointer: '/spec/address' }]);
  });
});

it('raises an alarm with the remedy for as long as a node reports that a program needs a restart', async () => {
  const alarms = async (): Promise<object[]> => {
    const { items } = (await admin.get('/alarms')).body as { items: { code: string }[] };
    return items.filter(({ code }) => code === 'restart-needed');
  };
  const restartsNeeded = [{ program: 'keepalived', remedy: 'Run "directorate directors handover NODE".' }];
  await director.report(directorRedis, director.machineReport({ restartsNeeded }));
  await eventually('the alarm', 15_000, async () => (await alarms()).length === 1);
  expect(await alarms()).toMatchObject([
    {
      severity: 'warning',
      message: 'Restart needed on director-1 after an update: keepalived.',
      hint: 'keepalived: Run "directorate directors handover director-1".',
    },
  ]);
  await director.report(directorRedis, director.machineReport({}));
  await eventually('the end of the alarm', 15_000, async () => (await alarms()).length === 0);
});

it('detects a copy of a node’s disk, ignores the copy’s reports, and raises an alarm naming both', async () => {
  const report = (mac: string, address: string, hostname: string): Promise<void> => {
    const addresses = addressesOf(`eth0 ${address}/24`).map((one) => ({ ...one, mac }));
    return node.report(nodeRedis, node.machineReport({ addresses, hostname, agentVersion: '0.5.0' }));
  };
  const alarm = async (): Promise<{ message: string } | undefined> => {
    const { items } = (await admin.get('/alarms')).body as { items: { code: string; message: string }[] };
    return items.find(({ code }) => code === 'copied-machine');
  };
  await eventually('the alarm', 15_000, async () => {
    await report('02:00:00:00:00:21', '10.77.0.22', 'original');
    await report('02:00:00:00:00:99', '10.77.0.45', 'copy');
    return (await alarm()) !== undefined;
  });
  const message = (await alarm())?.message ?? '';
  for (const part of ['original at 10.77.0.22', 'copy at 10.77.0.45', '02:00:00:00:00:99'])
    expect(message).toContain(part);
  expect(await places()).toEqual(['10.77.0.22']);
});

it("raises an alarm for as long as a node's clock has drifted", async () => {
  const reportAndReadAlarms = async (aheadMs: number): Promise<string[]> => {
    await director.report(directorRedis, director.machineReport({ at: new Date(Date.now() + aheadMs).toISOString() }));
    const { items } = (await admin.get('/alarms')).body as { items: { code: string; message: string }[] };
    return items.flatMap(({ code, message }) => (code === 'node-clock' ? [message] : []));
  };
  await expect
    .poll(() => reportAndReadAlarms(-150_000), { interval: 200 })
    .toEqual([expect.stringMatching(/^The clock of director-1 is 2 min.* behind the manager's\.$/)]);
  await expect.poll(() => reportAndReadAlarms(0), { interval: 200 }).toEqual([]);
});
