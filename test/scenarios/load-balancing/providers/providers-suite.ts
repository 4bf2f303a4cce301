import type { Schemas } from '#libs/api-client';
import {
  eventually,
  expect,
  expectEqual,
  expectInTime,
  type Measure,
  sleep,
  waitUnlessEqual,
} from '../../../../lab/src/checks/expect.js';
import { PATIENCE_MS, TOLERANCE_SECONDS, until } from '../../redundancy/group.js';
import { RESPONDER } from '../../support/agent.js';
import { CLIENT } from '../../support/machines.js';
import type { Suite } from '../../support/scenario.js';
import { DELAY_MS, FIRST, otherThan, ProviderCluster, ROLE_IP, SECOND, VIRTUAL_IP } from './provider-cluster.js';

async function proveDrill(rented: ProviderCluster, measure: Measure): Promise<void> {
  const { cluster, model } = rented;
  const holder = await rented.untilDirectorsReady();
  const movesBefore = model.moves.length;
  const drill = await cluster.api.call('POST', '/redundancy/director-drill');
  expect(drill.status === 200, JSON.stringify(drill.body));
  expectEqual(
    model.moves.slice(movesBefore).map(({ to }) => to),
    [otherThan(holder).name, holder.name],
    'the moves at the end of the drill',
  );
  model.fault = 'lying';
  const failed = JSON.stringify((await cluster.api.call('POST', '/redundancy/director-drill')).body);
  expect(failed.includes('reported success, but routes'), failed);
  measure('a drill moves the address there and back, and fails if the provider only claims to');

  const path = `/nodes/${cluster.nodeId(holder)}/maintenance`;
  await cluster.api.call('POST', path, {});
  const untilMaintenanceSays = (text: string): Promise<void> =>
    until(text, async () => {
      const view = JSON.stringify(await cluster.api.get(path));
      waitUnlessEqual(view.includes(text), true, view);
    });
  await untilMaintenanceSays('The provider still routes');
  model.fault = null;
  await untilMaintenanceSays('"safe"');
  await cluster.api.change('DELETE', path);
}

async function provePowerCut(rented: ProviderCluster, measure: Measure): Promise<void> {
  const { cluster } = rented;
  const dead = await rented.untilDirectorsReady();
  await cluster.stack.manager.stop();
  const [tookMs] = await Promise.all([rented.untilServed(VIRTUAL_IP, otherThan(dead)), cluster.powerOff(dead)]);
  measure(`power cut without a manager: answers after ${tookMs} ms, of which the provider took ${DELAY_MS} ms`);
  expectInTime('the failover', tookMs, DELAY_MS + 3000);
  await rented.model.route(VIRTUAL_IP, dead.name);
  measure(
    `a late call of the former holder is corrected after ${await rented.untilServed(VIRTUAL_IP, otherThan(dead))} ms`,
  );
  await cluster.stack.startManager();
  await until('the failover report', async () => {
    const [last] = await rented.list<Schemas['RoleSwitchView']>('/redundancy/switches');
    waitUnlessEqual([last?.cause, (last?.gapMs ?? 0) > DELAY_MS], ['failure', true], JSON.stringify(last));
  });
  await cluster.powerOn(dead);
}

async function proveTugOfWar(rented: ProviderCluster, measure: Measure): Promise<void> {
  const { cluster, model } = rented;
  await rented.untilDirectorsReady();
  const movesBefore = model.moves.length;
  await cluster.separate(FIRST, SECOND);
  await rented.untilState(VIRTUAL_IP, 'contested');
  await sleep(10_000);
  const moves = model.moves.length - movesBefore;
  expect(moves <= 5, `two holders moved the address ${moves} times`);
  await cluster.run(FIRST, 'nft', 'delete table inet apart');
  await rented.untilServed(VIRTUAL_IP, await rented.untilDirectorsReady());
  measure(`two holders: the address rests after ${moves} moves`);
}

async function proveShutdown(rented: ProviderCluster): Promise<void> {
  const { cluster, model } = rented;
  const holder = await rented.untilDirectorsReady();
  const agent = cluster.agent(holder);
  model.delayMs = 8000;
  const socket = `${agent.folder}/agent.sock`;
  await agent.machine.exec(['curl', '--unix-socket', socket, '--noproxy', '*', '-X', 'POST', 'http://agent/shutdown'], {
    timeoutMs: PATIENCE_MS,
  });
  expectEqual(model.holderOf(VIRTUAL_IP), otherThan(holder).name, 'the route when the node is ready to shut down');
  model.delayMs = DELAY_MS;
  await agent.stop();
  await agent.start();
}

async function shareVirtualIp(rented: ProviderCluster): Promise<void> {
  const { api } = rented.cluster;
  await rented.post('/addresses', { spec: { address: VIRTUAL_IP, prefixLength: 24 } });
  await rented.untilState(VIRTUAL_IP, 'routed');
  await api.finish(await api.change('PATCH', '/director-settings', { spec: { failover: { isEnabled: true } } }));
}

async function runVirtualIp(rented: ProviderCluster, measure: Measure): Promise<void> {
  await shareVirtualIp(rented);
  for (const prove of [proveDrill, provePowerCut, proveShutdown, proveTugOfWar]) await prove(rented, measure);
}

async function proveFaults(rented: ProviderCluster, measure: Measure): Promise<void> {
  const { cluster, model } = rented;
  model.fault = 'lying';
  await model.route(ROLE_IP, FIRST.name);
  const { exitCode } = await cluster.machine(CLIENT).exec(['ping', '-c', '1', '-W', '2', ROLE_IP]);
  expect(exitCode !== 0, 'the standby answers although its gate is closed');
  const states = [
    ['lying', 'not-moved'],
    ['locked', 'locked'],
    ['down', 'unreachable'],
    ['rate-limited', 'rate-limited'],
    ['hanging', 'slow'],
  ] as const;
  for (const [fault, state] of states) {
    model.fault = fault;
    await rented.untilState(ROLE_IP, state);
    await eventually(`the alarm for ${state}`, PATIENCE_MS, async () =>
      JSON.stringify(await rented.list('/alarms')).includes(`has the status ${state}.`),
    );
  }
  expectEqual((await rented.list<Schemas['WriterRoleView']>('/writer-roles'))[0]?.state, 'failing', 'the role');
  model.fault = null;
  measure(
    `each fault is named, and the address is back ${await rented.untilServed(ROLE_IP, SECOND)} ms after the last`,
  );
  await rented.untilState(ROLE_IP, 'corrected');
}

async function runRole(rented: ProviderCluster, measure: Measure): Promise<void> {
  const { cluster, model } = rented;
  await cluster.api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: TOLERANCE_SECONDS } });
  const identities = [{ name: 'phone', nodeId: cluster.nodeId(FIRST), addresses: [ROLE_IP], services: [RESPONDER] }];
  await rented.post('/redundancy-groups', {
    name: 'office',
    spec: { identities, standbyIds: [cluster.nodeId(SECOND)], isPreloaded: true },
  });
  await rented.untilServed(ROLE_IP, FIRST);
  const { value: role } = await eventually('the standby to be ready', PATIENCE_MS, async () =>
    (await rented.list<Schemas['WriterRoleView']>('/writer-roles')).find(
      ({ state, candidates }) => state === 'active' && candidates.every(({ isReady }) => isReady),
    ),
  );
  model.delayMs = 5000;
  await rented.post(`/writer-roles/${role.id}/handover`, {});
  expectEqual(model.holderOf(ROLE_IP), SECOND.name, 'the route at the end of the handover');
  const [report] = await rented.list<{ providerMs?: number }>(`/redundancy/switches?roleId=${role.id}`);
  expect((report?.providerMs ?? 0) > 4000, `the failover report: ${JSON.stringify(report)}`);
  model.delayMs = DELAY_MS;

  await cluster.run(SECOND, 'ip', 'address', 'del', `${ROLE_IP}/32`, 'dev', 'eth0');
  measure(`removed from the interface: back after ${await rented.untilServed(ROLE_IP, SECOND)} ms`);
  await proveFaults(rented, measure);
  await cluster.powerOff(SECOND);
  measure(`power cut: answers after ${await rented.untilServed(ROLE_IP, FIRST)} ms`);
  const [provider] = await rented.list<{ id: string }>('/address-providers');
  expectEqual(
    (await cluster.api.change('DELETE', `/address-providers/${provider?.id ?? ''}`)).status,
    409,
    'the removal of the provider',
  );
}

async function runRemoval(rented: ProviderCluster): Promise<void> {
  const { cluster, model } = rented;
  await shareVirtualIp(rented);
  const holder = await rented.untilDirectorsReady();
  model.delayMs = 8000;
  await cluster.api.finish(await cluster.api.change('DELETE', `/nodes/${cluster.nodeId(holder)}?drainSeconds=1`));
  expectEqual(model.holderOf(VIRTUAL_IP), otherThan(holder).name, 'the route when the node has left');
  await rented.untilServed(VIRTUAL_IP, otherThan(holder));
}

export const addressProviders: Suite<ProviderCluster> = {
  name: 'providers',
  file: 'test/scenarios/load-balancing/providers/providers-suite.ts',
  covers: ['apps/node-agent/src/load-balancing/providers', 'apps/manager/src/load-balancing/providers'],
  scenarios: [
    {
      name: 'provider-virtual-ip',
      about: 'a provider follows a virtual IP through a drill, a power cut, a shutdown and a partition',
      run: runVirtualIp,
    },
    {
      name: 'provider-role',
      about: 'a provider follows a writer role, and each fault of its API is named',
      spoilsCluster: true,
      run: runRole,
    },
    {
      name: 'provider-removal',
      about: 'a director leaves the cluster only after the provider has moved its address',
      spoilsCluster: true,
      run: runRemoval,
    },
  ],
  up: (place) => ProviderCluster.up(place),
  traces: async (rented) =>
    `${JSON.stringify([rented.model.moves, await rented.list('/address-providers').catch(String)])}\n${await rented.cluster.traces()}`,
  down: (rented) => rented.down(),
};
