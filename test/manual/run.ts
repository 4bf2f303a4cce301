/**
 * Runs the commands of the guides as written. Each tour has its own network, mounts and processes, so it cannot reach
 * the hosts that the examples name, and leaves nothing behind.
 *
 * usage: run.js [TOUR…]
 */
import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { LocalPrograms, Runner, tiedToOwner } from '../../lab/src/index.js';
import { fetchWordpressArchive } from '../../lab/src/programs/wordpress-archive.js';
import { reportResult } from '../units/report-result.js';
import { STATE } from './hosts.js';
import { TOURS } from './tours.js';

const UNSHARE = ['unshare', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc', '--'];
const SETUP = `for path in /run /srv; do mount -t tmpfs -o mode=755 own $path; done
mkdir ${STATE} /srv/imports /srv/exported-stores
mount --bind "$0" ${STATE}
mount --bind "$0/imports" /srv/imports
exec "$@"`;

const totals = { passed: 0, failed: 0 };

function countLine(line: string): void {
  console.log(line);
  if (line.startsWith('✓')) totals.passed += 1;
  if (line.startsWith('✗')) totals.failed += 1;
}

for (const name of process.argv.length > 2 ? process.argv.slice(2) : TOURS.map((tour) => tour.name)) {
  const tour = TOURS.find((one) => one.name === name);
  if (tour === undefined) {
    countLine(`✗ There is no tour ${name}. The tours are: ${TOURS.map((one) => one.name).join(', ')}.`);
    continue;
  }
  const [begunMs, failedBefore] = [performance.now(), totals.failed];
  const directory = resolve('.state/manual', name);
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(join(directory, 'imports'), { recursive: true, mode: 0o755 });
  if (tour.needsWordpress === true)
    copyFileSync(await fetchWordpressArchive(resolve('.state')), join(directory, 'imports/wordpress.tar.gz'));
  const argv = [...UNSHARE, 'sh', '-ec', SETUP, directory, process.execPath, 'dist/test/manual/follow.js', name];
  const { code } = await (
    await new Runner(new LocalPrograms()).spawn(tiedToOwner(argv), { cwd: process.cwd(), onLine: countLine })
  ).exited;
  if (code !== 0) countLine(`✗ The tour ${name} ended early. Its logs are in ${directory}.`);
  const seconds = (performance.now() - begunMs) / 1000;
  reportResult({ id: `manual:${name}`, hasPassed: totals.failed === failedBefore, seconds });
}
console.log(`${totals.passed} passed, ${totals.failed} failed`);
process.exitCode = totals.failed === 0 ? 0 : 1;
