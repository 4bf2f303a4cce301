import { RESPONDER, RESPONDER_PORT } from '../support/agent.js';
import type { ApiAnswer } from '../support/api.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { NODE_A, NODE_C, SPARE, virtualIp, type ScenarioMember } from '../support/machines.js';
import { eventually, expect, expectEqual, PATIENCE_MS, sleep, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { makeService, realServerId, removeService, untilUp } from '../support/service.js';
import { Visitors } from '../support/visitors.js';

const ADDRESS = virtualIp('ipv4', 90);
const CHECK = { kind: 'tcp', intervalMs: 500, timeoutMs: 400, rise: 1, fall: 3 } as const;

interface ServiceView {
  readonly status: { readonly state: string; readonly reason: string };
}

/** Slightly more than the four seconds after which a visitor gives up. */
const GIVING_UP_MS = 4500;

/**
 * One service with a constant stream of visitors. Every visitor must get an answer, whatever is done to the servers.
 */
class Stage {
  private readonly acts: { readonly what: string; readonly begunAt: number }[] = [];

  constructor(
    private readonly cluster: ScenarioCluster,
    private readonly serviceId: string,
    private readonly visitors: Visitors,
    private readonly measure: Measure,
  ) {}

  /** Performs actions while visitors send requests. `end` reports which requests failed. */
  async act(what: string, work: () => Promise<void>): Promise<void> {
    const before = this.visitors.count;
    const begunAt = Date.now();
    this.acts.push({ what, begunAt });
    await work();
    this.measure(
      `${what}: ${this.visitors.count - before} visitors in ${((Date.now() - begunAt) / 1000).toFixed(1)} s`,
    );
  }

  /** Checks that no request failed during any of the actions. */
  async end(): Promise<void> {
    await sleep(GIVING_UP_MS);
    const lost = this.visitors.lostSince(0);
    this.measure(`${lost.length} of ${this.visitors.count} visitors lost`);
    const told = lost.slice(0, 5).map((visitor) => {
      const during = this.acts.findLast(({ begunAt }) => begunAt <= visitor.at)?.what ?? 'before anything happened';
      return `${during}: ${JSON.stringify(visitor)}`;
    });
    expect(lost.length === 0, `visitors were lost: ${told.join('; ')}`);
  }

  add({ ipv4: address }: ScenarioMember): Promise<ApiAnswer> {
    const spec = { address, port: RESPONDER_PORT, forwardingMethod: 'direct-routing' };
    return this.cluster.api.call('POST', `/virtual-services/${this.serviceId}/real-servers`, { spec });
  }

  async remove(member: ScenarioMember): Promise<void> {
    const id = await realServerId(this.cluster, this.serviceId, member);
    const path = `/virtual-services/${this.serviceId}/real-servers/${id}`;
    await this.cluster.api.finish(await this.cluster.api.change('DELETE', path));
  }

  /** Waits until the member answers visitors. */
  async untilServed(by: ScenarioMember): Promise<number> {
    const from = this.visitors.count;
    const { ms } = await eventually(`${by.name} to serve`, PATIENCE_MS, () =>
      Promise.resolve(this.visitors.namesSince(from).has(by.name)),
    );
    return ms;
  }

  async status(): Promise<string> {
    const { status } = await this.cluster.api.get<ServiceView>(`/virtual-services/${this.serviceId}`);
    return `${status.state}: ${status.reason}`;
  }
}

/** Adds a server while its node's agent is down, as after a crash. The node's web server keeps answering throughout. */
async function proveAway(cluster: ScenarioCluster, stage: Stage, measure: Measure): Promise<void> {
  const agent = cluster.agent(NODE_C);
  await agent.kill();
  await eventually(`${NODE_C.name} to be missed`, PATIENCE_MS, async () => {
    const { status } = await cluster.api.get<ServiceView>(`/nodes/${cluster.nodeId(NODE_C)}`);
    return status.state === 'unknown';
  });
  await stage.act('a server is added whose agent is down', async () => {
    await cluster.api.settle(await stage.add(NODE_C));
    const { value } = await eventually('the status to name the node', PATIENCE_MS, async () => {
      const status = await stage.status();
      return status.includes(`Waiting for ${NODE_C.name}, which has not reported`) ? status : undefined;
    });
    measure(`status meanwhile: "${value}"`);
  });
  await stage.act('the agent comes back', async () => {
    await agent.start();
    measure(`${NODE_C.name} serves ${await stage.untilServed(NODE_C)} ms after its agent was ready`);
  });
}

async function joinSpare(cluster: ScenarioCluster): Promise<void> {
  await cluster.join(SPARE);
  const payload = { service: RESPONDER, action: 'start' };
  const body = { nodeId: cluster.nodeId(SPARE), type: 'service.control', payload };
  await cluster.api.finish(await cluster.api.call('POST', '/commands', body));
}

/** An active node leaves the cluster, removed either on the manager or on the node itself. */
async function proveNodeGoes(
  cluster: ScenarioCluster,
  stage: Stage,
  what: string,
  go: () => Promise<void>,
): Promise<void> {
  await joinSpare(cluster);
  await cluster.api.finish(await stage.add(SPARE));
  await stage.untilServed(SPARE);
  await stage.act(what, go);
  const { stdout } = await cluster.lab.machine(SPARE.name).exec(['ip', 'addr', 'show', 'to', ADDRESS]);
  expectEqual(stdout.trim(), '', `${ADDRESS} on ${SPARE.name} after it went`);
}

async function leave(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const agent = cluster.agent(SPARE);
  const answer = await agent.machine.exec(agent.argv('leave'), { env: agent.environment, timeoutMs: PATIENCE_MS });
  expect(answer.exitCode === 0, `leave: ${answer.stdout}${answer.stderr}`);
  measure(`leave: ${answer.stderr.trim().split('\n').join(' | ')}`);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const serviceId = await makeService(cluster, {
    name: 'visitors',
    address: ADDRESS,
    port: RESPONDER_PORT,
    method: 'direct-routing',
    servers: [{ member: NODE_A }],
    health: { checks: [CHECK] },
  });
  await untilUp(cluster, serviceId);
  const visitors = await Visitors.come(cluster, ADDRESS, RESPONDER_PORT);
  try {
    const stage = new Stage(cluster, serviceId, visitors, measure);
    await stage.act('nothing happens', () => sleep(1000));
    await proveAway(cluster, stage, measure);
    for (const round of [1, 2, 3]) {
      await stage.act(`a server is removed, ${round}`, async () => {
        await stage.remove(NODE_C);
        const { stdout } = await cluster.lab.machine(NODE_C.name).exec(['ip', 'addr', 'show', 'to', ADDRESS]);
        expectEqual(stdout.trim(), '', `${ADDRESS} on ${NODE_C.name} when the operation has ended`);
      });
      await stage.act(`and added again, ${round}`, async () => {
        await cluster.api.finish(await stage.add(NODE_C));
        await stage.untilServed(NODE_C);
      });
    }
    await proveNodeGoes(cluster, stage, 'a node that serves is removed', async () => {
      await cluster.api.finish(await cluster.api.change('DELETE', `/nodes/${cluster.nodeId(SPARE)}`));
    });
    await proveNodeGoes(cluster, stage, 'a node that serves leaves', () => leave(cluster, measure));
    await stage.end();
  } finally {
    await visitors.leave();
  }
  await removeService(cluster, serviceId);
}

export const visitors: Scenario = {
  name: 'visitors',
  about: 'visitors come all the time while servers and nodes come and go, agents away or not: none is lost',
  run,
};
