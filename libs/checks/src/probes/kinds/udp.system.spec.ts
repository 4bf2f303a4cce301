import { afterEach, describe, expect, it } from 'vitest';
import { freePort } from '#libs/testing';
import type { MachinePort } from '../wire/dialer.js';
import { closeServers, datagramServer, probePort, PATIENCE_MS } from '../../testing/little-servers.js';
import { payloadBytes } from './udp.js';

const check = (changes: object = {}) => ({ kind: 'udp', timeoutMs: 200, ...changes });

describe('a UDP check', () => {
  afterEach(closeServers);

  it('passes without a reply when none is required and the host is up', async () => {
    const port = await datagramServer(() => null);
    for (const silent of [{}, { send: 'hello', requireReply: false }]) {
      expect(await probePort(port, check(silent))).toMatchObject({
        ok: true,
        reason: `127.0.0.1 port ${port} was silent after a datagram, and the host itself answers`,
      });
    }
  });

  it.each([
    ['silent', false, /neither ping nor ARP$/],
    ['unknown', true, /unknown whether the host is up/],
  ] as const)('judges a silent server whose machine is %s', async (sign, ok, reason) => {
    const asked: string[] = [];
    const machines: MachinePort = {
      signOf: ({ address }) => {
        asked.push(address);
        return Promise.resolve(sign);
      },
    };
    const port = await datagramServer(() => null);
    const result = await probePort(port, check(), { machineAddress: '10.0.0.7' }, { machines });
    expect(result.reason).toMatch(reason);
    expect(result.ok).toBe(ok);
    expect(asked).toEqual(['10.0.0.7']);
  });

  it('fails on an ICMP error', async () => {
    const port = await freePort();
    expect(await probePort(port, check())).toMatchObject({
      ok: false,
      reason: `connection refused: 127.0.0.1 port ${port}`,
    });
  });

  it('requires a reply when it sends a payload, unless configured otherwise', async () => {
    const port = await datagramServer(() => null);
    expect(await probePort(port, check({ send: 'hello' }))).toMatchObject({
      ok: false,
      reason: `no answer from 127.0.0.1 port ${port} in 200 ms after a datagram of 5 bytes`,
    });
  });

  it.each([
    [{ send: 'hex:00ff 41', expect: '^A$' }, true],
    [{ send: 'hex:00ff 41', expect: '^B$' }, false],
    [{ send: 'hex:00ff 41', expect: 'A', inverse: true }, false],
  ])('checks the reply to %j', async (changes, ok) => {
    const port = await datagramServer((bytes) => bytes.subarray(2));
    expect((await probePort(port, check({ requireReply: true, timeoutMs: PATIENCE_MS, ...changes }))).ok).toBe(ok);
  });

  it('reads a payload as text or as hexadecimal digits', () => {
    expect(payloadBytes('hex:0aFF').toString('hex')).toBe('0aff');
    expect(payloadBytes('hex: of course').toString()).toBe('hex: of course');
  });
});
