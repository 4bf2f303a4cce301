import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { findBrokenLinks, findUnlistedPages, parsePage } from './markdown-links.mjs';
import { PROJECT } from './project.mjs';
import { sourceFiles } from './sources.mjs';

const parseAll = (texts) => Object.entries(texts).map(([file, text]) => parsePage(file, text));
const check = (texts) => findBrokenLinks(parseAll(texts), (path) => path === 'docs/a.png');

describe(findBrokenLinks.name, () => {
  it('reports a missing file or heading with its line', () => {
    const text = '# A\n\n[one](gone.md) [two](#gone)\n\n[wrapped\ntext](../README.md#gone)';
    expect(check({ 'README.md': '```\n# Gone\n```', 'docs/a.md': text })).toEqual([
      'docs/a.md:3: gone.md: no such file',
      'docs/a.md:3: #gone: no such heading',
      'docs/a.md:6: ../README.md#gone: no such heading',
    ]);
  });

  it.each(['![image](b.png)', '<img src="b.png" />', '[name]: b.png', '| a |\n| - |\n| [cell](b.png) |'])(
    'checks the target in %j',
    (text) => {
      expect(check({ 'docs/a.md': text })).toHaveLength(1);
      expect(check({ 'docs/a.md': text.replace('b.png', 'a.png') })).toEqual([]);
    },
  );

  it('accepts the anchors that GitHub generates', () => {
    const text = '# Use `--dry-run` in 0.2?\n\n## Limits\n\n## Limits\n\n[a](#use---dry-run-in-02) [b](#limits-1)';
    expect(check({ 'a.md': text })).toEqual([]);
  });

  it('ignores external links and code', () => {
    expect(check({ 'a.md': '[a](https://example.org/b.md) `[b](b.md)`\n\n```\n[c](c.md)\n```' })).toEqual([]);
  });
});

describe(findUnlistedPages.name, () => {
  it('reports pages and subdirectory indexes that the index omits', () => {
    const pages = parseAll({
      'README.md': '[b](docs/b.md)',
      'docs/README.md': '[a](a.md)',
      'docs/a.md': '',
      'docs/b.md': '',
      'docs/adr/README.md': '',
      'docs/adr/1.md': '',
    });
    expect(findUnlistedPages(pages, 'docs')).toEqual(['docs/b.md', 'docs/adr/README.md']);
  });
});

describe("the project's Markdown files", () => {
  let pages;

  beforeAll(() => {
    const files = [
      ...readdirSync(PROJECT),
      ...readdirSync(join(PROJECT, 'docs'), { recursive: true }).map((file) => `docs/${file}`),
      ...sourceFiles(/\.md$/).map(({ file }) => file),
    ].filter((file) => file.endsWith('.md'));
    pages = files.map((file) => parsePage(file, readFileSync(join(PROJECT, file), 'utf8')));
  });

  it('have no broken relative link or anchor', () => {
    expect(pages.flatMap(({ links }) => links).length).toBeGreaterThan(100);
    expect(findBrokenLinks(pages, (path) => existsSync(join(PROJECT, path)))).toEqual([]);
  });

  it.each(['docs', 'docs/adr', 'docs/development'])('in %s are all listed in its README.md', (directory) => {
    expect(findUnlistedPages(pages, directory)).toEqual([]);
  });
});
