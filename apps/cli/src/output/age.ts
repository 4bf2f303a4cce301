const UNITS = [
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
  ['s', 1],
] as const;

/** Formats the time since `at` in its two largest units, such as `3d4h`, `12m` or `7s`. */
export function ageOf(at: string, now: number): string | null {
  const seconds = Math.max(0, Math.floor((now - Date.parse(at)) / 1000));
  return Number.isNaN(seconds) ? null : ageText(seconds);
}

export function ageText(seconds: number): string {
  const first = UNITS.findIndex(([, size]) => seconds >= size);
  if (first < 0) return '0s';
  let left = seconds;
  const parts = UNITS.slice(first, first + 2).map(([unit, size]) => {
    const count = Math.floor(left / size);
    left -= count * size;
    return count === 0 ? '' : `${count}${unit}`;
  });
  return parts.join('');
}
