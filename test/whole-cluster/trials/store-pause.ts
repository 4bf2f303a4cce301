import { expect } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { measurePause } from '../checks/pause.js';
import { MOUNT_POINT, PacemakerPair } from '../pacemaker/pacemaker-pair.js';
import type { Experiment, Trial } from './experiment.js';
import { recordFigure } from './figures.js';
import { gatherRoles, printSteps } from './power-cut-times.js';
import { SITE_DIRECTORY } from './site-user.js';
import { prepareWrites } from './store-writes.js';
import { cutPowerSoon } from './timed-cut.js';

/** The writes go on for this long, so that they outlast the pause. */
const SECONDS = { directorate: 25, pacemaker: 50 } as const;

async function measureCut(
  { say }: Experiment,
  product: keyof typeof SECONDS,
  [holder, survivor]: readonly [Machine, Machine],
  directory: string,
): Promise<void> {
  const write = await prepareWrites(survivor, directory, SECONDS[product]);
  const [writes, cutMs] = await Promise.all([write(), cutPowerSoon(holder)]);
  const pause = measurePause(writes, cutMs);
  if (pause === null) throw new Error(`The writes on ${survivor.name} did not recover.`);
  const [newSeconds, waitingSeconds] = [pause.newMs / 1000, pause.waitingMs / 1000];
  say(
    `  ${holder.name}: ${newSeconds.toFixed(1)} s (waiting ${waitingSeconds.toFixed(1)} s, ${pause.failures} failed)`,
  );
  expect(product !== 'directorate' || pause.failures === 0, 'A write failed.');
  recordFigure(`store-pause ${product}`, newSeconds);
}

export const storePause: Trial = {
  name: 'store-pause',
  about: "how long the survivor's writes pause when the store's holder loses power, beside Pacemaker with DRBD and NFS",
  isLight: true,
  async run(experiment, { cuts }) {
    const { cluster, clients, say } = experiment;
    await experiment.withoutClients(async () => {
      for (let round = 0; round < cuts; round += 1) {
        const [holder, fromMs] = [await gatherRoles(cluster), Date.now()];
        await measureCut(experiment, 'directorate', [holder, cluster.otherServer(holder)], SITE_DIRECTORY);
        await holder.boot();
        await cluster.untilProtected();
        await printSteps(experiment, fromMs);
      }
    });
    clients.stop();
    for (const machine of cluster.machines) await machine.cutPower();
    const pair = await PacemakerPair.install(cluster.grounds);
    say(`  ${(await pair.readVersion()).trim()}`);
    for (let round = 0; round < cuts; round += 1) {
      const nodes = await pair.listHolderFirst();
      await measureCut(experiment, 'pacemaker', nodes, MOUNT_POINT);
      await pair.bringBack(nodes[0]);
    }
  },
};
