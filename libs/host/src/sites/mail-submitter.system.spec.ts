import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import fc from 'fast-check';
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
      domains: ['shop.example'],
    } as const;
    const table = renderSubmitterTable({ directory, logDirectory: directory, spoolDirectory: '/tmp/spool' }, relay, [
      site,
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
    const isUnchanged = fc.asyncProperty(fc.array(line), async (lines) => {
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
});
