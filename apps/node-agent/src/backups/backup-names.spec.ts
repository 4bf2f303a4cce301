import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { BACKUP_NAME, BACKUPS_LISTED } from '#libs/contracts';
import { FIRST_BACKUP, formatTimeName, nameSnapshots, selectListed } from './backup-names.js';
import type { Snapshot } from './snapshots.js';

const DAY = '2026-12-20';
const savedAt = (time: string, occasion?: string): Snapshot => ({
  id: time,
  at: new Date(`${DAY}T${time}Z`),
  path: '/main',
  without: [],
  backupName: DAY,
  occasion,
});
const listNames = (...snapshots: Snapshot[]): string[] => [...nameSnapshots(snapshots).keys()];

describe(nameSnapshots.name, () => {
  it('leaves the day to the oldest of the snapshots that release 0.3 saved under it', () => {
    expect(listNames(savedAt('14:05:09'), savedAt('02:30:00'))).toEqual([`${DAY}T14:05:09Z`, DAY]);
  });

  it('names a backup from the command line after its start, which its files and databases share', () => {
    const [early, late] = [`${DAY}T01:00:00Z`, `${DAY}T14:00:00Z`];
    const snapshots = [savedAt('14:05:09', late), savedAt('02:30:00'), savedAt('01:02:00', early)];
    expect(listNames(...snapshots)).toEqual([late, DAY, early]);
  });

  it("prefers the admin's backup to the one that a new node made unasked", () => {
    const snapshots = [savedAt('14:05:09', `${DAY}T14:00:00Z`), savedAt('13:00:00', FIRST_BACKUP)];
    expect(listNames(...snapshots)).toEqual([DAY, `${DAY}T13:00:00Z`]);
  });

  it('gives every snapshot a valid name of its own', async () => {
    const occasion = fc.constantFrom(undefined, FIRST_BACKUP, `${DAY}T14:00:01Z`);
    const snapshot = fc.tuple(fc.nat(3), occasion).map(([second, why]) => savedAt(`14:00:0${second}`, why));
    const property = fc.property(fc.array(snapshot), (snapshots) => {
      const named = nameSnapshots(snapshots);
      expect([...named.values()]).toEqual(snapshots);
      for (const name of named.keys()) expect(name).toMatch(BACKUP_NAME);
    });
    await fc.assert(property, { seed: 20 });
  });
});

it('lists the nightly backups despite a great many newer ones', () => {
  const extras = Array.from({ length: 200 }, (_, index) => formatTimeName(new Date(2e12 - index * 60_000)));
  expect(selectListed([...extras, DAY])).toEqual([...extras.slice(0, BACKUPS_LISTED - 1), DAY]);
});

it('lists monthly backups behind any number of daily ones', () => {
  const days = Array.from({ length: 150 }, (_, age) =>
    new Date(Date.UTC(2026, 11, 31 - age)).toISOString().slice(0, 10),
  );
  const listed = selectListed([...days, '2026-07-31'], { keptDays: 150, keptMonths: 6 });
  expect(listed.slice(BACKUPS_LISTED)).toEqual(['2026-08-31', '2026-07-31']);
});
