import { describe, expect, it } from 'vitest';
import { mayServe } from './may-serve.js';

type Report = NonNullable<Parameters<typeof mayServe>[1]>;

const OWN = '10.0.0.21';
const node = { roles: ['app-server'], addresses: [{ address: OWN }], isInMaintenance: false } as const;
const checking = (...states: string[]) =>
  ({
    addresses: [],
    virtualServices: states.map((state) => ({ realServers: [{ address: OWN, health: { state } }] })),
  }) as unknown as Report;
const holding = (device: string): Report => ({
  addresses: [{ address: '192.0.2.80', prefixLength: 24, mac: null, managed: true, device }],
  virtualServices: [],
});

describe(mayServe.name, () => {
  it.each([
    [[], true],
    [['unchecked'], true],
    [['up', 'down'], true],
    [['down', 'unchecked'], false],
  ])('judges a server whose checks are %j', (states, expected) => {
    expect(mayServe(node, null, [checking(...states)])).toBe(expected);
  });

  it('counts neither a node in maintenance nor a witness', () => {
    expect(mayServe({ ...node, isInMaintenance: true }, null, [checking('up')])).toBe(false);
    expect(mayServe({ ...node, roles: ['witness'] }, null, [])).toBe(false);
  });

  it('counts a director until another one has its virtual IP', () => {
    const director = { ...node, roles: ['director'] } as const;
    expect(mayServe(director, holding('eth0'), [holding('lo')])).toBe(true);
    expect(mayServe(director, holding('eth0'), [holding('eth0')])).toBe(false);
    expect(mayServe(director, holding('lo'), [])).toBe(false);
  });
});
