/** Follows the pages of one tour. It is the first process in the namespaces that run.ts creates. */
import { eventually } from '../scenarios/support/scenario.js';
import { findException } from './exceptions.js';
import { findStep, type PageFixture, PASSWORD } from './fixture.js';
import { Hosts, MANAGER } from './hosts.js';
import { listCommands } from './pages.js';
import { TOURS } from './tours.js';

const REPEAT_MS = 60_000;

async function runCommand(hosts: Hosts, fixture: PageFixture, command: string): Promise<void> {
  const {
    on = MANAGER,
    before,
    fill = {},
    stdin = `${PASSWORD}\n`.repeat(2),
    ...step
  } = findStep(fixture, command) ?? {};
  if (before !== undefined) await hosts.mustRun(on, before);
  let line = command;
  for (const [placeholder, script] of Object.entries(fill))
    line = line.replace(placeholder, await hosts.mustRun(MANAGER, script));
  const [key, host] = /KEY-OF-([A-Z\d-]+)/.exec(line) ?? [];
  if (key !== undefined && host !== undefined)
    line = line.replace(key, await hosts.cluster.agent({ name: host.toLowerCase() }).joinKey());
  if (step.isEndless === true) line = `status=0; timeout 6 ${line} || status=$?; test $status = 124`;
  const answers = stdin.replace('ONE-TIME-PASSWORD', hosts.cluster.stack.adminPassword ?? '');
  const run = (): Promise<boolean> => hosts.mustRun(on, line, answers).then(() => true);
  await (step.isRepeated === true ? eventually(command, REPEAT_MS, run, 2000) : run());
}

const report = (what: string, work: Promise<unknown>, success: string): Promise<void> =>
  work.then(
    () => console.log(`${success} ${what}`),
    (error: unknown) => console.log(`✗ ${what}\n    ${String(error).trim().replaceAll('\n', '\n    ')}`),
  );

const tour = TOURS.find(({ name }) => name === process.argv[2]);
if (tour === undefined)
  throw new Error(`There is no such tour. The tours are: ${TOURS.map(({ name }) => name).join(', ')}.`);
const hosts = await Hosts.start(tour);
for (const fixture of tour.pages) {
  const { page, before } = fixture;
  if (before !== undefined) await report(`${page}: prerequisites`, hosts.mustRun(MANAGER, before), '·');
  for (const command of listCommands(page).filter((one) => findException(page, one) === undefined))
    await report(`${page}: ${command}`, runCommand(hosts, fixture, command), '✓');
}
// The kernel ends all other processes of the tour with this one.
process.exit(0);
