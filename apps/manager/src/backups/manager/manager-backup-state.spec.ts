import { describe, expect, it } from 'vitest';
import type { StoredRecord } from '../model/destination-record.js';
import { isManagerBackupDue, judgeManagerBackup } from './manager-backup-state.js';

const now = new Date('2026-12-20T12:00:00Z');
const ago = (minutes: number): Date => new Date(now.getTime() - minutes * 60_000);
const recordOf = (state: StoredRecord['state'], minutes: number, more: Partial<StoredRecord> = {}): StoredRecord => ({
  destinationHash: 'present',
  state,
  detail: '',
  begunAt: ago(minutes),
  touchedAt: ago(minutes),
  savedAt: null,
  ...more,
});

describe("the manager's backup", () => {
  it.each([
    ['has never run', null, null, 'waiting', true],
    ['ran only for a former destination', recordOf('done', 5, { destinationHash: 'former' }), null, 'waiting', true],
    ['was just requested', null, ago(1), 'waiting', false],
    ['was requested in vain', recordOf('done', 600), ago(3), 'failed', false],
    ['was requested during a long run', recordOf('done', 30, { touchedAt: now }), ago(20), 'waiting', false],
    ['takes long', recordOf('running', 90, { touchedAt: now }), null, 'running', false],
    ['was killed', recordOf('running', 3), null, 'failed', false],
    ['failed an hour ago', recordOf('failed', 60), null, 'failed', true],
    ['ran last night', recordOf('done', 24 * 60), null, 'done', false],
    ['has missed a night', recordOf('done', 26 * 60), null, 'done', true],
  ])('%s', (_name, record, requestedAt, state, isDue) => {
    const facts = { now, destinationHash: 'present', record, requestedAt };
    expect([judgeManagerBackup(facts).state, isManagerBackupDue(facts, null)]).toEqual([state, isDue]);
  });

  it('follows each backup of the sites', () => {
    const facts = { now, destinationHash: 'present', record: recordOf('done', 10), requestedAt: null };
    expect([ago(11), ago(9)].map((savedAt) => isManagerBackupDue(facts, savedAt))).toEqual([false, true]);
  });
});
