import type { Suite } from '../../support/scenario.js';
import { overlayBalancing } from './overlay-balancing.js';
import { OverlayCluster } from './overlay-cluster.js';
import { overlayFaults } from './overlay-faults.js';

export const overlayNetwork: Suite<OverlayCluster> = {
  name: 'overlay',
  file: 'test/scenarios/nodes/overlay/overlay-suite.ts',
  covers: ['libs/net/src/overlay', 'apps/node-agent/src/network/overlay', 'apps/manager/src/nodes/overlay'],
  scenarios: [overlayBalancing, overlayFaults],
  up: (place) => OverlayCluster.up(place),
  traces: (overlay) => overlay.traces(),
  down: ({ cluster }) => cluster.down(),
};
