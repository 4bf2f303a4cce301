import { selectByName } from '../../units/runner.js';
import type { Options } from '../options.js';
import { cables } from './cables.js';
import { chaos } from './chaos.js';
import { debianUpgrade } from './debian-upgrade.js';
import { directCable, secondNetwork } from './direct-cable.js';
import { disasterRecovery } from './disaster-recovery.js';
import type { Trial } from './experiment.js';
import { FAULTS } from './faults.js';
import { frozenStore } from './frozen-store.js';
import { fullDisk } from './full-disk.js';
import { gracePeriod, returningHolder } from './grace-period.js';
import { hangs } from './hangs.js';
import { locks } from './locks.js';
import { mishaps } from './mishaps.js';
import { partitions } from './partitions.js';
import { reboots, switchovers, upgrades } from './planned.js';
import { blackout, powerCuts } from './power.js';
import { powerCutTimes } from './power-cut-times.js';
import { schedulers } from './schedulers.js';
import { steady } from './steady.js';
import { storeGaps } from './store-gaps.js';
import { storePause } from './store-pause.js';
import { wordpressOnNfs } from './wordpress-on-nfs.js';
import { inForce } from './in-force.js';
import { releaseUpgrade } from './release-upgrade.js';
import { sabotage } from './sabotage.js';

const DEFAULT_TRIALS = [
  switchovers,
  powerCuts,
  cables,
  partitions,
  locks,
  reboots,
  upgrades,
  blackout,
  frozenStore,
  mishaps,
  hangs,
  fullDisk,
  schedulers,
];
export const TRIALS: readonly Trial[] = [
  ...DEFAULT_TRIALS,
  directCable,
  secondNetwork,
  storeGaps,
  wordpressOnNfs,
  inForce,
  sabotage,
  chaos,
  releaseUpgrade,
  debianUpgrade,
  disasterRecovery,
  gracePeriod,
  returningHolder,
  steady,
  powerCutTimes,
  storePause,
];
/** These change the machines for good. */
const LAST_TRIALS = [debianUpgrade, disasterRecovery, powerCutTimes, storePause];

/**
 * Returns the trials that the options name, in that order, except that the one which starts from an earlier release
 * comes first, and those which upgrade Debian or erase the cluster come last.
 * Throws for an unknown trial or kind of fault.
 */
export function selectTrials({ trials, suite, chaos: { kinds } }: Options): readonly Trial[] {
  const unknownKind = kinds.find((kind) => !Object.hasOwn(FAULTS, kind));
  if (unknownKind !== undefined) {
    throw new RangeError(`There is no fault ${unknownKind}. Choose from ${Object.keys(FAULTS).join(', ')}.`);
  }
  const selected = trials.length === 0 ? DEFAULT_TRIALS : selectByName('trial', TRIALS, trials);
  if (selected.includes(debianUpgrade) && suite !== 'bookworm')
    throw new RangeError('debian-upgrade starts from Debian 12.');
  const light = selected.filter(({ isLight }) => isLight === true);
  if (light.length > 0 && light.length < selected.length)
    throw new RangeError(`${light[0]?.name} needs a cluster with the default times, which the other trials do not.`);
  const rankOf = (trial: Trial): number => (trial === releaseUpgrade ? -2 : LAST_TRIALS.indexOf(trial));
  return selected.toSorted((one, other) => rankOf(one) - rankOf(other));
}
