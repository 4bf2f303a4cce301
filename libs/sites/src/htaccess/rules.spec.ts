import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decideAccess } from './decide.js';
import { compilePattern } from './pattern.js';
import { compileHtaccess, type HtaccessRules } from './rules.js';

const VISITOR = new Map([
  ['REMOTE_ADDR', '198.51.100.7'],
  ['REMOTE_NAMES', 'crawler.example'],
  ['REQUEST_METHOD', 'GET'],
  ['HTTP:host', 'shop.example'],
  ['DOCUMENT_ROOT', '/html'],
]);
const read = (name: string): string => VISITOR.get(name) ?? (name.startsWith('KIND:') ? 'file' : '');
const compile = (directory: string, text: string): HtaccessRules =>
  compileHtaccess({ directory, text: text.replaceAll('; ', '\n') });
const isClosed = (path: string, ...chain: HtaccessRules[]): boolean =>
  decideAccess(chain, { path, file: path, kind: 'file', read }, false).isClosed;

/** Returns whether the file closes a script in its directory, and the effect of each line that is not applied. */
function outcomeOf(text: string): [boolean, ...string[]] {
  const rules = compile('/a/', text);
  return [isClosed('/a/secret.php', rules), ...rules.notes.map(({ effect }) => effect)];
}

describe(compileHtaccess.name, () => {
  it.each([
    ['\xef\xbb\xbfDeny from all\r\n', [true]],
    ['# private\rDeny from all\r', [true]],
    ['\xc2\xa0 Require\xc2\xa0all\xc2\xa0denied', [true]],
    ['Deny from\xc2\xa0all', [true]],
    ['Deny \\\n from all', [true]],
    ['Deny from all \\', [true]],
    ['deny all', [true]],
    ['deny all;', [true]],
    ['deny 198.51.100.7;', [true]],
    ['deny 192.0.2.1;', [false]],
    ['Deny from all;', [true]],
    ['Deny from 192.0.2.1, 198.51.100.7, 192.0.2.2', [true]],
    ['ErrorDocument 403 "We deny from all"; Header set a b # deny from all', [false, 'ignored', 'ignored']],
    ['Order allow,deny', [true]],
    ['Order deny,allow; Deny from all; Allow from all', [false]],
    ['Order deny,allow; Deny from all; Allow from 198.51.100.7', [true, 'closed']],
    ['Order allow,deny; Allow from all; Deny from 192.0.2.1', [false]],
    ['Order allow,deny; Allow from all; Deny from 2001:db8::/32 198.51.100.0/24', [true]],
    ['Deny from crawler.example', [true]],
    ['Deny from ler.example .crawler.example', [false]],
    ['Deny from all; Allow from example', [false]],
    ['Deny from all; Allow from other.example 198.51.100.7', [true, 'closed']],
    ['Require host %{HTTP_HOST}', [true, 'closed']],
    ['<RequireAll>; Require all granted; Require not user ada; </RequireAll>', [false, 'exposed']],
    ['<RequireAll>; Require all granted; Require not ip 192.0.2.1; </RequireAll>', [false]],
    ['<RequireAll>; Require all granted; <RequireNone>; Require ip 198.51; </RequireNone>; </RequireAll>', [true]],
    ['<RequireAny>; Require ip 192.0.2.1; Require valid-user; </RequireAny>', [true, 'closed', 'closed']],
    ['Require valid-user; Satisfy any; Allow from all', [false, 'ignored']],
    ['<IfVersion < 2.4>; Deny from all; </IfVersion>', [false]],
    ['<IfVersion >= 2.4>; Require all denied; </IfVersion>', [true]],
    ['<LimitExcept GET POST>; Deny from all; </LimitExcept>', [false]],
    ['<Limit GET POST>; Deny from all; </Limit>', [true]],
    ['<FilesMatch "(a)\\1">; Deny from all; </FilesMatch>', [false]],
    ['<FilesMatch "(?>a)">; Deny from all; </FilesMatch>', [true, 'closed']],
    ['Deny from all; <FilesMatch "(?>secret)">; Allow from all; </FilesMatch>', [true]],
    ['<If "-z %{QUERY_STRING}">; Require all granted; </If>; <Else>; Require all denied; </Else>', [true, 'closed']],
    ['RewriteCond %{HTTP_USER_AGENT} bot; RewriteRule .* - [F]', [false]],
    ['RewriteCond ${map:a} b; RewriteRule .* - [F]', [true, 'closed']],
    ['RewriteCond ${map:a} b; RewriteRule ^other - [F]', [false, 'closed']],
    ['RewriteCond ${map:a} b; RewriteRule .* - [L]; RewriteRule .* - [F]', [true]],
    ['RewriteCond %{REQUEST_METHOD} GET; RewriteRule .* - [S=1]; RewriteRule .* - [F]', [false]],
    ['RewriteRule (.*) https://shop.example/$1 [R=301,L]; RewriteRule secret - [F]', [true, 'ignored']],
    ['RedirectMatch 404 /secret', [true]],
    ['RedirectMatch 404 \\Gother', [true, 'closed']],
    ['<IfModule mod_php.c>; php_flag engine off; </IfModule>', [true]],
    ['Options -ExecCGI; AddHandler cgi-script .php .pl .py .htm', [true]],
    ['AddHandler cgi-script .py', [false, 'closed']],
    ['# a comment; Options -Indexes; php_value memory_limit 1G', [false, 'ignored']],
  ])('reads %j', (text, expected) => {
    expect(outcomeOf(text)).toEqual(expected);
  });

  it.each([
    ['a long line', `<Files ${'['.repeat(1_000_000)}>; Allow from all; </Files>`],
    ['a long continued line', `Header set a ${'b\\\n'.repeat(9000)}`],
    ['deep sections', `${'<IfModule a>; '.repeat(20)}Deny from all`],
    ['a huge file', `${'#\n'.repeat(600_000)}Deny from all`],
    ['a file in UTF-16', Buffer.from('\ufeffDeny from all\r\n', 'utf16le').toString('latin1')],
    ['a file in rich text', String.raw`{\rtf1\ansi \f0 Deny from all}`],
    ['two directives in a line', 'Order deny,allow Deny from all'],
    ['a section in one line', '<Files "a.sql"> Require all denied </Files>'],
    ['a misspelt denial', 'Requier all denied'],
    ['too many directives', 'a\n'.repeat(60_000)],
  ])('closes the directory of %s', (_what, text) => {
    expect(outcomeOf(text)).toEqual([true, 'closed']);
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
    ['RewriteRule ^(.*)$ index.php/$1 [L]', true],
    ['RewriteCond %{REQUEST_FILENAME} !-f; RewriteRule ^(.*)$ /index.php/$1 [L]', false],
    ['RewriteRule ^(.*)$ https://shop.example/$1 [R=301]', false],
    ['RewriteEngine off; RewriteRule ^(.*)$ public/$1', false],
  ])('knows whether %j hides the files beside it, but never the start page', (text, isHiding) => {
    const rules = compile('/', `RewriteEngine on; ${text}`);
    expect([isClosed('/composer.json', rules), isClosed('/index.php', rules)]).toEqual([isHiding, false]);
  });

  it('never lets any text below a denial open it, unless the text grants access', async () => {
    const parts = String.raw`( ) [ ] { } | * + ? ^ $ . \ - , " ' / ! a Z 0 é (?: (?! (?i) (?< \w \1 [a-z] [:alpha:] %{ %1 $1`;
    const word = fc.array(fc.constantFrom(...parts.split(' ')), { maxLength: 5 }).map((list) => list.join(''));
    const starts = `<Files ,<FilesMatch ,<If ,<Else,</Files>,Deny from ,Require not ip ,RewriteRule ,RewriteCond ,SetEnvIf a ,RedirectMatch 403 ,AddHandler cgi-script ,`;
    const line = fc.tuple(
      fc.constantFrom(...starts.split(',')),
      word,
      word,
      fc.constantFrom('', '>', ' [F]', ' [L,E=a:%1]', '\\'),
    );
    await fc.assert(
      fc.property(fc.array(line), (lines) => {
        const inner = compile(
          '/a/',
          lines.map(([start, one, other, end]) => `${start}${one} ${other}${end}`).join('\n'),
        );
        expect(isClosed('/a/b.txt', inner)).toBeTypeOf('boolean');
        expect(isClosed('/a/b.txt', compile('/', 'Redirect 403 /a'), inner)).toBe(true);
      }),
      { seed: 35, numRuns: 500 },
    );
  });
});

describe(compilePattern.name, () => {
  it.each([
    [String.raw`\Aa\z`, 'a', 'Aaz'],
    ['a$', 'a', 'a\n'],
    ['^a.b', 'a\nb', 'ab'],
    ['a(?i)b[c-e]', 'aBD', 'ABD'],
    ['(a(?i)b)c', 'aBc', 'aBC'],
    ['(?i)a(?-i)b', 'Ab', 'AB'],
    ['^[]a-]+$', ']-a', 'b'],
    [String.raw`^[^\x22[:digit:]]$`, 'a', '7'],
    [String.raw`(?P<name>a)\1\ \_`, 'aa _', 'a _'],
  ])('reads %s as PCRE does', (source, matching, other) => {
    expect([compilePattern(source)?.test(matching), compilePattern(source)?.test(other)]).toEqual([true, false]);
  });

  it.each(['(?>a)', 'a++', String.raw`\Qa\E`, String.raw`\h`, '(?x)a', '(*ANY)a', '[[:punct:]]', '[a', '(a'])(
    'refuses %s',
    (source) => {
      expect(compilePattern(source)).toBeNull();
    },
  );
});
