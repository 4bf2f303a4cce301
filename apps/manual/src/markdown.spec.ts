import * as fc from 'fast-check';
import { Parser } from 'htmlparser2';
import { describe, expect, it } from 'vitest';
import { renderMarkdown } from './markdown.js';
import { escapeMarkdown } from './reference/escape-markdown.js';

function readHtml(html: string): { tags: string[]; text: string } {
  const found = { tags: [] as string[], text: '' };
  new Parser({ onopentag: (name) => found.tags.push(name), ontext: (text) => (found.text += text) }).end(html);
  return found;
}

describe(renderMarkdown.name, () => {
  it('gives headings the anchors that they have on GitHub', () => {
    const html = renderMarkdown(
      '# Use `--dry-run` in 0.2?\n\n## Limits\n\n## Limits\n\n## 1. [A](a.md) site’s',
      'docs/a.md',
    );
    const anchors = [...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id);
    expect(anchors).toEqual(['use---dry-run-in-02', 'limits', 'limits-1', '1-a-sites']);
  });

  it.each([
    ['docs/a.md', 'b.md#c', 'b.html#c'],
    ['docs/a.md', '#c', 'a.html#c'],
    ['docs/a.md', 'adr/README.md', 'adr/index.html'],
    ['docs/adr/1.md', '../../CHANGELOG.md#fixed', '../changelog.html#fixed'],
    ['CHANGELOG.md', 'docs/README.md', 'index.html'],
    ['docs/a.md', 'directorate.1', 'commands.html'],
    ['docs/a.md', 'https://example.org/a.md', 'https://example.org/a.md'],
  ])('in %s, links %s to %s', (source, url, href) => {
    expect(renderMarkdown(`[text](${url})`, source)).toBe(`<p><a href="${href}">text</a></p>\n`);
  });

  it('names a source file instead of linking to it', () => {
    expect(renderMarkdown('The [_lab_](../lab/README.md#start), and [b](b.md)', 'docs/a.md')).toBe(
      '<p>The <em>lab</em> (<code>lab/README.md</code> in the source code), and <a href="b.html">b</a></p>\n',
    );
  });

  it('refuses an image that the site would lack', () => {
    expect(() => renderMarkdown('![](../a.png)', 'docs/a.md')).toThrow('docs/a.md shows a.png');
  });

  it('shows HTML as text, and leaves out the markers of generated tables', () => {
    const html = renderMarkdown('<!-- generated -->\n\nUse <name> or <script>a</script>\n\n```\n<b>\n```', 'docs/a.md');
    expect(readHtml(html)).toEqual({ tags: ['p', 'pre', 'code'], text: 'Use <name> or <script>a</script>\n<b>\n\n' });
  });

  it('aligns columns without a style attribute', () => {
    const html = renderMarkdown('| a |\n| -: |\n| 1 |', 'docs/a.md');
    expect(html).toContain('<td class="right">1</td>');
    expect(html).not.toContain('style=');
  });

  it('shows any escaped text in a table cell as it is', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme-ascii' }), (anything) => {
        const text = anything.replaceAll('\0', '');
        const cell = readHtml(renderMarkdown(`| a ${escapeMarkdown(text)} z |\n| - |`, 'docs/a.md'));
        expect(cell.tags).toEqual(['div', 'table', 'thead', 'tr', 'th']);
        expect(cell.text.trim()).toBe(`a ${text.replaceAll(/\s+/g, ' ')} z`);
      }),
      { numRuns: 1000 },
    );
  });
});
