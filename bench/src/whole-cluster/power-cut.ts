import { DEFAULT_TOLERANCE_SECONDS } from '../../../test/whole-cluster/cluster/layout.js';
import { CLIENT_GROUPS, readFigure, type Victim } from '../../../test/whole-cluster/trials/figures.js';
import type { ClientKind } from '../../../test/whole-cluster/clients/attempt.js';
import { againstBar, type Bench, type Comparison } from '../bench.js';
import { runTrials } from './whole-cluster.js';

const CUTS = 10;
/** By how many seconds a pause may exceed the outage tolerance. */
const MARGINS = { median: 3, mail: 5, longest: 6 };

function compare(victim: Victim, kind: ClientKind): Comparison[] {
  const against = (name: string, ours: readonly number[], margin: number): Comparison =>
    againstBar(
      { name: `${victim}-${kind}${name}`, unit: 's', ours },
      DEFAULT_TOLERANCE_SECONDS + margin,
      `the outage tolerance plus ${margin} s`,
    );
  const [pauses, waits] = [readFigure(`pause ${victim} ${kind}`), readFigure(`waiting ${victim} ${kind}`)];
  const margin = kind === 'mail' ? MARGINS.mail : MARGINS.median;
  const longest = kind === 'mail' ? [] : [against('-longest', [Math.max(...pauses)], MARGINS.longest)];
  return [against('', pauses, margin), against('-waiting', waits, margin), ...longest];
}

export const powerCut: Bench = {
  name: 'power-cut',
  about: 'how long each kind of client pauses when one of two servers loses power, at the default outage tolerance',
  async run() {
    await runTrials(['power-cut-times', '--cuts', String(CUTS)]);
    return (['holder', 'standby'] as const).flatMap((victim) =>
      CLIENT_GROUPS.flat().flatMap((kind) => compare(victim, kind)),
    );
  },
};

export const storePause: Bench = {
  name: 'store-pause',
  about: "how long writes pause when the store's holder loses power, compared with Pacemaker, DRBD and NFS",
  async run() {
    await runTrials(['store-pause', '--cuts', String(CUTS)]);
    const [ours, peer] = [readFigure('store-pause directorate'), readFigure('store-pause pacemaker')];
    return [{ name: 'store-pause', unit: 's', ours, peer, peerName: "Debian's Pacemaker, tuned", maxRatio: 0.4 }];
  },
};
