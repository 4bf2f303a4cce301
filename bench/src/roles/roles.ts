import { join } from 'node:path';
import { ARBITER_PORTS } from '#libs/contracts';
import { Group, MAIL, STANDBY, until, WITNESS } from '../../../test/scenarios/redundancy/group.js';
import { RoleCluster } from '../../../test/scenarios/redundancy/role-cluster.js';
import type { ScenarioMember } from '../../../test/scenarios/support/machines.js';
import { eventually, sleep } from '../../../lab/src/checks/expect.js';
import type { Bench, Comparison } from '../bench.js';

const ROUNDS = 10;
const PORT_ROUNDS = 3;
const MEMBERS = [MAIL, STANDBY, WITNESS];
const STAQWARE = { seconds: 5, name: "StaQWare's documented time to detect a failure" };
const MX_ONE = { seconds: 30, name: "MX-ONE's documented time to detect a failure" };

async function etcd(cluster: RoleCluster, voter: ScenarioMember, call: string, body: object): Promise<string> {
  const folder = join(cluster.place.stateDir, 'machines', voter.name, 'agent/arbiter');
  return cluster.run(
    voter,
    'curl',
    '-sS',
    '-m',
    '3',
    '--noproxy',
    '*',
    '--cacert',
    join(folder, 'ca.pem'),
    '--cert',
    join(folder, 'own.pem'),
    '-d',
    JSON.stringify(body),
    `https://${voter.ipv4}:${ARBITER_PORTS.client}/v3/maintenance/${call}`,
  );
}

/**
 * Makes this voter etcd's leader. The worst case, in which the holder is also the leader, has to be forced, because
 * agents move the leadership away from the holder.
 */
async function lead(cluster: RoleCluster, voter: ScenarioMember): Promise<void> {
  await until(`${voter.name} to lead`, async () => {
    const { header, leader } = JSON.parse(await etcd(cluster, voter, 'status', {})) as {
      header: { member_id: string };
      leader?: string;
    };
    if (leader === header.member_id) return;
    for (const one of MEMBERS) await etcd(cluster, one, 'transfer-leadership', { targetID: header.member_id });
    throw new Error('another one leads');
  });
}

/** Moves the role back and forth, and returns the outages in seconds. */
async function gaps(group: Group, rounds: number, fault: 'power' | 'power of the leader' | 'port'): Promise<number[]> {
  const { cluster } = group;
  const seconds: number[] = [];
  for (let round = 0; round < rounds; round++) {
    await group.untilWhole({ withHeartbeats: fault === 'port' });
    const [holder, heir] = (await group.role(MAIL)).holder?.name === MAIL.name ? [MAIL, STANDBY] : [STANDBY, MAIL];
    const gapMs = await group.moves(fault, MAIL, heir, async () => {
      // Vary the timing relative to the lease renewals.
      await sleep((round * 500) / rounds);
      await lead(cluster, fault === 'power of the leader' ? holder : WITNESS);
      await (fault === 'port' ? cluster.cut(holder, ['lan']) : cluster.powerOff(holder));
    });
    seconds.push(gapMs / 1000);
    await (fault === 'port' ? cluster.reconnect(holder) : cluster.powerOn(holder));
    // Query the node's etcd directly, because its last report from before the outage may still count as fresh.
    await eventually('its etcd to be back', 90_000, () => etcd(cluster, holder, 'status', {}), 500);
  }
  return seconds;
}

const beside = (name: string, ours: number[], barSeconds: number, source: typeof MX_ONE): Comparison => ({
  name: `roles: ${name} (our bar: ${barSeconds} s)`,
  ours,
  peer: [source.seconds],
  peerName: source.name,
  unit: 's',
  maxRatio: Number((barSeconds / source.seconds).toFixed(4)),
});

export const roles: Bench = {
  name: 'roles',
  about: 'the gap that a client sees when the holder of a preloaded identity dies; fails if two ever answer',
  async run(place) {
    const cluster = await RoleCluster.up(place, { name: 'brol', members: MEMBERS });
    try {
      // Retry, because the manager learns an agent's capabilities only a moment after the agent has joined.
      const make = (): Promise<Group> =>
        Group.up(cluster, { isPreloaded: true }, place.say, [MAIL]).catch((cause: unknown) => {
          throw new Error(`the group was refused: ${String(cause)}`, { cause });
        });
      const { value: group } = await eventually('the group', 30_000, make, 1000);
      await group.untilAt(MAIL, MAIL);
      const results = [
        beside("etcd's leader lives", await gaps(group, ROUNDS, 'power'), 4, STAQWARE),
        beside("etcd's leader dies too", await gaps(group, ROUNDS, 'power of the leader'), 8, MX_ONE),
        beside('only the LAN port dies', await gaps(group, PORT_ROUNDS, 'port'), 8, MX_ONE),
      ];
      place.say(`No request was answered by two nodes in ${2 * ROUNDS + PORT_ROUNDS} failovers.`);
      return results;
    } finally {
      await cluster.down();
    }
  },
};
