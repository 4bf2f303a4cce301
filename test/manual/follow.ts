/** Follows the pages of one tour. It is the first process in the namespaces that run.ts creates. */
import { eventually } from '../../lab/src/checks/expect.js';
import { findException } from './exceptions.js';
import { findStep, PASSWORD, type Preparation, selectCommands, type Step } from './fixture.js';
import { Hosts, PATIENCE_MS } from './hosts.js';
import { TOURS } from './tours.js';

const prepare = (hosts: Hosts, host: string, preparation: Preparation): Promise<unknown> =>
  typeof preparation === 'string' ? hosts.mustRun(host, preparation) : preparation(hosts);

async function fillPlaceholders(hosts: Hosts, command: string, { fill = {} }: Step): Promise<string> {
  let line = command;
  for (const [placeholder, script] of Object.entries(fill))
    line = line.replace(placeholder, await hosts.mustRun(hosts.manager, script));
  const [key, host] = /KEY-OF-([A-Z\d-]+)/.exec(line) ?? [];
  if (key === undefined || host === undefined) return line;
  return line.replace(key, await hosts.cluster.agent({ name: host.toLowerCase() }).joinKey());
}

async function runCommand(hosts: Hosts, command: string, step: Step): Promise<void> {
  const { on = hosts.manager, before, stdin = `${PASSWORD}\n`.repeat(2), env = {}, shows } = step;
  if (before !== undefined) await prepare(hosts, on, before);
  const answers = stdin.replace('ONE-TIME-PASSWORD', hosts.cluster.stack.adminPassword ?? '');
  const run = async (): Promise<boolean> => {
    let line = await fillPlaceholders(hosts, command, step);
    if (step.isEndless === true) line = `status=0; timeout 6 ${line} || status=$?; test $status = 124`;
    const output = await hosts.mustRun(on, `exec 2>&1; ${line}`, { stdin: answers, env });
    if (shows?.test(output) === false) throw new Error(`The output does not match ${String(shows)}: ${output}`);
    return true;
  };
  await (step.isRepeated === true ? eventually(command, PATIENCE_MS, run, 2000) : run());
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
  if (before !== undefined) await report(`${page}: prerequisites`, prepare(hosts, hosts.manager, before), '·');
  for (const { command } of selectCommands(fixture).filter((one) => findException(one) === undefined))
    await report(`${page}: ${command}`, runCommand(hosts, command, findStep(fixture, command) ?? {}), '✓');
}
// The kernel ends all other processes of the tour with this one.
process.exit(0);
