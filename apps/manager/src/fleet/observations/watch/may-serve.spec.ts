import { describe, expect, it } from 'vitest';
import { mayServe } from './may-serve.js';

type Report = NonNullable<Parameters<typeof mayServe>[1]>;

const OWN = '10.0.0.21';
const node = { id: 'N', roles: ['app-server'], addresses: [{ address: OWN }], isInMaintenance: false } as const;
const checking = (...states: string[]) =>
  ({
    addresses: [],
    virtualServices: states.map((state) => ({
      realServers: [
        { address: OWN, health: { state }, config: { weight: 1 }, activeConnections: 0, persistentConnections: 0 },
      ],
    })),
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
    expect(mayServe(node, checking(), [checking(...states)])).toBe(expected);
  });

  it('does not trust checks that a reporting node fails too, while the pool goes on using its failing servers', () => {
    const OTHER = '10.0.0.22';
    const pool = (weight: number): Report => {
      const report = checking('down');
      const { realServers } = report.virtualServices[0]!;
      Object.assign(realServers[0]!, { config: { weight } });
      realServers.push({ ...realServers[0]!, address: OTHER });
      return report;
    };
    const other = { ...checking(), addresses: [{ address: OTHER, managed: false, device: 'eth0' }] } as Report;
    const others = [[pool(1), other], [pool(1)], [pool(0), other]];
    expect(others.map((fresh) => mayServe(node, checking(), fresh))).toEqual([true, false, false]);
  });

  it('goes by the last checks of a director that is silent too, although no node hears the agent', () => {
    const deaf = { ...checking(), arbiter: { heartbeats: [{ machineId: 'N', isHeard: false }] } } as Report;
    expect(mayServe(node, checking(), [deaf], [checking('up')])).toBe(true);
    expect(mayServe(node, checking(), [deaf], [checking('down')])).toBe(false);
    expect(mayServe(node, checking(), [deaf, checking('down')], [checking('up')])).toBe(false);
  });

  it('counts neither a node in maintenance nor a witness', () => {
    expect(mayServe({ ...node, isInMaintenance: true }, null, [checking('up')])).toBe(false);
    expect(mayServe({ ...node, roles: ['witness'] }, checking(), [])).toBe(false);
  });

  it('counts a drained server only while it has clients', () => {
    const drained = (persistentConnections: number): Report => {
      const report = checking('up');
      Object.assign(report.virtualServices[0]!.realServers[0]!, { config: { weight: 0 }, persistentConnections });
      return report;
    };
    expect([0, 1].map((count) => mayServe(node, checking(), [drained(count)]))).toEqual([false, true]);
  });

  it.each([
    ['stores', 'ready'],
    ['databaseServers', 'serving'],
    ['writerRoles', 'active'],
  ])('counts a node with %s until another one has taken over, or nobody hears it', (field, state) => {
    const holder = { ...node, roles: [] };
    const active = { ...checking(), [field]: [{ id: 'main', state }] };
    const hearing = (isHeard: boolean) => ({ ...checking(), arbiter: { heartbeats: [{ machineId: 'N', isHeard }] } });
    const others = [checking(), hearing(true), hearing(false), active] as Report[];
    expect(others.map((other) => mayServe(holder, active, [other]))).toEqual([true, true, false, false]);
  });

  it('counts a storage node only while its stores answer', () => {
    const storage = { ...checking(), stores: [{ id: 'main', state: 'ready' }] } as Report;
    const mounting = (state: string) => ({ ...checking(), mounts: [{ id: 'main', state }] }) as Report;
    const judge = (state: string) => mayServe({ ...node, roles: ['storage'] }, storage, [mounting(state)]);
    expect(['mounted', 'hung'].map(judge)).toEqual([true, false]);
  });

  it('counts a director until another one has its virtual IP', () => {
    const director = { ...node, roles: ['director'] } as const;
    expect(mayServe(director, holding('eth0'), [holding('lo')])).toBe(true);
    expect(mayServe(director, holding('eth0'), [holding('eth0')])).toBe(false);
    expect(mayServe(director, holding('lo'), [])).toBe(false);
  });
});
