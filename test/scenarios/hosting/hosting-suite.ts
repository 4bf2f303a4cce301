import { HOSTING } from '../support/covered.js';
import type { Suite } from '../support/scenario.js';
import { cpanelImport } from './cpanel-import.js';
import { HostingCluster } from './hosting-cluster.js';
import { wordpress } from './wordpress.js';

export const hosting: Suite<HostingCluster> = {
  name: 'hosting',
  file: 'test/scenarios/hosting/hosting-suite.ts',
  covers: [
    ...HOSTING,
    'apps/manager/src/databases',
    'apps/node-agent/src/databases',
    'apps/node-agent/src/uploads',
    'libs/acme',
    'libs/uploads',
  ],
  scenarios: [cpanelImport, wordpress],
  up: (place) => HostingCluster.up(place),
  traces: async ({ nodes }) => `${await nodes.traces()}\n${await nodes.stack.managerLog()}`,
  down: (cluster) => cluster.down(),
};
