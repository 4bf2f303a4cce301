import type { HealthCheckOf } from '#libs/contracts';
import { Conversation, MAX_ANSWER_BYTES } from '../wire/conversation.js';
import { isFound } from '../wire/matching.js';
import type { ProbeRun } from '../probe-run.js';
import { excerpt } from '../wire/transcript.js';

/** After the first bytes, the reply counts as complete once the server has sent nothing for this long. */
const QUIET_MS = 100;

/** Whether the check only tests that the port is open. Such checks run by the thousand and have a fast path. */
export const isPlainConnect = (check: HealthCheckOf<'tcp'>): boolean =>
  check.security === 'none' && check.send === null && check.expect === null;

/** Connects, sends the payload, and reads until the expected text appears. */
export async function probeTcp(check: HealthCheckOf<'tcp'>, run: ProbeRun): Promise<string> {
  const stream = await Conversation.open(run, check.security === 'implicit' ? check.tls : null);
  if (check.send !== null) {
    stream.send(check.send);
    run.step('what was sent');
  }
  const { expect } = check;
  if (expect === null) {
    run.answer = 'connected';
    return `connected to ${run.where}`;
  }
  const text = (): string => stream.unread.toString('utf8');
  const answered = (): string => `${run.where} answered "${excerpt(text())}"`;
  if (check.inverse) {
    await stream.more();
    while (stream.unread.length < MAX_ANSWER_BYTES && (await stream.more(QUIET_MS)));
    note(run, text());
    if (isFound(expect, text())) run.fail(`${answered()}, in which /${expect}/ was found`);
    if (stream.unread.length === 0) run.fail(`${run.where} closed the connection without an answer`);
    return `${answered()}, without /${expect}/`;
  }
  const notFound = (): string => `${answered()}, in which /${expect}/ was not found`;
  run.atTimeout(() => {
    note(run, text());
    return text() === ''
      ? `no answer from ${run.where} in ${run.timeoutMs} ms${run.afterStep}`
      : `${notFound()} in ${run.timeoutMs} ms`;
  });
  while (!isFound(expect, text())) {
    if (await stream.more()) continue;
    note(run, text());
    run.fail(text() === '' ? `${run.where} closed the connection without an answer` : notFound());
  }
  note(run, text());
  return `${answered()}, as expected`;
}

function note(run: ProbeRun, text: string): void {
  if (text !== '') run.transcript.add('<', text);
}
