import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { type MailTestAnswer, TEST_MAILBOX } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { CommandRunner } from '#libs/host';
import { type MailPlaces, type MailPlan, mailPathsOf } from '#libs/mail';
import type { Clock } from '../shared/clock.js';
import { oneLine } from '../shared/one-line.js';
import { asSiteUser } from '../shared/site-user.js';
import { until } from '../shared/until.js';

const WAIT_SECONDS = 25;

interface TestTools {
  readonly places: MailPlaces;
  readonly runner: CommandRunner;
  readonly clock: Clock;
}

/** Sends a message as a site's PHP would, and checks that it arrives signed in the hidden test mailbox of the domain. */
export async function sendTestMessage(plan: MailPlan, domain: string, tools: TestTools): Promise<MailTestAnswer> {
  const { places, runner, clock } = tools;
  const site = plan.domains.find((one) => one.domain === domain && one.acceptsMail)?.site;
  if (site === undefined) return { isDelivered: false, reason: `The mail service does not accept mail for ${domain}.` };
  const [address, subject] = [`${TEST_MAILBOX}@${domain}`, `test-${randomBytes(8).toString('hex')}`];
  const doveadm = async (command: string, ...words: string[]): Promise<string> => {
    const args = ['-c', mailPathsOf(places).dovecotConfig, command, '-u', address, ...words];
    return (await runner.run({ program: 'doveadm', args })).stdout;
  };
  const empty = (): Promise<string> => doveadm('expunge', 'mailbox', '*', 'all');
  try {
    await empty();
    const input = Readable.from([`From: ${address}\nTo: ${address}\nSubject: ${subject}\n\nThis is a test.\n`]);
    await asSiteUser(site.uid)('/usr/bin/perl', [places.sendmail, '-t'], {
      input,
      signal: AbortSignal.timeout(WAIT_SECONDS * 1000),
    });
    let header = '';
    const hasArrived = async (): Promise<boolean> =>
      (header = await doveadm('fetch', 'hdr', 'subject', subject)) !== '';
    if (!(await until(hasArrived, WAIT_SECONDS, clock)))
      return { isDelivered: false, reason: `A test message to ${address} did not arrive within ${WAIT_SECONDS} s.` };
    await empty();
    return /^DKIM-Signature:/im.test(header)
      ? { isDelivered: true, reason: 'A test message from the site was signed and delivered.' }
      : { isDelivered: false, reason: 'A test message from the site arrived without a DKIM signature.' };
  } catch (error) {
    return { isDelivered: false, reason: oneLine(`The test failed: ${messageOf(error)}`, 500) };
  }
}
