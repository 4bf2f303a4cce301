import { HOSTING } from '../support/covered.js';
import type { Suite } from '../support/scenario.js';
import { acme } from './acme.js';
import { cpanelImport } from './cpanel-import.js';
import { databaseFailover } from './database-failover.js';
import { HostingCluster } from './hosting-cluster.js';
import { mailAbuse } from './mail-abuse.js';
import { mailFailover } from './mail-failover.js';
import { siteIsolation } from './site-isolation.js';
import { wordpressInstall } from './wordpress-install.js';
import { wordpress } from './wordpress.js';

export const hosting: Suite<HostingCluster> = {
  name: 'hosting',
  file: 'test/scenarios/hosting/hosting-suite.ts',
  covers: [
    ...HOSTING,
    'apps/manager/src/databases',
    'apps/node-agent/src/databases',
    'apps/node-agent/src/sites/uploads',
    'apps/manager/src/mail',
    'apps/node-agent/src/mail',
    'libs/acme',
    'libs/mail',
    'libs/uploads',
  ],
  scenarios: [
    cpanelImport,
    wordpressInstall,
    siteIsolation,
    acme,
    wordpress,
    databaseFailover,
    mailFailover,
    mailAbuse,
  ],
  up: (place) => HostingCluster.up(place),
  traces: async ({ nodes }) => `${await nodes.traces()}\n${await nodes.stack.managerLog()}`,
  down: (cluster) => cluster.down(),
};
