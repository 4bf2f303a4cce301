import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readRunnerLog } from './runner-log.js';

it("never takes a job's output for the runner's own lines", async () => {
  const line = fc.oneof(fc.string(), fc.constantFrom('exited 0 1', 'output', 'passed', 'lost 5 X', 'started 9'));
  const property = fc.property(fc.array(line), (lines) => {
    const output = lines.join('\n');
    expect(readRunnerLog(`busy 60000-now\nclaimed\nstarted 61\nexited 2 30\n${output}`)).toEqual({
      stage: 'claimed',
      startedMs: 61_000,
      outputSoFar: null,
      end: { how: 'exited', exitStatus: 2, durationMs: 30, output },
      busy: [{ dueMs: 60_000, trigger: 'request' }],
      lost: [],
      errors: [],
    });
    expect(readRunnerLog(`claimed\noutput\n${output}`)).toMatchObject({
      stage: 'claimed',
      outputSoFar: output,
      end: null,
    });
  });
  await fc.assert(property, { seed: 27 });
});

it('ignores a line that is still being written', () => {
  expect(readRunnerLog('claimed\nstarted 6')).toMatchObject({ stage: 'claimed', startedMs: null, errors: [] });
});
