/** Each layout of deployment.md starts on fresh hosts. Pages that build on a layout follow it. */
import { type PageFixture, PASSWORD, type Step, TOLERATE_SLOW_NODES, type Tour, VERIFY_SITE } from '../fixture.js';
import { DATABASES } from './databases.js';
import { BACKUP_VERIFICATION } from './backup-verification.js';
import { SITE_BACKUPS } from './site-backups.js';

const network = '10.0.0';
const PROTECTED: Step = { isRepeated: true, shows: / is protected;/ };

const FIRST_STEPS: PageFixture = {
  page: 'deployment.md',
  sections: ['Steps for every layout'],
  steps: {
    'directorate --url': { stdin: 'ONE-TIME-PASSWORD\n' },
    'directorate password': { stdin: `ONE-TIME-PASSWORD\n${PASSWORD}\n` },
    'directorate-agent setup': {},
  },
};
const PAIR_STEPS = {
  'directorate manager-pair setup': { before: TOLERATE_SLOW_NODES },
  'directorate --url': { isRepeated: true },
  'directorate manager-pair status': PROTECTED,
};

const followLayout = (section: string, steps: PageFixture['steps'] = {}): PageFixture[] => [
  FIRST_STEPS,
  { page: 'deployment.md', sections: [section], steps },
];

export const LAYOUTS: readonly Tour[] = [
  {
    name: 'one-director',
    network,
    managers: ['node-1'],
    hosts: { 'node-1': [], 'node-2': [], 'storage-1': ['storage'] },
    pages: [...followLayout('Load balancing'), SITE_BACKUPS, BACKUP_VERIFICATION],
  },
  {
    name: 'two-directors',
    network,
    managers: ['lb-1'],
    hosts: { 'lb-1': [], 'lb-2': [], 'web-1': [], 'web-2': [] },
    bundledAgents: ['web-1', 'web-2'],
    pages: followLayout('No single director'),
  },
  {
    name: 'one-store',
    network,
    managers: ['node-1'],
    hosts: { 'node-1': [], 'node-2': [], 'db-1': ['standby'], 'db-2': ['standby'] },
    bundledAgents: ['db-1', 'db-2'],
    pages: [...followLayout('Sites'), DATABASES],
  },
  {
    name: 'two-managers',
    network,
    managers: ['mgr-a', 'mgr-b'],
    hosts: { 'mgr-a': [], 'mgr-b': [], 'witness-1': [] },
    bundledAgents: ['mgr-a', 'mgr-b', 'witness-1'],
    pages: [
      ...followLayout('No single manager', PAIR_STEPS),
      { page: 'manager-pair.md', sections: ['Remove the pair'] },
      {
        page: 'manager-pair.md',
        sections: ['Set up a pair'],
        steps: {
          'directorate manager-pair setup mgr-a mgr-b --quorum-ip 10.0.0.5 --dry-run': { isRepeated: true },
          'directorate manager-pair status': PROTECTED,
        },
      },
    ],
  },
  {
    name: 'one-replica',
    network,
    managers: ['store-1'],
    hosts: { 'store-1': [], 'store-2': [], 'web-1': [] },
    pages: followLayout('No single store'),
  },
  {
    name: 'two-gateways',
    network,
    managers: ['sms-1', 'sms-2'],
    hosts: { 'sms-1': [], 'sms-2': [], 'witness-1': [] },
    bundledAgents: ['sms-1', 'sms-2', 'witness-1'],
    pages: [
      ...followLayout('SMS', { ...PAIR_STEPS, 'directorate sms links add': { stdin: 'secret\n' } }),
      {
        page: 'manager-pair.md',
        sections: ['When the other voters are lost'],
        steps: {
          'directorate-agent manage-alone': {
            before: (hosts) => Promise.all(['sms-2', 'witness-1'].map((name) => hosts.powerOff(name))),
            shows: /The pair has ended/,
          },
        },
      },
    ],
  },
  {
    name: 'four-hosts',
    network,
    managers: ['core-1', 'core-2'],
    hosts: { 'core-1': [], 'core-2': [], 'web-1': [], 'web-2': [] },
    pages: followLayout('Highly available hosting cluster', { ...PAIR_STEPS, ...VERIFY_SITE }),
  },
];
