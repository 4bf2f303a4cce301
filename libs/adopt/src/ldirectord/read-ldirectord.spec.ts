import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { IpvsService } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { plainServices } from '../service.arbitrary.js';
import { readLdirectord } from './read-ldirectord.js';

const METHODS = { 'direct-routing': 'gate', masquerading: 'masq', tunneling: 'ipip' } as const;
const maskOf = (length: number): string => {
  const bits = '1'.repeat(length).padEnd(32, '0');
  return [0, 8, 16, 24].map((at) => Number.parseInt(bits.slice(at, at + 8), 2)).join('.');
};

function render({ key, config, realServers }: IpvsService): string {
  if (key.kind !== 'address') throw new Error('not written here');
  return [
    `virtual = ${key.address}:${key.port}`,
    `\tprotocol = ${key.protocol}`,
    `\tscheduler=${config.scheduler}`,
    '\tchecktype = on',
    ...(config.persistence === null
      ? []
      : [
          `\tpersistent = ${config.persistence.timeoutSeconds}`,
          `\tnetmask = ${maskOf(config.persistence.prefixLength)}`,
        ]),
    ...realServers.map(
      ({ address, port, config: { forwardingMethod, weight } }) =>
        `\treal = ${address}:${port} ${METHODS[forwardingMethod]} ${weight}`,
    ),
  ].join('\n');
}

const refusalOf = (text: string): string => {
  try {
    readLdirectord(text);
  } catch (error) {
    if (error instanceof DomainError) return error.message;
    throw error;
  }
  return '';
};

describe(readLdirectord.name, () => {
  it('reads what was written', async () => {
    await fc.assert(
      fc.property(plainServices, (services) => {
        const { services: read, notTaken } = readLdirectord(services.map(render).join('\n'));
        expect(read.map(({ key, config, realServers }) => ({ key, config, realServers }))).toEqual(services);
        expect(notTaken).toEqual([]);
      }),
    );
  });

  it('lists an unknown directive, wherever it appears', async () => {
    await fc.assert(
      fc.property(plainServices, fc.nat(), (services, where) => {
        const lines = services.map(render).join('\n').split('\n');
        const at = where % (lines.length + 1);
        const indent = at > 0 && lines[at - 1] !== '' ? '    ' : '';
        const text = [...lines.slice(0, at), `${indent}frobnicate = 7`, ...lines.slice(at)].join('\n');
        expect(readLdirectord(text).notTaken).toContainEqual(
          expect.objectContaining({ line: at + 1, text: 'frobnicate = 7' }),
        );
      }),
    );
  });

  it('either parses any text or rejects it with a line and column', async () => {
    const words = [
      'virtual=',
      'virtual6=',
      '10.0.0.1:80',
      '[fd00::1]:80',
      '\n',
      '\n\t',
      'real=',
      'gate',
      '"',
      '->',
      '7',
    ];
    const texts = fc.array(fc.constantFrom(...words, 'request="x"', '#', 'checktype=2', ' '), { maxLength: 60 });
    await fc.assert(
      fc.property(texts, (parts) => {
        const refusal = refusalOf(parts.join(''));
        expect(refusal === '' || /^ldirectord\.cf, line \d+, column \d+: .+\.$/.test(refusal)).toBe(true);
      }),
      { numRuns: 500 },
    );
  });

  it.each([
    ['nonsense', 'line 1, column 1: this line is not a directive'],
    ['\n    real = 10.0.0.1:80 gate', 'line 2, column 5: this line is indented but is not inside a virtual section'],
  ])('refuses %j', (text, message) => {
    expect(refusalOf(text)).toContain(message);
  });

  /** The check interval, the connect timeout and the negotiate timeout, in seconds. */
  const paceOf = (file: string, own: string): number[] => {
    const read = (type: string): number[] =>
      readLdirectord(`${file}\nvirtual=192.0.2.1:25\n\treal=10.0.0.1:25 gate\n\tchecktype=${type}\n\t${own}\n`)
        .services.flatMap(({ health }) => health.checks)
        .flatMap(({ intervalMs, timeoutMs }) => [intervalMs / 1000, timeoutMs / 1000]);
    return [...read('connect'), ...read('negotiate').slice(1)];
  };

  it.each([
    ['', '', [10, 5, 30]],
    ['checktimeout=3', 'negotiatetimeout=12', [10, 12, 12]],
    ['negotiatetimeout=30', 'checktimeout=2', [10, 2, 2]],
    ['checktimeout=3 # short\nnegotiatetimeout = 8', '', [10, 3, 8]],
    ['checkinterval=5  # seconds', 'checkinterval=60', [5, 5, 30]],
    ['checkinterval=5\nfork=yes', 'checkinterval=60', [60, 5, 30]],
  ])('reads the interval and timeouts from %j and %j', (file, own, times) => {
    expect(paceOf(file, own)).toEqual(times);
  });

  it('runs all checks on every server when the servers have different checks, and reports that', () => {
    const text =
      'virtual=192.0.2.1:80\n\treal=10.0.0.1:80 gate 1 "a", "A"\n\treal=10.0.0.2:80 gate 1 "b", "B"\n\tservice=http\n';
    const [service] = readLdirectord(text).services;
    expect(service?.health).toMatchObject({
      combine: 'any',
      checks: [
        { kind: 'http', target: '/a', expect: 'A' },
        { kind: 'http', target: '/b', expect: 'B' },
      ],
    });
    expect(service?.remarks).toContainEqual(expect.stringContaining('have different requests'));
  });
});
