import { LIMIT_MS, PairCluster, type Side } from '../../../test/scenarios/redundancy/manager-pair/pair-cluster.js';
import { RESPONDER } from '../../../test/scenarios/support/agent.js';
import type { ApiAnswer } from '../../../test/scenarios/support/api.js';
import { eventually, expect, sleep } from '../../../lab/src/checks/expect.js';
import { type Bench, ROUNDS } from '../bench.js';

const BEFORE_THE_CUT = 10;

function command({ roles, witness }: PairCluster, { api }: Side): Promise<ApiAnswer | null> {
  const body = {
    nodeId: roles.nodeId(witness),
    type: 'service.control',
    payload: { service: RESPONDER, action: 'stop' },
  };
  return api.call('POST', '/commands', body).then(
    (answer) => (answer.status === 202 ? answer : null),
    () => null,
  );
}

/**
 * Cuts the active manager's power during a stream of commands. The next manager must carry out every command that was
 * acknowledged.
 */
async function takeover(
  cluster: PairCluster,
  active: Side,
  standby: Side,
): Promise<{ seconds: number; commands: number }> {
  const acknowledged: ApiAnswer[] = [];
  const stream = async (): Promise<void> => {
    for (let answer = await command(cluster, active); answer !== null; answer = await command(cluster, active)) {
      acknowledged.push(answer);
      await sleep(20);
    }
  };
  const streaming = stream();
  await eventually('commands to flow', LIMIT_MS, () => Promise.resolve(acknowledged.length >= BEFORE_THE_CUT));
  const cutMs = performance.now();
  await cluster.powerOff(active);
  await eventually(
    'the next manager to take a command',
    LIMIT_MS,
    async () => (await command(cluster, standby)) !== null,
    200,
  );
  const seconds = (performance.now() - cutMs) / 1000;
  await Promise.all([streaming, cluster.powerOn(active)]);
  for (const answer of acknowledged) await standby.api.finish(answer);
  return { seconds, commands: acknowledged.length };
}

export const managerTakeover: Bench = {
  name: 'roles-manager',
  about: "from the manager's power cut to the next accepted command; fails if an acknowledged one is lost",
  async run(place) {
    const cluster = await PairCluster.up(place, { name: 'bman' });
    try {
      let [active, standby] = await cluster.paired();
      const { status } = await active.api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: 5 } });
      expect(status === 202, 'the default tolerance was refused');
      const ours: number[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        await cluster.until(active, 'protected');
        const { seconds, commands } = await takeover(cluster, active, standby);
        place.say(`${seconds.toFixed(1)} s; all ${commands} acknowledged commands were carried out`);
        ours.push(seconds);
        [active, standby] = [standby, active];
      }
      return [
        {
          name: 'roles-manager',
          unit: 's',
          ours,
          peer: [30],
          peerName: "MX-ONE's documented time to detect a failure",
          maxRatio: 1,
        },
      ];
    } finally {
      await cluster.down();
    }
  },
};
