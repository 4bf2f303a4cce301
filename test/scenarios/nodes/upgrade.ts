import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliDecompressSync } from 'node:zlib';
import { OLDEST_PEER_RELEASE } from '#libs/contracts';
import type { LabProcess } from '../../../lab/src/index.js';
import { RESPONDER_PORT } from '../support/agent.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { DIRECTOR, NODE_A, NODE_C, virtualIp, type ScenarioMember } from '../support/machines.js';
import {
  eventually,
  expect,
  expectEqual,
  PATIENCE_MS,
  together,
  type Measure,
} from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { makeService, removeService, untilUp } from '../support/service.js';
import { Visitors } from '../support/visitors.js';

const ADDRESS = virtualIp('ipv4', 91);
const RELEASE = fileURLToPath(new URL(`../../../../test/releases/${OLDEST_PEER_RELEASE}/`, import.meta.url));
const FORMER = `${OLDEST_PEER_RELEASE}.0`;
/** The nodes whose agents are upgraded, one after the other, as an admin would install the packages. */
const UPGRADED = [NODE_C, DIRECTOR] as const;

interface NodeView {
  readonly status: { readonly state: string; readonly reason: string; readonly agentVersion: string | null };
}

/**
 * Unpacks the released agent into a directory where it finds the libraries that are not in its bundle, and returns its
 * path.
 */
async function formerProgram(cluster: ScenarioCluster): Promise<string> {
  const file = join(dirname(cluster.program('client')), `agent-${FORMER}.mjs`);
  await writeFile(file, brotliDecompressSync(await readFile(join(RELEASE, 'agent.mjs.br'))));
  return file;
}

async function untilVersion(
  cluster: ScenarioCluster,
  member: ScenarioMember,
  fits: (version: string) => boolean,
): Promise<void> {
  await eventually(`the other agent of ${member.name} to be up`, PATIENCE_MS, async () => {
    const { status } = await cluster.api.get<NodeView>(`/nodes/${cluster.nodeId(member)}`);
    if (status.state === 'up' && fits(status.agentVersion ?? '')) return true;
    throw new Error(`${status.agentVersion ?? 'no version'}, ${status.state}: ${status.reason}`);
  });
}

/** Replaces the current agent with the released one, on the same state directory. */
async function replaceByFormer(
  cluster: ScenarioCluster,
  member: ScenarioMember,
  program: string,
  running: Map<ScenarioMember, LabProcess>,
): Promise<void> {
  const agent = cluster.agent(member);
  await agent.stop();
  running.set(member, await agent.machine.spawn([process.execPath, program, 'run'], { env: agent.environment }));
  await untilVersion(cluster, member, (version) => version === FORMER);
}

/** Stops the old agent and starts the new one, as the package does. */
async function upgradeAgent(
  cluster: ScenarioCluster,
  member: ScenarioMember,
  running: Map<ScenarioMember, LabProcess>,
): Promise<void> {
  const former = running.get(member);
  if (former === undefined) return;
  await former.kill('SIGTERM');
  await former.exited;
  running.delete(member);
  await cluster.agent(member).start();
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const program = await formerProgram(cluster);
  const running = new Map<ScenarioMember, LabProcess>();
  try {
    await together(UPGRADED.map((member) => replaceByFormer(cluster, member, program, running)));
    const serviceId = await makeService(cluster, {
      name: 'upgrade',
      address: ADDRESS,
      port: RESPONDER_PORT,
      method: 'direct-routing',
      servers: [{ member: NODE_A }, { member: NODE_C }],
    });
    await untilUp(cluster, serviceId);
    await proveUpgrades(cluster, running, measure);
    const etag = { 'if-match': '*' };
    const patch = { spec: { scheduler: 'wrr' } };
    await cluster.api.finish(await cluster.api.call('PATCH', `/virtual-services/${serviceId}`, patch, etag));
    expect(
      (await cluster.ipvsadm('-Sn')).includes(`${ADDRESS}:${RESPONDER_PORT} -s wrr`),
      'no change after the upgrade',
    );
    await removeService(cluster, serviceId);
  } finally {
    for (const member of UPGRADED) await upgradeAgent(cluster, member, running);
  }
}

async function proveUpgrades(
  cluster: ScenarioCluster,
  running: Map<ScenarioMember, LabProcess>,
  measure: Measure,
): Promise<void> {
  const visitors = await Visitors.come(cluster, ADDRESS, RESPONDER_PORT);
  try {
    for (const member of UPGRADED) {
      const before = visitors.count;
      const begun = performance.now();
      const seconds = (): string => ((performance.now() - begun) / 1000).toFixed(1);
      await upgradeAgent(cluster, member, running);
      const ready = seconds();
      await untilVersion(cluster, member, (version) => version !== FORMER);
      measure(`${member.name}: its new agent is ready after ${ready} s, and up after ${seconds()} s`);
      await eventually('more visitors', PATIENCE_MS, () => Promise.resolve(visitors.count > before + 50));
      const lost = visitors.lostSince(before);
      measure(
        `${member.name}: ${lost.length} of ${visitors.count - before} visitors lost while its agent was upgraded`,
      );
      expectEqual(lost.length, 0, `visitors lost: ${JSON.stringify(lost.slice(0, 3))}`);
      expectEqual([...visitors.namesSince(before)].sort(), [NODE_A.name, NODE_C.name], 'who answered');
    }
  } finally {
    await visitors.leave();
  }
}

export const upgrade: Scenario = {
  name: 'upgrade',
  about: 'the released agents of a node and of the director make room for newer ones: no visitor is lost',
  run,
};
