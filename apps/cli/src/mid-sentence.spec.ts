import { expect, it } from 'vitest';
import { toMidSentence } from './mid-sentence.js';

it.each([
  ['The port of the server.', 'the port of the server'],
  ['A name', 'a name'],
  ['CAs with a lower number come first.', 'CAs with a lower number come first'],
  ['EAB HMAC key', 'EAB HMAC key'],
  ['MariaDB options', 'MariaDB options'],
])('turns "%s" into "%s"', (text, wanted) => {
  expect(toMidSentence(text)).toBe(wanted);
});
