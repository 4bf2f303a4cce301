import { describe, expect, it } from 'vitest';
import { collectNews, FLAPPING, type StoredAlarm } from './flapping.js';
import { isFinal, type Policy } from './news.js';
import { type Notice, noticesOf } from './notices.js';

const MINUTE_MS = 60_000;
const SETTINGS = {
  emails: ['admin@shop.example'],
  phones: [],
  provider: null,
  snmp: { receivers: ['monitor.example'] },
  escalation: null,
  leastSeverity: 'warning',
  repeatMinutes: null,
  mutedUntil: null,
} satisfies Policy & Parameters<typeof noticesOf>[1]['settings'];

/** From which minute until which minute an alarm is raised. */
type Outage = readonly [from: number, until: number, severity?: 'error'];

/** Runs the notifier once a minute for three hours, and returns each notice with its minute. */
function play(outages: readonly Outage[], policy: Partial<Policy> = {}): (Notice & { minute: number })[] {
  const settings = { ...SETTINGS, ...policy };
  const states = new Map<string, StoredAlarm['notified'] | 'over'>();
  return Array.from({ length: 180 }, (_, minute) => minute).flatMap((minute) => {
    const now = new Date(minute * MINUTE_MS);
    const alarms = outages.flatMap(([from, until, severity], index): StoredAlarm[] => {
      const notified = states.get(String(index)) ?? null;
      if (from > minute || notified === 'over') return [];
      return [
        {
          id: String(index),
          code: 'service-state',
          subject: 'web',
          subjectId: 'web',
          message: 'web is down',
          severity: severity ?? 'warning',
          raisedAt: new Date(from * MINUTE_MS),
          clearedAt: until <= minute ? new Date(until * MINUTE_MS) : null,
          isAcknowledged: false,
          isInMaintenance: false,
          notified,
          recentRaises: outages.filter(([other]) => other <= from && other > from - FLAPPING.minutes).length,
        },
      ];
    });
    const news = collectNews(alarms, settings, now);
    for (const one of news) states.set(one.alarm.id, isFinal(one) ? 'over' : one.notified);
    return noticesOf(news, { settings, cluster: 'main', now, waiting: [] }).map((one) =>
      Object.assign(one, { minute }),
    );
  });
}

const mailsOf = (outages: readonly Outage[], policy?: Partial<Policy>): string[] =>
  play(outages, policy)
    .filter(({ way }) => way === 'mail')
    .map(({ minute, subject }) => `${minute} ${subject.replace('main: ', '').replace('web is ', '')}`);

/** Down for one minute out of two, for an hour. */
const HOUR = Array.from({ length: 30 }, (_, index): Outage => [index * 2, index * 2 + 1]);
const START = ['0 down', '1 Resolved: down', '2 down', '3 Resolved: down', '4 Flapping: down'];

describe('a flapping alarm', () => {
  it('is reported once, and again when it has stayed away', () => {
    expect(mailsOf(HOUR)).toEqual([...START, '69 Resolved: down']);
  });

  it('is reported when it has come to stay, and when that ends', () => {
    expect(mailsOf([...HOUR, [60, 100]])).toEqual([...START, '70 down', '100 Resolved: down']);
  });

  it('is reported at once when it becomes an error', () => {
    expect(mailsOf([...HOUR, [60, 61, 'error'], [62, 63, 'error']])).toEqual([
      ...START,
      '60 down',
      '73 Resolved: down',
    ]);
  });

  it('is reported as usual when it returns much later', () => {
    expect(mailsOf([...HOUR, [120, 125]]).slice(-2)).toEqual(['120 down', '125 Resolved: down']);
  });

  it('is escalated although no single repetition lasts long enough', () => {
    const escalation = { afterMinutes: 20, emails: ['lead@shop.example'], phones: [] };
    const toLead = play(HOUR, { escalation }).filter(({ to }) => to === 'lead@shop.example');
    expect(toLead.map(({ minute }) => minute)).toEqual([24, 69]);
  });

  it('is reported once if each repetition is over before the notifier sees it', () => {
    const blips = HOUR.map(([from]): Outage => [from, from]);
    expect(mailsOf(blips)).toEqual([
      '0 For less than a second: down',
      '2 For less than a second: down',
      '4 Flapping: down',
      '68 Resolved: down',
    ]);
  });

  it('is silent while muted', () => {
    expect(mailsOf(HOUR, { mutedUntil: new Date(90 * MINUTE_MS) })).toEqual([]);
  });

  it('still sends SNMP receivers a raised and a cleared trap for each alarm ID', () => {
    const traps = play(HOUR).flatMap(({ trap }) => (trap === null ? [] : `${trap.id} ${trap.kind}`));
    expect(traps).toEqual(HOUR.flatMap((_, id) => [`${id} raised`, `${id} cleared`]));
  });
});
