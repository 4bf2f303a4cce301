import { constants, type PerformanceEntry, PerformanceObserver } from 'node:perf_hooks';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';

/** Garbage may accumulate until the heap has this size. */
const HEAP_BUDGET_BYTES = 170 * 2 ** 20;
const MIN_GROWTH_PERCENT = 15;
const MAX_GROWTH_PERCENT = 100;

const isFullCollection = (entry: PerformanceEntry): boolean =>
  'detail' in entry && (entry.detail as { readonly kind: number }).kind === constants.NODE_PERFORMANCE_GC_MAJOR;

/** Sets by how much the heap may grow beyond the live objects before the next full garbage collection. */
function limitHeapGrowth(): void {
  const percent = Math.round(100 * (HEAP_BUDGET_BYTES / getHeapStatistics().used_heap_size - 1));
  setFlagsFromString(`--heap-growing-percent=${Math.min(MAX_GROWTH_PERCENT, Math.max(MIN_GROWTH_PERCENT, percent))}`);
}

/** Tunes V8's garbage collector for a manager that answers requests. */
export function tuneHeap(): void {
  // The rows and views of a request are short-lived. Without this flag, if a few of them survived a garbage collection,
  // V8 would allocate all later ones in its old generation, where they stay until a full collection.
  setFlagsFromString('--no-allocation-site-pretenuring');
  // A full collection delays requests, so it should be rare. But V8 accepts only a percentage, and one that suits a
  // small cluster would waste hundreds of megabytes in a large one. It is therefore set again after each collection.
  limitHeapGrowth();
  new PerformanceObserver((entries) => {
    if (entries.getEntries().some(isFullCollection)) limitHeapGrowth();
  }).observe({ entryTypes: ['gc'] });
}
