import { execFileSync } from 'node:child_process';
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type MailSection, mailSection, type ServedSite } from '#libs/contracts';
import { createDkimKey, listHostRecords, listMailRecords, mailboxHomeOf, mailPathsOf } from '#libs/mail';
import { createSelfSigned } from '#libs/pki';
import { CheckingReceiver, type JudgedMessage } from '#libs/testing';
import { hashPassword } from '#libs/uploads';
import { MailRig, QUEUE_UID } from '../testing/mail-rig.js';
import { ADDRESSES } from '../testing/mail-world.js';
import { sendTestMessage } from './test-message.js';

const SOON = { timeout: 120_000, interval: 250 };
const FIRST_START = { timeout: 360_000, interval: 500 };
const PASSWORD = 'correct horse';
const ACCEPTED = /250 2\.0\.0 Ok: queued as/;
const HOST_NAME = 'mail.hosting.example';
const [BY_SHOP, BY_HOST] = ['directorate@shop.example', `directorate@${HOST_NAME}`];
const SPAM = 'From: BANK\nContent-Type: text/html\n\n<a href="http://remote.example">http://bank.example</a>';
/** Stands for a fault of rspamd that one message triggers. */
const ENDLESS_RULE = `rspamd_config.ENDLESS = function(task)
  if task:get_subject() ~= 'endless' then return end
  io.open(rspamd_paths.DBDIR .. '/is-stuck', 'w'):close()
  while true do end
end`;
const WRAPPER = 'Content-Type: message/rfc822\n\n';
/** A relay that demands TLS and a login, and stores its mail in the directory that the argument names. */
const RELAY = `
import ssl, sys, threading
from aiosmtpd import controller, handlers, smtp
root = sys.argv[1]
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(root + '/relay.pem')
check = lambda *given: smtp.AuthResult(success=given[-1].password == b'secret')
controller.Controller(handlers.Mailbox(root + '/remote'), hostname='0.0.0.0', port=587, ready_timeout=60, tls_context=tls,
    authenticator=check, auth_required=True).start()
threading.Event().wait()
`;

const passwordHash = await hashPassword(PASSWORD);
const [key, otherKey] = await Promise.all([createDkimKey(), createDkimKey()]);
const nextDkimKey = { selector: 'next', keyPem: otherKey.privateKeyPem };

const siteOf = (user: string, uid: number, domains: string[], mailsPerHour = 100): ServedSite => ({
  id: ulid(),
  user,
  uid,
  store: 'main',
  domains,
  state: 'active',
  php: true,
  tls: null,
  limits: { mailsPerHour },
});
const shop = siteOf('shop', 58_411, ['shop.example', 'alias.example', 'outsourced.example', 'moved.example']);
const blog = siteOf('blog', 58_412, ['blog.example'], 3);
const plain = siteOf('plain', 58_413, ['plain.example', 'allowed.example']);
const SITES = [shop, blog, plain];

const domainOf = (site: ServedSite, domain: string, names: string[], forwarders: Record<string, string[]> = {}) => ({
  id: ulid(),
  siteId: site.id,
  domain,
  acceptsMail: true,
  dkimKeyPem: key.privateKeyPem,
  mailboxes: names.map((name) => ({
    address: `${name}@${domain}`,
    passwordHash,
    quotaMegabytes: 0,
    recipientsPerHour: 5,
    reply: name === 'away' ? { subject: 'On holiday', text: 'Back on Monday.' } : null,
  })),
  forwarders: Object.entries(forwarders).map(([name, destinations]) => ({
    address: `${name}@${domain}`,
    destinations,
  })),
});
const DOMAINS = [
  domainOf(shop, 'shop.example', ['ada', 'boss', 'copy', 'away', 'terse'], {
    sales: ['owner@remote.example'],
    chain: ['sales+chain@shop.example'],
    stale: ['unknown@remote.example'],
    copy: ['copied@remote.example'],
    away: ['travelling@remote.example'],
    former: ['eve@moved.example'],
  }),
  { ...domainOf(shop, 'moved.example', ['eve'], { team: ['eve@moved.example'] }), hasMoved: true },
  { ...domainOf(shop, 'outsourced.example', []), acceptsMail: false },
  domainOf(blog, 'blog.example', ['bob'], {
    '*': ['one@remote.example', 'two@remote.example'],
    all: ['1', '2', '3', '4'].map((name) => `${name}@remote.example`),
  }),
];

/** The domains of other people have strict policies, so that a message passes only if it is really authenticated. */
function listDnsOptions(): string[] {
  const strict = (domain: string, allowed: string) => [
    { name: domain, type: 'TXT', value: `v=spf1 ip4:${allowed} -all` },
    { name: `_dmarc.${domain}`, type: 'TXT', value: 'v=DMARC1; p=reject' },
  ];
  const records = [
    ...listHostRecords(HOST_NAME, ADDRESSES.mail, { dkimKey: key }),
    ...DOMAINS.flatMap(({ domain, acceptsMail }) =>
      listMailRecords(domain, { acceptsMail, dkimKey: key, nextDkimKey: { ...otherKey, selector: 'next' } }, HOST_NAME),
    ),
    ...['bank', 'alias', 'plain', 'outsourced'].flatMap((name) => strict(`${name}.example`, ADDRESSES.client)),
    ...strict('allowed.example', ADDRESSES.mail),
    { name: 'remote.example', type: 'TXT', value: `v=spf1 ip4:${ADDRESSES.client} -all` },
    { name: 'own._domainkey.bank.example', type: 'TXT', value: `v=DKIM1; p=${otherKey.publicKey}` },
  ];
  return [
    ...records
      .filter(({ type }) => type === 'TXT')
      .map(({ name, value }) => `--txt-record=${name},${value.replace(/^.{200}/, '$&,')}`),
    `--host-record=${HOST_NAME},${ADDRESSES.mail}`,
    ...['shop', 'outsourced', 'blog'].map((name) => `--mx-host=${name}.example,${HOST_NAME}`),
    ...['bank', 'alias', 'plain', 'moved'].map((name) => `--mx-host=${name}.example,mx.remote.example`),
  ];
}

describe.runIf(process.getuid?.() === 0)('the mail that leaves the cluster', { timeout: 480_000 }, () => {
  let rig: MailRig;
  let receiver: CheckingReceiver;
  let section: MailSection;
  const queryLog = `${tmpdir()}/directorate-queries-${ulid()}`;

  const send = (from: string, to: string, subject: string, ...options: string[]) =>
    rig.world.runClient(['swaks', '-s', ADDRESSES.mail, '--helo', 'mx.remote.example', '-f', from, '-t', to, '--h-Subject', subject, '--suppress-data', ...options]); // prettier-ignore
  const submit = (login: string, to: string, subject: string, ...options: string[]) =>
    send(login, to, subject, '-p', '587', '-tls', '-a', 'PLAIN', '-au', login, '-ap', PASSWORD, ...options);
  const asData = async (message: string) => {
    await writeFile(`${rig.root}/message`, message);
    return ['--data', `@${rig.root}/message`];
  };
  const judge = async (text: string): Promise<JudgedMessage | undefined> => {
    await expect.poll(() => receiver.find(text), SOON).toHaveLength(1);
    return (await receiver.find(text))[0];
  };
  const awaitEmptyQueue = () => expect.poll(() => rig.part.queue.list(), SOON).toMatchObject({ total: 0 });
  const readMailbox = async (address: string, subject: string, folder = '') => {
    await awaitEmptyQueue();
    const directory = `${mailboxHomeOf(`${rig.places.stores}/main/shop`, address)}/Maildir/${folder}/new`;
    const messages = await Promise.all((await readdir(directory)).map((name) => readFile(`${directory}/${name}`, 'utf8'))); // prettier-ignore
    return messages.filter((message) => message.includes(subject)).join('');
  };
  const signAsBank = (subject: string, to: string, body = 'Hello') => {
    const headers = `From: news@bank.example\nTo: ${to}\nSubject: ${subject}\nDate: ${new Date().toUTCString()}`;
    const input = `${headers}\nMessage-ID: <${ulid()}@bank.example>\n\n${body}\n`.replaceAll('\n', '\r\n');
    return execFileSync('dkimsign', ['own', 'bank.example', `${rig.root}/bank.key`], { input, encoding: 'utf8' });
  };
  const start = async () => {
    await vi.waitFor(async () => expect(await rig.reconcile()).toMatchObject({ state: 'standby' }), FIRST_START);
    await rig.activate();
  };

  beforeAll(async () => {
    rig = await MailRig.create(SITES, [...listDnsOptions(), '--log-queries', `--log-facility=${queryLog}`]);
    // The node sees this copy as /etc/rspamd. With it, rspamd starts in seconds, knows `example` as a suffix, and checks
    // SPF and DKIM although the sender has a private address.
    const settings = `/etc/netns/${rig.world.node}/rspamd`;
    await cp('/etc/rspamd', settings, { recursive: true });
    // The node's trusted certificates, which a test replaces.
    await cp('/etc/ssl/certs/ca-certificates.crt', `${settings}/../ssl/certs/ca-certificates.crt`);
    await mkdir(`${settings}/local.d`, { recursive: true });
    await writeFile(`${settings}/suffixes`, 'example\n');
    await writeFile(
      `${settings}/local.d/options.inc`,
      'disable_hyperscan = true; url_tld = "/etc/rspamd/suffixes"; check_local = true;',
    );
    await writeFile(`${settings}/rspamd.local.lua`, ENDLESS_RULE);
    await writeFile(`${rig.root}/bank.key`, otherKey.privateKeyPem);
    await rig.world.stopReceiver();
    receiver = new CheckingReceiver(`${rig.root}/judged`);
    rig.world.start(rig.world.outside, ...receiver.commandFor(ADDRESSES.client, `${ADDRESSES.client}:53`));
    // Without the receiver, each test would wait for its timeout.
    const greeting = ['swaks', '-s', ADDRESSES.client, '--quit-after', 'banner'];
    await vi.waitFor(async () => expect(await rig.world.runClient(greeting)).toContain('220 receiver'), SOON);
    section = mailSection.parse({
      id: ulid(),
      hostName: HOST_NAME,
      address: ADDRESSES.mail,
      contact: 'admin@remote.example',
      dkimKeys: [{ selector: 'directorate', keyPem: key.privateKeyPem }],
      store: { name: 'main', isOutside: false },
      queueUid: QUEUE_UID,
      certificate: await createSelfSigned({ commonName: HOST_NAME, now: new Date(), days: 2 }),
      sitesCertificate: await createSelfSigned({ commonName: HOST_NAME, now: new Date(0), days: 2 }),
      sitesPassword: 'password-of-the-sites',
      appServerAddresses: [ADDRESSES.node],
      relay: null,
      domains: DOMAINS,
    });
    await rig.startSubmitter(section, SITES);
    await rig.apply(section, SITES);
    await start();
  }, FIRST_START.timeout);
  afterAll(() => rig.close().then(() => rm(queryLog)));

  describe('from a mailbox', () => {
    it('passes SPF, DKIM and DMARC', async () => {
      expect(await submit('ada@shop.example', 'a.b+c@remote.example', 'by a mailbox')).toMatch(ACCEPTED);
      expect(await judge('by a mailbox')).toMatchObject({
        sender: 'ada@shop.example',
        recipients: ['a.b+c@remote.example'],
        spf: 'pass',
        signers: [BY_SHOP, BY_HOST],
        dmarc: 'pass',
      });
    });

    it.each(['boss@shop.example', 'Boss <BOSS+x@Shop.Example>', 'ada@shop.example, boss@shop.example'])(
      'cannot have the From header %s',
      async (from) => {
        expect(await submit('ada@shop.example', 'friend@remote.example', 'forged', '--h-From', from)).toMatch(
          /554 5\.7\.1 The From header must have the address of the mailbox/,
        );
      },
    );

    it('gets the address of the mailbox in place of a foreign one', async () => {
      await submit('ada@shop.example', 'friend@remote.example', 'redirected', '--h-From', 'Eve <eve@bank.example>');
      expect(await judge('redirected')).toMatchObject({
        from: 'Eve <ada@shop.example>',
        replyTo: 'Eve <eve@bank.example>',
        dmarc: 'pass',
      });
    });

    it('is refused for good if it has more recipients than an hour allows', async () => {
      const six = [1, 2, 3, 4, 5, 6].map((number) => `${number}@remote.example`).join();
      expect(await submit('boss@shop.example', six, 'too many')).toMatch(
        /554 5\.7\.1 boss@shop.example may send to 5 recipients per hour, and this message has 6/,
      );
    });

    it.each([
      ['a space', ' '],
      ['blank lines', ' \n\t\n\n '],
      [
        'long lines',
        [998, 999, 1993, 70_000].flatMap((bytes) => ['.'.repeat(bytes), 'ü'.repeat(bytes / 2)]).join('\n'),
      ],
    ])('has valid signatures if its body is %s', async (_what, body) => {
      const subject = ulid().toLowerCase();
      const header = `From: terse@shop.example\nTo: a@remote.example\nSubject: ${subject}\nContent-Type: text/plain; charset=UTF-8`;
      const data = await asData(`${header}\n\n${body}\n.`);
      expect(await submit('terse@shop.example', 'a@remote.example', subject, ...data)).toMatch(ACCEPTED);
      const message = await judge(subject);
      expect(message?.signers).toEqual([BY_SHOP, BY_HOST]);
      expect(message?.text.replace(/^[^]*?\r\n\r\n/, '').replaceAll(/\s/g, '')).toBe(body.replaceAll(/\s/g, ''));
    });

    it('has both signatures while the key is being replaced, and then the new one', async () => {
      const replaced = { dkimSelector: nextDkimKey.selector, dkimKeyPem: nextDkimKey.keyPem };
      for (const [subject, change, signers] of [
        ['both keys', { nextDkimKey }, [BY_SHOP, 'next@shop.example', BY_HOST]],
        ['new key', replaced, ['next@shop.example', BY_HOST]],
      ] as const) {
        await rig.apply({ ...section, domains: DOMAINS.map((domain) => ({ ...domain, ...change })) }, SITES);
        expect(await submit('boss@shop.example', 'friend@remote.example', subject)).toMatch(ACCEPTED);
        expect(await judge(subject)).toMatchObject({ signers });
      }
      await rig.apply(section, SITES);
    });
  });

  describe('from PHP', () => {
    const LONG_NAME = 'Jürgen Müller-Lüdenscheidt 山田太郎';
    it.each([
      [shop, 'info@shop.example', 'info@shop.example', ''],
      [shop, 'wordpress@www.shop.example', 'wordpress@www.shop.example', ''],
      [shop, 'orders@outsourced.example', 'orders@outsourced.example', ''],
      [shop, null, 'shop@shop.example', ''],
      [shop, 'Shop <info@alias.example>', 'Shop <shop@shop.example>', 'Shop <info@alias.example>'],
      [shop, 'visitor@bank.example', '"visitor at bank.example" <shop@shop.example>', 'visitor@bank.example'],
      [shop, 'x@www.blog.example', '"x at www.blog.example" <shop@shop.example>', 'x@www.blog.example'],
      [shop, `${LONG_NAME} <j@bank.example>`, `${LONG_NAME} <shop@shop.example>`, expect.stringContaining('j@bank')],
      [plain, 'Plain <a@plain.example>', `Plain <site-plain@${HOST_NAME}>`, 'Plain <a@plain.example>'],
      [plain, null, `"plain at plain.example" <site-plain@${HOST_NAME}>`, 'plain@plain.example'],
      [plain, 'a@allowed.example', 'a@allowed.example', ''],
      [plain, 'a@www.allowed.example', 'a@www.allowed.example', ''],
      [plain, 'Billing <b@hosting.example>', `Billing <site-plain@${HOST_NAME}>`, 'Billing <b@hosting.example>'],
    ])('passes SPF and DMARC (%#)', async (site, given, from, replyTo: unknown) => {
      const subject = ulid().toLowerCase();
      const header = given === null ? '' : `From: ${given}\n`;
      await rig.sendAsSite(site, `${header}To: friend@remote.example\nSubject: ${subject}\n\nHello\n`);
      const message = await judge(subject);
      expect(message).toMatchObject({ from, replyTo, spf: 'pass', dmarc: 'pass' });
      expect(message?.signers).toContain(BY_HOST);
    });

    it('keeps its Reply-To header, and a From header that the site has signed itself', async () => {
      const form = 'From: v@bank.example\nReply-To: w@bank.example\nTo: friend@remote.example\nSubject: form\n\nHi\n';
      await rig.sendAsSite(shop, form);
      expect(await judge('Subject: form')).toMatchObject({ replyTo: 'w@bank.example', dmarc: 'pass' });
      await rig.sendAsSite(shop, signAsBank('self-signed', 'friend@remote.example'));
      expect(await judge('self-signed')).toMatchObject({ from: 'news@bank.example', signers: ['own@bank.example'] });
    });

    it('keeps a valid signature although its lines are too long for SMTP', async () => {
      const lines = [997, 998, 999, 1995, 400_000].flatMap((bytes) => ['a'.repeat(bytes), 'ü'.repeat(bytes / 2)]);
      const header = 'From: a@shop.example\nTo: friend@remote.example\nSubject: long lines';
      await rig.sendAsSite(shop, `${header}\nContent-Type: text/plain; charset=UTF-8\n\n${lines.join('\r\n')}`);
      const message = await judge('long lines');
      expect(message?.signers).toEqual([BY_SHOP, BY_HOST]);
      expect(message?.text.replaceAll('\r\n ', '').endsWith(`${lines.join('\r\n')}\r\n`)).toBe(true);
    });

    it('is not marked as spam, and keeps the visitor as its author in a mailbox', async () => {
      const rest =
        'Content-Type: text/html; charset=UTF-8\n\n<a href="http://remote.example">http://bank.example</a>\n';
      const header = 'From: BANK <visitor@bank.example>\nSubject: Ihre Bestellbestätigung';
      await rig.sendAsSite(shop, `${header} 1\nTo: friend@remote.example\n${rest}`);
      expect((await judge('tigung 1'))?.text).not.toContain('X-Spam');
      await rig.sendAsSite(shop, `${header} 2\nTo: ada@shop.example\n${rest}`);
      const message = await readMailbox('ada@shop.example', 'tigung 2');
      expect(message).toContain('\nFrom: BANK <visitor@bank.example>');
      expect(message).not.toContain('DKIM-Signature');
    });

    it('keeps its sender while the host name has no published key', async () => {
      await rig.apply({ ...section, dkimKeys: [{ ...nextDkimKey, selector: 'unpublished' }] }, SITES);
      await rig.sendAsSite(plain, 'From: a@plain.example\nTo: friend@remote.example\nSubject: as before\n\nHi\n');
      expect(await judge('as before')).toMatchObject({ sender: 'a@plain.example', from: 'a@plain.example' });
      await rig.apply(section, SITES);
    });
  });

  describe('through a forwarder', () => {
    it('passes SPF, keeps its signature, and gets a seal', async () => {
      const data = await asData(signAsBank('statement', 'chain@shop.example'));
      expect(await send('news@bank.example', 'chain@shop.example', 'statement', ...data)).toMatch(ACCEPTED);
      expect(await judge('statement')).toMatchObject({
        sender: expect.stringMatching(/^SRS0=\w+=\w+=bank\.example=news@shop\.example$/) as unknown,
        from: 'news@bank.example',
        spf: 'pass',
        signers: ['own@bank.example'],
        dmarc: 'pass',
        arc: 'pass',
      });
    });

    it('extends a chain of seals, and does not break a longer one', async () => {
      let text = signAsBank('round 1', 'sales@shop.example');
      for (const round of [1, 2, 3]) {
        const data = await asData(`X-Round: seal-${round}\r\n${text.replace(/^X-Round.*\r\n/m, '')}`);
        expect(await send('list@remote.example', 'sales@shop.example', 'round 1', ...data)).toMatch(ACCEPTED);
        const message = await judge(`seal-${round}`);
        expect(message?.arc).toBe('pass');
        text = message?.text.trimEnd() ?? '';
        expect(
          text
            .match(/^ARC-[\w-]+/gm)
            ?.slice(0, 3)
            .join(),
        ).toBe('ARC-Seal,ARC-Message-Signature,ARC-Authentication-Results');
      }
      expect(text).toMatch(/ARC-Seal: i=2/);
    });

    it('gets a From header of the forwarder if only SPF has proven a strict domain', async () => {
      await send('news@bank.example', 'sales@shop.example', 'unsigned', '--h-From', 'Bank <news@bank.example>');
      expect(await judge('Subject: unsigned')).toMatchObject({
        from: 'Bank <forwarded@shop.example>',
        replyTo: 'Bank <news@bank.example>',
        signers: [BY_SHOP],
        dmarc: 'pass',
        arc: 'pass',
      });
    });

    it("is not signed with a site's key if another site gets it, too", async () => {
      await send(
        'news@bank.example',
        'sales@shop.example,bob@blog.example',
        'shared',
        '--h-From',
        'B <b@bank.example>',
      );
      expect(await judge('Subject: shared')).toMatchObject({
        from: `B <forwarded@${HOST_NAME}>`,
        signers: [BY_HOST],
        dmarc: 'pass',
      });
    });

    it.each([
      ['bob@blog.example', 'sales@shop.example'],
      ['bob@blog.example', '"sales"@shop.example'],
      ['bob@blog.example', 'SALES+x@shop.example.'],
      ['boss@shop.example', 'sales@shop.example'],
    ])('does not authenticate the forged sender %s (to %s)', async (from, to) => {
      const subject = ulid().toLowerCase();
      expect(await send(from, to, subject, '--h-To', 'sales@shop.example')).toMatch(ACCEPTED);
      expect(await judge(subject)).toMatchObject({ from, spf: 'pass', signers: [], dmarc: 'fail' });
    });

    it.each([
      ['bob@blog.example', '@relay.example:sales@shop.example', /501 5\.1\.3/],
      ['bob@blog.example', 'sales(comment)@shop.example', /501 5\.1\.3/],
      ['bob(comment)@blog.example', 'sales@shop.example', /sender is malformed/],
    ])('refuses the spelling from %s to %s, which would escape the rules', async (from, to, refusal) => {
      expect(await send(from, to, 'odd', '--h-From', 'bob@blog.example', '--h-To', 'a@shop.example')).toMatch(refusal);
    });

    it.each([
      ['<>', 'billing@hosting.example'],
      ['friend@remote.example', 'boss@bank.example'],
    ])('is refused from %s with the forged header %s', async (sender, from) => {
      expect(await send(sender, 'sales@shop.example', 'forged', '--h-From', from)).toMatch(
        /554 5\.7\.1 The message cannot be forwarded/,
      );
    });

    it('is held back if it looks like spam, but reaches the mailbox', async () => {
      const data = await asData(SPAM);
      expect(await send('friend@remote.example', 'copy@shop.example,sales@shop.example', 'WINNER', ...data)).toMatch(
        /554 5\.7\.1 The message cannot be forwarded\. It looks like spam/,
      );
      expect(await send('friend@remote.example', 'Copy+x@shop.example', 'WINNER', ...data)).toMatch(ACCEPTED);
      expect(await readMailbox('copy@shop.example', 'WINNER', '.Junk')).toContain('X-Spam: Yes');
      expect(await receiver.find('WINNER')).toEqual([]);
    });

    it("counts against the site's limit, which does not stop its mailboxes", async () => {
      const receive = (to: string) => send('friend@remote.example', to, 'counted');
      expect(await receive('all@blog.example')).toMatch(/554 5\.7\.1 .* 3 recipients per hour, and this message has 4/);
      expect(await receive('any@blog.example')).toMatch(ACCEPTED);
      expect(await receive('other@blog.example')).toMatch(/451 4\.7\.1 .*forwarders of blog may send to 3/);
      expect(await receive('bob@blog.example')).toMatch(ACCEPTED);
      expect(await submit('bob@blog.example', 'friend@remote.example', 'not counted')).toMatch(ACCEPTED);
    });

    it('is not counted against the mailbox that sends it while it is deferred', async () => {
      const toForwarder = () => submit('bob@blog.example', 'any@blog.example', 'repeated');
      expect(await toForwarder()).toMatch(ACCEPTED);
      for (let attempt = 0; attempt < 2; attempt += 1)
        expect(await toForwarder()).toMatch(/451 4\.7\.1 .*forwarders of blog may send to 3/);
    });

    it('keeps its sender in the mailbox, whose out-of-office reply is authenticated', async () => {
      expect(await send('friend+x@remote.example', 'away@shop.example', 'question')).toMatch(ACCEPTED);
      expect(await readMailbox('away@shop.example', 'question')).toContain('Return-Path: <friend+x@remote.example>');
      expect(await judge('On holiday')).toMatchObject({
        recipients: ['friend+x@remote.example'],
        spf: 'pass',
        signers: [BY_SHOP, BY_HOST],
        dmarc: 'pass',
      });
    });

    it('causes an authenticated bounce to the original sender if it is refused', async () => {
      expect(await send('friend@remote.example', 'stale@shop.example', 'for nobody')).toMatch(ACCEPTED);
      expect(await judge('for nobody')).toMatchObject({
        sender: '',
        recipients: ['friend@remote.example'],
        from: expect.stringContaining(`MAILER-DAEMON@${HOST_NAME}`) as unknown,
        spf: 'pass',
        signers: [BY_HOST],
        dmarc: 'pass',
      });
    });

    it('has a sender that leads back, also on a node without any local data, and that cannot be forged', async () => {
      await send('first.last@remote.example', 'sales@shop.example', 'there');
      const address = (await judge('Subject: there'))?.sender ?? '';
      await awaitEmptyQueue();
      await rig.remove();
      await start();
      const bounce = (to: string) => send('<>', to, 'and back', '--h-From', 'MAILER-DAEMON@remote.example');
      expect(await bounce(address.replace('first', 'other'))).toMatch(/554 5\.7\.1 The return address is not valid/);
      expect(await bounce(address.replace('@shop', '@blog'))).toMatch(/554 5\.7\.1 The return address is not valid/);
      expect(await bounce(address.toLowerCase())).toMatch(ACCEPTED);
      expect(await judge('and back')).toMatchObject({ sender: '', recipients: ['first.last@remote.example'] });
    });
  });

  describe('for a domain that has moved to another provider', () => {
    it('follows the MX record from a site, a mailbox and a forwarder, also to new addresses', async () => {
      const to = ['eve@moved.example', 'new+shop@moved.example'];
      await rig.sendAsSite(plain, `From: v@bank.example\nTo: ${to.join(', ')}\nSubject: moved 1\n\nHello\n`);
      const fromSite = await judge('moved 1');
      expect(fromSite).toMatchObject({ recipients: to, spf: 'pass', dmarc: 'pass' });
      expect(await submit('terse@shop.example', 'Team@Moved.example,boss@shop.example', 'moved 2')).toMatch(ACCEPTED);
      expect((await judge('moved 2'))?.recipients.join().toLowerCase()).toBe('team@moved.example');
      expect(await readMailbox('boss@shop.example', 'moved 2')).not.toBe('');
      expect(await send('friend@remote.example', 'former@shop.example', 'moved 3')).toMatch(ACCEPTED);
      expect(await judge('moved 3')).toMatchObject({ recipients: ['eve@moved.example'], spf: 'pass' });
    });

    it('is still delivered here if another server passes it on, and is relayed for nobody', async () => {
      expect(await send('friend@remote.example', 'team@moved.example', 'filtered')).toMatch(ACCEPTED);
      expect(await readMailbox('eve@moved.example', 'filtered')).not.toBe('');
      expect(await readMailbox('eve@moved.example', 'Subject: moved')).toBe('');
      for (const to of ['new@moved.example', 'eve+directorate-mx@moved.example', '"eve+DIRECTORATE-MX"@moved.example'])
        expect(await send('friend@remote.example', to, 'lost', '--quit-after', 'RCPT')).toMatch(/RCPT TO.*\n<\*\* 550/);
      const tested = await sendTestMessage(rig.part.requireServedPlan(), 'moved.example', rig.tools);
      expect(tested).toMatchObject({ isDelivered: true });
    });

    it('reaches the mailbox if the MX record has just returned', async () => {
      await rig.apply({ ...section, domains: DOMAINS.map((one) => ({ ...one, hasMoved: one.acceptsMail })) }, SITES);
      await rig.effects.waitForAll();
      await rig.sendAsSite(shop, 'From: ada@shop.example\nTo: boss@shop.example\nSubject: returned\n\nHello\n');
      expect((await readMailbox('boss@shop.example', 'returned')).match(/by mail\.hosting\.example \(Postfix\)/g)).toHaveLength(2); // prettier-ignore
      await rig.apply(section, SITES);
      await rig.effects.waitForAll();
    });
  });

  describe('and a message that is hard to scan', () => {
    const receive = async (rest: string, subject = 'nested') =>
      send('friend@remote.example', 'ada@shop.example', subject, ...(await asData(`From: friend@remote.example\nSubject: ${subject}\n${rest}`))); // prettier-ignore
    const chain = `${WRAPPER.repeat(30)}Subject: core\n\nHello\n`;
    const encode = (encoding: string, text: string) => `Content-Transfer-Encoding: ${encoding}\n${WRAPPER}${text}`;

    it.each([
      ['plain', chain],
      ['folded', chain.replaceAll('Type: message', 'TYPE:\n\tMessage')],
      ['in base64', encode('base64', Buffer.from(chain).toString('base64').replaceAll(/.{76}/g, '$&\n'))],
      ['in quoted-printable', encode('quoted-printable', chain.replaceAll('message', 'm=65ssage'))],
    ])('refuses deep nesting that is %s', async (_how, rest) => {
      expect(await receive(rest)).toMatch(/554 5\.7\.1 The message has too many nested messages/);
    });

    it('accepts many attached messages side by side', async () => {
      const parts = `--part\n${WRAPPER}Subject: attached\nContent-Type: text/plain\n\nHello\n`.repeat(100);
      expect(await receive(`Content-Type: multipart/mixed; boundary=part\n\n${parts}--part--\n`)).toMatch(ACCEPTED);
    });

    it('scans other mail meanwhile, and ends the worker', async () => {
      const endless = send('friend@remote.example', 'ada@shop.example', 'endless', '--timeout', '10m');
      let hasEnded = false;
      void endless.then(() => (hasEnded = true));
      await expect.poll(() => readdir(mailPathsOf(rig.places).rspamdData), SOON).toContain('is-stuck');
      expect(await send('friend@remote.example', 'ada@shop.example', 'meanwhile')).toMatch(ACCEPTED);
      expect(hasEnded).toBe(false);
      expect(await endless).toMatch(/451 4\.7\.1/);
    });
  });

  describe('and outside services', () => {
    it('asks rspamd.com only if the admin has chosen that, and never SenderScore', async () => {
      const listAsked = async () => (await readFile(queryLog, 'utf8')).match(/\S*(rspamd|senderscore)\.com/g) ?? [];
      expect(await listAsked()).toEqual([]);
      await rig.apply({ ...section, usesRspamdServices: true }, SITES);
      await expect.poll(listAsked, SOON).toContain('maps.rspamd.com');
      await rig.apply(section, SITES);
      expect((await listAsked()).join()).not.toContain('senderscore');
    });
  });

  describe('and the statistical filter', () => {
    const text = 'Thank you for your order of twelve green apples, which our driver will bring on Monday before noon';
    const receive = async (subject: string) =>
      send('news@bank.example', 'ada@shop.example', subject, ...(await asData(signAsBank(subject, 'ada@shop.example', text)))); // prettier-ignore

    it('learns from mail that is certainly good', async () => {
      const socket = `${mailPathsOf(rig.places).rspamdData}/bayes.sock`;
      const countLearned = () => Number(execFileSync('redis-cli', ['-s', socket, 'hget', 'RS', 'learns_ham']));
      const before = countLearned();
      expect(await receive('learned')).toMatch(ACCEPTED);
      await expect.poll(countLearned, SOON).toBe(before + 1);
    });

    it('is not needed for delivery', async () => {
      const redis = (await rig.part.programs()).find(({ name }) => name.includes('Redis'));
      if (redis === undefined) throw new Error('Redis is not running.');
      process.kill(redis.pid, 'SIGKILL');
      expect(await receive('without Redis')).toMatch(ACCEPTED);
      expect(await readMailbox('ada@shop.example', 'without Redis')).toContain(text);
    });
  });

  describe('for the postmaster', () => {
    it.each(['postmaster', `Postmaster@${HOST_NAME}`, 'postmaster@shop.example', 'abuse@shop.example'])(
      'goes from %s to the contact',
      async (to) => {
        const subject = ulid().toLowerCase();
        expect(await send('friend@remote.example', to, subject)).toMatch(ACCEPTED);
        expect(await judge(subject)).toMatchObject({ recipients: ['admin@remote.example'], spf: 'pass' });
      },
    );

    it('is refused in the dialogue while there is no contact, as is other mail for the host', async () => {
      const offer = (to: string) => send('friend@remote.example', to, 'lost', '--quit-after', 'RCPT');
      for (const to of [`root@${HOST_NAME}`, `root@[${ADDRESSES.mail}]`, 'root@[127.0.0.1]'])
        expect(await offer(to)).toMatch(/RCPT TO.*\n<\*\* 5\d\d/);
      await rig.apply({ ...section, contact: undefined }, SITES);
      await expect.poll(() => offer('postmaster'), SOON).toMatch(/RCPT TO.*\n<\*\* 550/);
    });
  });

  describe('through a relay with a login', () => {
    it('gives the password only to a verified relay, whatever the message asks for', async () => {
      const host = 'mx.remote.example';
      const { certificatePem, keyPem } = await createSelfSigned({ commonName: host, now: new Date(), days: 2 }); // prettier-ignore
      await writeFile(`${rig.root}/relay.pem`, `${certificatePem}\n${keyPem}`);
      rig.world.start(rig.world.outside, '/usr/bin/python3', '-c', RELAY, rig.root);
      const login = { user: 'cluster', password: 'secret' };
      await rig.apply({ ...section, relay: { host, port: 587, encryption: 'starttls', login, sender: '' } }, SITES);
      await rig.effects.waitForAll();
      await rig.sendAsSite(shop, 'TLS-Required: no\nTo: friend@remote.example\nSubject: relayed\n\nHello\n');
      const retry = async () => {
        await rig.part.queue.change({ action: 'retry', queueId: null });
        return JSON.stringify(await rig.part.queue.list());
      };
      await expect.poll(retry, SOON).toContain('Server certificate not');
      await writeFile(`/etc/netns/${rig.world.node}/ssl/certs/ca-certificates.crt`, certificatePem);
      await rig.apply({ ...section, relay: { host: host.toUpperCase(), port: 587, encryption: 'starttls', login, sender: '' } }, SITES); // prettier-ignore
      await expect.poll(() => retry().then(() => rig.world.findReceived('relayed')), SOON).toHaveLength(1);
      await rig.sendAsSite(shop, 'To: eve@moved.example\nSubject: by way of the relay\n\nHello\n');
      const relayed = [expect.stringContaining('X-RcptTo: eve@moved.example')];
      await expect.poll(() => rig.world.findReceived('by way of the relay'), SOON).toEqual(relayed);
    });
  });
});
