import type { Suite } from '../../support/scenario.js';
import { CronCluster } from './cron-cluster.js';
import { cronOnce } from './cron-once.js';

export const cronJobs: Suite<CronCluster> = {
  name: 'cron',
  file: 'test/scenarios/sites/cron/cron-suite.ts',
  covers: ['apps/manager/src/sites/cron', 'apps/node-agent/src/sites/cron', 'libs/host/src/cron'],
  scenarios: [cronOnce],
  up: (place) => CronCluster.up(place),
  traces: ({ nodes }) => Promise.resolve(`the logs are in ${nodes.place.stateDir}`),
  down: (cluster) => cluster.down(),
};
