import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isSafeToFetch } from '../crawl/safe-links.js';
import { readContent } from './read-content.js';
import { compareSamples, type Sample } from './stable-text.js';

const URL_OF_PAGE = new URL('https://shop.example/a/');
const read = (html: string, type = 'text/html') =>
  readContent(
    { status: 200, location: null, type, charset: 'utf-8', fullBytes: null, body: Buffer.from(html) },
    URL_OF_PAGE,
  );

describe(compareSamples.name, () => {
  const word = fc.stringMatching(/^[a-z]{1,6}$/);
  /** Null stands for a value that is new in each fetch. */
  const template = fc.array(fc.array(fc.option(word), { minLength: 1, maxLength: 6 }), { minLength: 1, maxLength: 8 });
  let serial = 0;
  const render = (lines: readonly (string | null)[][]): Sample =>
    read(lines.map((words) => `<p>${words.map((one) => one ?? `T${(serial += 1)}`).join(' ')}</p>`).join('')).text;
  const fetchTwice = (lines: readonly (string | null)[][]): Sample[] => [render(lines), render(lines)];

  it('finds no change between two servers with the same template, even if one has frozen its page', async () => {
    await fc.assert(
      fc.property(template, (lines) => {
        const frozen = render(lines);
        expect(compareSamples(fetchTwice(lines), fetchTwice(lines)).change).toBeNull();
        expect(compareSamples([frozen, frozen], fetchTwice(lines)).change).toBeNull();
      }),
      { seed: 4, numRuns: 200 },
    );
  });

  it('finds any added word, in either direction', async () => {
    await fc.assert(
      fc.property(template, fc.nat(), word, (lines, place, added) => {
        const changed = lines.map((words, index) => (index === place % lines.length ? [...words, added] : words));
        expect(compareSamples(fetchTwice(lines), fetchTwice(changed)).change?.cluster.join()).toContain(added);
        expect(compareSamples(fetchTwice(changed), fetchTwice(lines)).change?.old.join()).toContain(added);
      }),
      { seed: 5, numRuns: 200 },
    );
  });
});

describe(readContent.name, () => {
  it('reads any markup, and refers only to HTTP and HTTPS', async () => {
    const piece = fc.oneof(
      fc.constantFrom(
        '<a href="',
        '<img src=',
        '<base href="',
        '">',
        '</a>',
        '<style>',
        'url(',
        ')',
        '<loc>',
        '</loc>',
        'file:',
        '//',
        '%',
        '[',
        '<!--',
        '&#x',
      ),
      fc.string({ unit: 'grapheme', maxLength: 4 }),
    );
    await fc.assert(
      fc.property(
        fc.array(piece, { maxLength: 30 }),
        fc.constantFrom('text/html', 'text/xml', 'text/css'),
        (pieces, type) => {
          const { references } = read(pieces.join(''), type);
          expect(references.filter((one) => isSafeToFetch(one) && !/^https?:$/.test(one.url.protocol))).toEqual([]);
        },
      ),
      { seed: 6, numRuns: 500 },
    );
  });

  it.each([
    ['<a href="/?p=12">How to remove stains from a white shirt</a>', true],
    ['<a href="/cartoons/model-delta/">Cartoons</a>', true],
    ['<script src="/js/add-to-cart.min.js?ver=3"></script>', true],
    ['<a href="/index.php?route=checkout/cart/add">Buy</a>', false],
    ['<a href="/user/logOut">Bye</a>', false],
    ['<a href="/beitrag/l%C3%B6schen/7">7</a>', false],
    ['<a href="/list.php?del=7">7</a>', false],
    ['<a href="/?x=1&amp;_wpnonce=abc">7</a>', false],
    ['<a href="/7" onclick="return confirm(1)">7</a>', false],
    ['<a href="/7" rel="nofollow">7</a>', false],
    ['<img src="/cron.php">', false],
  ])('judges %s as safe to fetch: %s', (html, isSafe) => {
    expect(read(html).references.map(isSafeToFetch)).toEqual([isSafe]);
  });
});
