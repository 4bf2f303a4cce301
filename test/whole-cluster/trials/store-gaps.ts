import type { Trial } from './experiment.js';
import { recordFigure } from './figures.js';
import { handOver, listFailedRequests } from './planned.js';
import { cutPowerUntilServed } from './power.js';

const STORE_ROLE = 'store-main';
const ROUNDS = 3;

export const storeGaps: Trial = {
  name: 'store-gaps',
  about:
    "how long writes and cached pages pause when the store is handed over, and when the store's holder loses power",
  async run(experiment) {
    for (let round = 0; round < ROUNDS; round += 1) {
      const switchover = await handOver(experiment, STORE_ROLE);
      recordFigure('store-switchover-seconds', switchover.file.gapMs / 1000);
      const powerCut = await cutPowerUntilServed(experiment, await experiment.cluster.findHolder(STORE_ROLE));
      recordFigure('store-power-cut-seconds', powerCut.file.gapMs / 1000);
      recordFigure('cached-power-cut-seconds', powerCut.cached.gapMs / 1000);
      recordFigure('power-cut-failures', listFailedRequests(powerCut).length);
    }
  },
};
