import { expect, it } from 'vitest';
import type { MachineReport } from '#libs/contracts';
import { UsagePace } from './usage-pace.js';

/** Returns how many directories the reports at these seconds list. */
function listed(count: number, seconds: readonly number[]): unknown[] {
  const pace = new UsagePace();
  const folders = Array.from({ length: count }, (_, at) => ({ name: `site-${at}`, usedBytes: 1, usedFiles: 1 }));
  const report = { stores: [{ id: 'main', folders }] } as MachineReport;
  return seconds.map((second) => {
    const [store] = pace.thin(report, second * 1000).stores ?? [];
    return store?.isUsageOmitted === true ? 'omitted' : store?.folders.length;
  });
}

it('reports the usage of many directories every 30 seconds', () => {
  expect(listed(100, [0, 2, 28, 30, 32])).toEqual([100, 'omitted', 'omitted', 100, 'omitted']);
});

it('always reports the usage of a few directories', () => {
  expect(listed(5, [0, 2])).toEqual([5, 5]);
});

it('reports the sizes of many databases every 30 seconds, and a new database at once', () => {
  const pace = new UsagePace();
  const sizes = Array.from({ length: 100 }, (_, at) => ({ name: `db_${at}`, bytes: 1 }));
  const report = { databaseServers: [{ id: 'main', sizes }] } as MachineReport;
  expect([0, 2000, 30_000].map((ms) => pace.thin(report, ms).databaseServers)).toEqual([
    [{ id: 'main', sizes }],
    [{ id: 'main', sizes: [], isUsageOmitted: true }],
    [{ id: 'main', sizes }],
  ]);
  sizes.push({ name: 'new', bytes: 0 });
  expect(pace.thin(report, 32_000).databaseServers?.[0]?.sizes).toHaveLength(101);
});
