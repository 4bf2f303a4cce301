import { keptAt, usedAt } from '#libs/storage';
import type { Machine } from '../../../lab/src/install/machine.js';
import { expect, sleep } from '../../../lab/src/checks/expect.js';
import { compareStored } from '../checks/observations.js';
import { SITE } from '../cluster/layout.js';
import type { Experiment, Trial } from './experiment.js';
import { DEFINE_AS_SITE } from './site-user.js';

const STORE = keptAt('main');
const DATA = `${SITE.name}/data`;
/** Whether a line is lost depends on timing, so each of many files is a separate chance to see it. */
const FILES = 12;
const WRITERS_PER_FILE = 2;
/** The writers start before the store is frozen, and outlast the failover. */
const LEAD_MS = 8000;
const WRITING_SECONDS = 66;

/** Appends lines under a lock, and prints each line that is on the disk. Arguments: the file and the writer's name. */
const WRITER = `[, $path, $name] = $argv;
for ($count = 0, $end = time() + ${WRITING_SECONDS}; time() < $end; $count++) {
  $file = @fopen($path, "a");
  $line = "$name-$count\\n";
  if ($file && flock($file, LOCK_EX) && @fwrite($file, $line) && fsync($file) && fclose($file)) echo $line;
  $file = null;
  usleep(random_int(0, 4000000));
}`;

const splitLines = (text: string): string[] => text.split('\n').filter((line) => line !== '');

/** Runs the writers of one server as the site's user, and returns the lines that they saw confirmed. */
async function runWriters(server: Machine, prefix: string): Promise<string[]> {
  const data = `${usedAt('main')}/${DATA}`;
  const php = `as_site php -n -r '${WRITER}'`;
  const output = await server.run(`${DEFINE_AS_SITE}
    for file in $(seq ${FILES}); do for writer in $(seq ${WRITERS_PER_FILE}); do
      ${php} ${data}/${prefix}.$file ${server.name}-$file-$writer &
    done; done; wait`);
  return splitLines(output);
}

async function freezeUntilTakenOver(experiment: Experiment): Promise<void> {
  const holder = await experiment.cluster.findHolder('store-main');
  await sleep(LEAD_MS);
  await holder.run(`fsfreeze --freeze ${STORE}`);
  await experiment.untilServed();
  await holder.run(`fsfreeze --unfreeze ${STORE}`);
}

export const frozenStore: Trial = {
  name: 'frozen-store',
  about: 'the store is frozen and fails over while both servers append to the same files',
  async run(experiment) {
    const { cluster } = experiment;
    const prefix = `shared-${Date.now()}`;
    const confirmed: string[] = [];
    await experiment.observe('The store is frozen until the other server has taken it over', () =>
      Promise.all([
        freezeUntilTakenOver(experiment),
        ...cluster.servers.map(async (server) => confirmed.push(...(await runWriters(server, prefix)))),
      ]),
    );
    const holder = await cluster.findHolder('store-main');
    const { lost, doubled } = compareStored(
      confirmed,
      splitLines(await holder.run(`cat ${STORE}/${DATA}/${prefix}.*`)),
    );
    experiment.say(`    ${confirmed.length} lines were confirmed in ${FILES} shared files`);
    expect(confirmed.length > 0, 'The writers wrote nothing.');
    expect(lost.length + doubled.length === 0, `Lost lines: ${lost.join(', ')}. Doubled: ${doubled.join(', ')}.`);
  },
};
