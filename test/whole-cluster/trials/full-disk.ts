import { sleep } from '../../../lab/src/checks/expect.js';
import { OUTAGE_TOLERANCE_SECONDS } from '../cluster/layout.js';
import type { Trial } from './experiment.js';
import { fillDiskDuring } from './faults.js';

/** Programs can still write into the blocks that they already have, so the clients notice nothing at first. */
const UNNOTICED_MS = 3 * OUTAGE_TOLERANCE_SECONDS * 1000;

export const fullDisk: Trial = {
  name: 'full-disk',
  about: "the active manager's disk stays full until every client is served",
  async run(experiment) {
    const manager = await experiment.cluster.findHolder('manager');
    await experiment.observe(`The disk of ${manager.name} is full`, () =>
      fillDiskDuring(manager, async () => {
        await sleep(UNNOTICED_MS);
        await experiment.untilServed();
      }),
    );
  },
};
