import type { MeasuredPause } from '../move-record/site-move.js';

/** Files of one site, as its quota counts them. */
export interface SiteSize {
  readonly bytes: number;
  readonly files: number;
}

export interface MoveForecast {
  readonly seconds: number;
  readonly pauseSeconds: number;
  /** False: this cluster has had no pause between such stores yet. */
  readonly isPauseMeasured: boolean;
}

/** What servers with disks of today do at least, by one gigabit: copying, and reading for the comparison. */
const [COPIED_BYTES, READ_BYTES, MADE_FILES, SEEN_FILES] = [80e6, 200e6, 800, 40_000];
/** The same, and looking at files, where a node does it through the network. */
const [SENT_FILES, ASKED_FILES] = [200, 4000];
/** Nodes take up three documents one after the other; assumed until it has been measured. */
const DOCUMENTS_MS = 1500;
/** To begin a round is taken to cost as much as to look at so many files. */
const FILES_PER_START = 5000;
/** So many pauses have a say: one that was out of line does not decide. */
const VOICES = 3;

/** How long a move of sites with one pause will take, and for how long of it nobody can write. `measured`: the newest first. */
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
    // Before the pause there are as many documents and rounds again.
    seconds: Math.ceil(copying + 2 * pauseSeconds),
    pauseSeconds: Math.round(pauseSeconds * 10) / 10,
    isPauseMeasured: measuredMs !== null,
  };
}

/** The pause that is about to begin, by what the copy's newest round took: the last one looks at all files twice. */
export const imminentPauseMs = (roundMs: number, measured: readonly MeasuredPause[]): number =>
  documentsMs(measured) + 2 * roundMs;

const documentsMs = (measured: readonly MeasuredPause[]): number =>
  median(measured.slice(0, VOICES).map(({ pauseMs, lastRoundMs }) => pauseMs - lastRoundMs)) ?? DOCUMENTS_MS;

const workOf = ({ files, sites }: Pick<MeasuredPause, 'files' | 'sites'>): number => files + sites * FILES_PER_START;

/** Scaled from the pause that was nearest in size, and from the newest that were within a factor of two as near. */
function lastRoundMsFor(work: number, measured: readonly MeasuredPause[]): number | null {
  const distanceOf = (pause: MeasuredPause): number => Math.abs(Math.log2(work / workOf(pause)));
  const least = Math.min(...measured.map(distanceOf));
  const near = measured.filter((pause) => distanceOf(pause) <= least + 1).slice(0, VOICES);
  return median(near.map((pause) => (pause.lastRoundMs * work) / workOf(pause)));
}

const median = (values: readonly number[]): number | null =>
  values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)] ?? null;
