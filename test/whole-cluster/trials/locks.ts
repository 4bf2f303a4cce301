import type { Machine } from '../../../lab/src/install/machine.js';
import { expect, sleep } from '../../../lab/src/checks/expect.js';
import { OUTAGE_TOLERANCE_SECONDS } from '../cluster/layout.js';
import type { Trial } from './experiment.js';
import { DEFINE_AS_SITE, SITE_DIRECTORY } from './site-user.js';

const HOLD_SECONDS = 4;
/** If the server's notice of a free lock is lost, the waiting program retries after 30 seconds. Stay below that. */
const LONGEST_WAIT_MS = 20_000;
/** The delay occurs only if the NFS server keeps the connection from before the cut, which it does not always do. */
const ROUNDS = 3;

const holdLock = (server: Machine, seconds: number): Promise<string> =>
  server.run(`${DEFINE_AS_SITE}
    as_site flock ${SITE_DIRECTORY}/data/lock sleep ${seconds}`);

async function measureWaitMs(first: Machine, waiter: Machine): Promise<number> {
  const holding = holdLock(first, HOLD_SECONDS);
  await sleep((HOLD_SECONDS * 1000) / 2);
  const fromMs = Date.now();
  await Promise.all([holding, holdLock(waiter, 0)]);
  return Date.now() - fromMs;
}

export const locks: Trial = {
  name: 'locks',
  about: 'a server that was cut off from the store gets a file lock as soon as it is free',
  async run(experiment) {
    const { cluster } = experiment;
    for (let round = 1; round <= ROUNDS; round += 1) {
      const holder = await cluster.findHolder('store-main');
      const server = cluster.otherServer(holder);
      await experiment.observe(`${server.name} is unplugged, and then waits for a lock`, async () => {
        await server.unplugFor((OUTAGE_TOLERANCE_SECONDS - 4) * 1000);
        // This returns when the server has reconnected to the store.
        await holdLock(server, 0);
        const waitMs = await measureWaitMs(holder, server);
        expect(waitMs < LONGEST_WAIT_MS, `${server.name} waited ${waitMs} ms for a lock.`);
      });
    }
  },
};
