import type { HealthCheckOf } from '#libs/contracts';
import { MAX_ANSWER_BYTES } from '../wire/conversation.js';
import { mismatch } from '../wire/matching.js';
import type { ProbeRun } from '../probe-run.js';

/** Passes if a file on the director exists and matches. A first line `weight N` is ignored. The result never quotes the file, because every viewer can read it. */
export async function probeFile(check: HealthCheckOf<'file'>, run: ProbeRun): Promise<string> {
  const content = await run.tools.files.read(check.file, check.expect === null ? 0 : MAX_ANSWER_BYTES);
  if (content === null) return run.fail(`${check.file} does not exist`);
  const text = content.replace(/^weight -?\d+\r?(\n|$)/, '');
  const problem = mismatch(check, text);
  if (problem !== null) run.fail(`${check.file} has content ${problem}`);
  return check.expect === null ? `${check.file} exists` : `${check.file} is as expected`;
}
