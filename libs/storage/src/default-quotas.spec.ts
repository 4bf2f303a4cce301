import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withDefaultLimits } from './default-quotas.js';

const NONE = { projectId: 30_001, limitKib: 0, limitFiles: 0 };
const chooseKib = (limitKib: number, usedKib: number, kib: number): number =>
  withDefaultLimits(NONE, { ...NONE, limitKib, usedKib, usedFiles: 0 }, { kib, files: 1000 }).limitKib;

describe(withDefaultLimits.name, () => {
  it("keeps the admin's limit, and limits what the admin has left open", () => {
    const free = { kib: 1000, files: 100 };
    expect(withDefaultLimits({ ...NONE, limitKib: 5000 }, undefined, free)).toMatchObject({
      limitKib: 5000,
      limitFiles: 90,
    });
    expect(withDefaultLimits({ ...NONE, limitFiles: 7 }, undefined, free)).toMatchObject({
      limitKib: 900,
      limitFiles: 7,
    });
  });

  it('leaves the other sites free space, however a site grows between the checks', async () => {
    await fc.assert(
      fc.property(fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { maxLength: 50 }), (shares) => {
        let [limit, used] = [0, 0];
        for (const share of [...shares, 1, 1, 1]) {
          limit = chooseKib(limit, used, 100_000 - used);
          used += Math.floor(share * (limit - used));
        }
        expect(used).toBe(90_000);
        expect(chooseKib(0, 10, 100_000 - used)).toBeGreaterThan(9000);
      }),
    );
  });

  it('lets a site that already fills its store go on writing, but not to the end', () => {
    expect(chooseKib(0, 960, 40)).toBe(980);
    expect(chooseKib(980, 980, 20)).toBe(980);
  });

  it('follows a store that grows, and neighbours that grow, but not every small change', () => {
    expect(chooseKib(900, 900, 1100)).toBe(1800);
    expect(chooseKib(900, 100, 400)).toBe(450);
    expect(chooseKib(900, 100, 880)).toBe(900);
  });

  it('never removes the limit on a full store', () => {
    expect(chooseKib(900, 0, 0)).toBe(1);
  });
});
