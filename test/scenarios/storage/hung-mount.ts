import { HEALTH_PATH } from '#libs/sites';
import type { ScenarioCluster } from '../support/cluster.js';
import { KEEPER, NODE_A, NODE_B, virtualIp } from '../support/machines.js';
import { eventually, expect, expectInTime, type Measure, PATIENCE_MS, sleep } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { removeSiteService } from '../support/service.js';
import { SharedStorage, SILENCE_STORE_FOR_NODE_A, stateOn } from '../support/shared-storage.js';

const ADDRESS = virtualIp('ipv4', 79);
const FETCHES = 20;
const NOTICE_MS = 10_000;
const SILENCE_MS = 30_000;
const LIMIT_MS = 60_000;

/** The site is the only service whose servers keep the client's port, which ipvsadm writes as 0. */
const isInRotation = (table: string): boolean => new RegExp(`-r ${NODE_A.ipv4}:0 -g -w [1-9]`).test(table);

/** Whether all requests succeed. A request that reached a node whose store hangs would get status 503. */
async function areAllServed({ client }: ScenarioCluster): Promise<boolean> {
  const argv = ['curl', '-sf', '--fail-early', '-m', '5', '-H', 'Connection: close'];
  return (await client.exec([...argv, `http://${ADDRESS}${HEALTH_PATH}?[1-${FETCHES}]`])).exitCode === 0;
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const storage = await SharedStorage.ofKeeper(cluster);
  const keeper = cluster.lab.machine(KEEPER.name);
  const node = cluster.lab.machine(NODE_A.name);
  // Simulate a server without power: it sends nothing, not even a reset.
  const nft = async (...argv: string[]): Promise<void> => {
    const { exitCode, stderr } = await keeper.exec(['nft', ...argv]);
    expect(exitCode === 0, `nft ${argv.join(' ')}: ${stderr}`);
  };

  const { api } = cluster;
  await api.finish(await api.call('POST', '/addresses', { spec: { address: ADDRESS } }));
  const spec = { domains: ['hung.example'], store: storage.name, php: false, virtualIp: ADDRESS };
  const made = await api.call<{ object: { id: string } }>('POST', '/sites', { name: 'hung', spec });
  await eventually('the site to be served', PATIENCE_MS, () => areAllServed(cluster));
  await cluster.untilTable('the node to get visitors', PATIENCE_MS, isInRotation);

  await nft(SILENCE_STORE_FOR_NODE_A);
  const cutAt = Date.now();
  const hung = await storage.until(
    'the nodes to notice',
    LIMIT_MS,
    (status) => stateOn(status, NODE_A.name) === 'hung',
  );
  const seen = hung.mounts.find(({ name }) => name === NODE_A.name);
  const noticedMs = Date.parse(seen?.since ?? '') - cutAt;
  expect(seen?.reason.includes('does not answer') === true, `the node says "${seen?.reason ?? ''}"`);
  expect(Number.isFinite(noticedMs), `the node hangs since "${seen.since}"`);
  expectInTime('the node to notice', noticedMs, NOTICE_MS);
  measure(`the server is silent: noticed after ${noticedMs} ms, "${seen.reason}"`);

  const agent = cluster.agent(NODE_A);
  const startedAt = performance.now();
  const answer = await node.exec(agent.argv('status', '--json'), { env: agent.environment, timeoutMs: LIMIT_MS });
  expect(answer.exitCode === 0 && answer.stdout.includes('"pid":'), `the agent does not answer: ${answer.stderr}`);
  measure(`meanwhile the agent answers, in ${Math.round(performance.now() - startedAt)} ms`);
  await cluster.untilTable('the node to get no visitors', LIMIT_MS, (table) => !isInRotation(table));
  expect(await areAllServed(cluster), 'a visitor was sent to the node whose store hangs');
  measure(`the node is out of the director's table: ${FETCHES} of ${FETCHES} visitors are served by the other one`);
  await sleep(Math.max(0, cutAt + SILENCE_MS - Date.now()));

  const backAt = Date.now();
  await nft('delete', 'table', 'inet', 'scenario');
  const back = await storage.until('the mount to work again', LIMIT_MS, (status) => {
    return [NODE_A, NODE_B].every(({ name }) => stateOn(status, name) === 'mounted');
  });
  const healedMs = Date.parse(back.mounts.find(({ name }) => name === NODE_A.name)?.since ?? '') - backAt;
  measure(`the server is back: the mount works ${healedMs} ms later, without a restart of anything`);
  await cluster.untilTable('the node to get visitors again', LIMIT_MS, isInRotation);
  await api.finish(await api.change('DELETE', `/sites/${made.body.object.id}`));
  await removeSiteService(cluster, ADDRESS);
}

export const hungMount: Scenario = {
  name: 'hung-mount',
  about:
    'the server of a store falls silent for a node: it notices, says why, gets no visitors, and goes on afterwards',
  run,
};
