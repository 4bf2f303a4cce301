const STEPS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'] as const;

/** `3.2 GiB`, `640 MiB`. */
export function space(bytes: number): string {
  const step = Math.min(STEPS.length - 1, bytes < 1 ? 0 : Math.floor(Math.log2(bytes) / 10));
  const value = bytes / 1024 ** step;
  return `${value.toFixed(step > 0 && value < 10 ? 1 : 0)} ${STEPS[step]}`;
}

/** A size as people type it: `2,5` is in GiB; `500 MB` and `1T` name their unit. Null: it is no size. */
export function bytesIn(text: string): number | null {
  const [, figure, unit = 'g'] = /^(\d*[.,]?\d+)\s*(?:([kmgt])(?:i?b)?)?$/.exec(text.trim().toLowerCase()) ?? [];
  return figure === undefined
    ? null
    : Math.round(Number(figure.replace(',', '.')) * 1024 ** ('kmgt'.indexOf(unit) + 1));
}
