import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClientKind } from '../clients/attempt.js';
import { CLUSTER_DIRECTORY } from '../cluster/cluster.js';

const FIGURES_FILE = join(CLUSTER_DIRECTORY, 'figures.jsonl');

/** The kinds of client that run together. A server with one slow CPU cannot serve ten requests a second of all kinds. */
export const CLIENT_GROUPS: readonly (readonly ClientKind[])[] = [
  ['page', 'dns'],
  ['file'],
  ['row'],
  ['upload'],
  ['sms'],
  ['mail'],
];

/** The server that loses power: the one that holds all writer roles, or the other one. */
export type Victim = 'holder' | 'standby';

/** What the trials measure for the benchmarks `whole-cluster`, `power-cut` and `store-pause`. */
export type Figure =
  | `${'pause' | 'waiting'} ${Victim} ${ClientKind}`
  | `store-pause ${'directorate' | 'pacemaker'}`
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
