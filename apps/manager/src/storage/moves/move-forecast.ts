import type { MeasuredPause } from '../model/site-move.js';

/** The size of one site, as its quota counts it. */
export interface SiteSize {
  readonly bytes: number;
  readonly files: number;
}

export interface MoveForecast {
  readonly seconds: number;
  readonly pauseSeconds: number;
  /** False if this cluster has not yet measured a pause between stores of these kinds. */
  readonly isPauseMeasured: boolean;
}

/**
 * Conservative rates per second for current disks and a gigabit network: bytes copied, bytes read for comparison, files
 * created and files checked.
 */
const [COPIED_BYTES, READ_BYTES, MADE_FILES, SEEN_FILES] = [80e6, 200e6, 800, 40_000];
/** Files created and files checked per second when a node copies over NFS. */
const [SENT_FILES, ASKED_FILES] = [200, 4000];
/**
 * The time that nodes need to apply the three configuration changes of a pause. This default is used until the real
 * time has been measured.
 */
const DOCUMENTS_MS = 1500;
/** Starting a round of copying is assumed to cost as much as checking this many files. */
const FILES_PER_START = 5000;
/** How many measured pauses go into the median, so that one outlier does not decide the estimate. */
const MEDIAN_SAMPLES = 3;

/**
 * Estimates how long a move of sites with one shared pause takes, and how long the pause is. `measured` is sorted
 * newest first.
 */
export function forecastMove(
  sites: readonly SiteSize[],
  isOutside: boolean,
  measured: readonly MeasuredPause[],
): MoveForecast {
  const bytes = sites.reduce((sum, site) => sum + site.bytes, 0);
  const files = sites.reduce((sum, site) => sum + site.files, 0);
  const [made, seen] = isOutside ? [SENT_FILES, ASKED_FILES] : [MADE_FILES, SEEN_FILES];
  const alike = measured.filter((pause) => pause.isOutside === isOutside);
  const measuredMs = lastRoundMsFor(workOf({ files, sites: sites.length }), alike);
  const lastRoundMs = measuredMs ?? (2000 * files) / seen;
  const pauseSeconds = (documentsMs(measured) + lastRoundMs) / 1000;
  const copying = bytes / COPIED_BYTES + files / made + bytes / READ_BYTES;
  return {
    // The pause is counted twice, because the preparation before the pause takes as many configuration changes and copy
    // rounds as the pause itself.
    seconds: Math.ceil(copying + 2 * pauseSeconds),
    pauseSeconds: Math.round(pauseSeconds * 10) / 10,
    isPauseMeasured: measuredMs !== null,
  };
}

/** Estimates the coming pause from the duration of the latest round. The final round checks all files twice. */
export const imminentPauseMs = (roundMs: number, measured: readonly MeasuredPause[]): number =>
  documentsMs(measured) + 2 * roundMs;

const documentsMs = (measured: readonly MeasuredPause[]): number =>
  median(measured.slice(0, MEDIAN_SAMPLES).map(({ pauseMs, lastRoundMs }) => pauseMs - lastRoundMs)) ?? DOCUMENTS_MS;

const workOf = ({ files, sites }: Pick<MeasuredPause, 'files' | 'sites'>): number => files + sites * FILES_PER_START;

/**
 * Estimates how long the final copy round takes, by scaling earlier measurements. It uses the newest pauses whose
 * amount of work was closest to this move's, within a factor of two of the best match.
 */
function lastRoundMsFor(work: number, measured: readonly MeasuredPause[]): number | null {
  const distanceOf = (pause: MeasuredPause): number => Math.abs(Math.log2(work / workOf(pause)));
  const least = Math.min(...measured.map(distanceOf));
  const near = measured.filter((pause) => distanceOf(pause) <= least + 1).slice(0, MEDIAN_SAMPLES);
  return median(near.map((pause) => (pause.lastRoundMs * work) / workOf(pause)));
}

const median = (values: readonly number[]): number | null =>
  values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)] ?? null;
