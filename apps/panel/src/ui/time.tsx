import { useEffect, useState, type ReactElement } from 'react';
import { texts } from '../texts/index.js';
import { useIdle } from './later.js';

const UNITS: readonly [number, string][] = [
  [86_400, 'd'],
  [3_600, 'h'],
  [60, 'min'],
];

/** `12 s`, `4 min`, `3 h`, `2 d`. */
export function span(milliseconds: number): string {
  const seconds = Math.max(0, Math.round(milliseconds / 1000));
  const [size, unit] = UNITS.find(([least]) => seconds >= least) ?? [1, 's'];
  return `${Math.floor(seconds / size)} ${unit}`;
}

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

const INSTANT = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g;

/** A sentence of the manager, with its instants in the form of all other times. */
export const inLocalTimes = (text: string): string =>
  text.replace(INSTANT, (at) => (Number.isNaN(Date.parse(at)) ? at : exactly(at)));

/** The present time; looked at again every so many milliseconds. */
export function useNow(everyMs: number): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = window.setInterval(() => setNow(Date.now()), everyMs);
    return () => window.clearInterval(timer);
  }, [everyMs]);
  return now;
}

/** How long ago; the exact time in the viewer's zone is in the title and for screen readers. */
export function Ago({ at }: { at: string | null | undefined }): ReactElement {
  const now = useNow(5_000);
  const isIdle = useIdle();
  if (at === null || at === undefined) return <span className="soft">{texts.common.never}</span>;
  const age = now - Date.parse(at);
  return (
    <time dateTime={at} title={isIdle ? exactly(at) : undefined}>
      {age < 1_000 ? texts.common.now : texts.common.ago(span(age))}
    </time>
  );
}

export function ExactTime({ at }: { at: string }): ReactElement {
  return <time dateTime={at}>{exactly(at)}</time>;
}
