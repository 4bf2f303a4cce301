import { cronJobs } from '../cron/cron-suite.js';
import { demonstrations } from '../demonstration/demonstration-suite.js';
import { directorPair } from '../directors/directors-suite.js';
import { hosting } from '../hosting/hosting-suite.js';
import { managerPair } from '../manager-pair/pair-suite.js';
import { tieBreakerPower } from '../manager-pair/tie-breaker-power.js';
import { twoMachines } from '../manager-pair/two-machines.js';
import { twoNetworks } from '../network/network-suite.js';
import { redundancyGroups } from '../redundancy/groups-suite.js';
import { fiveVoters } from '../redundancy/majority-lost.js';
import { smsPairs } from '../redundancy/sms-suite.js';
import { smsLocations } from '../redundancy/sms-two-locations.js';
import { tieBreakerCables } from '../redundancy/tie-breaker-cables.js';
import { replicatedStore } from '../replicated-store/drbd-suite.js';
import { storeFencing } from '../replicated-store/fencing-suite.js';
import { mailStore } from '../replicated-store/mail-suite.js';
import { servingStore } from '../replicated-store/serving-suite.js';
import { balancing } from '../scenarios/balancing-suite.js';
import type { Suite } from '../support/scenario.js';

export const SUITES: readonly Suite<unknown>[] = [
  balancing,
  directorPair,
  twoNetworks,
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
  storeFencing,
  cronJobs,
  hosting,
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
  const known = SUITES.flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
  const names = words.flatMap((word) => {
    if (word === 'all') return known;
    return word === 'core' ? CORE : [word];
  });
  const unknown = names.filter((name) => !known.includes(name));
  if (unknown.length > 0) {
    throw new RangeError(`There is no scenario ${unknown.join(', ')}. \`npm run lab -- list\` shows their names.`);
  }
  return SUITES.map((suite) => ({
    ...suite,
    scenarios: suite.scenarios.filter(({ name }) => names.includes(name)),
  })).filter(({ scenarios }) => scenarios.length > 0);
}
