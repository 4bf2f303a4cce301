import type { Family, Sample } from './exposition.js';

export const gaugeFamily = (name: string, help: string, samples: Sample[]): Family => ({
  name: `directorate_${name}`,
  help,
  type: 'gauge',
  samples,
});

/** Leaves out the samples whose value is null. */
export const gauge = (
  name: string,
  help: string,
  samples: readonly (readonly [Sample['labels'], number | null])[],
): Family =>
  gaugeFamily(
    name,
    help,
    samples.flatMap(([labels, value]) => (value === null ? [] : { labels, value })),
  );
