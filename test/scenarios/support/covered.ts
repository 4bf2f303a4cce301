/** Groups of source directories, for the `covers` of suites and scenarios. */

const inManager = (...names: string[]): string[] => names.map((name) => `apps/manager/src/${name}`);
const inAgent = (...names: string[]): string[] => names.map((name) => `apps/node-agent/src/${name}`);

export const BALANCING = [
  ...inManager('load-balancing'),
  ...inAgent('load-balancing/director', 'network', 'load-balancing/statistics'),
  'libs/host/src/ipvs',
  'libs/ipvs',
  'libs/net',
];
export const HEALTH_CHECKS = [...inAgent('load-balancing/director', 'load-balancing/load'), 'libs/checks', 'libs/pool'];
/** The code with which manager and agents find each other, and exchange documents, commands and reports. */
export const CONTROL_PLANE = [
  ...inManager('fleet', 'nodes', 'platform', 'records'),
  ...inAgent(
    'commands',
    'control',
    'identity',
    'nodes',
    'machine',
    'machine-state',
    'queue',
    'reports',
    'daemons',
    'shared',
  ),
  'libs/contracts',
  'libs/domain',
  'libs/join-key',
  'libs/pki',
];
export const DIRECTOR_FAILOVER = [
  ...inManager('load-balancing/failover'),
  ...inAgent('load-balancing/failover'),
  'libs/keepalived',
];
export const WRITER_ROLES = [...inManager('redundancy'), ...inAgent('redundancy'), 'libs/etcd', 'libs/redundancy'];
export const SMS = [
  ...inManager('sms'),
  ...inAgent('sms'),
  'apps/sms-gateway',
  'libs/smpp',
  'libs/sms',
  'libs/sms-peer',
];
export const STORAGE = [...inAgent('storage'), 'libs/host/src/storage', 'libs/node-nfs', 'libs/storage'];
export const HOSTING = [...STORAGE, ...inManager('sites', 'storage'), ...inAgent('sites'), 'libs/sites'];
