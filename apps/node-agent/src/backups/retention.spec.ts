import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { selectExpired, selectExpiredDumps } from './retention.js';
import type { Snapshot } from './snapshots.js';

const snapshot = (id: string, time: string, path = '/main', without: string[] = []): Snapshot => ({
  id,
  at: new Date(`2026-12-${time}:00`),
  path,
  without,
});

describe(selectExpired.name, () => {
  const expiredOf = (snapshots: Snapshot[]): string[] =>
    selectExpired(snapshots, { root: '/main', sites: ['shop', 'blog'], keptDays: 2 }).map(({ id }) => id);

  it('keeps every snapshot of the last days, and ages out a path that is no longer used', () => {
    const snapshots = [
      snapshot('evening', '20T18:00'),
      snapshot('morning', '20T02:30'),
      snapshot('shop', '10T02:31', '/main/shop'),
      snapshot('rest', '10T02:30', '/main', ['shop']),
      snapshot('old shop', '09T02:31', '/main/shop'),
      snapshot('old rest', '09T02:30', '/main', ['shop']),
    ];
    expect(expiredOf(snapshots)).toEqual(['old shop', 'old rest']);
  });

  it('keeps the last backup of a site that has failed since', () => {
    const failed = ['20', '19', '18'].map((day) => snapshot(day, `${day}T02:30`, '/main', ['shop']));
    expect(expiredOf([...failed, snapshot('17', '17T02:30'), snapshot('16', '16T02:30')])).toEqual(['18', '16']);
  });

  it('keeps the last complete backup of a site whose files have been unreadable since', () => {
    const lacking = ['20', '19', '18'].map((day) => ({ ...snapshot(day, `${day}T02:30`), incomplete: ['shop'] }));
    expect(expiredOf([...lacking, snapshot('17', '17T02:30'), snapshot('16', '16T02:30')])).toEqual(['18', '16']);
  });
});

const named = (backupName: string, databaseIds: string[] = []): Snapshot => ({
  id: backupName,
  at: new Date(backupName),
  path: '/store/shop',
  without: [],
  backupName,
  databaseIds,
});

it('keeps the nightly backup when a user makes another one on that day', () => {
  const snapshots = [named('2026-12-20T14:05:00Z'), named('2026-12-20'), named('2026-12-19T09:00:00Z')];
  expect(selectExpired(snapshots, { root: '/store', sites: ['shop'], keptDays: 1 })).toEqual([snapshots[2]]);
});

it('keeps the nightly backup when a later one of that day has another day in UTC', () => {
  vi.stubEnv('TZ', 'Asia/Tokyo');
  onTestFinished(() => void vi.unstubAllEnvs());
  const snapshots = [named('2026-12-19T23:00:00Z'), named('2026-12-20')];
  expect(selectExpired(snapshots, { root: '/store', sites: ['shop'], keptDays: 1 })).toEqual([]);
});

it('keeps the newest dump of each current database, however old it is', () => {
  const snapshots = [
    named('2026-12-20', ['a']),
    named('2026-12-19', ['a', 'removed']),
    named('2026-12-18', ['a', 'b']),
  ];
  expect(selectExpiredDumps(snapshots, { databaseIds: ['a', 'b'], keptDays: 1 })).toEqual([snapshots[1]]);
});

it("keeps a monthly dump of a database that the month's last backup lacks", () => {
  const snapshots = [
    named('2026-12-20', ['a', 'b']),
    named('2026-11-30', ['a']),
    named('2026-11-29', ['a', 'b']),
    named('2026-11-28', ['a', 'b']),
    named('2026-10-31', ['a', 'b']),
  ];
  const expired = selectExpiredDumps(snapshots, { databaseIds: ['a', 'b'], keptDays: 1, keptMonths: 2 });
  expect(expired).toEqual(snapshots.slice(3));
});
