import { DomainError } from '#libs/errors';

const toWallClock = (at: Date): string => new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString();

/** Formats a day such as `2026-12-20` in this host's time zone, which the backup schedule and retention use too. */
export const formatLocalDay = (at: Date): string => toWallClock(at).slice(0, 10);

/** Formats a time such as `2026-12-20 02:30 GMT+9`. */
export function formatLocalTime(at: Date): string {
  const parts = new Intl.DateTimeFormat('en-GB', { timeZoneName: 'short' }).formatToParts(at);
  const zone = parts.find(({ type }) => type === 'timeZoneName')?.value ?? 'local time';
  return `${toWallClock(at).slice(0, 16).replace('T', ' ')} ${zone}`;
}

/** Returns the last moment of a day such as `2026-12-20`. */
export function parseEndOfLocalDay(day: string): Date {
  const end = new Date(`${day}T23:59:59.999`);
  // Date accepts 31 February, and reads it as a day in March.
  if (Number.isNaN(end.getTime()) || formatLocalDay(end) !== day) {
    throw new DomainError('invalid-input', `${day} is not a valid date.`, { hint: 'Write it as 2026-12-20.' });
  }
  return end;
}
