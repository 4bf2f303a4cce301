import type { Schemas } from '#libs/api-client';
import { aliasesOf, MAIL, watch } from '../group.js';
import { RESPONDER } from '../../support/agent.js';
import { eventually, expectEqual, type Measure, waitUnless } from '../../../../lab/src/checks/expect.js';
import { PAIR_IP, type PairCluster, type Side } from './pair-cluster.js';

type Role = Schemas['WriterRoleView'];

export const statusAt = async ({ api }: Side): Promise<Schemas['RedundancyStatusView']> =>
  (await api.get<Schemas['RedundancyView']>('/redundancy')).status;

/** Waits until this side holds both roles, with `count` candidates ready and voting. Returns the epochs. */
export async function served(side: Side, count: 1 | 2): Promise<number[]> {
  const look = async (): Promise<number[]> => {
    const { items } = await side.api.get<{ items: Role[] }>('/writer-roles');
    const { voters, reasons } = await statusAt(side);
    const isWell = ({ state, holder, candidates }: Role): boolean =>
      state === 'active' &&
      holder?.name === side.member.name &&
      candidates.filter(({ isReady }) => isReady).length === count;
    const isAlone = reasons.some((reason) => reason.includes('votes alone'));
    const voting = voters.filter(({ reason }) => reason === null).length;
    waitUnless(
      items.length === 2 && items.every(isWell) && voting === count && isAlone === (count === 1),
      reasons.join(' '),
    );
    return items.map(({ epoch }) => epoch);
  };
  return (await eventually(`${side.member.name} to serve as one of ${count}`, 120_000, look, 1000)).value;
}

export async function setUp(cluster: PairCluster): Promise<void> {
  const [first, second] = cluster.sides;
  const [nodeId, standbyId] = cluster.sides.map(({ member }) => cluster.roles.nodeId(member));
  const identities = [{ name: 'mail', nodeId, addresses: Object.values(aliasesOf(MAIL)), services: [RESPONDER] }];
  const spec = { identities, standbyIds: [standbyId], isPreloaded: true };
  await first.api.finish(await first.api.call('POST', '/redundancy-groups', { name: 'office', spec }));
  await cluster.cli(
    first.member.ipv4,
    'manager-pair',
    'setup',
    first.member.name,
    second.member.name,
    '--quorum-ip',
    PAIR_IP,
  );
}

export async function standbyDies(cluster: PairCluster, measure: Measure): Promise<void> {
  const [holder, standby] = cluster.sides;
  const epochs = await served(holder, 2);
  measure(await cluster.cli(PAIR_IP, 'redundancy', 'status'));
  const { gapMs } = await watch(cluster.roles, MAIL, async () => {
    await cluster.powerOff(standby);
    await served(holder, 1);
    await cluster.cli(PAIR_IP, 'redundancy', 'update', '--drill', 'sun 03:00');
    await cluster.powerOn(standby);
    expectEqual(await served(holder, 2), epochs, 'the epochs');
  });
  measure(`the standby died and returned: the client waited ${gapMs} ms`);
}
