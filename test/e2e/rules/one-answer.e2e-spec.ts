import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FaultPlay } from './facts/fault-play.js';
import { combineFaults, describeFault, FAULTS } from './facts/faults.js';
import { shuffle } from './support/field-change.js';
import { SampleCluster } from './support/sample-cluster.js';

const PAIRS = 4;
const seed = fc.readConfigureGlobal().seed!;
const shuffled = await shuffle(FAULTS, seed);
const pairs = Array.from({ length: PAIRS }, (_, at) => combineFaults(shuffled.slice(2 * at, 2 * at + 2)));

let sample: SampleCluster;
let faults: FaultPlay;

beforeAll(async () => {
  sample = await SampleCluster.start();
  faults = await FaultPlay.start(sample);
}, 300_000);

afterAll(async () => {
  await faults.stop();
  await sample.stop();
});

describe('all views give the same, true answer', () => {
  it('without a fault', async () => {
    expect(await faults.play({})).toEqual([]);
  });

  const titled = [
    ...FAULTS.map((fault) => [describeFault(fault), fault] as const),
    ...pairs.map((fault) => [`${describeFault(fault)} (seed ${seed})`, fault] as const),
  ];
  it.each(titled)('with %s, and afterwards', (_title, fault) => faults.expectOneAnswer(fault));
});
