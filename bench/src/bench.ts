/** The environment that a benchmark runs in. */
export interface BenchPlace {
  readonly projectDir: string;
  /** Each benchmark empties this directory before using it. */
  readonly stateDir: string;
  readonly say: (line: string) => void;
}

/**
 * One measurement of Directorate, together with the same measurement of another product (the peer) from the same run.
 */
export interface Comparison {
  readonly name: string;
  readonly unit:
    | 's'
    | 'ms'
    | 'cores'
    | 'MB'
    | 'kB'
    | 'clicks'
    | 'requests'
    | 'queries/s'
    | 'score'
    | 'sessions'
    | 'instructions';
  /** One number per round, in the order of the rounds. */
  readonly ours: readonly number[];
  readonly peer: readonly number[];
  /** The peer's name and version, such as `ipvsadm -R (ipvsadm 1.31)`. */
  readonly peerName: string;
  /** The target is met if our median is at most `maxRatio` times the peer's median. */
  readonly maxRatio: number;
}

export interface Bench {
  readonly name: string;
  readonly about: string;
  run(place: BenchPlace): Promise<readonly Comparison[]>;
}

/** Compares a measurement with a fixed target instead of a peer. */
export const againstBar = (
  figure: Pick<Comparison, 'name' | 'unit' | 'ours'>,
  bar: number,
  what: string,
): Comparison => ({ ...figure, peer: figure.ours.map(() => bar), peerName: `the bar: ${what}`, maxRatio: 1 });

/** The number of rounds of each measurement. The medians of the rounds are compared. */
export const ROUNDS = 5;

export async function inRounds<T>(measure: () => Promise<T>, rounds = ROUNDS): Promise<T[]> {
  const found: T[] = [];
  while (found.length < rounds) found.push(await measure());
  return found;
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((one, other) => one - other);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2;
}

/** Measures both in turns, so that a busy moment of the host affects both. The first turn only fills the caches. */
export async function alternate(
  measureOurs: () => Promise<number>,
  measurePeer: () => Promise<number>,
): Promise<Pick<Comparison, 'ours' | 'peer' | 'unit'>> {
  const [ours, peer]: [number[], number[]] = [[], []];
  while (ours.length <= ROUNDS) {
    ours.push(await measureOurs());
    peer.push(await measurePeer());
  }
  return { ours: ours.slice(1), peer: peer.slice(1), unit: 'ms' };
}
