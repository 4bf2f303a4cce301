import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { PROJECT } from '../../lab/src/install/wishes.js';

/** Runs one spec file in vitest with the reporter. Returns the exit status and the result that the runner gets. */
function runSpec(source: string, version: string): { status: unknown; result: unknown } {
  const directory = mkdtempSync(join(tmpdir(), 'dtest-reporter-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const reporter = [
    join(import.meta.dirname, 'vitest-reporter.ts'),
    { osRelease: `ID=debian\nVERSION_ID="${version}"\n` },
  ];
  const config = { test: { globals: true, reporters: [reporter] } };
  writeFileSync(join(directory, 'vitest.config.mjs'), `export default ${JSON.stringify(config)};`);
  writeFileSync(join(directory, 'one.spec.js'), source);
  const results = join(directory, 'results');
  const { status } = spawnSync(process.execPath, [join(PROJECT, 'node_modules/.bin/vitest'), '--run'], {
    cwd: directory,
    env: { DIRECTORATE_RESULTS_FILE: results },
  });
  return { status, result: JSON.parse(readFileSync(results, 'utf8')) };
}

const PASSES = "it('passes', () => {});";

it.each([
  ['passes a file whose tests pass', PASSES, '13', true],
  ['fails that file on Debian 12', PASSES, '12', false],
  ['fails a file with one skipped test', `${PASSES} it.runIf(false)('needs a program', () => {});`, '13', false],
  ['fails a file that is skipped as a whole', `describe.skipIf(true)('all', () => { ${PASSES} });`, '13', false],
])('%s', (_what, source, version, hasPassed) => {
  const result = { id: 'debian-13:one.spec.js', hasPassed };
  expect(runSpec(source, version)).toMatchObject({ status: hasPassed ? 0 : 1, result });
});
