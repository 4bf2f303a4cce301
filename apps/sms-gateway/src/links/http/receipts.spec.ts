import { assert, jsonValue, property, string } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { receiptsIn } from './receipts.js';

const rules = {
  idField: '/results/*/id',
  stateField: '/results/*/status/code',
  delivered: ['1'],
  failed: ['Lost'],
  expired: [],
};

describe(receiptsIn.name, () => {
  it('pairs each ID in a list with its own state', () => {
    const results = [{ id: 'A' }, { id: 7, status: { code: 1 } }, null, { id: 'C', status: { code: 'LOST' } }];
    expect(receiptsIn(rules, { results }, {})).toMatchObject([
      { forms: ['7'], state: 'delivered' },
      { forms: ['c'], state: 'failed' },
    ]);
  });

  it('returns only IDs that the journal accepts, for any input', async () => {
    await assert(
      property(jsonValue(), string({ unit: 'binary', size: 'medium' }), (other, id) => {
        const receipts = receiptsIn(rules, { results: [other, { id, status: { code: 1 } }] }, other);
        expect(receipts?.[0]?.forms[0]).toMatch(/^[^\p{Cc}\p{Cf}\p{Cs}]{0,70}$/u);
      }),
      { seed: 7 },
    );
  });
});
