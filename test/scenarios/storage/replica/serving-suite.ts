import { STORAGE, WRITER_ROLES } from '../../support/covered.js';
import { expect } from '../../../../lab/src/checks/expect.js';
import type { Scenario, Suite } from '../../support/scenario.js';
import { FIRST, SECOND, StoreCluster } from './store-cluster.js';
import { followAllForms, followGuide } from './store-guide.js';

const servingReplicas: Scenario<StoreCluster> = {
  name: 'serving-replicas',
  about: 'both nodes of a replicated store serve its sites, and no line that either has acknowledged is lost',
  async run(cluster, measure) {
    const { roles } = cluster;
    await cluster.makeStore();
    await cluster.until('the store to be ready', ({ status }) => status.state === 'ready');
    // The guide starts with a node that both hosts the store and serves its sites.
    await followGuide(cluster, 'nodes update storage-1 --roles storage,app-server');
    await followGuide(cluster, 'nodes update storage-2');
    await cluster.untilUsesNfs(SECOND);
    const uid = await cluster.addSite('shop');
    const early = await cluster.write('shop', uid, 'unlocked');
    await cluster.untilPageIsServed('shop', uid, FIRST);
    await followGuide(cluster, 'nodes update storage-1 --roles storage --wait');
    await followAllForms(cluster, 'stores replicate');
    await cluster.untilReplicated();
    const list = await followAllForms(cluster, 'stores list');
    expect(list.includes('in-sync'), `the list of stores: ${list}`);
    measure(`replica added on the app server: ${await early.goesOn()}; ${await early.verify()}`);

    await followGuide(cluster, 'nodes update storage-1 --roles storage,app-server');
    await cluster.untilUsesNfs(FIRST);
    const onFirst = await cluster.write('shop', uid, 'unlocked', FIRST);
    const onSecond = await cluster.write('shop', uid, 'locked');
    for (const node of [FIRST, SECOND]) await cluster.untilPageIsServed('shop', uid, node);
    await cluster.untilReadyForRole(SECOND);
    await followGuide(cluster, 'redundancy handover');
    measure(`handover: on the former holder ${await onFirst.goesOn()}, on the new one ${await onSecond.goesOn()}`);
    await onSecond.verify();

    // The cut-off holder has writes in flight through its loopback interface. None of them may be acknowledged.
    const cutOff = await cluster.write('shop', uid, 'unlocked');
    await cluster.untilAt(SECOND, 'in-sync');
    await roles.cut(SECOND);
    await cluster.untilAt(FIRST, 'degraded');
    measure(`the holder is cut off: ${await onFirst.goesOn()}`);
    await roles.reconnect(SECOND);
    await cluster.untilAt(FIRST, 'in-sync');
    measure(`the former holder is back: ${await cutOff.goesOn()}`);

    await roles.machine(FIRST).killAll();
    await cluster.untilAt(SECOND, 'degraded');
    measure(
      `power cut of the holder: ${await cutOff.goesOn()}; of its own, ${await onFirst.readBack(roles.machine(SECOND))}`,
    );

    await followGuide(cluster, 'stores unreplicate');
    await cluster.untilUnreplicated(SECOND, [SECOND]);
    measure(`replica taken away: ${await cutOff.goesOn()}; ${await cutOff.verify()}`);
    await cluster.untilPageIsServed('shop', uid, SECOND);

    // The command prepare-shutdown acts only while systemd is stopping, so ask the agent directly.
    const socket = roles.agent(SECOND).environment['DIRECTORATE_AGENT_SOCKET'] ?? '';
    const result = await roles.run(SECOND, 'curl', '-sS', '-XPOST', '--unix-socket', socket, 'http://agent/shutdown');
    measure(`shutdown: ${result}`);
    await cluster.untilSaid(SECOND, 'cat /proc/mounts', /^(?!.*\/srv\/stores\/main)/s);
  },
};

/** A replicated store whose two nodes are the only app servers. */
export const servingStore: Suite<StoreCluster> = {
  name: 'serving-store',
  file: 'test/scenarios/storage/replica/serving-suite.ts',
  covers: [...STORAGE, ...WRITER_ROLES, 'apps/manager/src/storage/stores'],
  scenarios: [servingReplicas],
  up: (place) => StoreCluster.up(place, SECOND),
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.roles.down(),
};
