import { expect, it } from 'vitest';
import { actions, advise, API_WORDS, extendAdvice } from './advise.js';
import { wordAdvice } from './remedy.js';

const { call, repeatWith } = actions;

it('derives the hint from the remedy', () => {
  expect(advise`Cancel it ${call('siteMoves.cancel', { id: '01J' })}. ${repeatWith('force')}`).toEqual({
    hint: 'Cancel it with POST /api/v1/sites/01J/move/cancel. Send the request again with force=true',
    remedy: [
      { kind: 'text', text: 'Cancel it ' },
      { kind: 'call', operation: 'siteMoves.cancel', id: '01J' },
      { kind: 'text', text: '. ' },
      { kind: 'repeat-with', parameter: 'force', value: true },
    ],
  });
});

it('extends the hint and the remedy together', () => {
  const extended = extendAdvice(advise`Or ${repeatWith('createAddress')}.`, ' Then wait.');
  expect(extended.hint).toBe('Or send the request again with "createAddress": true. Then wait.');
  expect(wordAdvice({ remedy: extended.remedy }, API_WORDS)).toBe(extended.hint);
  expect(extendAdvice({ hint: 'Fix it.' }, ' Then wait.')).toEqual({ hint: 'Fix it. Then wait.' });
});

it.each(
  [
    undefined,
    'text',
    [],
    [null],
    [{ kind: 'text' }],
    [{ kind: 'dance' }],
    [{ kind: 'call', operation: 'toString' }],
    [{ kind: 'repeat-with', parameter: 'later', value: true }],
    [{ kind: 'send-header', header: 'Cookie' }],
  ].map((remedy) => ({ remedy })),
)('shows the hint instead of the unknown remedy $remedy', ({ remedy }) => {
  expect(wordAdvice({ hint: 'The hint.', remedy }, API_WORDS)).toBe('The hint.');
});
