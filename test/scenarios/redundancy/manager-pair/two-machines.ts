import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { MAIL, until, watch } from '../group.js';
import { WRITER_ROLES } from '../../support/covered.js';
import { CLIENT } from '../../support/machines.js';
import { BOARD_USER } from '../../../shared/servers/redfish-board.js';
import {
  eventually,
  expect,
  expectEqual,
  type Measure,
  sleep,
  waitUnlessEqual,
} from '../../../../lab/src/checks/expect.js';
import type { Suite } from '../../support/scenario.js';
import { LIMIT_MS, PAIR_IP, PairCluster, type Side, TOLERANCE_SECONDS } from './pair-cluster.js';
import { served, setUp, standbyDies, statusAt } from './without-witness.js';

async function managerDies(cluster: PairCluster, measure: Measure): Promise<void> {
  const [holder, survivor] = cluster.sides;
  const agent = cluster.roles.agent(survivor.member);
  const confirm = async (): Promise<string> => {
    const terms = { env: agent.environment, timeoutMs: LIMIT_MS };
    const { stdout, stderr } = await agent.machine.exec(agent.argv('vote-alone', '--other-is-off'), terms);
    return stdout + stderr;
  };
  const before = Math.max(...(await served(holder, 2)));
  expect((await confirm()).includes('nothing to confirm'), 'it was not refused beside a living partner');
  const { sources } = await watch(cluster.roles, MAIL, async () => {
    await cluster.powerOff(holder);
    await sleep(TOLERANCE_SECONDS * 1500);
  });
  expectEqual(sources.slice(1), [], 'who answered without a confirmation');
  const said = await confirm();
  expect(said.includes('votes alone'), said);
  const after = Math.min(...(await served(survivor, 1)));
  expect(after > before, `epoch ${after} after ${before}`);
  expect((await cluster.cli(PAIR_IP, 'redundancy', 'status')).includes('sunday'), 'a confirmed change is lost');
  await cluster.cli(PAIR_IP, 'redundancy', 'update', '--drill', 'none');
  measure(`the manager died; after the confirmation epoch ${after} follows ${before}`);
  await watch(cluster.roles, MAIL, async () => {
    await cluster.powerOn(holder);
    await served(survivor, 2);
  });
}

/** Gives both managers a management board on the client machine. The returned list records each power-off. */
async function fitFences(cluster: PairCluster, { api }: Side): Promise<string[]> {
  const { roles } = cluster;
  const switchedOff: string[] = [];
  for (const [at, side] of cluster.sides.entries()) {
    const [port, file] = [8443 + at, join(roles.place.stateDir, 'machines', `${side.member.name}.off`)];
    let isReady = false;
    const onLine = (line: string): void => {
      isReady ||= line === 'ready';
      if (line !== 'off') return;
      switchedOff.push(side.member.name);
      void cluster.powerOff(side).then(() => writeFile(file, ''));
    };
    const program = join(roles.place.projectDir, 'dist/test/scenarios/programs/board.js');
    await roles.machine(CLIENT).spawn([process.execPath, program, CLIENT.ipv4, String(port), file], { onLine });
    await eventually('the board', LIMIT_MS, () => Promise.resolve(isReady));
    const device = { kind: 'redfish', host: CLIENT.ipv4, port, ...BOARD_USER, verifiesCertificate: false };
    await api.finish(
      await api.call('PUT', `/redundancy/fence-devices/${roles.nodeId(side.member)}`, device, { 'if-match': '*' }),
    );
    await cluster.cli(PAIR_IP, 'redundancy', 'test-fence', side.member.name);
  }
  return switchedOff;
}

async function cablesAreCut(cluster: PairCluster, measure: Measure): Promise<void> {
  const [standby, holder] = cluster.sides;
  const switchedOff = await fitFences(cluster, holder);
  await until('failover to be available', async () => waitUnlessEqual((await statusAt(holder)).reasons, [], 'why not'));
  const { gapMs, sources } = await watch(cluster.roles, MAIL, async () => {
    await cluster.roles.separate(holder.member, standby.member);
    await served(standby, 1);
  });
  expectEqual(sources, [holder.member.ipv4, standby.member.ipv4], 'who answered');
  expectEqual(switchedOff, [holder.member.name], 'who was switched off');
  measure(`cut apart with fence devices: the client waited ${gapMs} ms`);
}

async function witnessJoins({ roles, sides: [holder, other], witness }: PairCluster): Promise<void> {
  await Promise.all([roles.powerOn(other.member), roles.join(witness)]);
  await until('three to vote', async () => {
    const { voters, withoutWitness } = await statusAt(holder);
    waitUnlessEqual([voters.map(({ reason }) => reason), withoutWitness], [[null, null, null], []], 'the voters');
  });
}

export const twoMachines: Suite<PairCluster> = {
  name: 'pair-without-witness',
  file: 'test/scenarios/redundancy/manager-pair/two-machines.ts',
  covers: WRITER_ROLES,
  scenarios: [
    {
      name: 'two-machines',
      about: 'manager and identity without a witness: the standby dies, a confirmation, a fence, a late witness',
      async run(cluster, measure) {
        for (const act of [setUp, standbyDies, managerDies, cablesAreCut, witnessJoins]) await act(cluster, measure);
      },
    },
  ],
  up: (place) => PairCluster.up(place, { name: 'duo', hasWitness: false }),
  traces: ({ roles }) => roles.traces(),
  down: (cluster) => cluster.down(),
};
