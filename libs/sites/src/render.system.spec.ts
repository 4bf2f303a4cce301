import { execFile, spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DomainError } from '#libs/errors';
import { renderStoreNginx } from './nginx-files.js';
import { renderFrontNginx } from './nginx-front.js';
import { renderPhpFpm } from './php-fpm.js';
import type { PhpPool, SiteMode, WebPlaces, WebSite } from './site.js';

const places: WebPlaces = {
  state: '/var/lib/directorate/agent/web',
  run: '/run/directorate-web',
  cache: '/var/cache/directorate-web',
  www: '/srv/www',
  http: ['80', '[::]:80'],
  https: ['443', '[::]:443'],
};
const site = (user: string, part: Partial<WebSite> = {}): WebSite => ({
  user,
  domains: [`${user}.example.org`],
  mode: 'php',
  store: 'main',
  storeState: 'working',
  certificate: null,
  redirect: false,
  ...part,
});
const REDIRECT = { target: '/new?a#b', status: 301, keepsPath: true, keepsQuery: true } as const;
/** Rules that differ for each site. */
const rulesOf = (user: string, path = `/${user}`): Partial<WebSite> => ({
  requestSettings: { canonicalHost: `${user}.example.org`, indexOrder: 'php-first', notFoundPage: `/${user}.html` },
  redirects: [false, true].map((isPrefix) => ({ ...REDIRECT, path, isPrefix })),
  protectedDirectories: [{ path, user: 'ada', passwordHash: '' }],
});
const renderBoth = (sites: readonly WebSite[]): string =>
  renderFrontNginx(sites, places).text + renderStoreNginx(sites[0]?.store ?? '', sites, places);
const pool = (user: string): PhpPool => ({ user, uid: 30_000, program: '/usr/sbin/php-fpm', workers: 4, settings: {} });
const MODES: readonly SiteMode[] = ['static', 'php', 'paused', 'suspended', 'unavailable'];

/** Directives as nginx parses them: lists of words, with each block as a nested list. */
type Directive = readonly (string | readonly Directive[])[];

function readNginx(text: string): Directive[] {
  const tokens = text.matchAll(
    /#[^\n]*|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([;{}])|((?:[^\s;{}"'\\]|\\.|(?<=\$)\{)+)/gsu,
  );
  const block = (): Directive[] => {
    const directives: Directive[] = [];
    let words: (string | readonly Directive[])[] = [];
    for (let next = tokens.next(); next.done !== true; next = tokens.next()) {
      const [all, double, single, mark, plain] = next.value;
      if (all.startsWith('#')) continue;
      if (mark === '}') return directives;
      if (mark === undefined) words.push(double ?? single ?? plain ?? '');
      else {
        if (mark === '{') words.push(block());
        directives.push(words);
        words = [];
      }
    }
    return directives;
  };
  return block();
}

/** Arbitrary user input, including text that tries to break out of a configuration value. */
const typed = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 12 }),
  fc.constantFrom(
    'a; b',
    'a\nb',
    '"',
    "'",
    '\\',
    '$host',
    '${x}',
    '}',
    '{',
    '# x',
    'default',
    'include /etc/passwd',
    '~.',
    '..',
  ),
  fc.stringMatching(/^[a-z]{1,8}\.[a-z]{2,4}$/),
);
/** The same configuration with harmless names in place of the user input. */
const shape = (directives: readonly Directive[]): unknown =>
  directives.map((words) => words.map((one) => (typeof one === 'string' ? '' : shape(one))));

describe('configuration files of sites', () => {
  it('have one line for each name, which identifies its site', () => {
    const { text, siteOfLine } = renderFrontNginx(
      [site('one'), site('two', { certificate: 'TWO', redirect: true, mode: 'static' })],
      places,
    );
    const lines = text.split('\n');
    const at = lines.indexOf('  two.example.org "two static redirect";');
    expect([siteOfLine(at), siteOfLine(at + 1), siteOfLine(at + 2)]).toEqual(['one', 'two', null]);
    expect(lines).toContain('  two.example.org TWO;');
  });

  it('keep user input within its value, or are not written', async () => {
    const wanted = fc.record({
      user: typed,
      domains: fc.array(typed, { minLength: 1, maxLength: 2 }),
      mode: fc.constantFrom(...MODES),
      certificate: fc.option(typed),
      redirect: fc.boolean(),
      store: fc.oneof(typed, fc.constant('main')),
      storeState: fc.constantFrom('working', 'awaited', 'failed'),
      usesPageCache: fc.boolean(),
    });
    let written = 0;
    await fc.assert(
      fc.property(wanted, (one) => {
        const plain = { ...one, user: 'u', store: 's', domains: one.domains.map((_, n) => `a${n}.org`) };
        try {
          const read = readNginx(renderBoth([one]));
          const expected = readNginx(renderBoth([{ ...plain, certificate: one.certificate === null ? null : 'c' }]));
          expect(shape(read)).toEqual(shape(expected));
          expect(JSON.stringify(read)).toContain(JSON.stringify([one.domains[0]]).slice(1, -1));
          const lines = renderPhpFpm(pool(one.user), places).split('\n');
          expect(lines).toHaveLength(renderPhpFpm(pool('u'), places).split('\n').length);
          written += 1;
        } catch (error) {
          if (!(error instanceof DomainError)) throw error;
        }
      }),
      { seed: 7, numRuns: 1500 },
    );
    expect(written).toBeGreaterThan(20);
  }, 60_000);

  it('keep the path of a rule within its value', async () => {
    const shapeWith = (path: string): unknown => shape(readNginx(renderBoth([site('u', rulesOf('u', path))])));
    const expected = shapeWith('/a');
    for (const name of await fc.sample(typed, { seed: 8, numRuns: 200 }))
      expect(shapeWith(`/a${name.replaceAll(/[/\p{Cc}]/gu, '')}`), name).toEqual(expected);
  }, 60_000);

  it('have no more variables or patterns for the rules of many sites than for those of one', () => {
    const countWork = (length: number): number[] => {
      const text = renderBoth(Array.from({ length }, (_, n) => site(`u${n}`, rulesOf(`u${n}`))));
      return [new Set(text.match(/\$\w+/g)).size, text.split('~').length];
    };
    expect(countWork(500)).toEqual(countWork(1));
  });

  it.skipIf(!existsSync('/usr/sbin/nginx'))(
    'are accepted by nginx, even with 10,000 sites',
    async () => {
      const folder = await mkdtemp(join(tmpdir(), 'directorate-nginx-'));
      const here = {
        ...places,
        state: folder,
        run: folder,
        cache: folder,
        http: ['127.0.0.1:18081'],
        https: ['127.0.0.1:18444'],
      };
      for (const name of ['log', 'stores', 'pages']) await mkdir(join(folder, name));
      const many = Array.from({ length: 10_000 }, (_, n) =>
        site(`site-${n}`, { certificate: `C${n}`, usesPageCache: true, ...rulesOf(`site-${n}`) }),
      );
      const longest = `${'a'.repeat(63)}.`.repeat(3);
      const odd = MODES.map((mode) =>
        site(`is-${mode}`, { mode, domains: [`*.${mode}.org`, `${longest}${mode}.org`] }),
      );
      for (const sites of [[], [...odd, ...many]]) {
        for (const text of [renderFrontNginx(sites, here).text, renderStoreNginx('main', sites, here)]) {
          await writeFile(join(folder, 'nginx.conf'), text);
          const { stderr } = await promisify(execFile)('/usr/sbin/nginx', ['-t', '-c', join(folder, 'nginx.conf')]);
          expect(stderr).toMatch(/test is successful/);
          expect(stderr).not.toContain('[warn]');
        }
      }
      await rm(folder, { recursive: true });
    },
    300_000,
  );
});

describe(renderPhpFpm.name, () => {
  const program = readdirSync('/usr/sbin').find((name) => /^php-fpm\d/.test(name));

  it.skipIf(program === undefined)('is accepted by PHP-FPM with sites named like its own keywords', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'directorate-php-'));
    const file = join(folder, 'fpm.conf');
    try {
      for (const user of ['global', 'include', 'null', 'off']) {
        await writeFile(file, renderPhpFpm(pool(user), { ...places, state: folder, run: folder }));
        const { status, stderr } = spawnSync(`/usr/sbin/${program}`, ['-n', '-R', '-t', '-y', file], {
          encoding: 'utf8',
        });
        expect([status, stderr]).toEqual([0, '']);
      }
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});
