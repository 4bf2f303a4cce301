import { X509Certificate } from 'node:crypto';
import { chmod, mkdir, mkdtemp, readdir, readFile, rename, rm, utimes, writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { VERSION } from '#libs/config';
import type { MailSection, ServedMailRelay, ServedSite } from '#libs/contracts';
import {
  type CommandRunner,
  MAIL_SUBMITTER_SCRIPT,
  renderSubmitterTable,
  SENDMAIL_SCRIPT,
  SpawnRunner,
} from '#libs/host';
import { createSelfSigned } from '#libs/pki';
import { systemClock } from '../../shared/clock.js';
import { asSiteUser } from '../../shared/site-user.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { ADDRESSES, MailWorld } from '../../testing/mail-world.js';
import { SitePortsPart } from '../sandbox/site-ports.part.js';
import { SmtpRedirectPart, SUBMITTER_PORT } from './smtp-redirect.part.js';

const SOON = { timeout: 90_000, interval: 200 };
const [RELAY_PORT, OUTSIDE6] = [2525, 'fd96::3'];
/** A relay that answers recipients as their names say, and stores each message in a file with its envelope. */
const RELAY = `
import os
from aiosmtpd.handlers import Mailbox
class Relay(Mailbox):
    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith('unknown@'): return '550 No such user'
        if address.startswith('full@') and not os.path.exists(self.mail_dir + '/has-space'): return '452 Full'
        envelope.rcpt_tos.append(address)
        return '250 OK'
`;

/** Prints the greeting. With a subject, it then sends a message as a user of another site. One recipient is unknown. */
const CLIENT = String.raw`
import smtplib, sys
host, port = sys.argv[1].rsplit(':', 1)
client = smtplib.SMTP(local_hostname='site')
print(*client.connect(host.strip('[]'), int(port)))
for subject in sys.argv[2:]:
    client.sendmail('boss@blog.example', ['unknown@remote.example', 'ada@remote.example'], f'Subject: {subject}\r\n\r\n.dot\r\n')
    print('accepted')
`;

const siteOf = (user: string, uid: number): ServedSite => ({
  id: ulid(),
  user,
  uid,
  store: 'main',
  domains: [`${user}.example`],
  state: 'active',
  php: true,
  tls: null,
});
const [shop, blog] = [siteOf('shop', 58_431), siteOf('blog', 58_432)];
const trusted = { ...siteOf('trusted', 58_433), allowsDirectSmtp: true };
/** Postfix has a uid from the range of the sites. */
const MAIL = { queueUid: 58_430 } as MailSection;

describe.runIf(process.getuid?.() === 0)('the mail submitter of a node', { timeout: 240_000 }, () => {
  let root: string;
  let world: MailWorld;
  let relay: ServedMailRelay;
  let [stopRelay, stopSubmitter] = [() => Promise.resolve(), () => Promise.resolve()];
  const inNode: CommandRunner = {
    run: ({ program, args, ...rest }) =>
      new SpawnRunner().run({ ...rest, program: 'ip', args: ['netns', 'exec', world.node, program, ...args] }),
  };
  const configure = async (ofShop: object = {}, ofRelay: Partial<ServedMailRelay> = {}) => {
    const settings = { directory: `${root}/run`, logDirectory: root, spoolDirectory: `${root}/spool`, smtpPort: SUBMITTER_PORT }; // prettier-ignore
    const sites = [{ ...shop, ...ofShop }, blog].map((site) => ({ mailsPerHour: 100, ...site }));
    await writeFile(`${root}/new-table`, renderSubmitterTable(settings, { ...relay, ...ofRelay }, sites));
    await rename(`${root}/new-table`, `${root}/table`);
  };
  /** Kills the submitter, and empties the directory that a reboot empties. */
  const reboot = async () => {
    await stopSubmitter();
    await rm(`${root}/run`, { recursive: true, force: true });
    await mkdir(`${root}/run`);
    await writeFile(`${root}/run/sendmail.pl`, SENDMAIL_SCRIPT);
    stopSubmitter = world.start(world.node, '/usr/bin/perl', `${root}/submitter.pl`, `${root}/table`);
  };
  const startRelay = async () => {
    const tls = ['--tlscert', `${root}/relay.pem`, '--tlskey', `${root}/relay.pem`];
    const server = ['aiosmtpd', '-n', '-s', '0', '-l', `${ADDRESSES.client}:${RELAY_PORT}`, ...tls];
    stopRelay = world.start(
      world.outside,
      'env',
      `PYTHONPATH=${root}`,
      ...server,
      '-c',
      'relay.Relay',
      `${root}/remote`,
    );
    await expect.poll(() => connect(0, `${ADDRESSES.client}:${RELAY_PORT}`), SOON).toContain('Python SMTP');
  };
  const mail = ({ uid }: ServedSite, to: string, subject: string, body = 'Hello\n'): Promise<string> =>
    asSiteUser(uid)('/usr/bin/perl', [`${root}/run/sendmail.pl`, '-t'], {
      input: Readable.from([`To: ${to}\nSubject: ${subject}\n\n${body}`]),
    }).then(() => 'accepted', String);
  const connect = (uid: number, server: string, ...subject: string[]): Promise<string> =>
    world.runClient(['setpriv', `--reuid=${uid}`, '/usr/bin/python3', '-c', CLIENT, server, ...subject], world.node);
  const listRecipients = async (subject: string): Promise<string[]> =>
    (await world.findReceived(`Subject: ${subject}\n`)).map((text) => /^X-RcptTo: (.*)/m.exec(text)?.[1] ?? '').sort();
  const read = (name: string): Promise<string> => readFile(`${root}/${name}`, 'utf8').catch(() => '');
  const redirect = async (...served: ServedSite[]) => {
    const [directory, document] = [
      new StateDirectory(`${root}/agent`),
      {
        agentVersion: VERSION,
        sections: { sites: { served }, mail: MAIL, clusterPorts: { addresses: [], ports: [], open: [] } },
      },
    ];
    const ports = new SitePortsPart({
      commands: inNode,
      directory,
      clock: systemClock,
      log: { warn: () => undefined },
    });
    expect((await ports.reconcile(document)).failures).toEqual([]);
    const { failures, steps } = await new SmtpRedirectPart(inNode, directory, systemClock).reconcile(document);
    expect(failures).toEqual([]);
    return steps;
  };

  beforeAll(async () => {
    root = await mkdtemp('/var/tmp/directorate-submitter-');
    await chmod(root, 0o755);
    await mkdir(`${root}/agent`);
    world = new MailWorld(root);
    await world.open([]);
    const { certificatePem, keyPem } = await createSelfSigned({ commonName: 'relay', now: new Date(), days: 2 });
    const certificateSha256 = new X509Certificate(certificatePem).fingerprint256;
    relay = { host: ADDRESSES.client, port: RELAY_PORT, encryption: 'starttls', login: null, sender: '', ownHostName: 'mail.example', certificateSha256 }; // prettier-ignore
    const files = {
      'submitter.pl': MAIL_SUBMITTER_SCRIPT,
      'relay.py': RELAY,
      'relay.pem': `${certificatePem}\n${keyPem}`,
    };
    for (const [name, text] of Object.entries(files)) await writeFile(`${root}/${name}`, text);
    await configure();
    await reboot();
  }, 120_000);
  afterAll(async () => {
    await world.close();
    await rm(root, { recursive: true });
  });

  it('keeps mail through an outage and a reboot, within a bound for each site, and holds it for a suspended site', async () => {
    const large = `${'a'.repeat(899)}\n`.repeat(33_000);
    expect(await mail(shop, 'ada@remote.example', 'order', 'one\n.\ntwo')).toBe('accepted');
    expect(await mail(blog, 'a@remote.example, unknown@remote.example, full@remote.example', 'news')).toBe('accepted');
    for (const number of [1, 2, 3])
      expect(await mail(shop, 'unknown@remote.example', `${number}`, large)).toBe('accepted');
    expect(await mail(shop, 'ada@remote.example', 'too much', large)).toContain(
      'too much mail of this site is waiting',
    );
    expect(await mail(blog, 'ada@remote.example', 'neighbour')).toBe('accepted');
    await configure({ state: 'suspended' });
    await reboot();
    await startRelay();
    await expect.poll(() => listRecipients('news'), SOON).toEqual(['a@remote.example']);
    await expect.poll(() => read('run/waiting'), SOON).toMatch(/^blog 1 \d+\nshop 4 held\n$/);
    expect(await listRecipients('order')).toEqual([]);
    expect(await read('blog.log')).toMatch(/not sent after waiting, to unknown@remote.example: .*550 No such user/);
    await writeFile(`${root}/remote/has-space`, '');
    await configure();
    await reboot();
    await expect.poll(() => listRecipients('news'), SOON).toEqual(['a@remote.example', 'full@remote.example']);
    await expect.poll(() => read('run/waiting'), SOON).toBe('');
    expect(await world.findReceived('Subject: order')).toEqual([expect.stringContaining('\n\none\n.\ntwo')]);
  });

  it('tells the site at once if the relay refuses a message', async () => {
    expect(await mail(shop, 'unknown@remote.example', 'refused')).toContain('550 No such user');
    expect(await mail(shop, 'unknown@remote.example, unknown@other.example', 'refused')).toContain('550 No such user');
  });

  it('gives a message to the other recipients if the relay refuses some', async () => {
    await rm(`${root}/remote/has-space`, { force: true });
    const refused = 'unknown@one.example, unknown@two.example';
    expect(await mail(shop, `a@remote.example, ${refused}, b@remote.example`, 'some', 'text\n')).toBe('accepted');
    expect(await listRecipients('some')).toEqual(['a@remote.example, b@remote.example']);
    expect(await world.findReceived('Subject: some')).toEqual([
      expect.stringMatching(/\nX-Directorate[^]*\n\ntext\n$/),
    ]);
    expect(await read('shop.log')).toMatch(
      /not sent to unknown@one.*550.*\n.*not sent to unknown@two.*550.*\n.*: 2\n$/,
    );
    expect(await mail(shop, `${refused}, full@remote.example`, 'later')).toBe('accepted');
    await writeFile(`${root}/remote/has-space`, '');
    await expect.poll(() => listRecipients('later'), SOON).toEqual(['full@remote.example']);
    expect(await read('shop.log')).not.toContain('after waiting, to unknown@one');
  });

  it('gives a message up after five days, and keeps it for 30 more', async () => {
    const spool = `${root}/spool/blog.${blog.id}`;
    const daysAgo = (days: number): number => Math.floor(Date.now() / 1000) - days * 86_400;
    await rm(`${root}/remote/has-space`, { force: true });
    await rm(`${spool}.failed`, { recursive: true, force: true });
    const message = 'blog@blog.example full@remote.example\nSubject: late\n\nHello\n';
    await mkdir(spool, { recursive: true });
    await writeFile(`${spool}/${daysAgo(6)}.1.1`, message);
    await reboot();
    await expect.poll(() => read('run/undelivered'), SOON).toContain('blog 1\n');
    const [name = ''] = await readdir(`${spool}.failed`);
    expect([await readdir(spool), await readFile(`${spool}.failed/${name}`, 'utf8')]).toEqual([[], message]);
    for (const [days, names] of [
      [29, [name]],
      [31, []],
    ] as const) {
      await utimes(`${spool}.failed/${name}`, daysAgo(days), daysAgo(days));
      await reboot();
      await expect.poll(() => readFile(`${root}/run/undelivered`, 'utf8'), SOON).not.toContain('blog');
      expect(await readdir(`${spool}.failed`).catch(() => [])).toEqual(names);
    }
  });

  it('gives no mail to a server with another certificate than the pinned one', async () => {
    await configure({}, { certificateSha256: Array.from({ length: 32 }, () => 'AB').join(':') });
    expect(await mail(shop, 'ada@remote.example', 'pinned')).toBe('accepted');
    expect([await read('run/failure'), await listRecipients('pinned')]).toEqual([
      expect.stringContaining('fingerprint'),
      [],
    ]);
    await configure();
    await expect.poll(() => listRecipients('pinned'), SOON).toHaveLength(1);
  });

  it('keeps mail while the relay refuses the login', async () => {
    await configure({}, { login: { user: 'cluster', password: 'outdated' } });
    expect(await mail(shop, 'ada@remote.example', 'login')).toBe('accepted');
    expect(await read('run/failure')).toContain('535');
    await configure();
    await expect.poll(() => listRecipients('login'), SOON).toHaveLength(1);
  });

  describe('with the redirect of port 25', () => {
    const OTHER_SERVER = /^220 .*(other|Python SMTP)/;
    const SERVERS = [ADDRESSES.client, ADDRESSES.mail, '127.0.0.1', '[::1]', `[${OUTSIDE6}]`].map(
      (host) => `${host}:25`,
    );

    beforeAll(async () => {
      for (const [namespace, address] of [
        [world.node, 'fd96::2'],
        [world.outside, OUTSIDE6],
      ] as const) {
        await world.runClient(['ip', 'address', 'add', `${address}/64`, 'dev', 'eth0', 'nodad'], namespace);
        const listen = namespace === world.node ? 'TCP6-LISTEN:25,fork' : 'TCP6-LISTEN:25,fork,ipv6only';
        world.start(namespace, 'socat', listen, 'SYSTEM:echo 220 other; cat >/dev/null');
      }
      for (const server of SERVERS)
        await vi.waitUntil(async () => (await connect(shop.uid, server)).includes('220 b'), SOON);
      await redirect(shop, blog, trusted);
    }, 120_000);

    it.each(SERVERS)("applies the site's rules to its mail for %s", async (server) => {
      const subject = ulid();
      expect(await connect(shop.uid, server, subject)).toContain('accepted');
      const [message] = await world.findReceived(subject);
      expect(message).toMatch(/X-Directorate-Site: shop\n[^]*X-MailFrom: shop@shop.example\n[^]*\n\.dot\n/);
    });

    it('defers mail at the limit, and refuses it with the limit 0', async () => {
      await configure({ mailsPerHour: 2 });
      expect(await connect(shop.uid, '127.0.0.1:25', 'spam')).toMatch(/451, b'try again later, the limit/);
      await configure({ mailsPerHour: 0 });
      expect(await connect(shop.uid, '127.0.0.1:25', 'spam')).toMatch(/554, b'the limit/);
      await configure();
    });

    it('sends nothing of a message that breaks off', async () => {
      const dialogue = `MAIL FROM:<>\r\nRCPT TO:<a@remote.example>\r\nDATA\r\nSubject: half\r\n\r\n${'line\r\n'.repeat(90_000)}`;
      const args = [
        'netns',
        'exec',
        world.node,
        'setpriv',
        `--reuid=${blog.uid}`,
        'socat',
        '-t',
        '60',
        '-',
        'TCP:127.0.0.1:25',
      ];
      await new SpawnRunner().run({ program: 'ip', args, stdin: dialogue, timeoutMs: 90_000 });
      expect([await read('blog.log'), await listRecipients('half')]).toEqual([
        expect.stringContaining('has ended'),
        [],
      ]);
    });

    it('leaves Postfix, other users, exempt sites and other ports alone', async () => {
      for (const uid of [0, trusted.uid, MAIL.queueUid])
        for (const server of SERVERS) expect(await connect(uid, server)).toMatch(OTHER_SERVER);
      expect(await connect(shop.uid, `${ADDRESSES.client}:${RELAY_PORT}`)).toContain('Python SMTP');
      expect(await redirect(shop, blog, trusted)).toEqual(['nft add table inet directorate_smtp']);
    });

    it('keeps the port closed without the submitter, and without its routing rules', async () => {
      await Promise.all([stopSubmitter(), stopRelay()]);
      for (const server of SERVERS) expect(await connect(shop.uid, server)).toContain('Connection refused');
      for (const family of ['-4', '-6'])
        await world.runClient(['ip', family, 'rule', 'flush', 'table', '7425'], world.node);
      for (const server of SERVERS) expect(await connect(shop.uid, server)).toContain('Connection refused');
    });

    it('waits for a document that can name exempt sites, which one from release 0.4 cannot', async () => {
      const part = new SmtpRedirectPart(inNode, new StateDirectory(`${root}/agent`), systemClock);
      await part.reconcile({ sections: { sites: { served: [shop] } } });
      for (const server of SERVERS) expect(await connect(shop.uid, server)).toMatch(OTHER_SERVER);
    });

    it('leaves nothing behind on a node without sites', async () => {
      await redirect(shop);
      await redirect();
      for (const server of SERVERS) expect(await connect(shop.uid, server)).toMatch(OTHER_SERVER);
    });
  });
});
