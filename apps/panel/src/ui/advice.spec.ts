import { describe, expect, it } from 'vitest';
import { actions, advise } from '#libs/errors';
import { fieldWords, inFieldWords, inPanelWords, withHint } from './advice.js';

const { call, reload, repeatWith } = actions;

describe(inPanelWords.name, () => {
  it.each([
    [
      advise`Add it ${call('addresses.create')} first, or ${repeatWith('createAddress')}.`,
      'Add it under Load balancing › Addresses first, or let it be added with the service.',
    ],
    [advise`If this is intended, ${repeatWith('confirmBlastRadius')}.`, 'If this is intended, confirm it.'],
    [advise`${reload()}, then repeat your change.`, 'Reload the page, then repeat your change.'],
    [
      advise`Resume it ${call('rollingRun.resume', { fields: { cutConnections: true } })}.`,
      'Resume it and select “Cut connections”.',
    ],
    [{ hint: 'Choose another address.' }, 'Choose another address.'],
  ])('words %#', (advice, words) => {
    expect(inPanelWords(advice)).toBe(words);
  });
});

describe(fieldWords.name, () => {
  it.each([
    ['/spec/port', 'Port'],
    ['#/body/realServers/0/spec/weight', 'Real servers 1 › Weight'],
    ['/spec/health/checks/1/target', 'Health › Checks 2 › Target'],
  ])('%s is %s', (pointer, words) => {
    expect(fieldWords(pointer)).toBe(words);
    expect(inFieldWords(`${pointer} is missing`)).toBe(`${words} is missing`);
  });

  it.each([
    ['#/body/spec/networks', '“Allowed networks”'],
    ['/spec/networks/1', 'Entry 2 of “Allowed networks”'],
    ['/spec/senders/1', 'Senders 2'],
  ])('%s is %s where the form has labels', (pointer, words) => {
    expect(fieldWords(pointer, new Map([['/spec/networks', 'Allowed networks']]))).toBe(words);
  });

  it('leaves other words alone', () => {
    expect(inFieldWords('10.0.0.1/24 is taken by /shop')).toBe('10.0.0.1/24 is taken by /shop');
  });
});

describe(withHint.name, () => {
  it.each([
    ['is too old', 'Update it.', 'is too old. Update it.'],
    ['It is too old.', 'Update it.', 'It is too old. Update it.'],
    ['is too old', undefined, 'is too old'],
  ])('%s, %s', (message, hint, words) => {
    expect(withHint(message, { hint })).toBe(words);
  });
});
