import { describe, expect, it } from 'vitest';
import { certificateEnding } from './expiry-alarms.js';

describe(certificateEnding.name, () => {
  const now = new Date('2026-12-21T12:00:00Z');
  it.each([
    ['2027-01-20T12:00:00Z', null],
    ['2027-01-02T12:00:00Z', 'warning: The certificate of the site shop.example expires in 12 days, on 2027-01-02.'],
    ['2026-12-22T13:00:00Z', 'error: The certificate of the site shop.example expires in 1 day, on 2026-12-22.'],
    ['2026-12-21T20:00:00Z', 'error: The certificate of the site shop.example expires today, on 2026-12-21.'],
    ['2026-12-19T12:00:00Z', 'error: The certificate of the site shop.example expired on 2026-12-19.'],
  ])('%s: %s', (expiresAt, said) => {
    const alarm = certificateEnding({ id: 'S', domains: ['shop.example'] }, new Date(expiresAt), now);
    expect(alarm === null ? null : `${alarm.severity}: ${alarm.message}`).toBe(said);
  });
});
