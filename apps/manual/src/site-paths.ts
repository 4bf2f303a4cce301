import { posix } from 'node:path';

/** The sources of the pages that are not Markdown files in docs/. */
export const CHANGELOG = 'CHANGELOG.md';
export const MAN_PAGE = 'docs/directorate.1';
export const OPENAPI = 'docs/api/openapi.json';
/** The home page, whose lists are the navigation. */
export const INDEX = 'docs/README.md';

const RENAMED = new Map([
  [CHANGELOG, 'changelog.html'],
  [MAN_PAGE, 'commands.html'],
  [OPENAPI, 'operations.html'],
]);

/** Returns the path in the site of a file of the project, or null if the site does not have that file. */
export function findSitePath(source: string): string | null {
  if (source.startsWith('docs/images/')) return source.slice('docs/'.length);
  const [, name] = /^docs\/(.+)\.md$/.exec(source) ?? [];
  return name === undefined ? (RENAMED.get(source) ?? null) : `${name.replace(/(?<=^|\/)README$/, 'index')}.html`;
}

/** Returns the path of the page that is built from a source. */
export function findPagePath(source: string): string {
  const path = findSitePath(source);
  if (path === null) throw new Error(`${source} is not a page of the manual.`);
  return path;
}

/** Links are relative, so that the site works under any prefix, and from a disk. */
export const linkBetween = (from: string, to: string): string => posix.relative(posix.dirname(`/${from}`), `/${to}`);

/** Returns the file of the project that a link in `source` leads to, and its `#anchor`. Null for other sites. */
export function resolveLink(source: string, url: string): { readonly file: string; readonly hash: string } | null {
  if (/^[a-z][a-z\d+.-]*:|^\//i.test(url)) return null;
  const [path = '', anchor] = url.split('#');
  return {
    file: path === '' ? source : posix.join(posix.dirname(source), decodeURIComponent(path)),
    hash: anchor === undefined ? '' : `#${anchor}`,
  };
}
