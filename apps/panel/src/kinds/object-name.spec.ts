import { expect, it } from 'vitest';
import { suggestName, toObjectName } from './object-name.js';

it.each([
  ['Old page', 'Old-page'],
  ['wp-cron_2.a', 'wp-cron_2.a'],
  [' /größe/año.html? ', 'grosse-ano.html'],
  ['Отчёт', ''],
  [`${'a'.repeat(62)} b`, 'a'.repeat(62)],
])('turns %j into the name %j', (text, name) => {
  expect(toObjectName(text)).toBe(name);
});

it('suggests a free name, also without usable words', () => {
  expect(suggestName(['/staff/', 'ada'], 'protected directory', [])).toBe('staff-ada');
  expect(suggestName([], 'cron job', ['cron-job', 'cron-job-2'])).toBe('cron-job-3');
  expect(suggestName(['/'], 'redirect', [])).toBe('redirect');
});
