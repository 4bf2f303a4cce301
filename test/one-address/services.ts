/** Each function adds one service with the commands of the manual, and returns a check by a client from outside. */
import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Schemas } from '#libs/api-client';
import { SMS_PORTS } from '#libs/contracts';
import { waitUnless, eventually, PATIENCE_MS } from '../../lab/src/checks/expect.js';
import { mustRun } from '../../lab/src/index.js';
import { SWITCH_ADDRESS, visitor } from '../../lab/src/install/machine.js';
import { listSubjects, sendMail } from '../shared/clients/mail-traffic.js';
import { SftpClient } from '../shared/clients/sftp-client.js';
import { DOMAIN, MAIL_HOST, type RentedServer } from './rented-server.js';

export type Check = () => Promise<void>;

export const SITE = 'blog';
export const MAILBOX = { address: `info@${DOMAIN}`, password: 'a-password-for-the-lab' };
const SMS_PROVIDER = fileURLToPath(new URL('../scenarios/programs/sms-provider.js', import.meta.url));
const WAIT = '--wait 1800';

/** WordPress requests its own site for scheduled work, and sends mail for a lost password. */
const PROBE = `<?php
if (isset($_GET['subject'])) exit(mail('${MAILBOX.address}', $_GET['subject'], 'Hello') ? 'sent' : 'not sent');
echo file_get_contents('http://${DOMAIN}/mark.txt');`;

const curl = (...args: string[]): Promise<string> => mustRun(visitor, ['curl', '-fsS', '--max-time', '25', ...args]);
const runProbe = ({ address }: RentedServer, query = ''): Promise<string> =>
  curl('--header', `Host: ${DOMAIN}`, `http://${address}/probe.php${query}`);

async function addRole(server: RentedServer, role: string): Promise<void> {
  const { name, spec } = await server.show<Schemas['NodeView']>(`nodes show ${server.machine.name}`);
  await server.cli(`nodes update ${name} --roles ${[...spec.roles, role].join()} ${WAIT}`);
}

/** The command is refused until the node has reported what it lacks. */
export const installPackages = (server: RentedServer): Promise<void> =>
  server.until('the missing packages', () => server.cli(`nodes install-packages ${server.machine.name} ${WAIT}`));

export async function addSftp(server: RentedServer): Promise<Check> {
  const pathOf = (name: string): string => join(server.directory, name);
  const sftp = await SftpClient.create(visitor, pathOf('upload-key'));
  await server.machine.receive([pathOf('upload-key.pub')]);
  await server.cli(`sites upload-accounts add ${SITE} deploy --key-file upload-key.pub ${WAIT}`);
  await writeFile(pathOf('probe.php'), PROBE);
  return async () => {
    const account = await server.show<Schemas['UploadAccountView']>(`sites upload-accounts show ${SITE} deploy`);
    waitUnless(account.status.state === 'up', account.status.reason);
    const mark = randomUUID();
    await writeFile(pathOf('mark.txt'), mark);
    await sftp.run(account, `cd /${SITE}/html\nput ${pathOf('mark.txt')}\nput ${pathOf('probe.php')}\n`);
    const answer = await runProbe(server);
    waitUnless(answer === mark, `PHP's request to its own site got: ${answer}`);
  };
}

export async function addDns(server: RentedServer): Promise<Check> {
  await addRole(server, 'dns');
  await server.cli(`dns services add main --name-servers ns.hosting.example --contact dns@hosting.example ${WAIT}`);
  await installPackages(server);
  await server.cli(`dns add ${SITE} ${DOMAIN} ${WAIT}`);
  return async () => {
    for (const address of server.addresses) {
      const type = isIPv6(address) ? 'AAAA' : 'A';
      for (const transport of ['+notcp', '+tcp']) {
        const answer = await mustRun(visitor, ['dig', '+short', transport, `@${address}`, DOMAIN, type]);
        waitUnless(answer.trim() === address, `The ${type} record is "${answer}".`);
      }
    }
    await server.machine.run('getent -s dns hosts elsewhere.example');
  };
}

export async function addMail(server: RentedServer): Promise<Check> {
  await addRole(server, 'mail');
  await server.cli(`mail services add main --host-name ${MAIL_HOST} --store main ${WAIT}`);
  await installPackages(server);
  await server.cli(`mail domains add ${SITE} ${DOMAIN}`);
  await server.cli(`mail mailboxes add ${SITE} ${MAILBOX.address} --password ${WAIT}`, `${MAILBOX.password}\n`);
  return async () => {
    const { address, ca } = server;
    const trust = ['--cacert', ca.rootFile, '--resolve', `${MAIL_HOST}:993:${address}`];
    await curl(...trust, '--user', `${MAILBOX.address}:${MAILBOX.password}`, `imaps://${MAIL_HOST}/`);
    const [fromOutside, fromPhp] = [randomUUID(), randomUUID()];
    const envelope = ['--from', 'ada@elsewhere.example', '--to', MAILBOX.address];
    const dialogue = await sendMail(visitor, address, ...envelope, '--h-Subject', fromOutside);
    waitUnless(dialogue.includes('queued as'), dialogue);
    waitUnless((await runProbe(server, `?subject=${fromPhp}`)) === 'sent', 'PHP could not send mail.');
    await server.until('both messages in the inbox', async () => {
      const subjects = await listSubjects(visitor, { ...MAILBOX, server: address });
      waitUnless(subjects.includes(fromOutside) && subjects.includes(fromPhp), `The inbox has ${subjects.join()}.`);
    });
  };
}

export async function addSms(server: RentedServer): Promise<Check> {
  const events: string[] = [];
  await visitor.spawn([process.execPath, SMS_PROVIDER, SWITCH_ADDRESS, '2775'], {
    onLine: (line) => void events.push(line),
  });
  await addRole(server, 'sms');
  await server.cli('sms accounts add shop --senders SHOP', 'secret-8\n');
  await server.cli(`sms links add provider --smpp ${SWITCH_ADDRESS}:2775 --system-id shop`, 'secret\n');
  await server.cli('sms routes add all --links provider');
  return async () => {
    const message = { to: '+447700900123', text: randomUUID() };
    await curl(
      '--user',
      'shop:secret-8',
      '--json',
      JSON.stringify(message),
      `http://${server.address}:${SMS_PORTS.http}/messages`,
    );
    await eventually('the SMS at the provider', PATIENCE_MS, () =>
      Promise.resolve(events.some((line) => line.includes(message.text))),
    );
  };
}
