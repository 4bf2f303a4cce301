import { sleep } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';

/** The wait before a cut. The requests that run meanwhile show how long a request usually takes. */
const LEAD_MS = 5000;
/** A random extra wait, so that the cuts do not always hit the same moment between two renewals of a lease. */
const RANDOM_LEAD_MS = 2000;

/** Cuts the power a few seconds from now, and returns the time of the cut. */
export async function cutPowerSoon(server: Machine): Promise<number> {
  await sleep(LEAD_MS + Math.random() * RANDOM_LEAD_MS);
  const cutMs = Date.now();
  await server.cutPower();
  return cutMs;
}
