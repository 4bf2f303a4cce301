import { posix } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { siteRestore } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { toRestoredPaths } from './site-paths.js';

/** Returns the paths, or why they are refused. */
function convert(...typed: string[]): string[] | string {
  try {
    return toRestoredPaths(typed, 'shop');
  } catch (error) {
    if (!(error instanceof DomainError)) throw error;
    return error.faults.map(({ message }) => message).join();
  }
}

it.each([
  '',
  '/',
  './',
  '~/',
  '/shop/',
  '/srv/www/shop/',
  '/srv/stores/main/shop//',
  '/srv/exported-stores/main/shop/',
])('accepts a path that starts with "%s"', (start) =>
  expect(convert(`${start}html/my [1] file/`)).toEqual(['html/my [1] file']),
);

it.each([
  ['html/../../blog', '".."'],
  ['/srv/www/shop2/html', 'is not in the directory of shop'],
  ['https://shop.example/index.php', 'is a URL'],
  ['/', 'whole directory'],
  ['mail/shop.example/ada', 'Restore the mailbox'],
  ['html/\0', 'character'],
])('refuses %j', (typed, reason) => expect(convert(typed)).toContain(reason));

it('drops a path that another includes', () => {
  expect(convert('html/a/b', 'html/a', '/html/a', 'html/ab')).toEqual(['html/a', 'html/ab']);
});

it("never returns a path that leaves the site's directory, or that a node would refuse", async () => {
  const name = fc.oneof(fc.constantFrom('', '.', '..', '~', 'srv/www', 'shop', 'html', '\0', '\n', 'é'), fc.string());
  const staysInside = (names: string[]): boolean => {
    const paths = convert(names.join('/'));
    if (typeof paths === 'string') return paths !== '';
    return siteRestore.shape.paths.safeParse(paths).success && posix.resolve('/home', ...paths) === `/home/${paths[0]}`;
  };
  await fc.assert(fc.property(fc.array(name), staysInside), { seed: 6, numRuns: 500 });
});
