import { expect, it } from 'vitest';
import { inDns } from './dns-secrets.js';

it('keeps the fields that are not secret', () => {
  const section = { zones: [], addresses: ['192.0.2.53'], transfers: null };
  expect(inDns(section, () => '')).toEqual(section);
});
