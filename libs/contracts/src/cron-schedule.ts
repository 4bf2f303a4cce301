import { Cron } from 'croner';
import { messageOf } from '#libs/errors';
import { line } from './values.js';

const FIELD_COUNT = 5;

function parseSchedule(schedule: string, timeZone: string): Cron {
  const fields = schedule.trim().split(/\s+/);
  const [first = '', , day = '', , weekday = ''] = fields;
  if (first.toLowerCase() === '@reboot') throw new Error('@reboot is not supported, because a job has no fixed node');
  const isNickname = fields.length === 1 && first.startsWith('@');
  // The library would also accept seconds, years and single dates.
  if ((!isNickname && fields.length !== FIELD_COUNT) || schedule.includes(':')) {
    throw new Error('it needs five fields (minute, hour, day, month and weekday) or a name such as @daily');
  }
  return new Cron(fields.join(' '), {
    timezone: timeZone,
    mode: '5-part',
    sloppyRanges: true,
    // The next two settings follow Debian's cron, from which most schedules are copied; see crontab(5) and cron(8).
    fixedTimeRule: 'no-wildcard',
    domAndDow: day.startsWith('*') || weekday.startsWith('*'),
  });
}

/** The first time after `after` at which a schedule is due, or null if there is none. Throws if it is invalid. */
export function findNextRun(schedule: string, timeZone: string, after: Date): Date | null {
  return parseSchedule(schedule, timeZone).nextRun(after);
}

/** The last time before `before` at which a schedule was due, or null if there is none. Throws if it is invalid. */
export function findPreviousRun(schedule: string, timeZone: string, before: Date): Date | null {
  return parseSchedule(schedule, timeZone).previousRuns(1, before)[0] ?? null;
}

/** A schedule as in crontab(5). */
export const cronSchedule = line(200).superRefine((schedule, context) => {
  try {
    if (findNextRun(schedule, 'UTC', new Date(0)) === null) context.addIssue('names a day that does not exist');
  } catch (error) {
    context.addIssue(`is not a schedule: ${messageOf(error).replace(/^CronPattern: /, '')}`);
  }
});

/**
 * JavaScript also accepts `europe/paris`, `IST` and `+01:00`. The C library would take those for UTC, and the command
 * would then see another time than its schedule.
 */
function isTimeZone(timeZone: string): boolean {
  if (!/^[A-Z]/.test(timeZone)) return false;
  try {
    const known = new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone;
    const isAlias = known.toLowerCase() !== timeZone.toLowerCase();
    return isAlias ? /^[A-Z][A-Za-z]+(\/[A-Z][\w+-]*)+$/.test(timeZone) : known === timeZone;
  } catch {
    return false;
  }
}

export const cronTimeZone = line(64).refine(isTimeZone, 'is not a time zone such as UTC or Europe/Paris');
