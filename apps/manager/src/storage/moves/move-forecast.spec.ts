import { describe, expect, it } from 'vitest';
import type { MeasuredPause } from '../model/site-move.js';
import { forecastMove } from './move-forecast.js';

const site = { bytes: 1e6, files: 1000 };
const slow: MeasuredPause = { pauseMs: 24_000, lastRoundMs: 10_000, sites: 1, files: 1000, isOutside: false };

describe(forecastMove.name, () => {
  it.each<[string, MeasuredPause[], number, boolean]>([
    ['says so when nothing was measured', [], 1.6, false],
    ['expects what the cluster took before', [slow], 24, true],
    ['is not led by one pause out of line', [{ ...slow, pauseMs: 90_000, lastRoundMs: 40_000 }, slow, slow], 24, true],
    ['goes by sites of a like size', [{ ...slow, files: 1e6 }, { ...slow, files: 1e6 }, slow], 24, true],
    ['learns only the pace of the nodes from other kinds of stores', [{ ...slow, isOutside: true }], 14.1, false],
  ])('%s', (_, measured, pauseSeconds, isPauseMeasured) => {
    expect(forecastMove([site], false, measured)).toMatchObject({ pauseSeconds, isPauseMeasured });
  });

  it('counts the nodes once, and the files of all sites, when sites share a pause', () => {
    expect(forecastMove([site, site, site], false, [slow]).pauseSeconds).toBe(44);
  });
});
