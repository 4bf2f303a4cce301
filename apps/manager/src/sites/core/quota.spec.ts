import { describe, expect, it } from 'vitest';
import { assertQuotaFits } from './quota.js';

describe.each(['quotaBytes', 'quotaFiles'] as const)('changing %s of a site that uses 100', (field) => {
  const change = (from: number, to: number): void =>
    assertQuotaFits(
      { [field]: to },
      { usedBytes: 100, usedFiles: 100 },
      { quotaBytes: 0, quotaFiles: 0, [field]: from },
    );

  it.each([
    [60, 60],
    [60, 80],
    [60, 0],
    [200, 100],
  ])('is accepted from %i to %i', (from, to) => {
    expect(() => change(from, to)).not.toThrow();
  });

  it.each([
    [60, 59],
    [200, 99],
    [0, 99],
  ])('is refused from %i to %i', (from, to) => {
    expect(() => change(from, to)).toThrow(expect.objectContaining({ code: 'invalid-input' }));
  });
});
