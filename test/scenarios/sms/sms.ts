import { SMS_CHECK_SYSTEM_ID, SMS_PORTS } from '#libs/contracts';
import type { ScenarioCluster } from '../support/cluster.js';
import { NODE_C, SPARE, virtualIp } from '../support/machines.js';
import { eventually, PATIENCE_MS, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { makeService, removeService, untilUp } from '../support/service.js';
import { SmsTraffic } from '../support/sms-traffic.js';

const ADDRESS = virtualIp('ipv4', 75);
const BIND_ADDRESS = virtualIp('ipv4', 89);
/**
 * The preferred holder of the bind comes first. Both run on the host, because an emulated gateway gets its renewals too
 * late.
 */
const [HOLDER, OTHER] = [NODE_C, SPARE];
const NODES = [HOLDER, OTHER];
const CHECK = { kind: 'http', target: '/health', intervalMs: 1000 };

const setRoles = async (cluster: ScenarioCluster, roles: readonly string[]): Promise<void> => {
  for (const node of NODES) {
    await cluster.api.finish(await cluster.api.change('PATCH', `/nodes/${cluster.nodeId(node)}`, { spec: { roles } }));
  }
};

export async function startGateways(cluster: ScenarioCluster, traffic: SmsTraffic): Promise<void> {
  await cluster.join(SPARE);
  await setRoles(cluster, ['app-server', 'sms']);
  await traffic.start(NODES.map((node) => cluster.nodeId(node)));
  await traffic.untilBoundBy(HOLDER);
}

export async function stopGateways(cluster: ScenarioCluster, traffic: SmsTraffic): Promise<void> {
  await traffic.stop();
  await setRoles(cluster, ['app-server']);
  await cluster.api.finish(await cluster.api.change('DELETE', `/nodes/${cluster.nodeId(SPARE)}`));
}

async function balanceBinds(cluster: ScenarioCluster, traffic: SmsTraffic): Promise<void> {
  const serviceId = await makeService(cluster, {
    name: 'sms-binds',
    address: BIND_ADDRESS,
    port: SMS_PORTS.smpp,
    method: 'direct-routing',
    health: { checks: [{ kind: 'smpp', systemId: SMS_CHECK_SYSTEM_ID }] },
    servers: NODES.map((member) => ({ member })),
  });
  await untilUp(cluster, serviceId);
  const hasOneEach = async (): Promise<boolean> => {
    const table = await cluster.ipvsadm('-Ln', '-t', `${BIND_ADDRESS}:${SMS_PORTS.smpp}`);
    // The pattern matches the columns for forwarding method, weight and active connections.
    return table.match(/Route +1 +1 /g)?.length === NODES.length;
  };
  await traffic.bySmpp(BIND_ADDRESS, NODES.length, () => eventually('a bind at each gateway', PATIENCE_MS, hasOneEach));
  await removeService(cluster, serviceId);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const traffic = new SmsTraffic(cluster.client, cluster.api);
  await startGateways(cluster, traffic);
  const serviceId = await makeService(cluster, {
    name: 'sms',
    address: ADDRESS,
    port: SMS_PORTS.http,
    method: 'direct-routing',
    health: { checks: [CHECK] },
    servers: NODES.map((member) => ({ member })),
  });
  await untilUp(cluster, serviceId);
  await balanceBinds(cluster, traffic);
  measure('binds by SMPP through a virtual IP reach both gateways, and their messages the provider');

  const holder = cluster.lab.machine(HOLDER.name);
  const death = await traffic.during(ADDRESS, () => holder.exec(['ip', 'link', 'set', 'eth0', 'down']));
  await holder.exec(['ip', 'link', 'set', 'eth0', 'up']);
  measure(`the node with the bind dies: ${death.text}`);

  await traffic.untilBoundBy(HOLDER);
  const path = `/nodes/${cluster.nodeId(HOLDER)}/maintenance`;
  const drain = await traffic.during(ADDRESS, async () =>
    cluster.api.finish(await cluster.api.call('POST', path, { reason: 'sms' })),
  );
  measure(`it goes into maintenance: ${drain.text}`);

  await cluster.api.finish(await cluster.api.change('DELETE', path));
  await removeService(cluster, serviceId);
  await stopGateways(cluster, traffic);
}

export const sms: Scenario = {
  name: 'sms',
  about: 'two gateways behind a virtual IP and one bind to a provider: a node dies, a node is drained',
  run,
};
