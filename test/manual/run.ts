/**
 * Runs the commands of the guides as written. Each tour has its own network, mounts and processes, so it cannot reach
 * the hosts that the examples name, and leaves nothing behind.
 */
import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { LocalPrograms, Runner, tiedToOwner } from '../../lab/src/index.js';
import { fetchWordpressArchive } from '../../lab/src/programs/wordpress-archive.js';
import { runProgram, selectByName, UnitRunner } from '../units/runner.js';
import type { Tour } from './fixture.js';
import { STATE } from './hosts.js';
import { TOURS } from './tours.js';

const UNSHARE = ['unshare', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc', '--'];
const SETUP = `for path in /run /srv; do mount -t tmpfs -o mode=755 own $path; done
mkdir ${STATE} /srv/imports /srv/exported-stores
mount --bind "$0" ${STATE}
mount --bind "$0/imports" /srv/imports
exec "$@"`;

async function followTour({ name, needsWordpress }: Tour): Promise<void> {
  let failedCommands = 0;
  const countLine = (line: string): void => {
    console.log(line);
    if (line.startsWith('✗')) failedCommands += 1;
  };
  const directory = resolve('.state/manual', name);
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(join(directory, 'imports'), { recursive: true, mode: 0o755 });
  if (needsWordpress === true)
    copyFileSync(await fetchWordpressArchive(resolve('.state')), join(directory, 'imports/wordpress.tar.gz'));
  const argv = [...UNSHARE, 'sh', '-ec', SETUP, directory, process.execPath, 'dist/test/manual/follow.js', name];
  const { code } = await (
    await new Runner(new LocalPrograms()).spawn(tiedToOwner(argv), { cwd: process.cwd(), onLine: countLine })
  ).exited;
  if (code !== 0) throw new Error(`The tour ended early. Its logs are in ${directory}.`);
  if (failedCommands > 0) throw new Error(`${failedCommands} of the commands failed. The logs are in ${directory}.`);
}

const units = TOURS.map((tour) => ({ ...tour, about: [...new Set(tour.pages.map(({ page }) => page))].join(', ') }));

process.exitCode = await runProgram({
  usage: 'usage: node dist/test/manual/run.js list | [TOUR…]',
  units,
  select: (names) => (names.length === 0 ? units : selectByName('tour', units, names)),
  run: async (tours) => {
    const runner = new UnitRunner('manual');
    for (const tour of tours) await runner.run(tour, () => followTour(tour));
    return runner.printSummary();
  },
});
