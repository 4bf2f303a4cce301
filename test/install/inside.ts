/** The installation test itself. It runs as the first process in the namespaces that run.ts creates. */
import { say, UnitRunner } from '../units/runner.js';
import { chaptersNamed, checksManuals, MANUALS_CHECK } from './chapters.js';
import { prepare } from '../../lab/src/install/grounds.js';
import { Installation } from '../../lab/src/install/installation.js';
import { makeSwitch } from '../../lab/src/install/machine.js';
import { differences, leftOut } from './manual.js';
import { readWishes } from '../../lab/src/install/wishes.js';

const runner = new UnitRunner('install');

/** Collects the machines' logs after a failure, before the machines are removed. */
async function traces({ manager, nodes }: Installation): Promise<string> {
  const journals = [manager, ...nodes].map(async (machine) => {
    const journal = await machine.run(`journalctl --no-pager --lines 12 --unit 'directorate*'`).catch(String);
    return `the journal of ${machine.name}:\n${journal.trimEnd()}`;
  });
  return (await Promise.all(journals)).join('\n');
}

function compareWithManuals(): void {
  for (const line of leftOut()) say(`not run here: ${line}`);
  const { untested, untold } = differences();
  const failures = [
    ...untested.map((one) => `no chapter runs this command from the manuals: ${one}`),
    ...untold.map((one) => `left out here, but in no manual any more: ${one}`),
  ];
  if (failures.length > 0) throw new Error(failures.join('\n'));
}

async function runAll(): Promise<void> {
  const wishes = readWishes(process.argv.slice(2));
  const chapters = chaptersNamed(wishes.chapters);
  const grounds = await prepare(wishes, say);
  await makeSwitch();
  say(`Boot three machines with Debian ${wishes.debian}`);
  const installation = await Installation.make(grounds);
  for (const [index, chapter] of chapters.entries()) {
    if (await runner.run(chapter, () => chapter.run(installation, (text) => say(`    ${text}`)))) continue;
    say(await traces(installation));
    if (chapter.isGround !== true) continue;
    for (const { name } of chapters.slice(index + 1)) say(`Not tried: ${name}`);
    break;
  }
  if (checksManuals(wishes.chapters)) await runner.run(MANUALS_CHECK, compareWithManuals);
}

await runAll().catch((error: unknown) => runner.addFailure('the machines', error));
process.exit(runner.printSummary());
