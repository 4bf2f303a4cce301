import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CLUSTER_DIRECTORY } from '../cluster/cluster.js';

const FIGURES_FILE = join(CLUSTER_DIRECTORY, 'figures.jsonl');

/** What the trials measure for the benchmark `whole-cluster`. */
export type Figure =
  | 'planned-failures'
  | 'power-cut-failures'
  | 'store-switchover-seconds'
  | 'store-power-cut-seconds'
  | 'cached-power-cut-seconds';

export function recordFigure(figure: Figure, value: number): void {
  appendFileSync(FIGURES_FILE, `${JSON.stringify([figure, value])}\n`);
}

/** Returns the values that were recorded since the cluster was installed, oldest first. */
export function readFigure(figure: Figure): number[] {
  const lines = readFileSync(FIGURES_FILE, 'utf8').trim().split('\n');
  const entries = lines.map((line) => JSON.parse(line) as [Figure, number]);
  return entries.filter(([name]) => name === figure).map(([, value]) => value);
}
