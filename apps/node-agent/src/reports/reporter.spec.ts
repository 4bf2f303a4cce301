import { expect, it, vi } from 'vitest';
import { Reporter, type ReporterOptions } from './reporter.js';

it('reports again within seconds after a report that took minutes', async () => {
  let ms = 0;
  let costMs = 0;
  const told: number[] = [];
  const clock = {
    monotonicMs: () => ms,
    now: () => new Date(ms),
    sleep: async (waitMs: number) => {
      ms += waitMs;
      await new Promise(setImmediate);
    },
  };
  const slowly = (): Promise<null> => {
    ms += costMs;
    return Promise.resolve(null);
  };
  const outbox = {
    machineReport: () => {
      told.push(ms);
      costMs = told.length === 2 ? 120_000 : 0;
    },
  };
  const reporter = new Reporter({
    clock,
    outbox,
    isConnected: () => true,
    features: [],
    reportFeatures: slowly,
    certificate: () => Promise.resolve(null),
    leaveRequest: () => null,
    programUpdates: { report: () => [] },
    findMissingPackages: () => Promise.resolve([]),
    abilities: [],
    listInstalledPackages: () => Promise.resolve([]),
    resources: () => Promise.resolve(null),
    tunnels: { names: () => Promise.resolve([]) },
    ipvs: { names: () => Promise.resolve([]) },
    machine: {},
    identity: { member: () => null },
    copyCheck: { reason: () => null, failures: () => [] },
    documents: { current: () => null },
    reconciler: { state: () => ({ appliedRevision: 0, applied: {}, failures: [], serviceFailures: [] }) },
    log: { error: (_what: string, about: object) => expect.fail(JSON.stringify(about)) },
  } as unknown as ReporterOptions);
  reporter.start();
  await vi.waitFor(() => expect(told.length).toBeGreaterThan(3));
  await reporter.stop();
  const [, , slow = 0, next = 0] = told;
  expect(next - slow).toBeLessThanOrEqual(5000);
});

it('reports its sections and resources before it has a document', async () => {
  const nothing = (): Promise<null> => Promise.resolve(null);
  const reporter = new Reporter({
    clock: { monotonicMs: () => 0, now: () => new Date() },
    outbox: {},
    machine: {},
    features: [],
    reportFeatures: () => Promise.resolve({}),
    resources: () => Promise.resolve({ processors: 2 }),
    tunnels: { names: nothing },
    ipvs: { names: () => Promise.resolve(['ip_vs']) },
    leaveRequest: () => null,
    programUpdates: { report: () => [] },
    abilities: [],
    identity: { member: () => null },
    documents: { current: () => null },
    certificate: () => Promise.resolve({ expiresAt: new Date().toISOString(), csrPem: null }),
    copyCheck: { reason: () => 'it was elsewhere', failures: () => [] },
    reconciler: { state: () => ({ appliedRevision: 0, applied: {}, failures: [], serviceFailures: [] }) },
    findMissingPackages: () => Promise.resolve([]),
  } as unknown as ReporterOptions);
  expect(Object.keys(await reporter.report())).toEqual(
    expect.arrayContaining(['certificate', 'hasIpvs', 'held', 'resources', 'sections']),
  );
});
