import { createHash } from 'node:crypto';
import { messageOf } from '#libs/errors';
import type { Trial } from './experiment.js';
import { FAULTS, type Pick } from './faults.js';

/** Each fault has its own sequence of choices, so that it does not depend on how many choices earlier faults made. */
export function createPick(seed: number, faultNumber: number): Pick {
  let draws = 0;
  return (items) => {
    draws += 1;
    const random = createHash('sha256').update(`${seed} ${faultNumber} ${draws}`).digest().readUInt32BE();
    const item = items[random % items.length];
    if (item === undefined) throw new RangeError('There is nothing to choose from.');
    return item;
  };
}

export const chaos: Trial = {
  name: 'chaos',
  about: 'random faults, one at a time',
  async run(experiment, { chaos: { seed, from, minutes, faults, kinds } }) {
    const chosen = Object.entries(FAULTS).filter(([kind]) => kinds.length === 0 || kinds.includes(kind));
    const endMs = Date.now() + minutes * 60_000;
    experiment.say(`  seed ${seed}`);
    let count = 0;
    while (count < faults && Date.now() < endMs) {
      const number = from + count;
      count += 1;
      const pick = createPick(seed, number);
      const [, describeFault] = pick(chosen);
      try {
        const fault = await describeFault(experiment.cluster, pick);
        await experiment.observe(`${number}. ${fault.title}`, () => fault.inject());
      } catch (error) {
        throw new Error(`fault ${number} of --seed ${seed}: ${messageOf(error)}`, { cause: error });
      }
    }
    experiment.say(`  ${count} faults and no violation; ${experiment.summarize()}`);
  },
};
