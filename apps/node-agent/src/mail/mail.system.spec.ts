import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chown, mkdir, readdir, readFile, rename, rm, utimes, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  mailQueueAnswer,
  type MailSection,
  mailSection,
  mailTraceAnswer,
  type ServedMailbox,
  type ServedMailDomain,
  type ServedSite,
  SITES_LOGIN,
} from '#libs/contracts';
import { LinuxSites, SpawnRunner } from '#libs/host';
import { createDkimKey, listMailRecords, mailPathsOf } from '#libs/mail';
import { createSelfSigned } from '#libs/pki';
import { hashPassword } from '#libs/uploads';
import { MailRig, QUEUE_UID } from '../testing/mail-rig.js';
import { ADDRESSES } from '../testing/mail-world.js';
import { isKilledWhenHung } from '../testing/hangs.js';

const SOON = { timeout: 120_000, interval: 250 };
/** rspamd compiles its rules first, which takes minutes on a busy host. */
const FIRST_START = { timeout: 360_000, interval: 500 };
const PASSWORD = 'correct horse';
const ACCEPTED = /250 2\.0\.0 Ok: queued as/;
const HOST_NAME = 'mail.hosting.example';
/** The test pattern of SpamAssassin and rspamd. */
const GTUBE = 'XJS*C4JDBQADN1.NSBN3*2IDNEN*GTUBE-STANDARD-ANTI-UBE-TEST-EMAIL*C.34X';

const hashOf = (scheme: string) => execFileSync('openssl', ['passwd', scheme, PASSWORD], { encoding: 'utf8' }).trim();
const passwordHash = await hashPassword(PASSWORD);
const key = await createDkimKey();

const siteOf = (user: string, uid: number, domains: string[]): ServedSite => ({
  id: ulid(),
  user,
  uid,
  store: 'main',
  domains,
  state: 'active',
  php: true,
  tls: null,
});
const mailboxOf = (address: string, rest: Partial<ServedMailbox> = {}): ServedMailbox => ({
  address,
  passwordHash,
  quotaMegabytes: 0,
  recipientsPerHour: 100,
  reply: null,
  ...rest,
});
const domainOf = (
  site: ServedSite,
  domain: string,
  mailboxes: ServedMailbox[],
  forwarders: Record<string, string[]> = {},
): ServedMailDomain => ({
  id: ulid(),
  siteId: site.id,
  domain,
  acceptsMail: true,
  dkimKeyPem: key.privateKeyPem,
  mailboxes,
  forwarders: Object.entries(forwarders).map(([address, destinations]) => ({ address, destinations })),
});

const shop = siteOf('shop', 58_401, ['shop.example', 'news.shop.example', 'outsourced.example']);
const blog = { ...siteOf('blog', 58_402, ['blog.example']), limits: { mailsPerHour: 4 } };
const REPLY = { subject: 'Away "today"', text: 'Back on Monday.\n"Quoted"; a \\ too.\n.\nGrüße' };
const DOMAINS = [
  domainOf(
    shop,
    'shop.example',
    [
      mailboxOf('ada@shop.example'),
      mailboxOf('small@shop.example', { quotaMegabytes: 1 }),
      mailboxOf('away@shop.example', { reply: REPLY }),
      mailboxOf('limited@shop.example', { recipientsPerHour: 2 }),
      mailboxOf('md5@shop.example', { passwordHash: hashOf('-1') }),
      mailboxOf('sha512@shop.example', { passwordHash: hashOf('-6') }),
    ],
    {
      'sales@shop.example': ['ada@shop.example'],
      'tiny@shop.example': ['small@shop.example'],
      'holiday@shop.example': ['away@shop.example'],
      'both@shop.example': ['ada+lists@shop.example', 'friend+shop@remote.example'],
      'dangling@shop.example': ['gone@shop.example'],
    },
  ),
  domainOf(shop, 'news.shop.example', [mailboxOf('editor@news.shop.example')], {
    '*@news.shop.example': ['ada@shop.example'],
  }),
  { ...domainOf(shop, 'outsourced.example', []), acceptsMail: false },
  domainOf(blog, 'blog.example', [
    mailboxOf('bob@blog.example'),
    mailboxOf('eve@blog.example'),
    mailboxOf('ada@blog.example', { quotaMegabytes: 10 }),
  ]),
];

describe.runIf(process.getuid?.() === 0)('the mail service, with real servers', { timeout: 480_000 }, () => {
  let rig: MailRig;
  let section: MailSection;

  /** Returns the SMTP dialogue. */
  const send = (from: string, to: string, subject: string, ...options: string[]) =>
    rig.world.runClient([
      'swaks',
      '-s',
      ADDRESSES.mail,
      '--helo',
      'mx.remote.example',
      '-f',
      from,
      '-t',
      to,
      '--h-Subject',
      subject,
      '--suppress-data',
      ...options,
    ]);
  const receive = (to: string, subject: string, ...options: string[]) =>
    send('friend@remote.example', to, subject, ...options);
  const submit = (login: string, to: string, subject: string, ...options: string[]) =>
    send(login, to, subject, '-p', '587', '-tls', '-a', 'PLAIN', '-au', login, '-ap', PASSWORD, ...options);
  const curl = (url: string, login: string, ...options: string[]) =>
    rig.world.runClient([
      'curl',
      '-sSk',
      '-m',
      '60',
      '-u',
      `${login}:${PASSWORD}`,
      url.replace('HOST', ADDRESSES.mail),
      ...options,
    ]);
  const count = async (login: string, subject: string, folder = 'INBOX') => {
    const answer = await curl(`imaps://HOST/${folder}`, login, '-X', `SEARCH SUBJECT "${subject}"`);
    return answer.startsWith('* SEARCH') ? (answer.match(/\d+/g) ?? []).length : answer;
  };
  const expectIn = (login: string, subject: string, folder?: string) =>
    expect.poll(() => count(login, subject, folder), SOON).toBe(1);
  const awaitRemote = async (subject: string) => {
    await expect.poll(() => rig.world.findReceived(subject), SOON).toHaveLength(1);
    return (await rig.world.findReceived(subject)).join('');
  };
  const verifySignature = async (message: string) => {
    const script = String.raw`use Mail::DKIM::Verifier; my $dkim = Mail::DKIM::Verifier->new;
      $dkim->PRINT($ARGV[0] =~ s/\r?\n/\r\n/gr); $dkim->CLOSE; print $dkim->result, ' ', $dkim->signature->domain;`;
    return rig.world.runClient(['perl', '-e', script, message]);
  };
  const changeMailbox = (address: string, change: Partial<ServedMailbox>): MailSection => ({
    ...section,
    domains: DOMAINS.map((domain) => ({
      ...domain,
      mailboxes: domain.mailboxes.map((one) => (one.address === address ? { ...one, ...change } : one)),
    })),
  });
  const listQueue = async () => mailQueueAnswer.parse(await rig.commands['mail.list-queue']({}));
  const awaitStandby = () =>
    expect.poll(() => rig.reconcile(), FIRST_START).toEqual({ state: 'standby', detail: '', queuedCount: null });
  /** Leaves out Redis, which is optional. */
  const listPids = async () =>
    Object.fromEntries(
      (await rig.part.programs()).flatMap(({ name, pid }) => (name.includes('Redis') ? [] : [[name, pid] as const])),
    );

  beforeAll(async () => {
    const records = DOMAINS.flatMap(({ domain, acceptsMail }) =>
      listMailRecords(domain, { acceptsMail, dkimKey: key }, HOST_NAME),
    );
    const texts = records
      .filter(({ type }) => type === 'TXT')
      .map(({ name, value }) => `--txt-record=${name},${value.replace(/^.{200}/, '$&,')}`);
    rig = await MailRig.create([shop, blog], [...texts, '--mx-host=outsourced.example,mx.remote.example']);
    section = mailSection.parse({
      id: ulid(),
      hostName: HOST_NAME,
      address: ADDRESSES.mail,
      store: { name: 'main', isOutside: false },
      queueUid: QUEUE_UID,
      certificate: await createSelfSigned({ commonName: HOST_NAME, now: new Date(), days: 2 }),
      sitesPassword: 'password-of-the-sites',
      appServerAddresses: [ADDRESSES.node],
      relay: null,
      domains: DOMAINS,
    });
    await rig.startSubmitter(section, [shop, blog]);
    await rig.apply(section, [shop, blog]);
  });
  afterAll(() => rig.close());

  it('listens only while the node holds the role', async () => {
    await awaitStandby();
    expect(await receive('ada@shop.example', 'early')).toMatch(/Connection refused/);
    await rig.activate();
    expect([await rig.serve(), (await rig.reconcile())?.state]).toEqual([null, 'serving']);
  });

  it("has prepared rspamd's parser before the first message", async () => {
    const log = await readFile(mailPathsOf(rig.places).rspamdLog, 'utf8');
    expect(log).toMatch(/loaded message; .*queue-id: <undef>/);
    expect(log).not.toContain('warm-up.lua');
  });

  it('delivers to a mailbox, which IMAP and POP3 show only with TLS', async () => {
    expect(await receive('Ada+Tag@Shop.Example', 'first', '-tls')).toMatch(ACCEPTED);
    await expectIn('ada@shop.example', 'first');
    expect(await curl('pop3s://HOST/1', 'ADA@shop.example')).toContain('Subject: first');
    expect(await curl('imap://HOST/', 'ada@shop.example', '--ssl-reqd')).toMatch(/\\Junk.*Junk/);
    expect(await curl('imap://HOST/', 'ada@shop.example')).toMatch(/^curl: /);
  });

  it('also answers at its former address, until that is given up', async () => {
    const started = [null, 'Dovecot is starting.', 'Postfix is starting.'];
    const receiveAtFormer = () => receive('ada@shop.example', 'outdated', '-s', ADDRESSES.node);
    await rig.apply({ ...section, formerAddress: ADDRESSES.node }, [shop, blog]);
    expect(await rig.serve()).toBeOneOf(started);
    await expect.poll(receiveAtFormer, SOON).toMatch(ACCEPTED);
    await expectIn('ada@shop.example', 'outdated');
    expect(await curl(`imaps://${ADDRESSES.node}/`, 'ada@shop.example')).toContain('INBOX');
    await rig.apply(section, [shop, blog]);
    expect(await rig.serve()).toBeOneOf(started);
    await expect.poll(() => receive('ada@shop.example', 'current'), SOON).toMatch(ACCEPTED);
    expect(await receiveAtFormer()).toMatch(/Connection refused/);
    await expectIn('ada@shop.example', 'outdated');
  });

  it.each(['md5', 'sha512'])('accepts a password that another server has hashed with %s', async (name) => {
    expect(await curl('imaps://HOST/', `${name}@shop.example`)).toContain('INBOX');
  });

  it.each(['nobody@shop.example', 'dangling@shop.example', 'directorate-test@shop.example', 'sites@shop.example'])(
    'refuses the unknown recipient %s in the dialogue',
    async (to) => {
      expect(await receive(to, 'unknown')).toMatch(/RCPT TO.*\n<\*\* 550 5\.1\.1/);
    },
  );

  it('forwards, and gives the catch-all only what no mailbox takes', async () => {
    for (const to of ['both@shop.example', 'anyone@news.shop.example', 'editor@news.shop.example'])
      expect(await receive(to, `for ${to}`)).toMatch(ACCEPTED);
    await expectIn('ada@shop.example', 'for both@');
    await expectIn('ada@shop.example', 'for anyone@');
    await expectIn('editor@news.shop.example', 'for editor@');
    expect(await awaitRemote('for both@')).toContain('X-RcptTo: friend+shop@remote.example');
    expect(await count('ada@shop.example', 'for editor@')).toBe(0);
  });

  it('defers mail for a full mailbox in the dialogue, also through its forwarder', async () => {
    await writeFile(`${rig.root}/large`, `${'a long line of text '.repeat(3)}\n`.repeat(20_000));
    expect(await receive('small@shop.example', 'large', '--body', `@${rig.root}/large`)).toMatch(ACCEPTED);
    await expectIn('small@shop.example', 'large');
    for (const to of ['small@shop.example', 'small+tag@shop.example', 'tiny@shop.example'])
      expect(await receive(to, 'more')).toMatch(/RCPT TO.*\n<\*\* 452 4\.2\.2/);
    await rig.apply(changeMailbox('small@shop.example', { quotaMegabytes: 5 }), [shop, blog]);
    await expect.poll(() => receive('small@shop.example', 'more'), SOON).toMatch(ACCEPTED);
    // A message that is still on its way when the quota is lowered would stay in the queue for the later tests.
    await expectIn('small@shop.example', 'more');
    await rig.apply(section, [shop, blog]);
    await expect
      .poll(() => receive('small@shop.example', 'too much', '--quit-after', 'RCPT'), SOON)
      .toMatch(/452 4\.2\.2/);
  });

  it.each([
    ['another domain', 'friend@remote.example'],
    ['a domain whose mail another provider receives', 'info@outsourced.example'],
    ['a routed address', 'friend%remote.example@shop.example'],
  ])('does not relay to %s, not even for the node itself', async (_what, to) => {
    expect(await send('ada@shop.example', to, 'relayed')).toMatch(/RCPT TO.*\n<\*\* 55\d/);
    expect(await send('ada@shop.example', to, 'relayed', '-p', '587', '-tls')).toMatch(/RCPT TO.*\n<~\* 55\d/);
    const fromNode = await rig.world.runClient(
      ['swaks', '-s', ADDRESSES.mail, '-f', 'ada@shop.example', '-t', to],
      rig.world.node,
    );
    expect(fromNode).toMatch(/RCPT TO.*\n<\*\* 55\d/);
  });

  it.each([
    ['ada@shop.example', 'ada@shop.example', 'shop.example'],
    ['ada@shop.example', 'sales@shop.example', 'shop.example'],
    ['ada@shop.example', 'ada+lists@shop.example', 'shop.example'],
    ['ada@shop.example', 'caught@news.shop.example', 'news.shop.example'],
    ['editor@news.shop.example', 'editor@news.shop.example', 'news.shop.example'],
  ])('lets %s send as %s, with a valid signature', async (login, from, domain) => {
    expect(await submit(login, 'friend@remote.example', `signed by ${from}`, '-f', from)).toMatch(ACCEPTED);
    expect(await verifySignature(await awaitRemote(`signed by ${from}`))).toBe(`pass ${domain}`);
  });

  it.each([
    [['-f', 'bob@blog.example'], /553 5\.7\.1/],
    [['-f', 'away@shop.example'], /553 5\.7\.1/],
    [['-f', 'editor@news.shop.example'], /553 5\.7\.1/],
    [['-f', 'someone@remote.example'], /553 5\.7\.1/],
    [['--h-From', 'Bob <BOB@Blog.Example>'], /domain of another site/],
    [['--h-From', 'ada@shop.example, bob@blog.example'], /domain of another site/],
    [['--add-header', 'From: bob@blog.example'], /several From headers/],
  ])('refuses the forged sender %j', async (options, refusal) => {
    expect(await submit('ada@shop.example', 'friend@remote.example', 'forged', ...options)).toMatch(refusal);
  });

  it('limits the recipients of a mailbox, and those of all mailboxes of a site', async () => {
    const three = 'a@remote.example,b@remote.example,c@remote.example';
    expect(await submit('limited@shop.example', 'a@remote.example', 'few')).toMatch(ACCEPTED);
    expect(await submit('limited@shop.example', 'a@remote.example,b@remote.example', 'many')).toMatch(
      /451 4\.7\.1 limited@shop.example may send to 2 recipients/,
    );
    expect(await submit('bob@blog.example', three, 'many')).toMatch(ACCEPTED);
    expect(await submit('eve@blog.example', three, 'many')).toMatch(/451 4\.7\.1 The site blog may send to 4/);
  });

  it("signs what a site's PHP sends, and refuses a From header of another site", async () => {
    await rig.sendAsSite(
      shop,
      'From: orders@outsourced.example\nTo: info@outsourced.example\nSubject: by PHP\n\nHello\n',
    );
    expect(await verifySignature(await awaitRemote('by PHP'))).toBe('pass outsourced.example');
    const forged = 'X-Directorate-Site: shop\nFrom: ada@shop.example\nTo: friend@remote.example\n\nHello\n';
    await expect(rig.sendAsSite(blog, forged)).rejects.toThrow('domain of another site');
    expect(existsSync(`${rig.root}/submit/failure`), 'the reason for an alarm').toBe(false);
    expect(await rig.commands['mail.test']({ domain: 'shop.example' })).toMatchObject({ isDelivered: true });
  });

  it('answers once while the user is out of office, also for a forwarder', async () => {
    for (const subject of ['question one', 'question two']) {
      expect(await receive('holiday@shop.example', subject)).toMatch(ACCEPTED);
      await expectIn('away@shop.example', subject);
    }
    const reply = await awaitRemote('Auto-Submitted: auto-replied');
    expect(reply).toContain(`Subject: ${REPLY.subject}`);
    expect(reply.replaceAll('\r', '')).toContain(REPLY.text);
  });

  it('refuses certain spam, and files likely spam as Junk', async () => {
    expect(await receive('ada@shop.example', 'spam', '--body', GTUBE)).toMatch(/554 5\.7\.1/);
    const message =
      'From: BANK\nTo: ada@shop.example\nContent-Type: text/html\n\n<a href="http://remote.example">http://bank.example</a>';
    await writeFile(`${rig.root}/spam`, message);
    expect(await receive('ada@shop.example', 'URGENT WINNER', '--data', `@${rig.root}/spam`)).toMatch(ACCEPTED);
    await expectIn('ada@shop.example', 'URGENT WINNER', 'Junk');
  });

  it('blocks an address that guesses passwords, and no other', async () => {
    const login = (password: string) =>
      curl('imaps://HOST/', '', '-u', `bob@blog.example:${password}`, '--interface', ADDRESSES.guesser);
    expect(await login(PASSWORD)).toContain('INBOX');
    await Promise.all(Array.from({ length: 10 }, (_, n) => login(`guess-${n}`)));
    await expect.poll(() => rig.reconcile().then(() => login(PASSWORD)), SOON).toMatch(/Login denied/);
    expect(await curl('imaps://HOST/', 'bob@blog.example')).toContain('INBOX');
    expect(await readFile(mailPathsOf(rig.places).blockList, 'utf8')).toBe(`${ADDRESSES.guesser}/bob@blog.example:\n`);
  });

  it('blocks an app server only for the mailbox whose password is guessed from there', async () => {
    const login = (name: string, password = PASSWORD) =>
      rig.world.runClient(
        [
          'curl',
          '-sSk',
          '-m',
          '100',
          '-u',
          `${name}:${password}`,
          '--interface',
          ADDRESSES.node,
          `imaps://${ADDRESSES.mail}/`,
        ],
        rig.world.node,
      );
    const guesses = Array.from({ length: 10 }, (_, n) => `guess-${n}`);
    await Promise.all(guesses.flatMap((guess) => [login('Eve@blog.example', guess), login(SITES_LOGIN, guess)]));
    const readBlocked = () => rig.reconcile().then(() => readFile(mailPathsOf(rig.places).blockList, 'utf8'));
    await expect.poll(readBlocked, SOON).toContain(`${ADDRESSES.node}/eve@blog.example:`);
    await expect.poll(() => login('EVE@blog.example'), SOON).toMatch(/Login denied/);
    expect(await login('ada@shop.example')).toContain('INBOX');
    expect(await curl('imaps://HOST/', 'eve@blog.example')).toContain('INBOX');
    expect(await readBlocked()).not.toContain(SITES_LOGIN);
  });

  it('lets a suspended site receive, but not send', async () => {
    await rig.apply(section, [{ ...shop, state: 'suspended' }, blog]);
    expect(await receive('both@shop.example', 'while suspended')).toMatch(ACCEPTED);
    await expect.poll(listQueue, SOON).toMatchObject({ total: 0 });
    // The agent would wait for these processes to end, and then report the site as failed.
    expect(await new LinuxSites(new SpawnRunner()).processesOf(new Set([shop.uid]))).toEqual([]);
    expect(await submit('ada@shop.example', 'friend@remote.example', 'suspended')).toMatch(/535 5\.7\.8/);
    await rig.apply(section, [shop, blog]);
    await expectIn('ada@shop.example', 'while suspended');
    expect(await rig.world.findReceived('while suspended')).toEqual([]);
  });

  it.each([{ state: 'paused' }, { state: 'suspended', isMoving: true }] as const)(
    'takes no mail for a site that moves: %j',
    async (change) => {
      await rig.apply(section, [{ ...shop, ...change }, blog]);
      expect(await receive('ada@shop.example', 'while moving')).toMatch(/RCPT TO.*\n<\*\* 45\d/);
      expect(await count('ada@shop.example', 'first')).toMatch(/^curl: /);
      expect(await receive('bob@blog.example', 'of another site')).toMatch(ACCEPTED);
      await rig.apply(section, [shop, blog]);
      await expectIn('ada@shop.example', 'first');
    },
  );

  it("keeps a site away from the other sites' mail, the queue, the keys and the servers' sockets", async () => {
    const { run, data, stores } = rig.places;
    const asBlog = ['setpriv', `--reuid=${blog.uid}`, `--regid=${blog.uid}`, '--clear-groups'];
    const found = await rig.world.runClient(
      [...asBlog, 'grep', '-rlsE', String.raw`PRIVATE KEY|\$7\$|ada@shop`, run, data, stores],
      rig.world.node,
    );
    expect(found.split('\n').filter((path) => !path.startsWith(`${stores}/main/blog/`))).toEqual(['']);
    const writable = await rig.world.runClient(
      [...asBlog, 'find', run, data, '-type', 's', '-writable', '-printf', '%f\n'],
      rig.world.node,
    );
    expect(writable.split('\n').filter((line) => !line.startsWith('find: '))).toEqual(['']);
  });

  it('delivers to other sites while a mailbox hangs, and frees the processes that wait for it', async () => {
    const home = `${rig.places.stores}/main/blog/mail/blog.example/ada`;
    await mkdir(`${home}/Maildir/tmp`, { recursive: true });
    execFileSync('mkfifo', [`${home}/Maildir/dovecot-uidlist`, `${home}/Maildir/dovecot.index.log`]);
    execFileSync('chown', ['-R', `${blog.uid}:${blog.uid}`, `${rig.places.stores}/main/blog`]);
    const dialogues = await Promise.all(Array.from({ length: 25 }, () => receive('ada@blog.example', 'stuck')));
    expect(dialogues.filter((one) => !ACCEPTED.test(one))).toEqual([]);
    expect(await receive('ada@shop.example', 'beside the stuck')).toMatch(ACCEPTED);
    await expectIn('ada@shop.example', 'beside the stuck');
    expect((await listQueue()).total).toBeGreaterThanOrEqual(25);
    await rm(home, { recursive: true });
    const retry = async () => {
      rig.passedMs += 60_000;
      await rig.serve();
      await rig.commands['mail.change-queue']({ action: 'retry', queueId: null });
      return listQueue();
    };
    await expect.poll(retry, { ...SOON, interval: 2000 }).toMatchObject({ total: 0 });
  });

  it('greets mail clients while the resolver is silent', async () => {
    const silence =
      'add table ip silent; add chain ip silent in { type filter hook input priority 0; }; add rule ip silent in udp dport 53 drop';
    expect(await rig.world.runClient(['nft', silence])).toBe('');
    // A reverse lookup of the client would take ten seconds.
    const dialogue = await rig.world.runClient([
      'swaks',
      '-s',
      ADDRESSES.mail,
      '-p',
      '587',
      '-q',
      'banner',
      '--timeout',
      '8',
    ]);
    await rig.world.runClient(['nft', 'delete table ip silent']);
    expect(dialogue).toContain(`220 ${HOST_NAME}`);
    expect(dialogue).not.toContain('Timeout');
  });

  it('says that mail is being refused while the store of the queue is full', async () => {
    const home = `${rig.places.stores}/main/directorate-mail`;
    const readDetail = async () => ((rig.passedMs += 60_000), await rig.serve(), rig.part.report().mailServer?.detail);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'queue', home]);
    try {
      await expect.poll(readDetail, SOON).toContain('no free space');
    } finally {
      execFileSync('umount', ['--lazy', home]);
    }
    await expect.poll(readDetail, SOON).toBe('');
  });

  it('refuses mail in the dialogue while a site is over its quota, and only for that site', async () => {
    const home = `${rig.places.stores}/main/blog`;
    const offer = async (to: string) => {
      rig.passedMs += 60_000;
      await rig.serve();
      await rig.reconcile();
      return receive(to, 'over the quota', '--quit-after', 'RCPT');
    };
    // A directory with a project quota reports its free space in the same way.
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'site', home]);
    try {
      await expect.poll(() => offer('bob@blog.example'), SOON).toMatch(/RCPT TO.*\n<\*\* 452 4\.2\.2/);
      expect(await offer('ada@shop.example')).toContain('250 2.1.5');
    } finally {
      execFileSync('umount', ['--lazy', home]);
    }
    await expect.poll(() => offer('bob@blog.example'), SOON).toContain('250 2.1.5');
  });

  it('does not render its files again for a change that mail does not depend on', async () => {
    const plan = rig.part.requireServedPlan();
    await rig.apply({ ...section }, [{ ...shop, php: false }, blog, siteOf('wiki', 58_403, ['wiki.example'])]);
    expect(rig.part.requireServedPlan() === plan).toBe(true);
  });

  it('restarts Dovecot for a new host name, which its lock files have', async () => {
    for (const hostName of ['mx.hosting.example', HOST_NAME]) {
      const { Dovecot: formerPid } = await listPids();
      await rig.apply({ ...section, hostName }, [shop, blog]);
      await rig.activate();
      expect((await listPids())['Dovecot']).not.toBe(formerPid);
    }
  });

  it('ends an open session whose password was changed while the agent was down', async () => {
    const mark = `${rig.root}/logged-in`;
    const script = `import imaplib; client = imaplib.IMAP4_SSL('${ADDRESSES.mail}', timeout=${SOON.timeout / 2000})
client.login('eve@blog.example', '${PASSWORD}'); open('${mark}', 'w'); client.readline(); print('ended')`;
    const session = rig.world.runClient(['python3', '-c', script]);
    await expect.poll(() => existsSync(mark), SOON).toBe(true);
    rig.setDocument(changeMailbox('eve@blog.example', { passwordHash: hashOf('-6') }), [shop, blog]);
    await rig.restartAgent();
    await rig.activate();
    expect(await session).toBe('ended\n');
  });

  it('sends through a relay as soon as the change is confirmed', async () => {
    const relay = { host: ADDRESSES.client, port: 25, encryption: 'none', login: null, sender: '' } as const;
    const readQueueManagerPid = async () =>
      execFileSync('ps', ['-o', 'pid=,comm=', '--ppid', String((await listPids())['Postfix'])])
        .toString()
        .match(/\d+(?= qmgr)/)?.[0];
    await expect.poll(readQueueManagerPid, SOON).toBeDefined();
    const formerPid = await readQueueManagerPid();
    // Postfix would wait longest for a file that was written at the start of a second.
    await sleep(1000 - (Date.now() % 1000));
    await rig.apply({ ...section, relay }, [shop, blog]);
    await rig.effects.waitForAll();
    expect(await readQueueManagerPid()).not.toBe(formerPid);
    expect(await submit('ada@shop.example', 'friend@without-dns.example', 'by the relay')).toMatch(ACCEPTED);
    await awaitRemote('by the relay');
    await rig.apply(section, [shop, blog]);
  });

  it('does not wait for the lock that a dead holder has left in a mailbox', async () => {
    const lock = `${rig.places.stores}/main/shop/mail/shop.example/ada/Maildir/dovecot-uidlist.lock`;
    await writeFile(lock, `${2 ** 22 + 1}:${HOST_NAME}`);
    expect(await receive('ada@shop.example', 'after the lock')).toMatch(ACCEPTED);
    // Dovecot waits two minutes for the lock of another host, and the client gives up after one.
    expect(await curl('imaps://HOST/INBOX', 'ada@shop.example', '-X', 'SEARCH 1')).toContain('* SEARCH 1');
    await expectIn('ada@shop.example', 'after the lock');
  });

  it('starts although the last holder has left a message half-written', async () => {
    await rig.remove();
    // Postfix names a message by the time and its process until the message has its queue ID.
    const halfWritten = `${rig.places.stores}/main/directorate-mail/incoming/833928.1052`;
    await writeFile(halfWritten, '', { mode: 0o600 });
    await chown(halfWritten, QUEUE_UID, QUEUE_UID);
    await awaitStandby();
    await rig.activate();
    await rig.serve();
    expect(await receive('ada@shop.example', 'after half a message')).toMatch(ACCEPTED);
    await expectIn('ada@shop.example', 'after half a message');
    await rm(halfWritten, { force: true });
  });

  it('keeps the servers running through a restart of the agent', async () => {
    const before = await listPids();
    await rig.restartAgent();
    await rig.activate();
    expect([Object.keys(before), await listPids()]).toEqual([['Postfix', 'Dovecot', 'rspamd'], before]);
  });

  it('takes waiting messages along when the queue moves to another store', async () => {
    const home = `${rig.places.stores}/second/directorate-mail`;
    await mkdir(home, { recursive: true });
    await chown(home, QUEUE_UID, QUEUE_UID);
    rig.stores.see('second', null);
    await rig.world.stopReceiver();
    expect(await submit('ada@shop.example', 'friend@remote.example', 'taken along')).toMatch(ACCEPTED);
    for (const name of ['second', 'main']) {
      await rig.apply({ ...section, store: { name, isOutside: false } }, [shop, blog]);
      await rig.serve();
      await expect.poll(listQueue, SOON).toMatchObject({ total: 1 });
    }
    rig.world.startReceiver();
    const retry = () => rig.commands['mail.change-queue']({ action: 'retry', queueId: null });
    await expect.poll(async () => (await retry(), rig.world.findReceived('taken along')), SOON).toHaveLength(1);
  });

  it('shows and traces the queue, which a node without any local data delivers', async () => {
    await rig.world.stopReceiver();
    for (const name of ['kept', 'dropped'])
      expect(await submit('ada@shop.example', `${name}@remote.example`, `queued and ${name}`)).toMatch(ACCEPTED);
    const waiting = { sender: 'ada@shop.example', reason: expect.stringContaining('Connection refused') as string };
    await expect.poll(listQueue, SOON).toMatchObject({ total: 2, messages: [waiting, waiting] });
    const { lines } = mailTraceAnswer.parse(await rig.commands['mail.trace']({ text: 'KEPT@remote.example' }));
    expect(lines.map(({ text }) => text).join('\n')).toMatch(
      /sasl_username=ada@shop.example[^]*to=<kept@.*status=deferred/,
    );
    const dropped = (await listQueue()).messages.find(({ recipients }) =>
      recipients.includes('dropped@remote.example'),
    );
    await rig.commands['mail.change-queue']({ action: 'delete', queueId: dropped?.queueId ?? '' });
    expect(await rig.commands['mail.change-queue']({ action: 'retry', queueId: null })).toEqual({});
    await rig.remove();
    expect(existsSync(rig.places.data)).toBe(false);
    rig.world.startReceiver();
    await awaitStandby();
    await rig.activate();
    await rig.serve();
    await awaitRemote('queued and kept');
    await expect.poll(listQueue, SOON).toMatchObject({ total: 0 });
    expect(await rig.world.findReceived('queued and dropped')).toEqual([]);
  });

  it.each(['incoming', 'deferred'])('delivers %s mail that a wrong clock has dated in the future', async (part) => {
    const passMinute = () => ((rig.passedMs += 60_000), rig.serve());
    const home = `${rig.places.stores}/main/directorate-mail`;
    const findDeferred = () => execFileSync('find', [`${home}/deferred`, '-type', 'f'], { encoding: 'utf8' }).trim();
    // This uses up the flushes that follow a start.
    await passMinute();
    await passMinute();
    await rig.world.stopReceiver();
    expect(await submit('ada@shop.example', 'friend@remote.example', `${part} tomorrow`)).toMatch(ACCEPTED);
    const tomorrow = new Date(Date.now() + 86_400_000);
    const postdate = async () => {
      const file = findDeferred();
      await utimes(file, tomorrow, tomorrow);
      if (part === 'incoming') await rename(file, `${home}/incoming/${basename(file)}`);
      return true;
    };
    await expect.poll(postdate, SOON).toBe(true);
    rig.world.startReceiver();
    await expect.poll(() => rig.world.runClient(['ss', '-Hltn']), SOON).toContain(`${ADDRESSES.client}:25`);
    await passMinute();
    await awaitRemote(`${part} tomorrow`);
  });

  it('imports the messages of a cPanel backup beside those that have arrived', async () => {
    const foreignHash = hashOf('-6');
    const files = {
      'homedir/etc/shop.example/shadow': `ada:${foreignHash}:19000::::::\n`,
      'dnszones/shop.example.db': '@ MX 0 shop.example.\n',
      'cp/shop': 'MXCHECK-shop.example=remote\n',
      'homedir/mail/shop.example/ada/cur/1600000000.M1P1.old,S=22:2,S': 'Subject: old one\n\nHi\n',
      'homedir/mail/shop.example/ada/.Projects/cur/1600000001.M1P1.old:2,S': 'Subject: old two\n\nHi\n',
    };
    const top = `${rig.root}/cpmove-shop`;
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(`${top}/${path}`), { recursive: true });
      await writeFile(`${top}/${path}`, text);
    }
    const source = 'cpmove-shop.tar.gz';
    execFileSync('tar', ['-czf', `${rig.root}/imports/${source}`, '-C', rig.root, 'cpmove-shop']);
    await rm(top, { recursive: true });
    expect(await rig.commands['mail.examine-cpanel']({ source, domains: ['shop.example'] })).toMatchObject({
      domains: [{ domain: 'shop.example', acceptsMail: false }],
      mailboxes: [{ address: 'ada@shop.example', passwordHash: foreignHash }],
      notes: [expect.stringContaining('email routing')],
    });
    const order = { source, siteId: shop.id, addresses: ['ada@shop.example'] };
    expect(await rig.commands['mail.import-cpanel'](order)).toEqual({ mailboxCount: 1, messageCount: 2 });
    // This renames the message's file.
    await curl('imaps://HOST/Projects', 'ada@shop.example', '-X', String.raw`STORE 1 +FLAGS \Flagged`);
    await rig.commands['mail.import-cpanel'](order);
    expect(await readdir(`${rig.places.stores}/main/shop/mail/shop.example/ada/Maildir/.Projects/cur`)).toEqual([
      '1600000001.M1P1.old:2,FS',
    ]);
    await expectIn('ada@shop.example', 'old one');
    await expectIn('ada@shop.example', 'old two', 'Projects');
    await expectIn('ada@shop.example', 'first');
  });

  it('refuses a cPanel backup whose messages it could not read', async () => {
    await mkdir(`${rig.root}/imports/mdbox/homedir/mail/shop.example/ada/storage`, { recursive: true });
    await writeFile(`${rig.root}/imports/mdbox/homedir/mail/shop.example/ada/storage/m.1`, '');
    await expect(rig.commands['mail.examine-cpanel']({ source: 'mdbox', domains: ['shop.example'] })).rejects.toThrow(
      'format mdbox',
    );
  });

  it('reports a frozen server, so that the role moves', async () => {
    const { Postfix: pid } = await listPids();
    if (pid === undefined) throw new Error('Postfix is not running.');
    process.kill(-pid, 'SIGSTOP');
    await expect.poll(() => ((rig.passedMs += 5000), rig.serve()), SOON).toBe('Postfix does not answer.');
    process.kill(-pid, 'SIGCONT');
    await expect.poll(() => rig.serve(), SOON).toBeNull();
  });

  it.each(['Postfix', 'Dovecot', 'rspamd'])('replaces a hung %s if the role stays, and nothing else', async (name) => {
    const { [name]: pid = NaN, ...others } = await listPids();
    const check = () => rig.reconcile().then(() => rig.serve());
    expect(await isKilledWhenHung(pid, rig.clock, check)).toBe(true);
    await expect.poll(check, SOON).toBeNull();
    expect(await listPids()).toMatchObject(others);
  });

  it('ends the servers without the agent when the address is gone', async () => {
    await rig.world.changeAddress('del', ADDRESSES.mail);
    await expect.poll(async () => Object.keys(await listPids()), SOON).toEqual(['rspamd']);
  });

  describe('on a single node', () => {
    const runAlone = (mail = section) => rig.setDocument(mail, [shop, blog], { prefixLength: 24 });
    const awaitReport = (expected: object) => expect.poll(() => rig.reconcile(), FIRST_START).toMatchObject(expected);
    const awaitServing = () => awaitReport({ state: 'serving', isSingle: true });
    const onNode = (...argv: string[]) => rig.world.runClient(argv, rig.world.node);
    const listAddresses = async () => (await onNode('ip', '-4', 'addr', 'show', 'eth0')).match(/(?<=inet )[\d.]+/g);
    const expectStopped = async () =>
      expect([await listAddresses(), Object.keys(await listPids())]).toEqual([[ADDRESSES.node], ['rspamd']]);

    beforeAll(async () => {
      await rig.deactivate();
      await onNode('ip', 'addr', 'flush', 'to', ADDRESSES.mail);
    });

    it('waits for its store, and until no other host has the address', async () => {
      await rig.world.changeAddress('add', ADDRESSES.mail, rig.world.outside);
      rig.stores.forget('main');
      runAlone();
      await awaitReport({ state: 'failed', detail: 'The store main is not mounted on this node.' });
      rig.stores.see('main', null);
      await awaitReport({
        state: 'failed',
        detail: expect.stringContaining(`already uses ${ADDRESSES.mail}`) as unknown,
      });
      await expectStopped();
      expect.soft(await rig.listWarnings()).toEqual([expect.stringContaining(`already uses ${ADDRESSES.mail}`)]);
      await rig.world.changeAddress('del', ADDRESSES.mail, rig.world.outside);
      await expect.poll(() => rig.listWarnings(), FIRST_START).toEqual([]);
      expect(await receive('ada@shop.example', 'alone')).toMatch(ACCEPTED);
      await expectIn('ada@shop.example', 'alone');
    });

    it('is not interrupted by a restart of the agent, or by late calls for a role', async () => {
      const pids = await listPids();
      await rig.restartAgent();
      await rig.deactivate();
      await expect(rig.activate()).rejects.toThrow('have not stopped yet');
      await awaitServing();
      expect(await listPids()).toEqual(pids);
    });

    it('starts from a copy of a running store, with its queue and its lock files', async () => {
      await rig.world.stopReceiver();
      expect(await submit('ada@shop.example', 'friend@remote.example', 'in the backup')).toMatch(ACCEPTED);
      await expect.poll(async () => JSON.stringify(await listQueue()), SOON).toContain('Connection refused');
      const store = `${rig.places.stores}/main`;
      execFileSync('cp', ['-a', store, `${store}.copy`]);
      runAlone({ ...section, isOnHold: true });
      await expect.poll(() => rig.reconcile().then(listAddresses), SOON).toEqual([ADDRESSES.node]);
      await expectStopped();
      await rm(store, { recursive: true });
      await rename(`${store}.copy`, store);
      const lastNight = new Date(Date.now() - 8 * 3_600_000);
      for (const name of ['dovecot-uidlist.lock', 'dovecot.index.log.newlock']) {
        const path = `${store}/shop/mail/shop.example/ada/Maildir/${name}`;
        // On the new host, another process has the pid of the lock's owner.
        await writeFile(path, `1:${HOST_NAME}`);
        await chown(path, shop.uid, shop.uid);
        await utimes(path, lastNight, lastNight);
      }
      rig.world.startReceiver();
      runAlone();
      await awaitServing();
      const listSent = () => rig.reconcile().then(() => rig.world.findReceived('in the backup'));
      await expect.poll(listSent, SOON).toHaveLength(1);
      expect(await receive('ada@shop.example', 'after the restore')).toMatch(ACCEPTED);
      await expectIn('ada@shop.example', 'after the restore');
    });

    it.each([
      ['is still empty', ''],
      ['names a pid that is in use here', `1:${HOST_NAME}`],
    ])('removes a lock that the former holder has just left and that %s', async (_, content) => {
      runAlone({ ...section, isOnHold: true });
      await expect.poll(() => rig.reconcile().then(listAddresses), SOON).toEqual([ADDRESSES.node]);
      const lock = `${rig.places.stores}/main/shop/mail/shop.example/ada/Maildir/dovecot-uidlist.lock`;
      await writeFile(lock, content);
      await chown(lock, shop.uid, shop.uid);
      runAlone();
      await awaitServing();
      // No client asks for the mailbox yet, so Dovecot's own timeout cannot remove the lock.
      await expect.poll(() => rig.reconcile().then(() => existsSync(lock)), SOON).toBe(false);
      expect(await curl('imaps://HOST/INBOX', 'ada@shop.example', '-X', 'SEARCH 1')).toContain('* SEARCH 1');
    });

    it('comes back after a restart of networking has removed the address', async () => {
      await rig.world.changeAddress('del', ADDRESSES.mail);
      await expect.poll(async () => Object.keys(await listPids()), SOON).toEqual(['rspamd']);
      // The killed Dovecot has left its pid file, and the pid can be in use again.
      await writeFile(mailPathsOf(rig.places).dovecotPid, `${process.pid}\n`);
      await expect.poll(() => rig.reconcile().then(() => receive('ada@shop.example', 'again')), SOON).toMatch(ACCEPTED);
    });

    it('gives way to a successor when it has lost its store', async () => {
      await rig.world.changeAddress('add', ADDRESSES.mail, rig.world.outside);
      rig.stores.see('main', 'Access is denied.');
      await expect.poll(() => rig.reconcile().then(listAddresses), SOON).toEqual([ADDRESSES.node]);
      await expectStopped();
      await rig.world.changeAddress('del', ADDRESSES.mail, rig.world.outside);
      rig.stores.see('main', null);
      await awaitServing();
    });

    it('moves to a new address', async () => {
      runAlone({ ...section, address: '10.96.0.26' });
      const greet = () => rig.world.runClient(['swaks', '-s', '10.96.0.26', '-q', 'banner']);
      await expect.poll(() => rig.reconcile().then(greet), SOON).toContain(`220 ${HOST_NAME}`);
      expect(await listAddresses()).toEqual([ADDRESSES.node, '10.96.0.26']);
    });

    it('stops what an earlier agent has started before it confirms its dismissal', async () => {
      await awaitServing();
      rig.setDocument(section, [shop, blog]);
      await rig.restartAgent();
      await expectStopped();
    });

    it('neither adds nor removes an address that the node has anyway', async () => {
      rig.setDocument({ ...section, address: '127.0.0.1' }, [shop, blog], { prefixLength: null });
      await awaitServing();
      expect(await onNode('swaks', '-s', '127.0.0.1', '-q', 'banner')).toContain(`220 ${HOST_NAME}`);
      await rig.apply(section, [shop, blog]);
      await expectStopped();
      expect(await onNode('ip', 'addr', 'show', 'lo')).toContain('127.0.0.1');
    });
  });
});
