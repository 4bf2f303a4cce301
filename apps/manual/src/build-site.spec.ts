import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { DomUtils, parseDocument } from 'htmlparser2';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createSearch, type Results, type SearchEntry } from './browser/search.js';
import { buildSite } from './build-site.js';

const PROJECT = join(import.meta.dirname, '../../..');
/** The manager serves these beside the manual. */
const MANAGER_PATHS = ['/panel/', '/api/docs', '/api/openapi.json'];

type Element = ReturnType<typeof DomUtils.findAll>[number];

let out: string;
let files: string[];
/** The elements of each page. */
let pages: Map<string, Element[]>;
let entries: SearchEntry[];

const read = (file: string): string => readFileSync(join(out, file), 'utf8');
const listTexts = (page: string, ...tags: string[]): string[] =>
  (pages.get(page) ?? []).filter(({ name }) => tags.includes(name)).map((element) => DomUtils.textContent(element));

beforeAll(async () => {
  out = mkdtempSync(join(tmpdir(), 'dtest-manual-'));
  await buildSite(PROJECT, out, '<svg/>');
  files = globSync('**/*.*', { cwd: out });
  const names = files.filter((file) => file.endsWith('.html'));
  pages = new Map(names.map((name) => [name, DomUtils.findAll(() => true, parseDocument(read(name)).children)]));
  entries = runInNewContext(`${read('assets/search-entries.js')} searchEntries`) as SearchEntry[];
});
afterAll(() => rmSync(out, { recursive: true }));

describe("the manual's site", () => {
  it('has every page of docs/, and the changelog', () => {
    const sources = globSync('**/*.md', { cwd: join(PROJECT, 'docs') });
    const expected = sources.map((file) => file.replace('README', 'index').replace(/\.md$/, '.html'));
    expect([...pages.keys()].sort()).toEqual(
      [...expected, 'changelog.html', 'commands.html', 'operations.html', 'search.html'].sort(),
    );
  });

  it('has no dead link or anchor, and loads nothing from elsewhere', () => {
    const links = [...pages].flatMap(([page, elements]) =>
      elements.flatMap(({ name, attribs }) => {
        const url = attribs['href'] ?? attribs['src'] ?? attribs['action'];
        const isOutside = name === 'a' && (url?.startsWith('https://') === true || MANAGER_PATHS.includes(url ?? ''));
        return url === undefined || isOutside ? [] : { page, url };
      }),
    );
    links.push(...entries.map(({ url }) => ({ page: 'search.html', url })));
    expect(links.length).toBeGreaterThan(5000);
    const targets = new Set(files);
    for (const [page, elements] of pages) {
      for (const { attribs } of elements) if ('id' in attribs) targets.add(`${page}#${attribs['id']}`);
    }
    const resolve = (page: string, url: string): string =>
      url.startsWith('#') ? page + url : posix.join(posix.dirname(page), url);
    expect(links.filter(({ page, url }) => !targets.has(decodeURIComponent(resolve(page, url))))).toEqual([]);
  });

  it('has nothing inline, which the Content Security Policy would block', () => {
    const isInline = ({ name, attribs }: Element): boolean =>
      name === 'style' ||
      (name === 'script' && !('src' in attribs)) ||
      Object.keys(attribs).some((attribute) => /^(style$|on)/.test(attribute));
    expect([...pages].filter(([, elements]) => elements.some(isInline)).map(([page]) => page)).toEqual([]);
  });

  it('takes its navigation from the index', () => {
    expect(listTexts('backup.html', 'summary')).toEqual(listTexts('index.html', 'h2'));
    const guides = [...pages.keys()].filter((page) => !/\/|^(index|search)\.html$/.test(page));
    const inNavigation = /<nav.*<\/nav>/s.exec(read('index.html'))?.[0] ?? '';
    expect(guides.filter((page) => !inNavigation.includes(`href="${page}"`))).toEqual([]);
  });

  it('shows the braces of a template language as text', () => {
    expect(listTexts('sms.html', 'code')).toContain('{{');
  });

  it('lists each command and option of the man page, and each operation of the API', () => {
    const manPage = readFileSync(join(PROJECT, 'docs/directorate.1'), 'utf8').replaceAll('\\-', '-');
    const usages = [...manPage.matchAll(/^\.(?:SS|B) (.+)$/gm)].map(([, usage]) => usage);
    const shown = new Set<string | undefined>(listTexts('commands.html', 'code'));
    expect(usages.filter((usage) => !shown.has(usage))).toEqual([]);
    expect(listTexts('commands.html', 'main').join()).not.toMatch(/\\[-([f]/);
    const operations = readFileSync(join(PROJECT, 'docs/api/openapi.json'), 'utf8').match(/^ {8}"operationId"/gm);
    expect(listTexts('operations.html', 'td')).toHaveLength(3 * (operations?.length ?? NaN));
    expect(listTexts('operations.html', 'td').filter((text) => text.includes('`'))).toEqual([]);
  });
});

describe('the search', () => {
  let search: (query: string) => Results;

  beforeAll(() => {
    search = createSearch(entries);
  });

  it.each([
    ['restore a site', 'backup.html#restoring-a-site'],
    ['How do I remove a node?', 'nodes.html#remove-a-node'],
    ['dnssec', 'dns.html#dnssec'],
    ['DNSS', 'dns.html#dnssec'],
    ['502', 'troubleshooting.html#visitors-get-502'],
    ['DIRECTORATE_API_PORT', 'configuration.html#manager'],
    ['bond-degraded', 'alarms.html#bond-degraded'],
    ['join-key-expired', 'errors.html'],
    ['sites add', 'commands.html#sites-add'],
    ['forgoten pasword', 'access.html#forgotten-passwords'],
    ['migrate from keepalived', 'importing.html'],
  ])('for "%s" has %s among its first three hits', (query, url) => {
    const urls = search(query).hits.map(({ entry }) => entry.url);
    expect(urls.slice(0, 3)).toContain(url);
  });

  it('shows the matching words with the text around them', () => {
    const text = `${'Lead. '.repeat(30)}Restored sites work. ${'Tail. '.repeat(60)}`;
    const { hits } = createSearch([{ url: 'a.html', page: 'A', heading: 'B', text, weight: 1 }])('site restore');
    const marked = hits[0]?.excerpt.map((piece) => (piece.isMatch ? `[${piece.text}]` : piece.text)).join('');
    expect(marked).toMatch(/^… (Lead\. ){9}\[Restored\] \[sites\] work\.( Tail\.){20,30} …$/);
  });

  it('finds nothing for an unknown word, or for no word', () => {
    for (const query of ['xyzzyxyzzy', '', ' ', '.*(']) expect(search(query).hits).toEqual([]);
  });

  it('cuts every excerpt from its section, whatever is typed', async () => {
    const word = fc.oneof(fc.string({ unit: 'grapheme', maxLength: 6 }), fc.constantFrom('site', '__proto__', 'İ'));
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 3 }), (words) => {
        for (const { entry, excerpt } of search(words.join(' ')).hits) {
          const shown = excerpt.map(({ text }) => text).join('');
          expect(entry.text).toContain(shown.replace(/^… /, '').replace(/ …$/, ''));
        }
      }),
      { numRuns: 40 },
    );
  });
});
