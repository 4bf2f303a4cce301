import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { freePort } from '#libs/testing';
import {
  closeServers,
  eachLine,
  makeCertificates,
  probePort,
  serveScript,
  streamServer,
  tlsServer,
  type Script,
} from '../testing/little-servers.js';

type Certificates = Awaited<ReturnType<typeof makeCertificates>>;

/** A line-based protocol: the responses of a healthy server, and the error response of a broken one. */
interface Protocol {
  readonly kind: string;
  readonly greeting: string | null;
  readonly script: Script;
  /** A command of the script that a broken server answers with `refusal`. */
  readonly breaks: { readonly command: string; readonly refusal: string; readonly reason: RegExp };
  readonly login?: { readonly check: object; readonly command: string; readonly refusal: string };
  readonly startTls?: { readonly command: string; readonly text: string };
}

const credentials = { username: 'probe', password: 's3cret"\\' };
/** The lines of a Redis request other than the command itself. */
const RESP = { '*': null, $: null, probe: null, s3cret: null };
const PROTOCOLS: readonly Protocol[] = [
  {
    kind: 'smtp',
    greeting: '220-mail.example\r\n220 ESMTP',
    script: { EHLO: '250-mail.example\r\n250-STARTTLS\r\n250 HELP', QUIT: '221 bye' },
    breaks: { command: 'EHLO', refusal: '421 too busy', reason: /answered "421 too busy" to EHLO$/ },
    startTls: { command: 'STARTTLS', text: '220 go ahead' },
  },
  {
    kind: 'imap',
    greeting: '* OK ready',
    script: { a2: '* CAPABILITY IMAP4rev1\r\na2 OK done', a3: 'a3 OK logged in', a4: '* BYE\r\na4 OK' },
    breaks: { command: 'a2', refusal: 'a2 NO not now', reason: /answered "a2 NO not now" to CAPABILITY$/ },
    login: { check: credentials, command: 'a3', refusal: 'a3 NO wrong' },
    startTls: { command: 'a1', text: 'a1 OK begin' },
  },
  {
    kind: 'pop3',
    greeting: '+OK ready',
    script: { USER: '+OK', PASS: '+OK logged in', QUIT: '+OK bye' },
    breaks: { command: 'greeting', refusal: '-ERR locked', reason: /answered "-ERR locked" to the connection$/ },
    login: { check: credentials, command: 'PASS', refusal: '-ERR wrong' },
    startTls: { command: 'STLS', text: '+OK begin' },
  },
  {
    kind: 'ftp',
    greeting: '220-welcome\r\nthis is a line\r\n220 ready',
    script: { USER: '331 password', PASS: '230 in', QUIT: '221 bye' },
    breaks: { command: 'greeting', refusal: '530 full', reason: /answered "530 full" to the connection$/ },
    login: { check: credentials, command: 'PASS', refusal: '530 wrong' },
    startTls: { command: 'AUTH TLS', text: '234 begin' },
  },
  {
    kind: 'redis',
    greeting: null,
    script: { ...RESP, PING: '+PONG', AUTH: '+OK' },
    breaks: { command: 'PING', refusal: '-LOADING', reason: /answered "-LOADING" to PING$/ },
    login: { check: credentials, command: 'AUTH', refusal: '-WRONGPASS no' },
  },
];

describe.each(PROTOCOLS)('a $kind check', ({ kind, greeting, script, breaks, login, startTls }) => {
  let certificates: Certificates;
  beforeAll(async () => {
    certificates = await makeCertificates();
  });
  afterEach(closeServers);
  const check = (changes: object = {}) => ({ kind, ...changes });
  const broken = (answer: string | null) =>
    breaks.command === 'greeting'
      ? serveScript(answer, script)
      : serveScript(greeting, { ...script, [breaks.command]: answer });

  it('passes with a healthy server', async () => {
    const port = await streamServer(serveScript(greeting, script));
    const { ok, reason } = await probePort(port, check());
    expect({ ok, reason }).toEqual({ ok: true, reason: expect.stringContaining(`127.0.0.1 port ${port}`) as string });
  });

  it('fails on a wrong response, and quotes it', async () => {
    const { ok, reason } = await probePort(await streamServer(broken(breaks.refusal)), check());
    expect(ok).toBe(false);
    expect(reason).toMatch(breaks.reason);
  });

  it('fails on a malformed response', async () => {
    const port = await streamServer((socket) => socket.end('\u0000\u0001nonsense\r\n'.repeat(3)));
    expect(await probePort(port, check())).toMatchObject({ ok: false });
  });

  it('fails when the server hangs, and names the last step', async () => {
    const { ok, reason, latencyMs } = await probePort(await streamServer(broken(null)), check({ timeoutMs: 400 }));
    expect({ ok, reason }).toEqual({
      ok: false,
      reason: expect.stringMatching(/^no answer from 127.0.0.1 port \d+ in 400 ms after [\w ]+$/) as string,
    });
    expect(latencyMs).toBeLessThan(10_000);
  });

  it('fails when the server refuses or closes the connection', async () => {
    expect((await probePort(await freePort(), check())).reason).toMatch(/^connection refused/);
    const rude = await streamServer((socket) => socket.end());
    expect((await probePort(rude, check())).reason).toMatch(/closed the connection|connection reset/);
  });

  it('passes when a slow server answers within the timeout', async () => {
    const port = await streamServer((socket) => void setTimeout(() => serveScript(greeting, script)(socket), 150));
    expect(await probePort(port, check())).toMatchObject({ ok: true });
  });

  it('verifies implicit TLS', async () => {
    const tls = { verify: true, ca: certificates.ca };
    const good = await tlsServer(certificates.good, serveScript(greeting, script));
    expect(await probePort(good, check({ security: 'implicit', tls }))).toMatchObject({ ok: true });
    const expired = await tlsServer(certificates.expired, serveScript(greeting, script));
    const { ok, reason } = await probePort(expired, check({ security: 'implicit', tls }));
    expect(ok).toBe(false);
    expect(reason).toMatch(/has expired/);
  });

  it.runIf(startTls !== undefined)('upgrades the connection with STARTTLS', async () => {
    const { command, text } = startTls!;
    const serve = (which: 'good' | 'expired') =>
      streamServer(serveScript(greeting, { [command]: { text, tls: certificates[which] }, ...script }));
    const config = check({ security: 'starttls', tls: { verify: true, ca: certificates.ca } });
    expect(await probePort(await serve('good'), config)).toMatchObject({ ok: true });
    expect((await probePort(await serve('expired'), config)).reason).toMatch(/has expired/);
    const forgetful = await streamServer(serveScript(greeting, { [command]: `${text}\r\ninjected`, ...script }));
    expect(await probePort(forgetful, config)).toMatchObject({ ok: false });
  });

  it.runIf(login !== undefined)('logs in without showing the password', async () => {
    const config = check(login!.check);
    const good = await probePort(await streamServer(serveScript(greeting, script)), config);
    expect(good).toMatchObject({ ok: true });
    expect(good.raw).not.toContain('s3cret');
    const refusing = await streamServer(serveScript(greeting, { ...script, [login!.command]: login!.refusal }));
    const bad = await probePort(refusing, config);
    expect(bad.ok).toBe(false);
    expect(`${bad.reason}${bad.raw ?? ''}`).not.toContain('s3cret');
    if (kind !== 'redis') {
      const hostile = await probePort(await streamServer(serveScript(greeting, script)), {
        ...config,
        password: 'a\r\nQUIT',
      });
      expect(hostile.reason).toContain('contains a line break');
    }
  });
});

describe('a check of the Redis role', () => {
  afterEach(closeServers);
  it.each([
    ['master', true],
    ['slave', false],
  ])('with the expected role %s', async (role, ok) => {
    const port = await streamServer(
      serveScript(null, { ...RESP, PING: '+PONG', ROLE: '*3\r\n$6\r\nmaster\r\n:0\r\n*0' }),
    );
    expect((await probePort(port, { kind: 'redis', role })).ok).toBe(ok);
  });
});

describe('the closing command of a check', () => {
  afterEach(closeServers);

  it.each([
    ['smtp', '220 ready', { EHLO: '250 hello' }, 'QUIT'],
    ['pop3', '+OK ready', {}, 'QUIT'],
    ['ftp', '220 ready', {}, 'QUIT'],
    ['imap', '* OK ready', { a2: 'a2 OK done' }, 'a4 LOGOUT'],
  ])('of %s waits for the complete response', async (kind, greeting, script, farewell) => {
    const heard: string[] = [];
    const port = await streamServer((socket) => {
      serveScript(greeting, { ...script, [farewell]: null })(socket);
      eachLine(socket, (line) => {
        if (line !== farewell) return;
        setTimeout(() => {
          heard.push('answer');
          socket.write('221 bye\r\n');
        }, 50);
      });
      socket.on('close', (hasFailed) => heard.push(hasFailed ? 'broken' : 'closed'));
    });
    const { ok, raw } = await probePort(port, { kind });
    expect(ok).toBe(true);
    expect(raw).toMatch(/< 221 bye$/);
    await expect.poll(() => heard).toEqual(['answer', 'closed']);
  });

  it('does not affect the result when it gets no response', async () => {
    const port = await streamServer(serveScript('220 ready', { EHLO: '250 hello', QUIT: null }));
    expect(await probePort(port, { kind: 'smtp', timeoutMs: 200 })).toMatchObject({ ok: true });
  });
});

describe('HELO', () => {
  afterEach(closeServers);
  it('is sent to a server that does not support EHLO', async () => {
    const port = await streamServer(serveScript('220 old', { EHLO: '502 what?', HELO: '250 hello' }));
    expect(await probePort(port, { kind: 'smtp' })).toMatchObject({ ok: true });
  });
});
