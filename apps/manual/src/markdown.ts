import GithubSlugger from 'github-slugger';
import markdownIt, { type Token } from 'markdown-it';
import { findPagePath, findSitePath, linkBetween, resolveLink } from './site-paths.js';

/** The markers around generated tables. Any other HTML in a page is shown as text. */
const COMMENT_LINE = /^<!--.*-->$/gm;

const markdown = markdownIt({ html: false });
export const { escapeHtml } = markdown.utils;

// A keyboard can only scroll what can get the focus.
markdown.renderer.rules['table_open'] = () => '<div class="table" tabindex="0"><table>\n';
markdown.renderer.rules['table_close'] = () => '</table></div>\n';
markdown.renderer.rules['fence'] = (tokens, index) =>
  `<pre tabindex="0"><code>${escapeHtml(tokens[index]?.content ?? '')}</code></pre>\n`;
markdown.renderer.rules['heading_close'] = (tokens, index) => `</a></${tokens[index]?.tag ?? ''}>\n`;
markdown.renderer.rules['heading_open'] = (tokens, index) => {
  const id = escapeHtml(readAttribute(tokens[index], 'id'));
  return `<${tokens[index]?.tag ?? ''} id="${id}"><a href="#${id}">`;
};

export const readAttribute = (token: Token | undefined, name: string): string => String(token?.attrGet(name) ?? '');

/** Returns the words of a paragraph, heading, table cell or code block, without their markup. */
export function readText(token: Token | undefined): string {
  if (token?.type === 'softbreak' || token?.type === 'hardbreak') return ' ';
  return token?.children?.map(readText).join('') ?? token?.content ?? '';
}

/** Parses a page. Its headings get the anchors that GitHub gives them, so that a link works in both places. */
export function parseMarkdown(text: string): Token[] {
  const tokens = markdown.parse(text.replaceAll(COMMENT_LINE, ''), {});
  const slugger = new GithubSlugger();
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'heading_open') token.attrSet('id', slugger.slug(readText(tokens[index + 1])));
  }
  return tokens;
}

/** Renders the Markdown of `source`, which is a path in the project. */
export function renderMarkdown(text: string, source: string): string {
  const tokens = parseMarkdown(text);
  for (const token of tokens) {
    if (token.children !== null) adaptLinks(token.children, source);
    if (token.type === 'th_open' || token.type === 'td_open') adaptAlignment(token);
  }
  return markdown.renderer.render(tokens, markdown.options, {});
}

/** Points links at the site's files. A link to a file that only a checkout has becomes text that names the file. */
function adaptLinks(tokens: readonly Token[], source: string): void {
  for (const [index, token] of tokens.entries()) {
    if (token.type !== 'link_open' && token.type !== 'image') continue;
    const attribute = token.type === 'image' ? 'src' : 'href';
    const target = resolveLink(source, readAttribute(token, attribute));
    if (target === null) continue;
    const path = findSitePath(target.file);
    if (path !== null) {
      token.attrSet(attribute, linkBetween(findPagePath(source), path) + target.hash);
    } else if (token.type === 'image') {
      throw new Error(`${source} shows ${target.file}, but the manual has only the images in docs/images.`);
    } else {
      const end = tokens.slice(index).find(({ type }) => type === 'link_close');
      replaceWithHtml(token, '');
      if (end !== undefined) replaceWithHtml(end, ` (<code>${escapeHtml(target.file)}</code> in the source code)`);
    }
  }
}

function replaceWithHtml(token: Token, html: string): void {
  token.type = 'html_inline';
  token.content = html;
}

/** markdown-it aligns a column with a style attribute, which the manager's Content Security Policy forbids. */
function adaptAlignment(cell: Token): void {
  const [, side] = /^text-align:(\w+)$/.exec(readAttribute(cell, 'style')) ?? [];
  if (side !== undefined) cell.attrs = [['class', side]];
}
