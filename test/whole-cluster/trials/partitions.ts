import { expect, sleep } from '../../../lab/src/checks/expect.js';
import type { Trial } from './experiment.js';
import { cutOffDuring } from './faults.js';

const CUT_MS = 60_000;
/** DRBD pauses the store until it has given the other copy up. Visitors at the wrong director wait for the whole cut. */
const LONGEST_GAP_MS = 20_000;

export const partitions: Trial = {
  name: 'partitions',
  about: "the store's standby is cut off from other nodes but not from the visitors, who must reach the other server",
  async run(experiment) {
    const { cluster } = experiment;
    for (const alsoLost of [[cluster.witness], []]) {
      const holder = await cluster.findHolder('store-main');
      const standby = cluster.otherServer(holder);
      // The standby then takes the virtual IP during the cut, and is the last to announce it.
      if (await cluster.holdsVirtualIp(standby)) await cluster.cli(`directors handover ${standby.name}`);
      await experiment.untilRecovered();
      const lost = [holder, ...alsoLost];
      const title = `${standby.name} is cut off from ${lost.map(({ name }) => name).join(' and ')}`;
      const { page } = await experiment.observe(title, () => cutOffDuring(standby, lost, () => sleep(CUT_MS)));
      expect(page.gapMs < LONGEST_GAP_MS, `No page was served for ${page.gapMs} ms.`);
    }
  },
};
