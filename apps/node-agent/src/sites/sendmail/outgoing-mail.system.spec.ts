import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readdir, readFile, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { SMTPServer } from 'smtp-server';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type ServedMailRelay, type ServedSite } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { CronRunners } from '#libs/host';
import { canServe, WebRig } from '../../testing/web-rig.js';

const hasPostfix = existsSync('/usr/sbin/postdrop');
const SOON = { timeout: 30_000, interval: 100 };
const PAGES = {
  'index.php':
    '<?php echo mail($_GET["to"], "Hello", "one\\n.\\ntwo", $_GET["headers"], $_GET["options"]) ? "sent" : "refused";',
  'cron.php': '<?php mail("cron@example.org", "Hello", "from cron");',
  // Symfony Mailer and Laravel remove -t and the Bcc header, and pass the recipients as arguments.
  'envelope.php': `<?php
    $command = str_replace(" -t", "", ini_get("sendmail_path")) . " -f'orders@shop.example' --";
    for ($n = 0; $n < $_GET["count"]; $n++) $command .= " 'a-subscriber-with-a-long-address-$n@newsletter.example.org'";
    $sendmail = popen($command, "w");
    fwrite($sendmail, "To: list@example.org\\nSubject: News\\n\\nHello\\n");
    echo pclose($sendmail);`,
  'direct.php': '<?php system("echo Hello | /usr/sbin/sendmail ada@example.org", $status); echo $status;',
  // Laravel and Symfony Mailer do this by default.
  'smtp.php': String.raw`<?php
    $sendmail = proc_open("/usr/sbin/sendmail -bs -i", [["pipe", "r"], ["pipe", "w"]], $pipes);
    $lines = ["HELO shop", "MAIL FROM:<orders@shop.example>", "RCPT TO:<smtp@example.org>", "DATA", "Subject: Hi\r\n\r\n..dot\r\n.", "QUIT"];
    foreach ([null, ...$lines] as $line) {
      if ($line !== null) fwrite($pipes[0], "$line\r\n");
      echo substr(fgets($pipes[1]), 0, 4);
    }`,
  'path.php': '<?php echo ini_get("sendmail_path");',
};

describe.skipIf(!canServe || !existsSync('/usr/bin/msmtp'))('mail() of a site', { timeout: 60_000 }, () => {
  let rig: WebRig;
  let shop: ServedSite;
  let blog: ServedSite;
  let relay: ServedMailRelay;
  const received: { from: string; to: string[]; message: string }[] = [];
  const unknown = new Set(['new@example.org']);
  const server = new SMTPServer({
    authOptional: true,
    onRcptTo: ({ address }, _session, done) => done(unknown.has(address) ? new Error('No such user') : null),
    onData: (stream, { envelope: { mailFrom, rcptTo } }, done) => {
      const [from, to] = [mailFrom === false ? '' : mailFrom.address, rcptTo.map(({ address }) => address)];
      // msmtp sends DATA together with the recipients, and hangs up if one of them is refused.
      void text(stream).then((message) => done(null, String(received.push({ from, to, message }))), done);
    },
  });
  const send = async (site: ServedSite, to = 'ada@example.org', headers = '', options = ''): Promise<string> =>
    (await rig.get(site, `/?${new URLSearchParams({ to, headers, options }).toString()}`)).body;
  const useRelay = async (mailRelay: ServedMailRelay | undefined): Promise<void> => {
    rig.mailRelay = mailRelay;
    const { failures } = await rig.serve(shop, blog);
    if (failures.length > 0) throw new Error(JSON.stringify(failures));
  };
  const readProblem = (): Promise<unknown> => rig.reconcile().then(() => rig.part.report().php?.mailProblem);

  beforeAll(async () => {
    rig = await WebRig.create();
    shop = await rig.createSite('shop', 58_301, PAGES);
    blog = { ...(await rig.createSite('blog', 58_302, PAGES)), limits: { mailsPerHour: 3 } };
    relay = { host: '127.0.0.1', port: await freePort(), encryption: 'none', login: null, sender: '' };
    // A client that distrusts the certificate closes the connection, which the server reports as an error.
    await once(server.on('error', () => undefined).listen(relay.port, relay.host), 'listening');
    await useRelay(relay);
    await vi.waitFor(() => rig.get(shop, '/path.php'), SOON);
  }, 60_000);
  afterAll(async () => {
    await rig.close();
    server.close();
  }, 60_000);

  it('reaches all recipients, hides blind copies and names the site', async () => {
    const headers =
      'From: Shop <orders@shop.example>\r\nCc: "Doe, J@ne" <jane@example.org>,\r\n bob@example.org (Bob)\r\nBcc: eve@example.org';
    expect(await send(shop, 'Ada <ada@example.org>', headers)).toBe('sent');
    const { from, to, message = '' } = received.at(-1) ?? {};
    expect([from, to]).toEqual([
      'orders@shop.example',
      ['ada', 'jane', 'bob', 'eve'].map((name) => `${name}@example.org`),
    ]);
    expect(message).toContain('X-Directorate-Site: shop\r\n');
    expect(message).toContain('one\r\n.\r\ntwo');
    expect(message).not.toContain('eve@');
  });

  it.each([
    ['', 'shop@shop.example'],
    ['-fbounces@shop.example', 'bounces@shop.example'],
    ['-f bounces@blog.example --host=other.invalid', 'shop@shop.example'],
  ])('with the options %j has the envelope sender %s', async (options, from) => {
    expect([await send(shop, 'ada@example.org', '', options), received.at(-1)?.from]).toEqual(['sent', from]);
  });

  it('goes to the recipients in the arguments, and only to them, if sendmail is called without -t', async () => {
    expect((await rig.get(shop, '/envelope.php?count=80')).body).toBe('0');
    const { from, to = [] } = received.at(-1) ?? {};
    expect([from, to.length, to[0]]).toEqual([
      'orders@shop.example',
      80,
      'a-subscriber-with-a-long-address-0@newsletter.example.org',
    ]);
  });

  it('takes what is given to /usr/sbin/sendmail, also as SMTP', async () => {
    expect((await rig.get(shop, '/smtp.php')).body).toBe('220 250 250 250 354 250 221 ');
    expect(received.at(-1)).toMatchObject({ from: 'orders@shop.example', to: ['smtp@example.org'] });
    expect(received.at(-1)?.message).toMatch(/\r\n\.dot\r\n$/);
  });

  it('stops at the limit of that site alone, and reports that', async () => {
    expect(await send(blog, 'a@example.org, b@example.org')).toBe('sent');
    expect(await send(blog, 'c@example.org, d@example.org')).toBe('refused');
    expect([await send(blog), await send(blog), await send(shop)]).toEqual(['sent', 'refused', 'sent']);
    await expect
      .poll(() => rig.reconcile().then(() => rig.part.report().php?.hits), SOON)
      .toMatchObject([{ siteId: blog.id, limit: 'mailsPerHour' }]);
  });

  it.skipIf(!existsSync('/usr/bin/php'))('also works in a cron job', async () => {
    await new CronRunners(join(rig.root, 'cron')).start({
      run: { siteId: shop.id, jobId: ulid(), dueMs: Date.now(), trigger: 'request' },
      mode: 'claim',
      nodeId: ulid(),
      home: join(rig.places.www, shop.user),
      command: 'php html/cron.php',
      timeZone: 'UTC',
      timeLimitSeconds: 30,
      outputBytes: 100,
      inSandbox: (command) => rig.part.sandboxes.wrap(shop.user, command),
    });
    await expect.poll(() => received.at(-1)?.to, SOON).toEqual(['cron@example.org']);
  });

  it('distrusts a relay with a wrong certificate, and reports that until a message is sent', async () => {
    await useRelay({ ...relay, encryption: 'starttls', login: { user: 'ada', password: ' a "secret" # \\' } });
    await expect.poll(() => send(shop).then(readProblem), SOON).toMatch(/certificate/);
    const count = received.length;
    await expect.poll(() => rig.reconcile().then(() => rig.part.report().php?.waitingMails), SOON).toBeGreaterThan(0);
    await useRelay({ ...relay, sender: 'all@example.net' });
    await expect.poll(() => received.length, SOON).toBeGreaterThan(count);
    await expect.poll(readProblem, SOON).toBeUndefined();
    await expect.poll(() => send(shop).then(() => received.at(-1)?.from), SOON).toBe('all@example.net');
  });

  it('keeps and reports a waiting message that the relay refuses, so that it can be sent again', async () => {
    const readUndelivered = () => rig.reconcile().then(() => rig.part.report().php?.undeliveredMails);
    await useRelay({ ...relay, port: await freePort() });
    expect(await send(shop, 'new@example.org, old@example.org')).toBe('sent');
    await useRelay(relay);
    await expect.poll(readUndelivered, SOON).toEqual({ count: 1, users: ['shop'] });
    expect([received.at(-1)?.to, await readProblem()]).toEqual([['old@example.org'], undefined]);
    unknown.clear();
    const spool = join(rig.places.state, `mail-spool/shop.${shop.id}`);
    for (const name of await readdir(`${spool}.failed`)) await rename(`${spool}.failed/${name}`, `${spool}/${name}`);
    // A new configuration saves the wait for the next round.
    await useRelay({ ...relay, sender: 'all@example.net' });
    await expect.poll(() => received.at(-1)?.to, SOON).toEqual(['new@example.org']);
    expect(received.at(-1)?.message).toContain('one\r\n.\r\ntwo');
    await expect.poll(readUndelivered, SOON).toBeUndefined();
  });

  it("tells mail clients the name of the cluster's mail service, only for the domains whose mail it receives", async () => {
    const path = '/.well-known/autoconfig/mail/config-v1.1.xml';
    shop = { ...shop, mailDomains: ['shop.example'] };
    await useRelay({ ...relay, ownHostName: 'mail.hosting.example' });
    await expect
      .poll(async () => (await rig.get(shop, path)).body, SOON)
      .toContain('<hostname>mail.hosting.example</hostname><port>993');
    expect((await rig.get(blog, path)).body).not.toContain('mail.hosting.example');
  });

  it("uses the node's own sendmail again when the relay is removed, unless it is that of Postfix", async () => {
    await useRelay(undefined);
    await expect
      .poll(async () => (await rig.get(shop, '/path.php')).body, SOON)
      .toMatch(hasPostfix ? /false$/ : /^\/usr\/sbin\/sendmail/);
    await expect(readFile(join(rig.places.state, 'mail-submitter.conf'))).rejects.toThrow('ENOENT');
  });

  it.skipIf(!hasPostfix)("fails instead of waiting for ever for Postfix's sendmail", async () => {
    expect(await send(shop)).toBe('refused');
    // Postfix's own status, 75, would count as success for mail().
    expect((await rig.get(shop, '/direct.php')).body).toBe('1');
  });
});
