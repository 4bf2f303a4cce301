import { describe, expect, it } from 'vitest';
import { newsOf, type NotificationState, type WatchedAlarm } from './news.js';

const NOW = new Date(86_400_000);
const ALARM: WatchedAlarm = {
  id: 'A',
  code: 'node-state',
  severity: 'error',
  subject: 'web-1',
  message: 'down',
  raisedAt: new Date(0),
  clearedAt: null,
  isAcknowledged: false,
  isInMaintenance: false,
  notified: null,
};
const escalation = { afterMinutes: 30, emails: [], phones: ['447700900124'] };
const POLICY = { leastSeverity: 'error', repeatMinutes: 10, escalation, mutedUntil: NOW } as const;

function ago(minutes: number, more: Partial<NotificationState> = {}): NotificationState {
  const atMs = NOW.getTime() - minutes * 60_000;
  return { severity: 'error', firstAtMs: atMs, lastAtMs: atMs, isEscalated: false, ...more };
}

describe('the notifications for an alarm', () => {
  it.each<[string, Partial<WatchedAlarm>, string[]]>([
    ['is new when the muting ends', {}, ['raised']],
    ['is not bad enough', { severity: 'warning' }, []],
    ['was just sent', { notified: ago(9) }, []],
    ['is due again', { notified: ago(10) }, ['repeated']],
    ['nobody answers', { notified: ago(30) }, ['escalated']],
    ['is escalated already', { notified: ago(40, { isEscalated: true }) }, ['repeated']],
    ['is acknowledged', { notified: ago(40), isAcknowledged: true }, []],
    ['has grown worse', { notified: ago(1, { severity: 'warning' }), isAcknowledged: true }, ['raised']],
    ['was sent before the clock went back', { notified: ago(-600, { isEscalated: true }) }, ['repeated']],
    ['came and went between two looks', { clearedAt: NOW }, ['raised', 'cleared']],
    ['began while notifications were off', { clearedAt: NOW, notified: ago(1, { isUnsent: true }) }, ['unheard']],
    ['came and went in maintenance', { clearedAt: NOW, isInMaintenance: true }, ['unheard']],
    ['was notified, and ends in maintenance', { clearedAt: NOW, isInMaintenance: true, notified: ago(1) }, ['cleared']],
  ])('that %s', (_name, alarm, kinds) => {
    expect(newsOf({ ...ALARM, ...alarm }, POLICY, NOW).map(({ kind }) => kind)).toEqual(kinds);
  });
});
