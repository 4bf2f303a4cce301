import { ScenarioCluster } from '../support/cluster.js';
import { BALANCING, CONTROL_PLANE, HEALTH_CHECKS, HOSTING, SMS, STORAGE } from '../support/covered.js';
import type { Suite } from '../support/scenario.js';
import { addressConflict } from '../load-balancing/address-conflict.js';
import { adopt } from '../load-balancing/adopt.js';
import { bonding } from '../nodes/network/bonding.js';
import { checks } from '../load-balancing/checks/checks.js';
import { deadHost } from '../load-balancing/dead-host.js';
import { dns } from '../dns/dns.js';
import { drain } from '../load-balancing/drain.js';
import { drift } from '../load-balancing/drift.js';
import { firewall } from '../load-balancing/firewall.js';
import { forwarding } from '../load-balancing/forwarding.js';
import { hostContract } from '../load-balancing/host-contract.js';
import { filesOnNfs } from '../sites/files/files-on-nfs.js';
import { hungMount } from '../storage/hung-mount.js';
import { identityStore } from '../redundancy/identity-store.js';
import { join } from '../nodes/join.js';
import { managerDown } from '../nodes/manager-down.js';
import { nfsProbe } from '../storage/nfs-probe.js';
import { nodeDown } from '../load-balancing/node-down.js';
import { noisyNeighbour } from '../sites/noisy-neighbour.js';
import { options } from '../load-balancing/options.js';
import { panel } from '../load-balancing/panel.js';
import { pathProbe } from '../load-balancing/path-probe.js';
import { persistence } from '../load-balancing/persistence.js';
import { ports } from '../load-balancing/ports.js';
import { queueChaos } from '../nodes/queue-chaos.js';
import { rollback } from '../changes/rollback.js';
import { schedulers } from '../load-balancing/schedulers.js';
import { sftp } from '../sites/uploads/sftp.js';
import { site } from '../sites/site.js';
import { slowStart } from '../load-balancing/slow-start.js';
import { smsWithoutManager } from '../sms/sms-without-manager.js';
import { sms } from '../sms/sms.js';
import { sorry } from '../load-balancing/sorry.js';
import { storageExternal } from '../storage/storage-external.js';
import { storageLocal } from '../storage/storage-local.js';
import { storeMove } from '../storage/store-move.js';
import { udp } from '../load-balancing/udp.js';
import { upgrade } from '../nodes/upgrade.js';
import { visitors } from '../load-balancing/visitors.js';

/** One director, three nodes and a client. */
export const balancing: Suite<ScenarioCluster> = {
  name: 'balancing',
  file: 'test/scenarios/suites/balancing-suite.ts',
  covers: BALANCING,
  scenarios: [
    // These two scenarios can run concurrently: `hostContract` uses no node of the cluster, and `rollback` mostly waits
    // for deadlines.
    {
      ...hostContract,
      isConcurrent: true,
      covers: ['libs/host', 'libs/testing', 'test/contract', 'lab/src/guest'],
    },
    { ...rollback, isConcurrent: true, covers: [...BALANCING, 'apps/manager/src/changes'] },
    forwarding,
    schedulers,
    options,
    persistence,
    ports,
    firewall,
    { ...join, covers: CONTROL_PLANE },
    drift,
    addressConflict,
    { ...bonding, covers: ['apps/node-agent/src/network', 'apps/manager/src/fleet/observations'] },
    { ...deadHost, covers: [...BALANCING, ...HEALTH_CHECKS] },
    { ...nodeDown, covers: [...BALANCING, ...HEALTH_CHECKS] },
    { ...visitors, covers: [...BALANCING, ...CONTROL_PLANE] },
    { ...upgrade, covers: [...CONTROL_PLANE, 'apps/node-agent/src/load-balancing/director', 'test/releases'] },
    udp,
    { ...checks, covers: HEALTH_CHECKS },
    { ...pathProbe, covers: [...BALANCING, 'apps/manager/src/monitoring/probes', 'libs/sites/src/visit'] },
    { ...sorry, covers: HEALTH_CHECKS },
    { ...slowStart, covers: HEALTH_CHECKS },
    { ...drain, covers: [...BALANCING, 'libs/pool'] },
    { ...sms, covers: SMS },
    { ...smsWithoutManager, covers: SMS },
    { ...adopt, covers: [...BALANCING, 'libs/adopt'] },
    { ...panel, covers: ['apps/panel', 'apps/manager/src/access', 'libs/api-client'] },
    { ...managerDown, covers: [...CONTROL_PLANE, 'apps/node-agent/src/load-balancing/director'] },
    { ...queueChaos, covers: CONTROL_PLANE },
    { ...nfsProbe, covers: STORAGE },
    { ...storageExternal, covers: HOSTING },
    { ...site, covers: HOSTING },
    { ...sftp, covers: [...HOSTING, 'apps/node-agent/src/sites/uploads', 'libs/uploads'] },
    { ...dns, covers: ['apps/manager/src/dns', 'apps/node-agent/src/dns', 'libs/dns'] },
    { ...noisyNeighbour, covers: [...HOSTING, 'libs/host/src/sites'] },
    { ...filesOnNfs, covers: [...HOSTING, 'libs/host/src/file-manager'] },
    { ...hungMount, covers: HOSTING },
    // This scenario changes the roles of the nodes.
    {
      ...identityStore,
      needsFreshCluster: true,
      spoilsCluster: true,
      covers: [...STORAGE, 'apps/manager/src/redundancy/groups', 'apps/node-agent/src/redundancy/identity'],
    },
    // This scenario leaves hundreds of sites behind.
    { ...storageLocal, spoilsCluster: true, covers: HOSTING },
    // This scenario creates three stores of its own, and leaves them behind.
    { ...storeMove, needsFreshCluster: true, spoilsCluster: true, covers: HOSTING },
  ],
  up: async (place) => {
    const cluster = await ScenarioCluster.up(place);
    place.say(`Cluster is up: ${cluster.lab.kernel}, kernel ${cluster.lab.kernelRelease}`);
    return cluster;
  },
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.down(),
};
