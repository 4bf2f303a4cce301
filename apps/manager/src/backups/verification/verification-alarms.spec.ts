import { expect, it } from 'vitest';
import type { BackupSubject } from '../destination/backup-coverage.js';
import { findAlarms } from './verification-alarms.js';

const now = new Date('2026-12-21T12:00:00Z');
const verification = { checkedAt: null, failure: null, damage: null, revision: null };

it.each([
  ['all is well', {}, now, [], []],
  ['the node reports no verification', { verification: undefined }, null, [], []],
  ['no check ever ran', {}, null, [], ['backup-unverified: Nothing has been read back for 4 days.']],
  ['a site is never reached', {}, now, [null], ['backup-unverified: Not verified for 30 days: shop.']],
  ['a test restore failed', {}, now, ['No space.'], ['backup-unverified: Not verified: shop. No space.']],
  ['a prune failed', { warning: 'Not removed.' }, now, [], ['backup-warning: Not removed.']],
])('finds the alarms if %s', (_name, change, checkedAt, failures, expected) => {
  const backup = { state: 'done', detail: '', at: now.toISOString(), verification, ...change } as const;
  const store: BackupSubject = {
    kind: 'store',
    id: 'S',
    name: 'main',
    node: undefined,
    isExternalStore: false,
    backup,
  };
  const row = { subjectId: 'S', revision: null, firstSeenAt: new Date('2026-12-17T00:00:00Z'), checkedAt };
  const parts = failures.map((failure) => ({ subjectId: 'S', name: 'shop', failure }));
  const alarms = findAlarms(store, row, parts, now);
  expect(alarms.map(({ code, message }) => message.replace('Backups of the store main', code))).toEqual(expected);
});
