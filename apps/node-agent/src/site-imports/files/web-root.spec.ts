import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { WebRoot } from './web-root.js';

const found = (...paths: string[]): string[] => {
  const root = new WebRoot();
  for (const path of paths) root.see(path);
  return root.candidates();
};

describe(WebRoot.name, () => {
  it.each([
    ['the pages themselves', ['./', './index.php', './css/', './css/a.css', './public/index.html'], ['']],
    ['a backup of cPanel', ['backup-1/homedir/mail/', 'backup-1/homedir/public_html/index.php'], ['backup-1/homedir/public_html']],
    ['a backup of Plesk', ['httpdocs/', 'httpdocs/index.html', 'httpdocs/old/www/index.html', 'logs/'], ['httpdocs']],
    ['a home of InterWorx', ['shop/shop.example/html/index.html', 'shop/var/logs/'], ['shop/shop.example/html']],
    ['a home with two sites', ['u/a.example/html/x', 'u/b.example/html/x'], ['u/a.example/html', 'u/b.example/html']],
    ['a folder in a folder', ['my-site/', 'my-site/index.html'], ['my-site']],
    ['the archive of WordPress', ['wordpress/index.php', 'wordpress/wp-includes/blocks/html/block.json'], ['wordpress']],
    ['an application with a plugin', ['b/wp-config.php', 'b/wp-content/plugins/p/public/index.php'], ['b']],
    ['a backup with a stray page', ['b/index.html', 'b/home/shop.example/html/a.txt'], ['b/home/shop.example/html']],
    ['a home with a stray script', ['b/index.php', 'b/homedir/public_html/a.txt'], ['b/homedir/public_html']],
    ['nothing that is known', ['a.txt', 'b/c.txt'], []],
  ])('finds the pages in %s', (_what, paths, expected) => expect(found(...paths)).toEqual(expected)); // prettier-ignore

  it('always returns an existing directory, whatever the archive contains', async () => {
    const name = fc.constantFrom('html', 'www', 'index.php', 'public_html', 'a', '.', 'ü b');
    const path = fc.array(name, { minLength: 1, maxLength: 8 }).map((names) => names.join('/'));
    await fc.assert(
      fc.property(fc.array(path, { maxLength: 20 }), (paths) => {
        for (const folder of found(...paths)) {
          const clean = paths.map((one) => one.split('/').filter((part) => part !== '.').join('/')); // prettier-ignore
          expect(folder === '' || clean.some((one) => one.startsWith(`${folder}/`))).toBe(true);
        }
      }),
      { seed: 7, numRuns: 300 },
    );
  });
});
