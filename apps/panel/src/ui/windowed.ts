import { useEffect, useState, type RefObject } from 'react';
import { flung, isOutrun, restingAt } from './fling.js';

/** Rows beyond each edge of what is seen. */
const SPARE = 5;
const REST_MS = 100;

interface View {
  /** The first row that is seen: now, and when the scrolling last rested. */
  readonly first: number;
  readonly rested: number;
  readonly rowsSeen: number;
}

/**
 * The rows to draw, in the order of their elements. A row that comes takes the place of the one that went, so scrolling only changes
 * texts. At rest they are in their own order, which Tab and screen readers follow.
 */
export function rowsToDraw(count: number, { first, rested, rowsSeen }: View): number[] {
  const length = Math.min(count, rowsSeen + 2 * SPARE);
  const startAt = (row: number): number => Math.max(0, Math.min(row - SPARE, count - length));
  const from = startAt(first);
  const turn = ((startAt(rested) - from) % length) + length;
  return Array.from({ length }, (_, place) => from + ((place + turn) % length));
}

/**
 * Follows the scrolling of an element. The key of a row is its number modulo the length of the answer. A machine that cannot keep up
 * with a fling draws no rows until the list slows down: they would be gone before they stand.
 */
export function useWindow(place: RefObject<HTMLElement | null>, count: number, rowHeight: number): number[] {
  const [view, setView] = useState<View>({ first: 0, rested: 0, rowsSeen: 0 });
  useEffect(() => {
    const element = place.current;
    if (element === null) return;
    let timer = 0;
    let fling = restingAt(element.scrollTop);
    const set = (field: keyof View, value: number): void =>
      setView((before) => (before[field] === value ? before : { ...before, [field]: value }));
    const first = (): number => Math.floor(fling.top / rowHeight);
    const rest = (): void => {
      // A page that was busy has not heard of the newest move yet.
      if (element.scrollTop !== fling.top) return;
      fling = restingAt(fling.top);
      set('first', first());
      set('rested', first());
    };
    const read = (): void => {
      fling = flung(fling, element.scrollTop, performance.now());
      if (!isOutrun(fling)) set('first', first());
      window.clearTimeout(timer);
      timer = window.setTimeout(rest, REST_MS);
    };
    element.addEventListener('scroll', read, { passive: true });
    const observer = new ResizeObserver(() => set('rowsSeen', Math.ceil(element.clientHeight / rowHeight)));
    observer.observe(element);
    return () => {
      window.clearTimeout(timer);
      element.removeEventListener('scroll', read);
      observer.disconnect();
    };
  }, [place, rowHeight]);
  return rowsToDraw(count, view);
}
