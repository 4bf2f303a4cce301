import { runIsolated } from '../../../lab/src/install/isolation.js';
import { readFigure } from '../../../test/whole-cluster/trials/figures.js';
import type { Bench } from '../bench.js';

const PREPARE = new URL('../../../test/whole-cluster/prepare.js', import.meta.url);

/** Installs the cluster, and runs the trials that record the figures. */
export async function runTrials(args: readonly string[]): Promise<void> {
  const status = await runIsolated(PREPARE, args, process.stderr);
  if (status !== 0) throw new Error('A trial failed. Its reason is printed above.');
}

export const wholeCluster: Bench = {
  name: 'whole-cluster',
  about: 'what reboots, upgrades and the switchover of a store cost the visitors of a site, compared with a power cut',
  async run() {
    await runTrials(['store-gaps', 'reboot', 'upgrade']);
    return [
      {
        name: 'planned-failures',
        unit: 'requests',
        ours: readFigure('planned-failures'),
        peer: readFigure('power-cut-failures'),
        peerName: "a power cut of the store's holder",
        maxRatio: 0,
      },
      {
        name: 'store-switchover',
        unit: 's',
        ours: readFigure('store-switchover-seconds'),
        peer: readFigure('store-power-cut-seconds'),
        peerName: "a power cut of the store's holder",
        maxRatio: 0.3,
      },
      {
        name: 'cached-pages-in-power-cut',
        unit: 's',
        ours: readFigure('cached-power-cut-seconds'),
        peer: readFigure('store-power-cut-seconds'),
        peerName: "the gap of writes in the same power cut of the store's holder",
        maxRatio: 0.15,
      },
    ];
  },
};
