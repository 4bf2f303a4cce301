import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { translateHtaccess } from './rules.js';

/** Returns whether the file closes its directory, and the effect of each line that is not applied. */
function outcomeOf(text: string): [boolean, ...string[]] {
  const { rules, notes } = translateHtaccess([{ directory: '/a/', text: text.replaceAll('; ', '\n') }]);
  return [
    [...rules.byHost, ...rules.byRequire, ...rules.byPath].some(({ isClosed }) => isClosed),
    ...notes.map(({ effect }) => effect),
  ];
}

describe(translateHtaccess.name, () => {
  it.each([
    ['\xef\xbb\xbfDeny from all\r\n', [true]],
    ['Deny \\\n from all', [true]],
    ['Order allow,deny', [true]],
    ['Order deny,allow; Deny from all; Allow from all', [false]],
    ['Order deny,allow; Deny from all; Allow from 192.0.2.1', [true, 'closed']],
    ['Order allow,deny; Allow from all; Deny from 192.0.2.1', [false, 'exposed']],
    ['<RequireAll>; Require all granted; Require not ip 192.0.2.1; </RequireAll>', [false, 'exposed']],
    ['<RequireAny>; Require ip 192.0.2.1; Require valid-user; </RequireAny>', [true, 'closed', 'closed']],
    ['Require valid-user; Satisfy any; Allow from all', [false, 'exposed']],
    ['<IfVersion < 2.4>; Deny from all; </IfVersion>', [false]],
    ['<IfVersion >= 2.4>; Require all denied; </IfVersion>', [true]],
    ['<LimitExcept GET POST>; Deny from all; </LimitExcept>', [false, 'exposed']],
    ['<Limit GET POST>; Deny from all; </Limit>', [true]],
    ['<FilesMatch "(a)\\1">; Deny from all; </FilesMatch>', [false, 'exposed']],
    ['RewriteCond %{HTTP_USER_AGENT} bot; RewriteRule .* - [F]', [false, 'exposed']],
    ['RewriteCond %{REQUEST_METHOD} GET; RewriteRule .* - [S=1]; RewriteRule .* - [F]', [false, 'exposed']],
    ['RedirectMatch 404 /secret', [true]],
    ['<IfModule mod_php.c>; php_flag engine off; </IfModule>', [true]],
    ['Options -ExecCGI; AddHandler cgi-script .php .pl .py .htm', [false]],
    ['AddHandler cgi-script .py', [false, 'closed']],
    ['# a comment; Options -Indexes; php_value memory_limit 1G', [false, 'ignored']],
  ])('reads %j', (text, expected) => {
    expect(outcomeOf(text)).toEqual(expected);
  });

  it('applies a bounded number of patterns, and lists the others', () => {
    const text = Array.from({ length: 120 }, (_, n) => `RewriteRule ^a${n} - [F]`).join('\n');
    const { rules, notes } = translateHtaccess([{ directory: '/', text }]);
    expect([rules.byPath.length, notes.length, notes[0]?.line]).toEqual([100, 20, 101]);
  });

  it.each([
    ['a long line', `<Files ${'['.repeat(1_000_000)}>; Allow from all; </Files>`],
    ['a long continued line', `Header set a ${'b\\\n'.repeat(9000)}`],
    ['deep sections', `${'<IfModule a>; '.repeat(20)}Deny from all`],
    ['a huge file', `${'#\n'.repeat(600_000)}Deny from all`],
  ])('closes the directory of %s', (_what, text) => {
    expect(outcomeOf(text)).toEqual([true, 'closed']);
  });

  it('reads a last line that ends with a backslash', () => {
    expect(outcomeOf('Deny from all \\')).toEqual([true]);
  });

  it.each([
    ['RewriteRule ^.*$ /public/$1 [NC,L,QSA]', true],
    ['RewriteCond %{REQUEST_URI} !^/public/; RewriteRule ^(.*)$ /public/$1 [L,QSA]', true],
    ['RewriteRule ^$ app/webroot/ [L]; RewriteRule (.*) app/webroot/$1 [L]', true],
    ['RewriteRule !^web/ web%{REQUEST_URI} [L]', true],
    ['RewriteRule ^(?!public/)(.*) public/index.php [L]', true],
    ['RewriteCond %{HTTP_HOST} ^www; RewriteRule ^ public/index.php [L]', true],
    ['RewriteCond %{HTTP_HOST} ^blog; RewriteRule ^(.*)$ blog/$1 [L]', false],
    ['RewriteCond %{REQUEST_FILENAME} -f; RewriteRule ^ - [L]; RewriteRule ^(.*)$ public/$1', false],
    ['RewriteRule ^img/(.*)$ assets/$1', false],
    ['RewriteRule ^(.*)$ index.php/$1 [L]', false],
    ['RewriteRule ^(.*)$ /index.php/$1 [L]', false],
    ['RewriteRule ^(.*)$ https://shop.example/$1 [R=301]', false],
    ['RewriteEngine off; RewriteRule ^(.*)$ public/$1', false],
  ])('knows whether %j hides the files beside a subdirectory', (text, isHiding) => {
    const { rules, notes } = translateHtaccess([{ directory: '/', text: text.replaceAll('; ', '\n') }]);
    const isExplained = notes.some(({ explanation }) => explanation?.includes('Set the document root to'));
    expect([rules.byDiversion.length > 0, isExplained]).toEqual([isHiding, isHiding]);
  });

  it('makes rules of a bounded size', () => {
    const files = Array.from({ length: 1000 }, (_, n) => ({
      directory: `/${n}${'a'.repeat(3000)}/`,
      text: 'Deny from all',
    }));
    expect(JSON.stringify(translateHtaccess(files).rules).length).toBeLessThan(300_000);
  });

  it('turns any text into patterns that cannot leave their quotes', () => {
    const bytes = fc.string({
      unit: fc.integer({ min: 0, max: 255 }).map((code) => String.fromCharCode(code)),
      maxLength: 6,
    });
    const starts = [
      '<Files ',
      '<FilesMatch ',
      '</Files>',
      'Deny from all',
      'RewriteRule ',
      'RedirectMatch 403 ',
      'Redirect 403 ',
      'AddHandler cgi-script ',
      'RemoveHandler ',
      'SetHandler cgi-script ',
      'PassengerAppRoot ',
      'SetEnv DIRECTORATE_PUBLIC ',
      'RewriteRule (.*) public/$1 ',
      '',
    ];
    const line = fc
      .tuple(fc.constantFrom(...starts), bytes, fc.constantFrom('', '>', ' - [F]', '\\'))
      .map((parts) => parts.join(''));
    let count = 0;
    fc.assert(
      fc.property(bytes, fc.array(line), (name, lines) => {
        const { rules } = translateHtaccess([{ directory: `/${name}/`, text: lines.join('\n') }]);
        for (const { pattern } of Object.values({ ...rules }).flat()) {
          expect(pattern).toMatch(/^(?:[\w/^$.*+?|(){},:=!<[\]-]|\\[xzbdswDSW])+$/);
          count += 1;
        }
      }),
      { seed: 35, numRuns: 500 },
    );
    expect(count).toBeGreaterThan(100);
  });
});
