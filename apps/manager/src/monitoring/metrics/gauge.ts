import type { Family, Sample } from './exposition.js';

/** Leaves out the samples whose value is null. */
export const gauge = (
  name: string,
  help: string,
  samples: readonly (readonly [Sample['labels'], number | null])[],
): Family => ({
  name: `directorate_${name}`,
  help,
  type: 'gauge',
  samples: samples.flatMap(([labels, value]) => (value === null ? [] : { labels, value })),
});
