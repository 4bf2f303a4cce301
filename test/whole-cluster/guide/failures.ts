import type { Machine } from '../../../lab/src/install/machine.js';
import { sleep } from '../../../lab/src/checks/expect.js';
import { OUTAGE_TOLERANCE_SECONDS } from '../cluster/layout.js';
import type { VisitedPair } from './visited-pair.js';

const TOLERANCE_MS = OUTAGE_TOLERANCE_SECONDS * 1000;

/** The wait makes sure that the failure lasts long enough for the cluster to act on it. */
async function untilAlone(pair: VisitedPair, survivor: Machine): Promise<void> {
  await sleep(TOLERANCE_MS);
  await pair.untilServed(survivor);
}

/** A server that was fenced stays off until an admin powers it on. */
function survive(pair: VisitedPair, title: string, failure: () => Promise<unknown>): Promise<void> {
  return pair.observe(`  ${title}`, async () => {
    await failure();
    for (const server of pair.cluster.servers) if (!server.isOn) await server.boot();
    await pair.untilRecovered();
  });
}

/** Cuts the power of the standby, and then that of the active server. */
export async function cutEachPower(pair: VisitedPair): Promise<void> {
  const [active, standby] = await pair.listActiveFirst();
  await survive(pair, `The standby ${standby.name} loses power`, async () => {
    await standby.cutPower();
    await untilAlone(pair, active);
  });
  await survive(pair, `The active ${active.name} loses power`, async () => {
    await active.cutPower();
    await untilAlone(pair, standby);
  });
}

/** Unplugs the standby, and then the active server. `checkCutOff` runs before that server is plugged in again. */
export async function pullEachCable(pair: VisitedPair, checkCutOff?: (server: Machine) => unknown): Promise<void> {
  const [active, standby] = await pair.listActiveFirst();
  await survive(pair, `The standby ${standby.name} is unplugged`, () =>
    standby.unplugDuring(() => untilAlone(pair, active)),
  );
  await survive(pair, `The active ${active.name} is unplugged`, () =>
    active.unplugDuring(async () => {
      await untilAlone(pair, standby);
      await checkCutOff?.(active);
    }),
  );
}

export function pullAllCables(pair: VisitedPair): Promise<void> {
  return survive(pair, 'All nodes are unplugged', () =>
    Promise.all(pair.cluster.machines.map((machine) => machine.unplugFor(2 * TOLERANCE_MS))),
  );
}

/** The server must not hang on its mount of its own export, and the other must carry on without it. */
export async function rebootActive(pair: VisitedPair): Promise<void> {
  const [active, standby] = await pair.listActiveFirst();
  await survive(pair, `The active ${active.name} is rebooted`, async () => {
    await active.shutDown();
    await pair.untilServed(standby);
  });
}
