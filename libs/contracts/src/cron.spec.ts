import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cronSchedule, cronTimeZone, findNextRun, findPreviousRun } from './cron-schedule.js';
import { supersedesRunState } from './cron.js';

function listRuns(schedule: string, from: string, count: number, timeZone = 'UTC'): string[] {
  let last: Date | null = new Date(from);
  return Array.from({ length: count }, () => {
    last &&= findNextRun(schedule, timeZone, last);
    return last?.toISOString().slice(5, 16) ?? 'never';
  });
}

describe('cron schedules', () => {
  it.each([
    ['*/20 * * * *', ['03-01T12:20', '03-01T12:40']],
    ['5/30 * * * *', ['03-01T12:05', '03-01T12:35']],
    ['  00   03  *  *  7 ', ['03-08T03:00', '03-15T03:00']],
    ['0 9 * MAR mon-Fri', ['03-02T09:00', '03-03T09:00']],
    ['@Daily', ['03-02T00:00', '03-03T00:00']],
    ['0 0 4 * 1', ['03-02T00:00', '03-04T00:00']],
    ['0 0 */2 * 1', ['03-09T00:00', '03-23T00:00']],
  ])("read '%s' as Debian's cron does", (schedule, runs) => {
    expect(cronSchedule.safeParse(schedule).success).toBe(true);
    expect(listRuns(schedule, '2026-03-01T12:00:00Z', 2)).toEqual(runs);
  });

  it('run a job with a fixed time once on each day when the clocks change', () => {
    expect(listRuns('30 2 * * *', '2026-03-28T12:00:00Z', 2, 'Europe/Paris')).toEqual(['03-29T01:00', '03-30T00:30']);
    expect(listRuns('30 2 * * *', '2026-10-24T12:00:00Z', 2, 'Europe/Paris')).toEqual(['10-25T00:30', '10-26T01:30']);
  });

  it('keep the interval of a frequent job through the repeated hour', () => {
    const runs = listRuns('*/30 * * * *', '2026-10-25T00:00:00Z', 4, 'Europe/Paris');
    expect(runs).toEqual(['10-25T00:30', '10-25T01:00', '10-25T01:30', '10-25T02:00']);
  });

  it.each([
    ['* * * * * *', 'five fields'],
    ['* * * * * php cron.php', 'five fields'],
    ['2026-05-01T10:00:00', 'five fields'],
    ['@reboot', 'no fixed node'],
    ['61 * * * *', 'minute'],
    ['0 0 30 2 *', 'does not exist'],
  ])("refuse '%s' and name the cause", (schedule, cause) => {
    expect(cronSchedule.safeParse(schedule).error?.issues[0]?.message).toContain(cause);
  });

  it('are either refused or due at a whole minute in the future', async () => {
    const field = fc.stringMatching(/^(\*|\d|\d\d?[-,/]\d\d?|\*\/\d|[a-zL#?]{1,3})$/);
    const schedules = fc.array(fc.oneof(fc.constant('*'), field), { minLength: 4, maxLength: 6 });
    const after = new Date('2026-03-01T12:00:30Z');
    const property = fc.property(schedules, (fields) => {
      const schedule = cronSchedule.safeParse(fields.join(' ')).data;
      const next = schedule === undefined ? undefined : findNextRun(schedule, 'Asia/Kolkata', after);
      return next === undefined || (next !== null && next > after && next.getTime() % 60_000 === 0);
    });
    await fc.assert(property, { seed: 27, numRuns: 500 });
  });

  it('need a time zone that the C library knows by the same name', () => {
    const valid = ['Europe/Paris', 'UTC', 'Asia/Kolkata', 'Etc/GMT+5', 'America/Argentina/Buenos_Aires'];
    const invalid = ['Paris', 'europe/paris', 'Europe/PARIS', 'asia/kolkata', 'IST', '+01:00'];
    expect([...valid, ...invalid].filter((zone) => cronTimeZone.safeParse(zone).success)).toEqual(valid);
  });

  it.each([
    ['Europe/Paris', '2026-03-29T01:00Z'],
    ['Europe/Paris', '2026-10-25T01:00Z'],
    ['America/Santiago', '2026-09-06T04:00Z'],
    ['Australia/Lord_Howe', '2026-04-04T15:00Z'],
  ])('give all nodes and the manager the same runs in %s around %s, whenever they start', (zone, change) => {
    const afterMinutes = (minutes: number): Date => new Date(Date.parse(change) + minutes * 60_000);
    for (const schedule of ['30 2 * * *', '45 1 * * *', '0 0 * * *', '*/20 * * * *']) {
      const runs = listRuns(schedule, afterMinutes(-1600).toISOString(), schedule.startsWith('*') ? 90 : 3, zone);
      for (const now of [-47, -11, 1, 13, 37, 71].map(afterMinutes)) {
        const found = [findPreviousRun, findNextRun].map((find) =>
          find(schedule, zone, now)?.toISOString().slice(5, 16),
        );
        const at = runs.findIndex((run) => run > now.toISOString().slice(5, 16));
        expect(found, `${schedule} at ${now.toISOString()}`).toEqual(runs.slice(at - 1, at + 1));
      }
    }
  });
});

it('prefers the result of a run to a report that it is lost or missed', () => {
  expect(supersedesRunState('succeeded', 'lost')).toBe(true);
  expect(supersedesRunState('lost', 'running')).toBe(true);
  expect(supersedesRunState('missed', 'running')).toBe(false);
  expect(supersedesRunState('lost', 'failed')).toBe(false);
  expect(supersedesRunState('timed-out', 'succeeded')).toBe(false);
});
