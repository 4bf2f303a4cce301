import { assert, property, string } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { messageReceipt } from '#libs/contracts';
import { describeFailure, providerFailureOf } from './provider-failure.js';

describe(describeFailure.name, () => {
  it.each([
    ['027', '027'],
    ['21b', '21b'],
    ['5 (absent)', '5'],
    ['-1', null],
    ['000', null],
    [null, null],
  ])('gives the error %s the code %s, also if an earlier release drops the field', (error, code) => {
    const { reason, providerFailure } = describeFailure('rejected', error);
    expect(providerFailure).toEqual({ state: 'rejected', code });
    expect(providerFailureOf({ reason })).toEqual(providerFailure);
  });

  it('returns a field that the journal accepts, for any input', async () => {
    const text = string({ unit: 'binary', size: 'medium' });
    await assert(
      property(text, text, (state, error) => {
        const { providerFailure } = describeFailure(state.repeat(5), '7'.repeat(5 * state.length) + error);
        expect(messageReceipt.shape.providerFailure.safeParse(providerFailure).error).toBeUndefined();
      }),
      { seed: 7 },
    );
  });
});

describe(providerFailureOf.name, () => {
  it.each([{ state: 'deleted', code: '9' }, null])('ignores the reason if the field is %j', (providerFailure) => {
    expect(providerFailureOf({ reason: 'the provider says failed, code 1', providerFailure })).toEqual(providerFailure);
  });

  it.each(['the provider refuses it: invalid destination', null])('finds no failure in the reason %s', (reason) => {
    expect(providerFailureOf({ reason })).toBeNull();
  });
});
