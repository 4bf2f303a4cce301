import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseAccessLine, parseErrorLine, parsePhpLine } from './log-lines.js';

const VISIT = '192.0.2.7 shop.example [2026-12-21T19:30:10+00:00] "GET /a HTTP/1.1" 200 5 "-" "curl/7.88.1" 0.002';
const FAILURE = '2026/12/21 19:30:10 [error] 71#71: *3 upstream timed out, client: 192.0.2.7, server: _';
const LOCAL_MS = new Date(2026, 11, 21, 19, 30, 10).getTime();
const hostOf = (rest: string): string | undefined => parseErrorLine(`${FAILURE}, request: "GET ${rest}`)?.host;

describe('a line of the access log', () => {
  it('has the site and the traffic, which its text leaves out', () => {
    expect(parseAccessLine(`${VISIT} shop 80 260 1797881410.125`)).toEqual({
      atMs: 1_797_881_410_125,
      text: VISIT,
      user: 'shop',
      receivedBytes: 80,
      sentBytes: 260,
    });
  });

  it('is skipped in the format of release 0.2, even if the visitor imitates the new fields', () => {
    expect(parseAccessLine(VISIT.replace('curl/7.88.1', ' 0.1 shop 1 1 1797881410.125'))).toBeNull();
  });
});

describe('a line of the error log', () => {
  it('has the local time, and the message without the process ids', () => {
    const entry = parseErrorLine(`${FAILURE}, request: "GET / HTTP/2.0", upstream: "unix:a", host: "shop.example"`);
    expect(entry?.atMs).toBe(LOCAL_MS);
    expect(entry?.text).toMatch(/^\[error\] upstream timed out, client: 192\.0\.2\.7/);
  });

  it.each([
    ['/ HTTP/1.1", host: "Shop.Example.:8080"', 'shop.example'],
    ['/ HTTP/1.1", host: "shop.example", referrer: "https://blog.example/"', 'shop.example'],
    ['http://shop.example/a HTTP/1.1", host: "blog.example"', 'shop.example'],
    ['/ HTTP/1.1", host: "shop.example", referrer: "a", host: "blog.example"', undefined],
    ['/ HTTP/1.0"', undefined],
  ])('belongs to the host that nginx has served: %s', (rest, host) => {
    expect(hostOf(rest)).toBe(host);
  });
});

describe('a line of the PHP log', () => {
  it.each([
    ['WARNING: [pool site-a] child 9 said into stderr: "NOTICE: PHP message: PHP Warning: "x""', 'PHP Warning: "x"'],
    ['WARNING: [pool site-a] child 9 said into stderr: "#0 {main}", pipe is closed', '#0 {main}'],
    ['WARNING: [pool site-a] child 9 exited on signal 9', 'WARNING: [pool site-a] child 9 exited on signal 9'],
  ])('is unwrapped if a worker wrote it: %s', (message, text) => {
    expect(parsePhpLine(`[21-Dec-2026 19:30:10] ${message}`)).toEqual({ atMs: LOCAL_MS, text });
  });
});

it('gives no invalid time for any damaged line', async () => {
  const samples = [
    `${VISIT} shop 80 260 1797881410.125`,
    `${FAILURE}, request: "GET / HTTP/1.1", host: "shop.example"`,
    '[21-Dec-2026 19:30:10] NOTICE: ready',
  ];
  const damaged = fc
    .tuple(fc.constantFrom(...samples), fc.nat(160), fc.nat(3), fc.string({ maxLength: 3 }))
    .map(([line, at, length, text]) => line.slice(0, at) + text + line.slice(at + length));
  await fc.assert(
    fc.property(damaged, (line) => {
      const entries = [parseAccessLine(line), parseErrorLine(line), parsePhpLine(line)];
      expect(
        entries.filter((entry) => entry !== null && !(Number.isSafeInteger(entry.atMs) && entry.atMs >= 0)),
      ).toEqual([]);
    }),
    { seed: 1, numRuns: 1000 },
  );
});
