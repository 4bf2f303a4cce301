import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AcmeError } from '#libs/acme';
import { PublicSuffixes } from '../../sites/core/public-suffixes.js';
import { findRefusedLimit, listRateLimits } from './rate-limits.js';
import { findTurn, type Rank, spendTokens } from './token-buckets.js';

const HOUR_MS = 3_600_000;
const UNSET = { ordersPerThreeHours: 0, certificatesPerDomain: 0 };
const LETS_ENCRYPT = { directoryUrl: 'https://acme-v02.api.letsencrypt.org/directory', ...UNSET };
const NAMES = ['shop.co.uk', '*.shop.co.uk', 'a.b.hosting.example'];
const SUFFIXES = new PublicSuffixes('co.uk');
const ORDERS = { size: 300, periodMs: 3 * HOUR_MS };

describe(listRateLimits.name, () => {
  const listSizes = (settings: typeof LETS_ENCRYPT): string[] =>
    listRateLimits(settings, NAMES, SUFFIXES)
      .filter(({ kind }) => kind !== 'failures')
      .map(({ kind, domain = kind, size }) => `${domain} ${size}`);

  it("knows Let's Encrypt's limits, for each registered domain once", () => {
    expect(listSizes(LETS_ENCRYPT)).toEqual(['orders 300', 'shop.co.uk 50', 'hosting.example 50', 'set 5']);
    expect(listSizes({ ...LETS_ENCRYPT, ordersPerThreeHours: 1000 })[0]).toBe('orders 1000');
  });

  it('does not hold back the orders of a private CA', () => {
    const sizes = listSizes({ directoryUrl: 'https://ca.internal/acme', ...UNSET });
    expect(sizes.filter((one) => !one.endsWith('Infinity'))).toEqual([]);
  });
});

describe(findRefusedLimit.name, () => {
  it.each([
    ['too many new orders (300) from this account in the last 3h0m0s', 'orders'],
    ['Slow down.', 'orders'],
    ['too many certificates (50) already issued for "hosting.example" in the last 168h0m0s', 'domain hosting.example'],
    ['too many certificates (5) already issued for this exact set of identifiers in the last 168h0m0s', undefined],
    ['too many failed authorizations (5) for "shop.co.uk" in the last 1h0m0s', undefined],
    ['Quota exceeded for a.b.hosting.example.', undefined],
  ])('for "%s" pauses %s', (message, key) => {
    const refusal = new AcmeError(message, { type: 'rateLimited' });
    expect(findRefusedLimit(refusal, listRateLimits(LETS_ENCRYPT, NAMES, SUFFIXES))?.key).toBe(key);
  });
});

describe(findTurn.name, () => {
  const alone = { pausedUntilMs: 0, ownTurnMs: null, lastTurnMs: null };

  it('never lets an order reach a CA whose bucket is empty, even if the CA sees it minutes later', async () => {
    const rank = fc.constantFrom<Rank>('urgent', 'ordinary', 'beyondShare');
    const order = fc.record({ rank, pauseMs: fc.nat(20_000), delayMs: fc.nat(300_000) });
    const property = fc.property(fc.array(order, { minLength: 800, maxLength: 1200 }), (orders) => {
      let [nowMs, fullAtMs] = [0, 0];
      const arrivals: number[] = [];
      for (const one of orders) {
        nowMs += one.pauseMs;
        if (findTurn(ORDERS, { ...alone, rank: one.rank, fullAtMs }, nowMs) !== null) continue;
        fullAtMs = spendTokens(ORDERS, fullAtMs, nowMs);
        arrivals.push(nowMs + one.delayMs);
      }
      let [tokens, lastMs, fewest] = [300, 0, 300];
      for (const atMs of arrivals.toSorted((one, other) => one - other)) {
        [tokens, lastMs] = [Math.min(300, tokens + (atMs - lastMs) / 36_000) - 1, atMs];
        fewest = Math.min(fewest, tokens);
      }
      expect([fewest >= 0, arrivals.length > 300, arrivals.length < orders.length]).toEqual([true, true, true]);
    });
    await fc.assert(property, { seed: 58, numRuns: 20 });
  });

  it('gives waiting orders turns at which each finds a token, and lets nobody take it earlier', () => {
    let fullAtMs = spendTokens(ORDERS, 0, 0, 270);
    const turns: number[] = [];
    for (let count = 0; count < 100; count++)
      turns.push(findTurn(ORDERS, { ...alone, rank: 'ordinary', fullAtMs, lastTurnMs: turns.at(-1) ?? null }, 0) ?? 0);
    expect([turns[0], turns[99]]).toEqual([36_000, 3_600_000]);
    for (const turnMs of turns.slice(0, -1)) {
      const line = { rank: 'ordinary', fullAtMs, pausedUntilMs: 0, lastTurnMs: 3_600_000 } as const;
      expect(findTurn(ORDERS, { ...line, ownTurnMs: null }, turnMs)).toBe(3_636_000);
      expect(findTurn(ORDERS, { ...line, ownTurnMs: 3_590_000 }, turnMs)).toBe(3_590_000);
      expect(findTurn(ORDERS, { ...line, ownTurnMs: turnMs }, turnMs)).toBeNull();
      fullAtMs = spendTokens(ORDERS, fullAtMs, turnMs);
    }
  });

  it('waits for the end of a pause of a CA without known limits', () => {
    const paused = { ...alone, rank: 'urgent', fullAtMs: 0, pausedUntilMs: HOUR_MS } as const;
    const unlimited = { size: Infinity, periodMs: HOUR_MS };
    expect([findTurn(unlimited, paused, 0), findTurn(unlimited, paused, HOUR_MS)]).toEqual([HOUR_MS, null]);
  });
});
