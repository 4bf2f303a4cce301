import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { judgeCopy } from './secondary-copies.js';
import { planRepair } from './secondary-repairs.js';

const NOW = 1_798_900_000;
const DAY = 86_400;
const ZONE = { id: 'a', domain: 'shop.example', serial: NOW - 100, keyTag: null, detour: null, repairedAtMs: null };

/** As RFC 1982 section 3.2 defines it. */
const isHigher = (one: number, other: number): boolean =>
  (one > other && one - other < 2 ** 31) || (one < other && other - one > 2 ** 31);

describe(judgeCopy.name, () => {
  const signed = (keyTag: number, days: number) => [
    { keyTag, signedAtSeconds: NOW - days * DAY, expiresAtSeconds: NOW + (30 - days) * DAY },
  ];

  it.each([
    ['current', NOW - 100, null, []],
    ['behind', NOW - 101, null, []],
    ['ahead', NOW - 99, null, []],
    ['ahead', 2_026_120_101, 7, signed(7, 0)],
    ['behind', 4_200_000_000, null, []],
    ['current', NOW, 7, signed(7, 7)],
    ['bad-signature', NOW, 7, []],
    ['bad-signature', NOW, 7, signed(8, 0)],
    ['bad-signature', NOW, 7, signed(7, 9)],
    ['bad-signature', NOW, 7, signed(7, 31)],
  ])('says %s in case %#', (state, serial, keyTag, signatures) => {
    expect(judgeCopy({ kind: 'served', serial, signatures }, { serial: NOW - 100, keyTag }, NOW).state).toBe(state);
  });
});

describe(planRepair.name, () => {
  it("leads secondaries from any serials that are too high round to the cluster's", async () => {
    const serial = fc.integer({ min: NOW + 3601, max: NOW + 2 ** 31 - 1 });
    const property = fc.property(fc.array(serial, { minLength: 1, maxLength: 3 }), (serials) => {
      const detour =
        planRepair(
          ZONE,
          serials.map((one) => ({ state: 'ahead', serial: one })),
          NOW * 1000,
        )?.serial ?? 0;
      return serials.every((one) => isHigher(detour, one)) && isHigher(NOW + 600, detour);
    });
    await fc.assert(property, { seed: 58 });
  });

  it('ends a detour when it was copied, or soon if another secondary waits for it', () => {
    const zone = { ...ZONE, detour: { serial: 4_000_000_000, sinceMs: NOW * 1000 } };
    const [late, other] = [
      { state: 'ahead', serial: 2_026_120_101 },
      { state: 'behind', serial: NOW - 200 },
    ] as const;
    const hourLaterMs = (NOW + 3600) * 1000;
    expect([
      planRepair(zone, [{ state: 'behind', serial: 4_000_000_000 }], NOW * 1000),
      planRepair(zone, [late, other], NOW * 1000),
      planRepair(zone, [late, other], hourLaterMs),
      planRepair(zone, [late], hourLaterMs),
    ]).toEqual([null, undefined, null, undefined]);
  });

  it('gives a zone with old signatures on a secondary a new serial, at most once an hour', () => {
    const copies = [{ state: 'bad-signature', serial: NOW - 100 }] as const;
    expect(planRepair(ZONE, copies, NOW * 1000)).toBeNull();
    expect(planRepair({ ...ZONE, repairedAtMs: (NOW - 60) * 1000 }, copies, NOW * 1000)).toBeUndefined();
    expect(planRepair(ZONE, [{ state: 'behind', serial: 1 }], NOW * 1000)).toBeUndefined();
  });
});
