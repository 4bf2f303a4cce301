import { describe, expect, it } from 'vitest';
import type { MachineReport } from '#libs/contracts';
import type { Observation } from './freshness.js';
import { machineCondition } from './machine-condition.js';

const now = new Date('2026-11-21T10:00:00.000Z');
const ago = (seconds: number): Date => new Date(now.getTime() - seconds * 1000);
const machine = { name: 'node-1', state: 'member' } as const;

const report: MachineReport = {
  kind: 'machine',
  at: now.toISOString(),
  agentVersion: '0.4.0',
  bootId: 'b',
  hostname: 'h',
  kernelRelease: '6.1',
  uptimeSeconds: 1,
  roles: [],
  appliedRevision: 4,
  failures: [],
  addresses: [],
  virtualServices: [],
  schedulers: [],
  ipvs: null,
  services: [],
  load: null,
};
const seen = (change: Partial<MachineReport> = {}, seconds = 1): Observation => ({
  report: { ...report, ...change },
  observedAt: ago(seconds),
});

const ALL = { revision: 4, behindSince: null };

describe(machineCondition.name, () => {
  it.each([
    ['up', 'is reporting', seen(), ALL],
    ['unknown', 'has been silent for 11 s', seen({}, 11), ALL],
    ['unknown', 'has not reported yet', null, ALL],
    ['degraded', 'eth0: no such device (and 1 more)', seen({ failures: Array(2).fill(failure()) as [] }), ALL],
    ['up', 'Running; configuration 5 is being applied.', seen(), { revision: 5, behindSince: ago(40) }],
    ['degraded', 'Configuration 5', seen(), { revision: 5, behindSince: ago(61) }],
    [
      'degraded',
      'ahead of the restored database: it has configuration 4, not 3',
      seen(),
      { revision: 3, behindSince: null },
    ],
    [
      'degraded',
      'node-1 is running without walls, because its agent (release 0.4.0) is too old. Update the agent.',
      seen(),
      { ...ALL, leftOut: ['walls'] },
    ],
    ['up', 'is reporting', seen({ sections: ['walls'] }), { ...ALL, leftOut: ['walls'] }],
    ['degraded', 'its agent (0.3.2) is older than release 0.4', seen({ agentVersion: '0.3.2' }), ALL],
    ['degraded', 'Failed: web', seen({ services: [service('failed')] }), ALL],
    ['up', 'is reporting', seen({ services: [service('stopped')] }), ALL],
  ] as const)('is %s: %s', (state, reason, observation, desired) => {
    const condition = machineCondition(machine, observation, desired, now);
    expect(condition.state).toBe(state);
    expect(condition.reason).toContain(reason);
  });

  it.each(['joining', 'quarantined'] as const)('ignores the reports of a node that is %s', (state) => {
    expect(machineCondition({ name: 'node-1', state }, seen(), ALL, now).state).toBe('unknown');
  });
});

function failure(): MachineReport['failures'][number] {
  return { subject: 'eth0', message: 'no such device' };
}

function service(state: 'failed' | 'stopped'): MachineReport['services'][number] {
  return { name: 'web', state, detail: '', since: now.toISOString() };
}
