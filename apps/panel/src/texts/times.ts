/** A day as the viewer writes it, such as `21 Dec 2026`. */
export const day = (at: string): string => new Date(at).toLocaleDateString(undefined, { dateStyle: 'medium' });

/** Made when first needed: the first format loads the browser's calendars, which would hold the first page up. */
function inHours24(style: Intl.DateTimeFormatOptions): (at: string | number) => string {
  let format: Intl.DateTimeFormat | undefined;
  return (at) => (format ??= new Intl.DateTimeFormat(undefined, { ...style, hourCycle: 'h23' })).format(new Date(at));
}

/** A moment in the viewer's zone and order, always in 24 hours: `21 Dec 2026, 19:30:10`. */
export const exactly = inHours24({ dateStyle: 'medium', timeStyle: 'medium' });
/** The same without its day. */
export const clock = inHours24({ timeStyle: 'medium' });

/** The viewer's zone, in which all times are shown. */
export const zone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** As the manager writes them: `2026-12-21T19:30:10.000Z`, `2026-12-21 19:30 UTC`, `19:30:10 UTC`. */
const INSTANT = /(?:(\d{4}-\d\d-\d\d)[T ]|\b)(\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(?:Z| UTC)\b/g;

/** A sentence of the manager, with its instants in the form of all other times. */
export const inLocalTimes = (text: string): string =>
  text.replace(INSTANT, (all, date: string | undefined, time: string) => {
    const at = Date.parse(`${date ?? new Date().toISOString().slice(0, 10)}T${time}Z`);
    if (Number.isNaN(at)) return all;
    return date === undefined ? clock(at) : exactly(at);
  });
