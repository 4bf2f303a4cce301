// Refuses changes that would break programs written against the last release, unless docs/api/intended-breaks.json names them.
// It compares the API document, the commands of `directorate` and the kinds of `apply` with those of its fixture in test/releases.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { breaksBetween } from './lib/api-breaks.mjs';
import { cliBreaksBetween, describeCommand } from './lib/cli-breaks.mjs';
import { PROJECT } from './lib/project.mjs';
import { loadCli } from './lib/release/sources.mjs';

const INTENDED = 'docs/api/intended-breaks.json';
const RELEASES = join(PROJECT, 'test/releases');
const read = (file) => JSON.parse(readFileSync(join(PROJECT, file), 'utf8'));
const release = readdirSync(RELEASES)
  .toSorted(new Intl.Collator('en', { numeric: true }).compare)
  .at(-1);
const readReleased = (file) =>
  JSON.parse(brotliDecompressSync(readFileSync(join(RELEASES, release, `${file}.br`))).toString());

const api = read('docs/api/openapi.json');
const { program, kinds } = await loadCli(PROJECT);
const cli = { program: describeCommand(program), kinds };
const breaks = [
  ...breaksBetween(readReleased('openapi.json'), api),
  ...cliBreaksBetween(readReleased('cli.json'), cli),
];

const intended = read(INTENDED).flatMap(({ reason, breaks: lines }) => (reason?.length > 0 ? lines : []));
const unintended = breaks.filter((line) => !intended.includes(line));
const stale = intended.filter((line) => !breaks.includes(line));
for (const line of unintended) console.log(`breaks clients of ${release}: ${line}`);
for (const line of stale) console.log(`is not a break, remove it from ${INTENDED}: ${line}`);
if (unintended.length > 0) {
  console.log(`Keep what clients use. If a break is intended, add {"reason": "…", "breaks": ["…"]} to ${INTENDED}.`);
}
process.exitCode = unintended.length + stale.length > 0 ? 1 : 0;
