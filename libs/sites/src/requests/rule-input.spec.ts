import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { servedRedirect } from '#libs/contracts';
import { readRedirectTarget, readRulePath } from './rule-input.js';

const PARTS = [
  '/',
  '/',
  'a',
  'Ü',
  '語',
  ' ',
  '%',
  '%2F',
  '%0A',
  '%ff',
  '..',
  '\ud800',
  ...'"\'\\$;{}?#*\n\t'.split(''),
];
const texts = fc.array(fc.constantFrom(...PARTS), { maxLength: 8 }).map((parts) => `/${parts.join('')}`);
const SEEDED = { seed: 6, numRuns: 3000 };

describe('the path of a rule', () => {
  it.each([
    ['/', ''],
    [' /blog/ ', '/blog'],
    ['//a//b', '/a/b'],
    ['/%C3%BCber%20uns', '/über uns'],
    ['/100%', '/100%'],
  ])('reads %j as %j', (text, value) => {
    expect(readRulePath(text, true)).toEqual({ value });
  });

  it.each([
    ['blog', 'start with /'],
    ['https://shop.example/blog', 'without scheme and host'],
    ['/blog/*', 'name the directory'],
    ['/a/%2e%2e/b', 'must not contain . or ..'],
    ['/%FCber', 'UTF-8'],
    ['/.well-known/acme-challenge/', 'certificates'],
    ['/a'.repeat(9), '8 directories deep'],
    [`/${'語'.repeat(70)}`, '200 bytes'],
  ])('refuses %j', (text, words) => {
    expect(readRulePath(text, true)).toEqual({ refusal: expect.stringContaining(words) as string });
  });

  it('is accepted only in a form that nodes accept', async () => {
    const values = (await fc.sample(texts, SEEDED)).map((text) => readRulePath(text, false));
    const accepted = values.flatMap((read) => ('value' in read ? read.value : []));
    expect(accepted.length).toBeGreaterThan(500);
    expect(accepted.filter((value) => !servedRedirect.shape.path.safeParse(value).success)).toEqual([]);
  });
});

describe('the target of a redirect', () => {
  it.each([
    ['/über uns?a=$1#top', '/%C3%BCber%20uns?a=%241#top'],
    ['HTTPS://Bücher.example', 'https://xn--bcher-kva.example/'],
    ['http://[2001:db8::1]:8080/a%20b', 'http://[2001:db8::1]:8080/a%20b'],
  ])('reads %j as %j', (text, value) => {
    expect(readRedirectTarget(text)).toEqual({ value });
  });

  it.each(['news', '//a.example', 'javascript:alert(1)', 'https://ada:pw@a.example', 'https://a$b.example', '/a\nb'])(
    'refuses %j',
    (text) => {
      expect(readRedirectTarget(text)).toHaveProperty('refusal');
    },
  );

  it('is accepted only in a form that nodes accept', async () => {
    const values = (await fc.sample(texts, SEEDED)).flatMap((text) =>
      [text, `https://a.example${text}`].map(readRedirectTarget),
    );
    const accepted = values.flatMap((read) => ('value' in read ? read.value : []));
    expect(accepted.length).toBeGreaterThan(2000);
    expect(accepted.filter((value) => !servedRedirect.shape.target.safeParse(value).success)).toEqual([]);
  });
});
