import { expect, sleep } from '../../../lab/src/checks/expect.js';
import { WEB_SERVICE } from '../cluster/layout.js';
import type { Trial } from './experiment.js';
import { listFailedRequests } from './planned.js';

/** Two that hash, one that counts connections, and last the one that the other trials use. */
const SCHEDULERS = ['sh', 'mh', 'wlc', 'rr'];
/** Several new visitors arrive in this time. */
const VISIT_MS = 24_000;

export const schedulers: Trial = {
  name: 'schedulers',
  about: 'two directors that also serve lose no request, whichever kind of scheduler they use',
  async run(experiment) {
    for (const scheduler of SCHEDULERS) {
      const impact = await experiment.observe(`The scheduler is ${scheduler}`, async () => {
        await experiment.cluster.cli(`services update ${WEB_SERVICE} --scheduler ${scheduler} --wait`);
        await sleep(VISIT_MS);
      });
      const failures = listFailedRequests(impact);
      expect(failures.length === 0, `Requests failed with ${scheduler}: ${failures.join('; ')}`);
    }
  },
};
