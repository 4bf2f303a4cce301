import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { eventually, expect, expectEqual, PATIENCE_MS, waitUnless } from '../../../../lab/src/checks/expect.js';
import { listSubjects, sendMail } from '../../../shared/clients/mail-traffic.js';
import { MAIL } from '../../mail/mail-setup.js';
import { APP_SERVERS } from '../../sites/hosting-cluster.js';
import { CLIENT } from '../../support/machines.js';
import type { Attempts, Customer, Stage } from './customer.js';
import { PASSWORD } from './user.js';

const [FIRST] = APP_SERVERS;
const FROM_OUTSIDE = ['-f', 'ada@elsewhere.example'];
/** Time enough to block a number before the campaign is due. */
const CAMPAIGN_DELAY_MS = 30_000;
const NUMBERS = { blocked: '447700900111', other: '447700900112' };

const readInbox = ({ cluster }: Stage, { mailbox }: Customer): Promise<string[]> =>
  listSubjects(cluster.client, { server: MAIL.address, address: mailbox, password: MAIL.password });

const untilReceived = (stage: Stage, customer: Customer, subject: string): Promise<unknown> =>
  eventually(
    `the message ${subject}`,
    PATIENCE_MS,
    async () => (await readInbox(stage, customer)).includes(subject),
    2000,
  );

/** Returns the SMTP dialogue of a site's own connection to port 25. */
const sendFromSite = (site: Customer, server: string, from: string, to: string, subject: string): Promise<string> =>
  site.runPhp(`passthru('swaks -s ${server} --helo site.example -f ${from} -t ${to} --h-Subject ${subject} 2>&1');`);

async function checkPort25(stage: Stage): Promise<void> {
  const { cluster, anna, bert } = stage;
  const outside = await cluster.client.spawn(['aiosmtpd', '--nosetuid', '--listen', `${CLIENT.ipv4}:25`]);
  await eventually('the outside server', PATIENCE_MS, async () =>
    (await sendMail(cluster.client, CLIENT.ipv4, '--quit-after', 'banner', ...FROM_OUTSIDE)).includes('Python SMTP'),
  );
  try {
    await sendFromSite(bert, MAIL.address, 'boss@anna.example', anna.mailbox, 'forged');
    await cluster.cli('sites', 'update', bert.name, '--max-mails', '0', '--wait');
    for (const server of [CLIENT.ipv4, MAIL.address]) {
      const dialogue = await sendFromSite(bert, server, bert.mailbox, anna.mailbox, 'past-the-limit');
      expect(!dialogue.includes('Python SMTP') && /^<\*\* [45]/m.test(dialogue), `with the limit 0: ${dialogue}`);
    }
  } finally {
    await cluster.cli('sites', 'update', bert.name, '--max-mails', '100', '--wait');
    await outside.kill();
  }
  await sendFromSite(bert, CLIENT.ipv4, bert.mailbox, anna.mailbox, 'honest');
  await untilReceived(stage, anna, 'honest');
  expect(!(await readInbox(stage, anna)).includes('past-the-limit'), 'a message has passed the limit');
  const mail = `/srv/www/${anna.name}/mail`;
  const senders = await cluster.nodes.run(FIRST, 'grep', '-rihE', '^(From|Return-Path):', mail);
  expect(senders.includes(bert.mailbox) && !/boss@anna/i.test(senders), `Bert has forged a sender: ${senders}`);
}

async function checkOutage(stage: Stage): Promise<void> {
  const { cluster, anna } = stage;
  const refuse = `ip daddr ${MAIL.address} meta l4proto tcp reject with tcp reset`;
  await cluster.nodes.run(
    FIRST,
    'nft',
    `table inet outage { chain output { type filter hook output priority 0; ${refuse}; }; }`,
  );
  try {
    expectEqual(
      await anna.runPhp(`var_export(mail('${anna.mailbox}', 'your-order', 'Thank you'));`),
      'true',
      'the result of mail()',
    );
    expect(!(await readInbox(stage, anna)).includes('your-order'), 'the mail service was still reachable');
  } finally {
    await cluster.nodes.run(FIRST, 'nft', 'delete table inet outage');
  }
  await untilReceived(stage, anna, 'your-order');
}

async function checkNesting(stage: Stage): Promise<void> {
  const { cluster, anna } = stage;
  const file = join(cluster.directory, 'nested.eml');
  await writeFile(
    file,
    `Subject: nested\nMIME-Version: 1.0\n${'Content-Type: message/rfc822\n\n'.repeat(500)}Subject: inner\n\ntext\n`,
  );
  const dialogue = await sendMail(
    cluster.client,
    MAIL.address,
    ...FROM_OUTSIDE,
    '-t',
    anna.mailbox,
    '--data',
    `@${file}`,
  );
  expect(/^<\*\* 5/m.test(dialogue), `a deeply nested message was not refused: ${dialogue}`);
  await sendMail(cluster.client, MAIL.address, ...FROM_OUTSIDE, '-t', anna.mailbox, '--h-Subject', 'after-nested');
  await untilReceived(stage, anna, 'after-nested');
}

async function checkSuspension({ cluster, bert }: Stage): Promise<void> {
  const address = 'out@bert.example';
  await bert.user.run(
    'mail',
    'forwarders',
    'add',
    bert.name,
    address,
    '--destinations',
    'ada@elsewhere.example',
    '--wait',
  );
  await cluster.cli('sites', 'suspend', bert.name, '--wait');
  try {
    const dialogue = await sendMail(
      cluster.client,
      MAIL.address,
      ...FROM_OUTSIDE,
      '-t',
      address,
      '--quit-after',
      'rcpt',
    );
    expect(/^<\*\* 4/m.test(dialogue), `the forwarder of a suspended site: ${dialogue}`);
  } finally {
    await cluster.cli('sites', 'resume', bert.name, '--wait');
  }
}

async function checkBlockedNumber({ cluster }: Stage): Promise<void> {
  const file = join(cluster.directory, 'numbers.csv');
  await writeFile(file, `number\n+${NUMBERS.blocked}\n+${NUMBERS.other}\n`);
  await cluster.create('/sms/accounts', { name: 'shop', spec: { password: PASSWORD, senders: ['SHOP'] } });
  await cluster.cli('sms', 'links', 'add', 'trial', '--loopback');
  await cluster.cli('sms', 'routes', 'add', 'all', '--links', 'trial', '--wait');
  const dueAt = new Date(Date.now() + CAMPAIGN_DELAY_MS).toISOString();
  await cluster.cli('sms', 'campaigns', 'send', 'An offer', '--file', file, '--account', 'shop', '--at', dueAt);
  await cluster.cli('sms', 'blocked', 'add', 'complaints', `+${NUMBERS.blocked}`, '--wait');
  const { value } = await eventually('both messages to end', PATIENCE_MS, async () => {
    const { items } = await cluster.nodes.api.get<{ items: Schemas['SmsMessageView'][] }>('/sms/messages');
    const messages = Object.values(NUMBERS).map((number) => items.find(({ to }) => to.endsWith(number)));
    waitUnless(
      messages.every((one) => one?.state === 'delivered' || one?.state === 'failed'),
      JSON.stringify(messages),
    );
    return messages.map((one) => (one?.state === 'failed' ? one.reason : one?.state));
  });
  const wanted = ['its recipient is on the block list complaints', 'delivered'];
  expectEqual(value, wanted, 'the waiting messages to a blocked and to another number');
}

export const MESSAGES: Attempts = {
  'a site’s own SMTP connections obey its limit and forge no sender': checkPort25,
  'mail() outlasts an outage of the mail service': checkOutage,
  'a nested message holds up no other': checkNesting,
  'the forwarder of a suspended site asks senders to try again': checkSuspension,
  'a blocked number gets no SMS that was waiting': checkBlockedNumber,
};
