import { expect, it } from 'vitest';
import { fitNotes } from './fit-notes.js';

it('says how many notes do not fit', () => {
  expect(fitNotes(['a', 'b'], 2)).toEqual(['a', 'b']);
  expect(fitNotes(['a', 'b', 'c'], 2)).toEqual(['a', expect.stringMatching(/^2 more notes/)]);
});
