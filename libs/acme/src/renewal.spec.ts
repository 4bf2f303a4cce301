import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { AcmeError } from './acme-error.js';
import { readRetryAt } from './exchange.js';
import { chooseRenewalTime, type RenewalWindow } from './renewal.js';

const DAY_MS = 86_400_000;
const days = (start: number, end: number): RenewalWindow => ({
  start: new Date(start * DAY_MS),
  end: new Date(end * DAY_MS),
});

describe(chooseRenewalTime.name, () => {
  it.each([
    ['after two thirds of 90 days', days(0, 90), null, 0, 60],
    ['after half of six days', days(0, 6), null, 0, 3],
    ["within the CA's window", days(0, 90), days(58, 60), 0.5, 59],
    ['early if the CA will revoke', days(0, 90), days(1, 2), 0, 1],
    ["in time if the CA's window is too late", days(0, 90), days(89, 95), 0, 75],
  ])('renews %s', (_, validity, suggested, spread, day) => {
    expect(chooseRenewalTime(validity, suggested, spread).getTime() / DAY_MS).toBeCloseTo(day);
  });
});

describe("a CA's refusal", () => {
  it.each([
    ['120', 120_000],
    ['Thu, 01 Jan 1970 01:00:00 GMT', 3_600_000],
    ['soon', undefined],
  ])('with Retry-After: %s names the time of the next attempt', (text, atMs) => {
    expect(readRetryAt({ headers: { 'retry-after': text } }, new Date(0))?.getTime()).toBe(atMs);
  });

  it.each([
    ['https://ca.example/terms', 'Accept the terms. Visit https://ca.example/terms'],
    ['data:text/html,terms', 'Accept the terms.'],
  ])('that needs an action at %s shows only a link to a web page', (instance, message) => {
    const body = { type: 'urn:ietf:params:acme:error:userActionRequired', detail: 'Accept the terms.', instance };
    expect(AcmeError.fromProblem(body, 'Refused.').message).toBe(message);
  });

  it('becomes one short line, whatever it contains', async () => {
    const refusal = fc.record({
      type: fc.constant('urn:ietf:params:acme:error:dns'),
      detail: fc.string({ unit: fc.constantFrom('a', '\n', '\0', '😀'.repeat(100)) }),
    });
    const property = fc.property(fc.oneof(fc.jsonValue(), refusal), (body) => {
      expect(AcmeError.fromProblem(body, 'Refused.').message).toMatch(/^\P{Cc}{1,500}$/u);
    });
    await fc.assert(property, { seed: 7, numRuns: 100 });
  });
});
