import type { Machine } from '../../../lab/src/install/machine.js';
import { eventually, expect, expectEqual, sleep } from '../../../lab/src/checks/expect.js';
import { RECOVERY_MS } from '../cluster/cluster.js';
import type { Experiment, Impact, Trial } from './experiment.js';

/**
 * Counts the times that this server's NFS client has reconnected to an NFS server that kept running. Only then does it
 * send BIND_CONN_TO_SESSION, so the first connection to a new holder does not count.
 */
async function countBrokenNfsConnections(server: Machine): Promise<number> {
  const [, count] = /BIND_CONN_TO_SESSION: (\d+)/.exec(await server.run('cat /proc/self/mountstats')) ?? [];
  expect(count !== undefined, `${server.name} has no NFS mount.`);
  return Number(count);
}

export async function cutPowerUntilServed(experiment: Experiment, machine: Machine): Promise<Impact> {
  const holdsStore = machine === (await experiment.cluster.findHolder('store-main'));
  const survivor = experiment.cluster.otherServer(machine);
  const brokenBefore = await countBrokenNfsConnections(survivor);
  const impact = await experiment.observe(`${machine.name} loses power`, async () => {
    await machine.cutPower();
    await experiment.untilServed();
    await machine.boot();
  });
  // Each broken connection to the new holder can stop all requests for another 15 seconds.
  expectEqual(
    await countBrokenNfsConnections(survivor),
    brokenBefore,
    `the broken NFS connections of ${survivor.name}`,
  );
  // Pages that wait for the store's failover have about the same gap as writes, however slow the host is.
  const { cached, file } = impact;
  expect(
    !holdsStore || cached.gapMs < file.gapMs / 2,
    `Cached pages waited for the store: their gap was ${cached.gapMs} ms, and that of writes ${file.gapMs} ms.`,
  );
  return impact;
}

export const powerCuts: Trial = {
  name: 'power',
  about: 'each node in turn loses power, and stays off until the others serve every client',
  async run(experiment) {
    for (const machine of experiment.cluster.machines) await cutPowerUntilServed(experiment, machine);
  },
};

async function untilStatusNames(survivor: Machine, missingVoters: readonly Machine[]): Promise<void> {
  const areNamed = async (): Promise<boolean> => {
    const line = await survivor.run('directorate-agent status | grep ^Voters');
    return missingVoters.every(({ name }) => line.includes(name));
  };
  await eventually('the status to name the missing voters', RECOVERY_MS, areNamed, 5000);
}

export const blackout: Trial = {
  name: 'blackout',
  about: 'all nodes lose power, and the one with the outdated data returns first',
  async run(experiment) {
    const { servers, witness } = experiment.cluster;
    const [outdated, current] = servers;
    await experiment.observe(`${outdated.name} loses power, and later the others`, async () => {
      await outdated.cutPower();
      await experiment.untilServed();
      await Promise.all([current.cutPower(), witness.cutPower()]);
      await outdated.boot();
      await untilStatusNames(outdated, [current, witness]);
      // Together with the witness, the outdated server has a majority, and must still not serve its data.
      await witness.boot();
      await sleep(60_000);
      await current.boot();
    });
    experiment.say(`  ${experiment.summarize()}`);
  },
};
