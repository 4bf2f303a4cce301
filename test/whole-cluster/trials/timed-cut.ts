import { sleep } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';

/** The requests of this time before a cut show how long they usually take. */
const LEAD_MS = 5000;
/** Keeps the cuts out of step with the cluster's timers. */
const RANDOM_LEAD_MS = 2000;

/** Cuts the power a few seconds from now, and returns the time of the cut. */
export async function cutPowerSoon(server: Machine): Promise<number> {
  await sleep(LEAD_MS + Math.random() * RANDOM_LEAD_MS);
  const cutMs = Date.now();
  await server.cutPower();
  return cutMs;
}
