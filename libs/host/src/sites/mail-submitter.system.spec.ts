import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import { SMTPServer } from 'smtp-server';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { freePort } from '#libs/testing';
import { MAIL_SUBMITTER_SCRIPT, renderSubmitterTable, SENDMAIL_SCRIPT } from './mail-submitter.js';

/** Runs its arguments with a /tmp that has no free space. */
const WITH_FULL_TMP = 'mount -t tmpfs -o size=4k tmpfs /tmp && head -c 4096 /dev/zero >/tmp/full && exec "$@"';

describe.runIf(process.getuid?.() === 0 && existsSync('/usr/bin/msmtp'))('the mail submitter', () => {
  let directory: string;
  let submitter: ChildProcess;
  const received: string[] = [];
  const server = new SMTPServer({
    authOptional: true,
    onData: (stream, _session, done) => void text(stream).then((message) => done(null, String(received.push(message)))),
  });

  beforeAll(async () => {
    directory = await mkdtemp('/run/directorate-submitter-');
    const relay = { host: '127.0.0.1', port: await freePort(), encryption: 'none', login: null, sender: '' } as const;
    await once(server.listen(relay.port, relay.host), 'listening');
    const site = {
      id: 'a',
      user: 'shop',
      uid: 0,
      state: 'active',
      mailsPerHour: 100,
      domains: ['shop.example', 'shop.hosting.example'],
      accountId: 'anna',
    } as const;
    const table = renderSubmitterTable({ directory, logDirectory: directory, spoolDirectory: '/tmp/spool' }, relay, [
      site,
      { ...site, id: 'b', user: 'blog', uid: 58_441, domains: ['blog.example'] },
      { ...site, id: 'c', user: 'bank', uid: 58_442, domains: ['bank.example', '*.wild.example'], accountId: 'bert' },
      { ...site, id: 'd', user: 'host', uid: 58_443, domains: ['hosting.example'], accountId: undefined },
    ]);
    const files = { 'sendmail.pl': SENDMAIL_SCRIPT, 'submitter.pl': MAIL_SUBMITTER_SCRIPT, table };
    for (const [name, content] of Object.entries(files)) await writeFile(join(directory, name), content);
    const command = ['perl', join(directory, 'submitter.pl'), join(directory, 'table')];
    submitter = spawn('unshare', ['--mount', 'sh', '-c', WITH_FULL_TMP, 'sh', ...command], { stdio: 'inherit' });
    await vi.waitUntil(() => existsSync(join(directory, 'submit.sock')), { timeout: 30_000 });
  }, 60_000);
  afterAll(async () => {
    submitter.kill('SIGKILL');
    server.close();
    await rm(directory, { recursive: true });
  });

  it("sends a whole message while the node's /tmp and the spool's disk are full", { timeout: 60_000 }, async () => {
    const sending = promisify(execFile)('perl', [join(directory, 'sendmail.pl'), '-t']);
    sending.child.stdin?.end('To: ada@example.org\nSubject: Order 7\n\nThank you.\n');
    await sending;
    expect(received).toEqual([expect.stringMatching(/Subject: Order 7\r\n.*Thank you\./s)]);
  });

  it('takes any text in SMTP as the body, and never as commands', { timeout: 240_000 }, async () => {
    const line = fc.oneof(fc.constantFrom('', '.', '..', '. ', 'QUIT', 'RCPT TO:<eve@example.org>'), fc.string());
    const isUnchanged = fc.property(fc.array(line), async (lines) => {
      const body = lines.map((text) => `${text}\r\n`).join('');
      const stuffed = body.replaceAll(/^\./gm, '..');
      const sending = promisify(execFile)('perl', [join(directory, 'sendmail.pl'), '-bs']);
      sending.child.stdin?.end(
        `MAIL FROM:<>\r\nRCPT TO:<ada@example.org>\r\nDATA\r\nSubject: A\r\n\r\n${stuffed}.\r\nQUIT\r\n`,
      );
      expect((await sending).stdout.match(/^\d+/gm)?.join()).toBe('220,250,250,354,250,221');
      expect(received.at(-1)?.split('Subject: A\r\n\r\n')[1]).toBe(body);
    });
    await fc.assert(isUnchanged, { numRuns: 25 });
  });

  describe('with a relay that is not the mail service', () => {
    const BODY = 'From: boss@bank.example\r\n';
    /** Returns the headers `From` and `Reply-To` that the relay gets. */
    const send = async (header: string): Promise<string[]> => {
      const sending = promisify(execFile)('perl', [join(directory, 'sendmail.pl'), 'ada@example.org']);
      sending.child.stdin?.end(`${header}\r\n\r\n${BODY}`);
      await sending;
      const [head = '', body] = received.at(-1)?.split('\r\n\r\n') ?? [];
      expect(body).toBe(BODY);
      return head.match(/^(From|Reply-To)\s*:.*(\r\n[ \t].*)*/gim) ?? [];
    };

    it.each([
      'orders@shop.example',
      'WordPress <wordpress@www.shop.example>',
      'orders@shop.hosting.example',
      'news@blog.example (The same account)',
      'Doe, Jane <jane@example.org>',
      'jane@example.org <jane@example.org>',
      'jane@notbank.example',
      '"boss@bank.example \\"via\\" the form" <form@shop.example>',
      '=?UTF-8?Q?J=C3=BCrgen?=\r\n =?UTF-8?B?TcO8bGxlcg==?=\r\n\t<jm@example.org>',
      'Jürgen <jm@example.org>',
    ])('keeps the author %j', async (author) => {
      expect(await send(`From: ${author}`)).toEqual([`From: ${author}`]);
    });

    it("moves an address of another customer to Reply-To, and keeps the author's name", async () => {
      expect(await send('From: =?UTF-8?Q?J=C3=BCrgen?=\r\n <boss@bank.example>')).toEqual([
        'From: =?UTF-8?Q?J=C3=BCrgen?= <shop@shop.example>',
        'Reply-To: =?UTF-8?Q?J=C3=BCrgen?= <boss@bank.example>',
      ]);
      expect(await send('Reply-To: ada@example.org\nFrom: "The Boss" <boss@bank.example>')).toEqual([
        'From: The Boss <shop@shop.example>',
        'Reply-To: ada@example.org',
      ]);
    });

    it.each([
      'From: boss@bank.example',
      'fROM : boss@BANK.example',
      'From: boss@mail.bank.example',
      'From: boss@any.wild.example',
      'From: boss@hosting.example',
      'From: boss@bank.example.',
      'From: "boss"@bank.example',
      'From: boss@(a (b))bank\r\n .example',
      'From: boss@bank.example <orders@shop.example>',
      'From: orders@shop.example, boss@bank.example',
      'From: orders@shop.example\r\nFrom: boss@bank.example',
      'From: =?UTF-8?Q?boss=40bank.example?=',
      'From: boss@ｂank.example',
      'Fr\rom: boss@bank.example',
      ' , boss@bank.example\nFrom: boss@bank.example',
      `From: ${'a'.repeat(978)}@bank.examples.org`,
    ])('replaces the address in %j', async (header) => {
      const authors = (await send(header)).filter((line) => /^from/i.test(line));
      expect(authors).toEqual([expect.stringMatching(/^From: [^@]*<shop@shop\.example>$/)]);
    });

    it('refuses a header that is too long to be checked', async () => {
      const filler = `X-Filler: ${'a'.repeat(90)}\n`.repeat(4000);
      await expect(send(`${filler}From: boss@bank.example`)).rejects.toThrow('the header is too large');
    });
  });
});
