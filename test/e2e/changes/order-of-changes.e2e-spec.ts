import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { MachineState } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { OperationBody } from '../harness/cluster.js';
import type { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';

const VIP = '192.0.2.80';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let database: TestDatabase;
/** The nodes that received a document, in the order in which they answered. */
const told: string[] = [];

/** A fake node that applies documents while it is awake, and queues those that arrive while it is not. */
class PlayedMachine {
  document: MachineState | null = null;
  private readonly waiting: (() => Promise<void>)[] = [];
  private isAwake = true;

  private constructor(
    readonly hand: HandMachine,
    private readonly redis: Redis,
  ) {}

  static async join(name: string, role: MachineRole, address: string): Promise<PlayedMachine> {
    const hand = await HandMachine.join(manager, stores, name, [role]);
    const addresses = JSON.stringify([{ address, prefixLength: 24 }]);
    await database.rows('UPDATE machine SET addresses = $2 WHERE id = $1', [hand.id, addresses]);
    const machine = new PlayedMachine(hand, await hand.connect());
    // Like a real agent, it applies a command only once, although a busy manager can deliver it again.
    const applied = new Set<string>();
    await hand.work(async ({ commandId, type, payload }) => {
      const { state } = payload as { state?: MachineState };
      const apply = async (): Promise<void> => {
        if (type === 'machine-state.apply' && state !== undefined && !applied.has(commandId)) {
          applied.add(commandId);
          machine.document = state;
          told.push(name);
        }
        await hand.answer(machine.redis, commandId);
      };
      if (machine.isAwake) await apply();
      else machine.waiting.push(apply);
    });
    return machine;
  }

  sleep(): void {
    this.isAwake = false;
  }

  async wake(): Promise<void> {
    this.isAwake = true;
    for (const apply of this.waiting.splice(0)) await apply();
  }

  get weights(): number[] {
    const services = this.document?.director?.virtualServices ?? [];
    return services.flatMap(({ realServers }) => realServers.map(({ config }) => config.weight));
  }

  get isPrepared(): boolean {
    return this.document?.realServer.some((one) => one.method === 'direct-routing' && one.virtualIp === VIP) === true;
  }
}

let director: PlayedMachine;
let nodeA: PlayedMachine;
let nodeB: PlayedMachine;
let serversPath = '';

const operationOf = async (answer: { readonly body: unknown }): Promise<OperationBody> => {
  const { id } = (answer.body as { operation: { id: string } }).operation;
  return (await admin.get(`/operations/${id}`)).body as OperationBody;
};
const succeeded = (answer: { readonly body: unknown }): Promise<number> =>
  eventually('the operation to succeed', 20_000, async () => (await operationOf(answer)).state === 'succeeded');
const add = ({ hand }: PlayedMachine) => admin.post(serversPath, { spec: { nodeId: hand.id } });
const remove = async ({ hand }: PlayedMachine) => {
  const { items } = (await admin.get(serversPath)).body as { items: { id: string; spec: { nodeId: string } }[] };
  return admin.delete(`${serversPath}/${items.find(({ spec }) => spec.nodeId === hand.id)?.id ?? ''}`);
};

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin, database } = cluster);
  director = await PlayedMachine.join('director', 'director', '10.77.0.11');
  nodeA = await PlayedMachine.join('node-a', 'app-server', '10.77.0.21');
  nodeB = await PlayedMachine.join('node-b', 'app-server', '10.77.0.22');
  const spec = { protocol: 'tcp', address: VIP, port: 80 };
  const made = await admin.post('/virtual-services', { name: 'shop', createAddress: true, spec, realServers: [] });
  await succeeded(made);
  serversPath = `/virtual-services/${(made.body as { object: { id: string } }).object.id}/real-servers`;
});
afterAll(async () => {
  for (const { hand } of [director, nodeA, nodeB]) await hand.leave();
  await cluster.stop();
});

describe('a real server', () => {
  it('gets traffic in a second step of its operation, after its node has answered', async () => {
    told.length = 0;
    nodeA.sleep();
    const answer = await add(nodeA);
    await eventually('the director to have it', 10_000, () => Promise.resolve(director.weights.length === 1));
    expect(director.weights).toEqual([0]);
    await nodeA.wake();
    await succeeded(answer);
    expect([told, director.weights]).toEqual([['director', 'node-a', 'director'], [1]]);
    const applied = (await operationOf(answer)).steps.filter(({ name }) => name.startsWith('apply:'));
    expect(applied.map(({ name, state }) => `${name.replace(/:\d+$/, '')} ${state}`)).toEqual([
      'apply:director succeeded',
      'apply:node-a succeeded',
      'apply:director succeeded',
    ]);
  });

  it('whose node is down blocks nothing, and serves when the node is back, even under a new manager', async () => {
    nodeB.sleep();
    const waiting = await add(nodeB);
    const { items } = (await admin.get(serversPath)).body as { items: { id: string }[] };
    const other = await admin.patch(`${serversPath}/${items[0]?.id ?? ''}`, { spec: { weight: 7 } });
    await succeeded(other);
    expect(director.weights).toEqual([7, 0]);
    await manager.stop();
    await nodeB.wake();
    await cluster.startNextManager();
    ({ manager, admin } = cluster);
    await eventually('it to serve', 20_000, () => Promise.resolve(director.weights.join() === '7,1'));
    await succeeded(waiting);
  });

  it('leaves the director first, and its node keeps the virtual IP until then, within one operation', async () => {
    told.length = 0;
    director.sleep();
    const answer = await remove(nodeB);
    await new Promise((resolve) => setTimeout(resolve, 1500));
    expect([nodeB.isPrepared, (await operationOf(answer)).state]).toEqual([true, 'running']);
    await director.wake();
    await succeeded(answer);
    expect([told, nodeB.isPrepared, director.weights]).toEqual([['director', 'node-b'], false, [7]]);
  });

  it('is shown in a dry run with the steps in this order', async () => {
    const answer = await admin.post(`${serversPath}?dryRun=true`, { spec: { nodeId: nodeB.hand.id, weight: 3 } });
    const { plan } = answer.body as { plan: { name: string; steps: { command: string }[] }[] };
    expect(plan.map(({ name, steps }) => [name, ...steps.map(({ command }) => command)])).toEqual([
      ['node-b', `prepare for direct routing: ${VIP} on lo, not announced`],
      ['director', expect.stringMatching(/^ipvsadm -a .* -w 3 /) as string],
    ]);
  });

  it('is removed by a rollback in the same safe order', async () => {
    await succeeded(await add(nodeB));
    const newest = (await admin.get('/revisions?limit=1')).body as { items: { number: number }[] };
    told.length = 0;
    await succeeded(await admin.post(`/revisions/${newest.items[0]?.number ?? 0}/undo`, {}));
    expect([told, nodeB.isPrepared]).toEqual([['director', 'node-b'], false]);
  });
});
