import type { ScenarioCluster } from '../support/cluster.js';
import { DIRECTOR, virtualIp } from '../support/machines.js';
import { eventually, expect, expectEqual, PATIENCE_MS, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';

const [TAKEN, OURS] = [virtualIp('ipv4', 53), virtualIp('ipv4', 54)];

interface AddressView {
  readonly id: string;
  readonly spec: { readonly address: string };
  readonly status: { readonly carriers: readonly { readonly name: string }[]; readonly conflict: string | null };
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const { api, client } = cluster;
  const ip = async (...args: string[]): Promise<void> => {
    const { exitCode, stderr } = await client.exec(['ip', ...args]);
    expect(exitCode === 0, `ip ${args.join(' ')}: ${stderr}`);
  };
  const { stdout: link } = await client.exec(['cat', '/sys/class/net/eth0/address']);
  const mac = link.trim();
  const view = async (): Promise<AddressView | undefined> =>
    (await api.get<{ items: AddressView[] }>('/addresses?limit=500')).items.find(({ spec }) => spec.address === OURS);

  await ip('addr', 'add', `${TAKEN}/24`, 'dev', 'eth0');
  await eventually('the director to report', PATIENCE_MS, async () => {
    const { status } = await api.get<{ status: { fresh: boolean } }>(`/nodes/${cluster.nodeId(DIRECTOR)}`);
    return status.fresh;
  });
  const refusal = await api.call('POST', '/addresses', { spec: { address: `${TAKEN}/24` } });
  const told = `${refusal.status} ${JSON.stringify(refusal.body)}`;
  expect(refusal.status === 409 && told.includes(mac), `the foreign MAC is not named: ${told}`);
  const { stdout } = await cluster.director.exec(['ip', 'addr', 'show', 'to', TAKEN]);
  expectEqual(stdout.trim(), '', 'the refused address on the director');
  measure(`an address that ${mac} has is refused before anybody claims it`);

  await api.finish(await api.call('POST', '/addresses', { spec: { address: `${OURS}/24` } }));
  await eventually(
    'the carrier to be shown',
    PATIENCE_MS,
    async () => (await view())?.status.carriers[0]?.name === DIRECTOR.name,
  );
  await ip('addr', 'add', `${OURS}/24`, 'dev', 'eth0');
  const { ms } = await eventually('the conflict to be reported', 40_000, async () =>
    (await view())?.status.conflict?.includes(mac),
  );
  measure(`somebody takes a virtual IP that is in use: reported with its MAC after ${ms} ms`);

  for (const address of [TAKEN, OURS]) await ip('addr', 'del', `${address}/24`, 'dev', 'eth0');
  await eventually('the conflict to be over', 40_000, async () => (await view())?.status.conflict === null);
  const { id = '' } = (await view()) ?? {};
  await api.finish(await api.change('DELETE', `/addresses/${id}`));
}

export const addressConflict: Scenario = {
  name: 'address-conflict',
  about:
    'another machine has a virtual IP: it is named with its MAC before the address is claimed, and while it is carried',
  run,
};
