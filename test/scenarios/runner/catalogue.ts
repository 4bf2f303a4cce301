import { selectByName } from '../../units/runner.js';
import { backupDamage } from '../backups/backup-damage.js';
import { cronJobs } from '../sites/cron/cron-suite.js';
import { demonstrations } from '../demonstration/demonstration-suite.js';
import { directorLoop } from '../load-balancing/failover/director-loop.js';
import { directorPair } from '../load-balancing/failover/directors-suite.js';
import { blankCluster } from '../load-balancing/interworx-guide.js';
import { dnsSecondaries } from '../dns/dns-secondary.js';
import { addressProviders } from '../load-balancing/providers/providers-suite.js';
import { hostileHosting, hosting, hostingPanel } from '../suites/hosting-suite.js';
import { managerPair } from '../redundancy/manager-pair/pair-suite.js';
import { tieBreakerPower } from '../redundancy/manager-pair/tie-breaker-power.js';
import { twoMachines } from '../redundancy/manager-pair/two-machines.js';
import { twoNetworks } from '../nodes/network/network-suite.js';
import { ipv4OnlyKernel } from '../nodes/network/no-ipv6.js';
import { overlayNetwork } from '../nodes/overlay/overlay-suite.js';
import { redundancyGroups } from '../redundancy/groups-suite.js';
import { fiveVoters } from '../redundancy/majority-lost.js';
import { smsPairs } from '../sms/sms-suite.js';
import { smsLocations } from '../sms/ozeki-guide.js';
import { tieBreakerCables } from '../redundancy/tie-breaker-cables.js';
import { replicatedStore } from '../storage/replica/drbd-suite.js';
import { storeFencing } from '../storage/replica/fencing-suite.js';
import { mailReceiver } from '../mail/mail-delivery.js';
import { mailStore } from '../mail/mail-suite.js';
import { mailNodes } from '../mail/single-mail-node.js';
import { servingStore } from '../storage/replica/serving-suite.js';
import { balancing } from '../suites/balancing-suite.js';
import type { Suite } from '../support/scenario.js';
import { firewallBalancing } from '../nodes/firewall/firewall-balancing.js';
import { firewallMembers } from '../nodes/firewall/firewall-members.js';

export const SUITES: readonly Suite<unknown>[] = [
  balancing,
  blankCluster,
  directorPair,
  directorLoop,
  addressProviders,
  twoNetworks,
  overlayNetwork,
  firewallMembers,
  firewallBalancing,
  ipv4OnlyKernel,
  demonstrations,
  redundancyGroups,
  fiveVoters,
  smsPairs,
  smsLocations,
  managerPair,
  twoMachines,
  tieBreakerPower,
  tieBreakerCables,
  replicatedStore,
  servingStore,
  mailStore,
  mailNodes,
  dnsSecondaries,
  mailReceiver,
  storeFencing,
  backupDamage,
  cronJobs,
  hosting,
  hostingPanel,
  hostileHosting,
];

/**
 * The scenarios that check only what happens, and not how fast, so `npm test` may run them. The benchmark `core-times`
 * enforces their time limits.
 */
export const CORE: readonly string[] = [
  'forwarding',
  'node-down',
  'drain',
  'sms',
  'sms-without-manager',
  'manager-down',
  'site',
  'vip-failover',
  'n-plus-one',
  'manager-failover',
  'wordpress',
];

/**
 * Returns the suites with only the named scenarios, in the catalogue's order. The words `all` and `core` each stand for
 * several scenarios.
 */
export function selectScenarios(words: readonly string[]): Suite<unknown>[] {
  const known = SUITES.flatMap(({ scenarios }) => scenarios);
  const names = words.flatMap((word) => {
    if (word === 'all') return known.map(({ name }) => name);
    return word === 'core' ? CORE : [word];
  });
  const selected = selectByName('scenario', known, names);
  return SUITES.map((suite) => ({
    ...suite,
    scenarios: suite.scenarios.filter((scenario) => selected.includes(scenario)),
  })).filter(({ scenarios }) => scenarios.length > 0);
}
