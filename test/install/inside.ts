/** The installation test itself. It runs as the first process in the namespaces that run.ts creates. */
import { reportResult, runUnit } from '../units/report-result.js';
import { chaptersNamed, checksManuals, MANUALS } from './chapters.js';
import { prepare } from '../../lab/src/install/grounds.js';
import { type Chapter, Installation } from '../../lab/src/install/installation.js';
import { makeSwitch } from '../../lab/src/install/machine.js';
import { differences, leftOut } from './manual.js';
import { readWishes } from '../../lab/src/install/wishes.js';

const started = performance.now();

function say(line: string): void {
  console.log(`${((performance.now() - started) / 1000).toFixed(1).padStart(7)} s  ${line}`);
}

/** Collects the machines' logs after a failure, before the machines are removed. */
async function traces({ manager, nodes }: Installation): Promise<string> {
  const journals = [manager, ...nodes].map(async (machine) => {
    const journal = await machine.run(`journalctl --no-pager --lines 12 --unit 'directorate*'`).catch(String);
    return `the journal of ${machine.name}:\n${journal.trimEnd()}`;
  });
  return (await Promise.all(journals)).join('\n');
}

async function runOne(installation: Installation, chapter: Chapter): Promise<string | null> {
  const begun = performance.now();
  say(`▶ ${chapter.name}: ${chapter.about}`);
  try {
    await runUnit(`install:${chapter.name}`, () => chapter.run(installation, (text) => say(`    ${text}`)));
    say(`✓ ${chapter.name} (${((performance.now() - begun) / 1000).toFixed(1)} s)`);
    return null;
  } catch (error) {
    const failure = `✗ ${chapter.name}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
    say(failure);
    say(await traces(installation));
    return failure;
  }
}

function compareWithManuals(): string[] {
  for (const line of leftOut()) say(`not run here: ${line}`);
  const { untested, untold } = differences();
  const failures = [
    ...untested.map((one) => `✗ no chapter runs this command from the manuals: ${one}`),
    ...untold.map((one) => `✗ left out here, but in no manual any more: ${one}`),
  ];
  reportResult({ id: `install:${MANUALS}`, hasPassed: failures.length === 0, seconds: 0 });
  return failures;
}

async function runAll(): Promise<boolean> {
  const wishes = readWishes(process.argv.slice(2));
  const chapters = chaptersNamed(wishes.chapters);
  const grounds = await prepare(wishes, say);
  await makeSwitch();
  say(`Boot three machines with Debian ${wishes.debian}`);
  const installation = await Installation.make(grounds);
  const failures: string[] = [];
  let tried = 0;
  for (const chapter of chapters) {
    tried += 1;
    const failure = await runOne(installation, chapter);
    if (failure === null) continue;
    failures.push(failure);
    if (chapter.isGround) break;
  }
  if (checksManuals(wishes.chapters)) failures.push(...compareWithManuals());
  for (const failure of failures) console.log(failure);
  if (tried < chapters.length)
    console.log(
      `Not tried: ${chapters
        .slice(tried)
        .map(({ name }) => name)
        .join(', ')}`,
    );
  console.log(`${tried - failures.length} passed, ${failures.length} failed`);
  return failures.length === 0;
}

runAll().then(
  (isGood) => process.exit(isGood ? 0 : 1),
  (error: unknown) => {
    console.error(error instanceof Error ? error.message : error);
    console.log('0 passed, 1 failed');
    process.exit(1);
  },
);
