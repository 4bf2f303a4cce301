const FORM = /^(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(\d)(\d\d)([-+R])$/;
const QUARTER_MS = 900_000;

/**
 * Returns the milliseconds until an SMPP time (SMPP 3.4, section 7.1.1), or null for an empty string. Throws a
 * RangeError for an invalid time.
 */
export function msUntil(text: string, nowMs: number): number | null {
  if (text === '') return null;
  const [, ...fields] = FORM.exec(text) ?? [];
  if (fields.length === 0) throw new RangeError(`${text.slice(0, 20)} is not a valid SMPP time`);
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, tenth = 0, quarters = 0] = fields.map(Number);
  if (fields.at(-1) === 'R') {
    const days = year * 365 + month * 30 + day;
    return (((days * 24 + hour) * 60 + minute) * 60 + second) * 1000;
  }
  const offsetMs = quarters * QUARTER_MS * (fields.at(-1) === '-' ? -1 : 1);
  return Date.UTC(2000 + year, month - 1, day, hour, minute, second, tenth * 100) - offsetMs - nowMs;
}

/** Formats a time as `YYMMDDhhmm`, as used in receipts. */
export const receiptTime = (at: Date): string => at.toISOString().replace(/\D/g, '').slice(2, 12);

/** Formats a time as `YYMMDDhhmmss000+`, in UTC. */
export const absoluteTime = (at: Date): string => `${at.toISOString().replace(/\D/g, '').slice(2, 14)}000+`;
