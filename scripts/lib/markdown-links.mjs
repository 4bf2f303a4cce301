// A few patterns are enough for formatted files, and are much faster than a Markdown parser.
import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';

const EXTERNAL = /^[a-z][a-z0-9+.-]*:|^\/\//i;
const CODE_BLOCK = /^ *(`{3,})[^]*?^ *\1$/gm;
const CODE_SPAN = /(`+)[^]*?\1/g;
const HEADING = /^#{1,6} (.+)$/gm;
/** An inline link or image, a link definition, or an HTML attribute. */
const LINK = /\]\(([^)\s]+)[^)]*\)|^\[[^\]\n]+\]: (\S+)|\b(?:href|src|srcset)="([^"]+)"/gm;

const blankOut = (text) => text.replaceAll(/[^\n]/g, ' ');

/** Builds the anchors as GitHub and the manual's site do. */
function listAnchors(text) {
  const slugger = new GithubSlugger();
  return [...text.matchAll(HEADING)].map(([, title]) => slugger.slug(title.replaceAll(/\]\([^)]*\)/g, '')));
}

/** Returns the anchors of a Markdown file, and its relative links with their targets as paths in the project. */
export function parsePage(file, text) {
  const prose = text.replaceAll(CODE_BLOCK, blankOut);
  const links = [...prose.replaceAll(CODE_SPAN, blankOut).matchAll(LINK)].flatMap((match) => {
    const url = match[1] ?? match[2] ?? match[3];
    if (EXTERNAL.test(url)) return [];
    const [path, anchor] = url.split('#').map(decodeURIComponent);
    const target = path === '' ? file : posix.join(posix.dirname(file), path);
    return [{ url, line: prose.slice(0, match.index).split('\n').length, target, anchor }];
  });
  return { file, anchors: listAnchors(prose), links };
}

/** Describes each link whose file or heading is missing. `exists` checks targets that are not among the pages. */
export function findBrokenLinks(pages, exists) {
  const anchorsByFile = new Map(pages.map(({ file, anchors }) => [file, anchors]));
  return pages.flatMap(({ file, links }) =>
    links.flatMap(({ url, line, target, anchor }) => {
      const anchors = anchorsByFile.get(target);
      if (anchors === undefined) {
        return !target.startsWith('../') && exists(target) ? [] : [`${file}:${line}: ${url}: no such file`];
      }
      return anchor === undefined || anchors.includes(anchor) ? [] : [`${file}:${line}: ${url}: no such heading`];
    }),
  );
}

/** Returns the pages that a directory's `README.md` does not link to. A subdirectory counts as one page. */
export function findUnlistedPages(pages, directory) {
  const index = `${directory}/README.md`;
  const listed = new Set(pages.find(({ file }) => file === index).links.map(({ target }) => target));
  const belongs = (file) => posix.dirname(file.replace(/\/README\.md$/, '')) === directory;
  return pages.map(({ file }) => file).filter((file) => belongs(file) && !listed.has(file));
}
