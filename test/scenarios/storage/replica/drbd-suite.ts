import { STORAGE, WRITER_ROLES } from '../../support/covered.js';
import type { Scenario, Suite } from '../../support/scenario.js';
import { FIRST, SECOND, StoreCluster } from './store-cluster.js';

const drbd: Scenario<StoreCluster> = {
  name: 'drbd',
  about: 'a store gets a replica, loses power and its link, is handed over, and no acknowledged line is lost',
  async run(cluster, measure) {
    const { roles } = cluster;
    await cluster.makeStore();
    const uid = await cluster.addSite('shop');
    const early = await cluster.write('shop', uid, 'unlocked');
    await cluster.replicate();
    measure(`replica added, first sync: ${await early.goesOn()}; ${await early.verify()}`);

    const writer = await cluster.write('shop', uid, 'locked');
    await roles.machine(FIRST).killAll();
    await cluster.untilAt(SECOND, 'degraded');
    measure(`power cut of the holder: ${await writer.goesOn()}`);
    const [laterUid] = await Promise.all([cluster.addSite('blog'), cluster.powerOn(FIRST)]);
    await cluster.untilAt(SECOND, 'in-sync');
    measure(`a new site with its quota, return and resync: ${await writer.goesOn()}`);

    await roles.cut(FIRST, ['heartbeat']);
    await cluster.untilAt(SECOND, 'degraded');
    measure(`replication link cut: ${await writer.goesOn()}`);
    await roles.reconnect(FIRST);
    await cluster.untilAt(SECOND, 'in-sync');
    await cluster.handOver(FIRST);
    measure(`handover to the copy that caught up: ${await writer.goesOn()}; ${await writer.verify()}`);

    const late = await cluster.write('blog', laterUid, 'unlocked');
    await cluster.unreplicate(FIRST);
    measure(`replica taken away: ${await late.goesOn()}; ${await late.verify()}`);
  },
};

/** A replicated store with real agents, DRBD and NFS. */
export const replicatedStore: Suite<StoreCluster> = {
  name: 'replicated-store',
  file: 'test/scenarios/storage/replica/drbd-suite.ts',
  covers: [...STORAGE, ...WRITER_ROLES, 'apps/manager/src/storage/stores'],
  scenarios: [drbd],
  up: (place) => StoreCluster.up(place),
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.roles.down(),
};
