import { keptAt } from '#libs/storage';
import type { Experiment, Trial } from './experiment.js';
import { appendDuring } from './shared-files.js';

const STORE = keptAt('main');
/** The writers start before the store is frozen, and outlast the failover. */
const LEAD_MS = 8000;
const WRITING_SECONDS = 66;

async function freezeUntilTakenOver(experiment: Experiment): Promise<void> {
  const holder = await experiment.cluster.findHolder('store-main');
  await holder.run(`fsfreeze --freeze ${STORE}`);
  await experiment.untilServed();
  await holder.run(`fsfreeze --unfreeze ${STORE}`);
}

export const frozenStore: Trial = {
  name: 'frozen-store',
  about: 'the store is frozen and fails over while both servers append to the same files',
  run: (experiment) =>
    appendDuring(
      experiment,
      {
        title: 'The store is frozen until the other server has taken it over',
        seconds: WRITING_SECONDS,
        leadMs: LEAD_MS,
      },
      () => freezeUntilTakenOver(experiment),
    ),
};
