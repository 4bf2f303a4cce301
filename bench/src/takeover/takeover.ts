import type { Watched } from '../../../test/scenarios/programs/watcher.js';
import { expect, sleep } from '../../../lab/src/checks/expect.js';
import type { Bench, BenchPlace, Comparison } from '../bench.js';
import { KINDS, Pairs } from './pairs.js';

const ROUNDS = 11;
/** How long a director stays cut off. With its defaults, keepalived needs up to 3.6 s for a failover. */
const CUT_MS = 4000;
/** A director that was cut off needs this long to notice that it receives packets again. */
const SETTLE_MS = 1500;

/** Milliseconds in which the client got no answer. */
type Round = Readonly<Record<'ours' | 'same' | 'defaults' | 'healed' | 'planned', number>>;

/**
 * Returns the length of the outage. Fails if the outage has not ended, because it would then be counted as no outage at
 * all.
 */
function gapOf(seen: Watched | undefined, answerers: number): number {
  expect(
    seen !== undefined && seen.sources.length >= answerers && seen.silentMs < 500,
    `no failover: ${JSON.stringify(seen)}`,
  );
  return seen.gapMs;
}

async function play(pairs: Pairs): Promise<Round> {
  // Cut off the director with the higher address, which is the harder case. With equal priorities the higher address
  // wins in VRRP, so the client has to switch once more when the link returns.
  const present = await pairs.carrier('ours');
  if (present.own < present.other) await pairs.watch(['ours'], 500, () => pairs.handOver(present));
  const dead = await Promise.all(KINDS.map((kind) => pairs.carrier(kind)));
  const [ours, same, defaults] = await pairs.watch(KINDS, CUT_MS, () => pairs.plug(dead, false));
  const [healed] = await pairs.watch(['ours'], SETTLE_MS, () => pairs.plug(dead, true));
  await sleep(SETTLE_MS);
  const giver = await pairs.carrier('ours');
  const [planned] = await pairs.watch(['ours'], 1000, () => pairs.handOver(giver));
  return {
    ours: gapOf(ours, 2),
    same: gapOf(same, 2),
    defaults: gapOf(defaults, 2),
    healed: gapOf(healed, 1),
    planned: gapOf(planned, 2),
  };
}

async function run(place: BenchPlace): Promise<Comparison[]> {
  const pairs = await Pairs.up(place);
  const rounds: Round[] = [];
  try {
    await pairs.start();
    while (rounds.length < ROUNDS) {
      rounds.push(await play(pairs));
      place.say(`round ${rounds.length}: ${JSON.stringify(rounds.at(-1))}`);
    }
  } finally {
    await pairs.lab.down();
  }
  const all = (what: keyof Round): number[] => rounds.map((round) => round[what]);
  const death = { name: 'takeover', ours: all('ours') };
  return [
    { ...death, peer: all('same'), peerName: 'keepalived with the same adverts', maxRatio: 1.1 },
    { ...death, peer: all('defaults'), peerName: 'keepalived with its defaults', maxRatio: 0.15 },
    { ...death, peer: [5000], peerName: 'a hosting appliance, by its manual', maxRatio: 1 },
    { ...death, peer: [30_000], peerName: 'a telephone system, by its manual', maxRatio: 1 },
    { name: 'handover', ours: all('planned'), peer: all('ours'), peerName: 'a death', maxRatio: 0.3 },
    { name: 'healed-partition', ours: all('healed'), peer: [100], peerName: 'our bar', maxRatio: 1 },
  ].map((comparison) => ({ ...comparison, unit: 'ms' }));
}

export const takeover: Bench = {
  name: 'takeover',
  about: 'a director is cut off, returns, hands over: how long its virtual IP is silent, beside keepalived alone',
  run,
};
