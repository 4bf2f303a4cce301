import { expect, it } from 'vitest';
import { CHAPTERS } from '../install/chapters.js';
import { differences } from '../install/manual.js';

it('has no command in the manuals that the installation test does not cover', () => {
  expect(CHAPTERS.length).toBeGreaterThan(0);
  expect(differences()).toEqual({ untested: [], untold: [] });
});
