import { keptAt, usedAt } from '#libs/storage';
import type { Machine } from '../../../lab/src/install/machine.js';
import { expect, sleep } from '../../../lab/src/checks/expect.js';
import { compareStored } from '../checks/observations.js';
import { SITE } from '../cluster/layout.js';
import type { Experiment } from './experiment.js';
import { DEFINE_AS_SITE } from './site-user.js';

const DATA = `${SITE.name}/data`;
/** Whether a line is lost depends on timing, so each of many files is a separate chance to see it. */
const FILES = 12;
const WRITERS_PER_FILE = 2;

/** Appends lines under a lock, and prints each line that is on the disk. Arguments: file, writer's name and seconds. */
const WRITER = `[, $path, $name, $seconds] = $argv;
for ($count = 0, $end = time() + $seconds; time() < $end; $count++) {
  $file = @fopen($path, "a");
  $line = "$name-$count\\n";
  if ($file && flock($file, LOCK_EX) && @fwrite($file, $line) && fsync($file) && fclose($file)) echo $line;
  $file = null;
  usleep(random_int(0, 4000000));
}`;

const splitLines = (text: string): string[] => text.split('\n').filter((line) => line !== '');

/** Runs the writers of one server as the site's user, and returns the lines that they saw confirmed. */
async function runWriters(server: Machine, prefix: string, seconds: number): Promise<string[]> {
  const data = `${usedAt('main')}/${DATA}`;
  const php = `as_site php -n -r '${WRITER}'`;
  const output = await server.run(`${DEFINE_AS_SITE}
    for file in $(seq ${FILES}); do for writer in $(seq ${WRITERS_PER_FILE}); do
      ${php} ${data}/${prefix}.$file ${server.name}-$file-$writer ${seconds} &
    done; done; wait`);
  return splitLines(output);
}

/**
 * Lets both servers append to the same files during an event, and checks that each confirmed line is there once. The
 * writers start `leadMs` before the event.
 */
export async function appendDuring(
  experiment: Experiment,
  { title, seconds, leadMs = 0 }: { readonly title: string; readonly seconds: number; readonly leadMs?: number },
  event: () => Promise<unknown>,
): Promise<void> {
  const { cluster } = experiment;
  const prefix = `shared-${Date.now()}`;
  const writing = Promise.all(cluster.servers.map((server) => runWriters(server, prefix, seconds)));
  await Promise.race([sleep(leadMs), writing]);
  await experiment.observe(title, () => Promise.all([event(), writing]));
  const confirmed = (await writing).flat();
  const holder = await cluster.findHolder('store-main');
  const stored = splitLines(await holder.run(`cat ${keptAt('main')}/${DATA}/${prefix}.*`));
  const { lost, doubled } = compareStored(confirmed, stored);
  experiment.say(`    ${confirmed.length} lines were confirmed in ${FILES} shared files`);
  expect(confirmed.length > 0, 'The writers wrote nothing.');
  expect(lost.length + doubled.length === 0, `Lost lines: ${lost.join(', ')}. Doubled: ${doubled.join(', ')}.`);
}
