import { describe, expect, it } from 'vitest';
import type { KeptStore } from '#libs/contracts';
import { addQuotaLoans, type QuotaLoan } from './quota-loans.js';

const LOAN: QuotaLoan = { uid: 30_001, path: '/copy', bytes: 900, files: 90, until: '2999-01-01T00:00:00Z' };

describe('the loans of restores', () => {
  it.each([
    [1, { quotaBytes: 1900, quotaFiles: 190 }],
    [10, { quotaBytes: 3000, quotaFiles: 300 }],
  ])('add at most twice the quota, with %i of them', (count, expected) => {
    const store = { folders: [{ uid: LOAN.uid, quotaBytes: 1000, quotaFiles: 100 }] } as KeptStore;
    const loans = Array.from({ length: count }, () => LOAN);
    expect(addQuotaLoans(store, loans).folders).toMatchObject([expected]);
  });
});
