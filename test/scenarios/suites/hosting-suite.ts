import { HOSTING } from '../support/covered.js';
import type { Suite } from '../support/scenario.js';
import { hostileCustomer } from '../accounts/hostile-customer.js';
import { GATEWAY } from '../accounts/hostile/access.js';
import { acme } from '../https/acme.js';
import { accountImport } from '../site-imports/account-import.js';
import { cpanelImport } from '../site-imports/cpanel-import.js';
import { databaseFailover } from '../databases/database-failover.js';
import { standbyLag } from '../databases/standby-lag.js';
import { HostingCluster } from '../sites/hosting-cluster.js';
import { mailAbuse } from '../mail/mail-abuse.js';
import { mailClients } from '../mail/mail-clients.js';
import { mailFailover } from '../mail/mail-failover.js';
import { adminUploads } from '../panel/admin-uploads.js';
import { ownerJobs } from '../panel/owner-jobs.js';
import { pageCache } from '../sites/wordpress/page-cache.js';
import { siteShell } from '../sites/shell/site-shell.js';
import { siteIsolation } from '../sites/site-isolation.js';
import { wordpressInstall } from '../sites/wordpress/wordpress-install.js';
import { wordpress } from '../sites/wordpress/wordpress.js';

const COVERS = [...HOSTING, 'apps/manager/src/databases', 'apps/node-agent/src/databases', 'libs/uploads'];

export const hosting: Suite<HostingCluster> = {
  name: 'hosting',
  file: 'test/scenarios/suites/hosting-suite.ts',
  covers: COVERS,
  scenarios: [
    cpanelImport,
    wordpressInstall,
    siteIsolation,
    pageCache,
    siteShell,
    { ...acme, covers: [...HOSTING, 'libs/acme'] },
    wordpress,
    databaseFailover,
    standbyLag,
    accountImport,
    { ...mailFailover, covers: [...HOSTING, 'libs/mail'] },
    { ...mailClients, covers: [...HOSTING, 'libs/mail'] },
    { ...mailAbuse, covers: [...HOSTING, 'libs/mail'] },
  ],
  up: (place) => HostingCluster.up(place),
  traces: async ({ nodes }) => `${await nodes.traces()}\n${await nodes.stack.managerLog()}`,
  down: (cluster) => cluster.down(),
};

/** It has a cluster of its own, because the dashboard counts all sites. */
export const hostingPanel: Suite<HostingCluster> = {
  ...hosting,
  name: 'hosting-panel',
  covers: [...COVERS, 'apps/panel'],
  scenarios: [ownerJobs, adminUploads],
  up: (place) => HostingCluster.up(place, { hostsStore: true }),
};

/** It has a cluster of its own, because it removes a node. */
export const hostileHosting: Suite<HostingCluster> = {
  ...hosting,
  name: 'hostile-hosting',
  covers: [...COVERS, 'apps/manager/src/access', 'apps/manager/src/accounts', 'apps/node-agent/src/mail', 'libs/mail'],
  scenarios: [hostileCustomer],
  up: (place) => HostingCluster.up(place, { hostsStore: true, more: [GATEWAY] }),
};
