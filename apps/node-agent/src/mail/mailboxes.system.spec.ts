import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loginBlocksAnswer, MAIL_PORTS, NO_LOGIN_HASH, SITES_LOGIN } from '#libs/contracts';
import { createLinuxHost } from '#libs/host';
import { deriveWebmailPrefix, mailPathsOf } from '#libs/mail';
import { hashPassword } from '#libs/uploads';
import { ADDRESSES } from '../testing/mail-world.js';
import { append, createCertificate, DOMAIN, MailboxRig, PASSWORD, SOON } from '../testing/mailbox-rig.js';

const LOGGED_IN = /^a OK .*Logged in/m;
const REFUSED = /^a NO \[AUTHENTICATIONFAILED]/m;

describe.runIf(process.getuid?.() === 0)('mailboxes, as mail clients use them', { timeout: 480_000 }, () => {
  let rig: MailboxRig;

  const logIn = (name: string, password: string, from: string = ADDRESSES.guesser) =>
    rig.talk(MAIL_PORTS.imaps, from, [`LOGIN ${name}@${DOMAIN} "${password}"`]);
  const listBlocks = async () =>
    loginBlocksAnswer
      .parse(await rig.mail.commands['mail.list-blocks']({}))
      .blocks.map(({ address, account }) => `${address} ${account}`);
  const swaks = (...options: string[]) =>
    rig.mail.world.runClient(['swaks', '-s', ADDRESSES.mail, '-f', 'friend@remote.example', ...options]);
  const offer = async (name: string) =>
    /RCPT TO.*\n<\S+ +(\d+)/.exec(await swaks('-t', `${name}@${DOMAIN}`, '-q', 'RCPT'))?.[1];

  /** rspamd compiles its rules first, which takes minutes on a busy host. */
  const awaitFilter = () =>
    expect.poll(() => swaks('-q', 'MAIL'), { timeout: 360_000, interval: 2000 }).toContain('250 2.1.0');

  /** Opens a session. The returned function uses it once more, and returns the whole dialogue. */
  async function openSession(name: string): Promise<() => Promise<string>> {
    const mark = `${rig.mail.root}/session-of-${name}`;
    const dialogue = rig.imap(name, `!${mark}`, 'SELECT INBOX');
    await expect.poll(() => existsSync(mark), SOON).toBe(true);
    return () => rm(mark).then(() => dialogue);
  }

  beforeAll(async () => {
    rig = await MailboxRig.start(58_411);
    const [target, folders] = [`${rig.mail.places.stores}/main`, [{ name: 'shop', uid: rig.site.uid }]];
    await mkdir(`${target}/shop/mail`, { recursive: true });
    await createLinuxHost().storeServer.apply({ kind: 'close-mail', target, folders, reason: '' });
    await rig.setMailboxes({
      info: {},
      boss: {},
      "o'brien": {},
      slashes: { layout: 'slashes' },
      moved: { layout: 'cpanel', quotaMegabytes: 1 },
      small: { quotaMegabytes: 1 },
    });
  }, 240_000);
  afterAll(() => rig.mail.close());

  it('serves the certificate of mail.DOMAIN on every port, and renews it without ending a session', async () => {
    const name = `mail.${DOMAIN}`;
    const { root, world } = rig.mail;
    const verifyAll = (asked: string) =>
      Promise.all(
        ['993', '995', '465', '143 -starttls imap', '110 -starttls pop3', '587 -starttls smtp'].map(async (port) => {
          const check = `-servername ${asked} -verify_hostname ${asked} -CAfile ${root}/${asked}.crt`;
          const argv = `openssl s_client -brief ${check} -connect ${ADDRESSES.mail}:${port}`.split(' ');
          return /Verification.*/.exec(await world.runClient(argv))?.[0];
        }),
      );
    const verified = Array.from({ length: 6 }, () => 'Verification: OK');
    await awaitFilter();
    const session = await openSession('info');
    for (let round = 0; round < 2; round += 1) {
      await rig.setDomain({ certificate: await createCertificate(root, name) });
      await expect.poll(() => verifyAll(name), SOON).toEqual(verified);
    }
    expect(await verifyAll('localhost')).toEqual(verified);
    // Dovecot gives the processes of a former configuration six seconds before it ends them.
    await rig.mail.clock.sleep(8000);
    expect(await session()).toContain('a OK [READ-WRITE]');
  });

  it('opens the folders that release 0.3 has stored under the same names', async () => {
    const folders = ['INBOX.Old', String.raw`a\2fb`, '100%', 'Entw&APw-rfe'];
    for (const folder of folders) {
      for (const part of ['cur', 'new', 'tmp'])
        await mkdir(`${rig.maildirOf('boss')}/.${folder}/${part}`, { recursive: true });
      await writeFile(`${rig.maildirOf('boss')}/.${folder}/cur/1.M1P1.old:2,S`, 'Subject: kept\n\nHi\n');
    }
    execFileSync('chown', ['-R', `${rig.site.uid}:${rig.site.uid}`, `${rig.mail.places.stores}/main/shop`]);
    for (const folder of folders)
      expect((await rig.listMessages('boss', folder)).slice(1)).toEqual([String.raw`1 kept \Seen`]);
  });

  it.each([
    ['info', '2025/26', ['2025/26', 'Drafts', 'INBOX', 'Junk', 'Sent', 'Trash']],
    ['slashes', 'example.com/2026', ['Drafts', 'INBOX', 'Junk', 'Sent', 'Trash', 'example.com/2026']],
    ['moved', 'INBOX.a/b', ['INBOX', 'INBOX.Drafts', 'INBOX.Sent', 'INBOX.Trash', 'INBOX.a/b', 'INBOX.spam']],
  ])('lets %s have the folder %s', async (name, folder, expected) => {
    await rig.imap(name, `CREATE ${folder}`, append(folder, 'filed'));
    expect(await rig.listFolders(name)).toEqual(expected);
    expect((await rig.listMessages(name, folder)).slice(1)).toEqual(['1 filed']);
  });

  it('delivers to a name with an apostrophe, and files spam where a client of cPanel expects it', async () => {
    const message =
      'From: BANK\nContent-Type: text/html\nSubject: URGENT WINNER\n\n<a href="http://remote.example">http://bank.example</a>';
    await writeFile(`${rig.mail.root}/spam`, message);
    await awaitFilter();
    await swaks('-t', `o'brien@${DOMAIN}`, '--h-Subject', 'hello');
    await swaks('-t', `moved@${DOMAIN}`, '--data', `@${rig.mail.root}/spam`);
    await expect.poll(() => rig.listMessages("o'brien"), SOON).toContain('1 hello');
    await expect.poll(() => rig.listMessages('moved', 'INBOX.spam'), SOON).toContain('1 URGENT WINNER');
    const login = ['-p', '587', '-tls', '-a', 'PLAIN', '-au', `o'brien@${DOMAIN}`, '-ap', PASSWORD];
    expect(await swaks(...login, '-f', `o'brien@${DOMAIN}`, '-t', `boss@${DOMAIN}`)).toContain('queued as');
  });

  it('refuses a blocked address in spite of a catch-all', async () => {
    const forwarders = [{ address: `*@${DOMAIN}`, destinations: [`info@${DOMAIN}`] }];
    await rig.setDomain({ forwarders, blockedAddresses: [`left@${DOMAIN}`, `boss@${DOMAIN}`] });
    await expect
      .poll(() => Promise.all(['left', 'Left+x', 'anyone', 'boss'].map(offer)), SOON)
      .toEqual(['550', '550', '250', '250']);
  });

  it('keeps the generations of a mailbox apart, and erases only the one that is named', async () => {
    const [siteId, address] = [rig.site.id, `reused@${DOMAIN}`];
    const listSubjects = async () => (await rig.listMessages('reused')).slice(1);
    const measure = async () =>
      (await rig.mail.commands['mail.measure-mailboxes']({ siteId })).mailboxes
        .filter((one) => one.address === address)
        .map(({ generation = 1, messageCount }) => `${generation} ${messageCount}`)
        .sort();
    await rig.setMailboxes({ reused: {} });
    await rig.imap('reused', append('INBOX', 'former'));
    const session = await openSession('reused');
    await rig.setMailboxes({ reused: { generation: 2 } });
    expect(await session()).not.toContain('a OK [READ-WRITE]');
    expect(await listSubjects()).toEqual([]);
    await rig.imap('reused', append('INBOX', 'later'), append('INBOX', 'latest'));
    expect(await measure()).toEqual(['1 1', '2 2']);
    await rig.setMailboxes({ reused: {} });
    expect(await listSubjects()).toEqual(['1 former']);
    await rig.setMailboxes({ reused: { generation: 2 } });
    await rig.mail.commands['mail.erase-mailbox']({ siteId, address, generation: 1 });
    expect(await measure()).toEqual(['2 2']);
  });

  it('delivers to a suspended mailbox, and ends its sessions', async () => {
    await rig.setMailboxes({ absent: {} });
    const session = await openSession('absent');
    await rig.setMailboxes({ absent: { passwordHash: NO_LOGIN_HASH } });
    expect(await session()).not.toContain('a OK [READ-WRITE]');
    expect(await logIn('absent', PASSWORD, ADDRESSES.client)).toMatch(REFUSED);
    await awaitFilter();
    expect(await swaks('-t', `absent@${DOMAIN}`, '--h-Subject', 'meanwhile')).toContain('queued as');
    await rig.setMailboxes({ absent: {} });
    await expect.poll(() => rig.listMessages('absent'), SOON).toContain('1 meanwhile');
  });

  it('blocks nobody for a phone that repeats an old password', async () => {
    const answers = await Promise.all(Array.from({ length: 12 }, () => logIn('info', 'the old password')));
    expect(answers.filter((answer) => !REFUSED.test(answer))).toEqual([]);
    expect(await listBlocks()).toEqual([]);
    expect(await logIn('info', PASSWORD)).toMatch(LOGGED_IN);
  });

  it('blocks only the mailbox whose password is guessed, until an admin lifts the block', async () => {
    await Promise.all(Array.from({ length: 11 }, (_, index) => logIn('info', `guess-${index}`)));
    await expect.poll(listBlocks, SOON).toEqual([`${ADDRESSES.guesser} info@${DOMAIN}`]);
    await expect.poll(() => logIn('info', PASSWORD), SOON).toMatch(REFUSED);
    expect(await logIn('boss', PASSWORD)).toMatch(LOGGED_IN);
    await rig.mail.commands['mail.lift-block']({ address: ADDRESSES.guesser });
    expect(await listBlocks()).toEqual([]);
    await expect.poll(() => logIn('info', PASSWORD), SOON).toMatch(LOGGED_IN);
  });

  it('blocks an address that tries one password for many names', async () => {
    await Promise.all(Array.from({ length: 30 }, (_, index) => logIn(`name-${index}`, 'summer2026')));
    await expect.poll(listBlocks, SOON).toEqual([`${ADDRESSES.guesser} null`]);
    await expect.poll(() => logIn('boss', PASSWORD), SOON).toMatch(REFUSED);
    await rig.mail.commands['mail.lift-block']({ address: ADDRESSES.guesser });
  });

  it('lets mail() log in after wrong passwords from its app server', async () => {
    await awaitFilter();
    // Each of these would double the delay for the address, until it is longer than Postfix waits.
    for (const index of [1, 2, 3]) expect(await logIn('info', `typo-${index}`, ADDRESSES.node)).toMatch(REFUSED);
    const login = ['-p', '587', '-tls', '-a', 'PLAIN', '-au', SITES_LOGIN, '-ap', rig.section.sitesPassword];
    const argv = ['swaks', '-s', ADDRESSES.mail, '-li', ADDRESSES.node, ...login, '-q', 'AUTH'];
    expect(await rig.mail.world.runClient(argv, rig.mail.world.node)).toContain('235 2.7.0');
  });

  it.each([
    ['small', 'Trash'],
    ['moved', 'INBOX.Trash'],
  ])('reports the full mailbox %s, whose messages can still be copied to %s', async (name, trash) => {
    const body = `${'x'.repeat(98)}\r\n`.repeat(1000);
    for (let count = 0; count < 10; count += 1) await rig.imap(name, append('INBOX', 'large', '', body));
    const answer = await rig.imap(name, 'SELECT INBOX', 'COPY 1:* INBOX', `COPY 1:* ${trash}`);
    expect(answer).toMatch(/^a NO \[OVERQUOTA][^]*^a OK \[COPYUID/m);
    const { mailboxes } = await rig.mail.commands['mail.measure-mailboxes']({ siteId: rig.site.id });
    const { usedBytes = 0 } = mailboxes.find(({ address }) => address === `${name}@${DOMAIN}`) ?? {};
    expect(await rig.imap(name, 'GETQUOTAROOT INBOX')).toContain(`STORAGE ${Math.ceil(usedBytes / 1024)} 1024`);
    expect(rig.mail.part.report().mailServer?.fullMailboxes).toContainEqual({
      address: `${name}@${DOMAIN}`,
      usedBytes,
    });
  });

  it('ends only the sessions of a mailbox that is removed or gets a new password', async () => {
    const sessions = [await openSession('small'), await openSession("o'brien"), await openSession('boss')];
    // These sessions then belong to a former configuration.
    await rig.setDomain({ certificate: await createCertificate(rig.mail.root, `mail.${DOMAIN}`) });
    await rig.setMailboxes({ small: null, "o'brien": { passwordHash: await hashPassword('another password') } });
    const dialogues = await Promise.all(sessions.map((session) => session()));
    expect(dialogues.map((dialogue) => dialogue.includes('a OK [READ-WRITE]'))).toEqual([false, false, true]);
  });

  it('erases the messages of a removed mailbox, so that the next owner of the address does not get them', async () => {
    await rig.mail.commands['mail.erase-mailbox']({ siteId: rig.site.id, address: `small@${DOMAIN}` });
    await rig.setMailboxes({ small: {} });
    expect((await rig.listMessages('small')).slice(1)).toEqual([]);
    expect(await rig.listMessages('boss', '100%')).toHaveLength(2);
  });

  it('has made Dovecot complain about nothing', async () => {
    const log = await readFile(mailPathsOf(rig.mail.places).dovecotLog, 'utf8');
    expect(log.split('\n').filter((line) => /Error|Fatal|Panic|limit/.test(line))).toEqual([]);
  });

  // These come last, because Dovecot logs the processes that a new mount or a suspension ends.
  it('ends the sessions on a store that was mounted again, and no others', async () => {
    const kept = await openSession('boss');
    await rig.mail.part.endSessionsOn('other');
    expect(await kept()).toContain('a OK [READ-WRITE]');
    const ended = await openSession('boss');
    await rig.mail.part.endSessionsOn('main');
    expect(await ended()).not.toContain('a OK [READ-WRITE]');
  });

  it.each([
    ['is suspended', { state: 'suspended' }],
    ['may send no mail', { limits: { mailsPerHour: 0 } }],
  ] as const)('asks senders to try a forwarder again while its site %s', async (_what, change) => {
    const offerAll = () => Promise.all(['out', 'Out+x', 'chain', 'anyone', 'boss', 'left'].map(offer));
    const forwarders = [
      { address: `out@${DOMAIN}`, destinations: ['friend@remote.example'] },
      { address: `chain@${DOMAIN}`, destinations: [`out@${DOMAIN}`] },
    ];
    const withCatchAll = (to: string) => [...forwarders, { address: `*@${DOMAIN}`, destinations: [to] }];
    await awaitFilter();
    rig.siteSettings = change;
    await rig.setDomain({ forwarders });
    await expect.poll(offerAll, SOON).toEqual(['450', '450', '450', '550', '250', '550']);
    await rig.setDomain({ forwarders: withCatchAll('friend@remote.example'), blockedAddresses: [`left@${DOMAIN}`] });
    await expect.poll(offerAll, SOON).toEqual(['450', '450', '450', '450', '250', '550']);
    await rig.setDomain({ forwarders: withCatchAll(`boss@${DOMAIN}`) });
    await expect.poll(offerAll, SOON).toEqual(['450', '450', '450', '250', '250', '250']);
    rig.siteSettings = {};
    await rig.setDomain({ forwarders });
    await expect.poll(offerAll, SOON).toEqual(['250', '250', '250', '550', '250', '550']);
  });

  it('asks senders to try again while the node does not know the site of a domain', async () => {
    await awaitFilter();
    await rig.setDomain({ siteId: rig.section.id });
    await expect.poll(() => offer('boss'), SOON).toBe('450');
    await rig.setDomain({});
    await expect.poll(() => offer('boss'), SOON).toBe('250');
  });

  it('counts the wrong passwords of webmail apart from those of sites', async () => {
    const prefix = deriveWebmailPrefix(rig.section.sitesPassword);
    const guess = (name: string) => Promise.all(Array.from({ length: 11 }, (_, index) => logIn(name, `guess-${index}`, ADDRESSES.node))); // prettier-ignore
    expect(await guess(`${prefix}boss`)).toEqual(
      Array.from({ length: 11 }, () => expect.stringMatching(REFUSED) as string),
    );
    expect(await listBlocks()).toEqual([]);
    await guess('boss');
    await expect.poll(listBlocks, SOON).toEqual([`${ADDRESSES.node} boss@${DOMAIN}`]);
    await expect.poll(() => logIn('boss', PASSWORD, ADDRESSES.node), SOON).toMatch(REFUSED);
    expect(await logIn(`${prefix}boss`, PASSWORD, ADDRESSES.node)).toMatch(LOGGED_IN);
    await awaitFilter();
    const login = ['-p', '587', '-tls', '-a', 'PLAIN', '-au', `${prefix}boss@${DOMAIN}`, '-ap', PASSWORD];
    const argv = ['swaks', '-s', ADDRESSES.mail, '-li', ADDRESSES.node, ...login, '-f', `boss@${DOMAIN}`, '-t', `info@${DOMAIN}`]; // prettier-ignore
    const sent = await rig.mail.world.runClient(argv, rig.mail.world.node);
    expect(sent).toContain('queued as');
    await rig.mail.commands['mail.lift-block']({ address: ADDRESSES.node });
  });
});
