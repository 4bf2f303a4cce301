import { escapeHtml } from './markdown.js';
import type { NavigationGroup } from './navigation.js';
import type { Outline } from './outline.js';
import { findPagePath, linkBetween } from './site-paths.js';

export const SEARCH_PAGE = 'search.html';

export interface Site {
  readonly version: string;
  readonly navigation: readonly NavigationGroup[];
  /** The pages, by their sources. */
  readonly outlines: ReadonlyMap<string, Outline>;
}

interface Frame {
  /** The page's path in the site. */
  readonly path: string;
  readonly title: string;
  /** HTML. */
  readonly main: string;
  readonly scripts?: readonly string[];
}

export function findOutline({ outlines }: Site, source: string): Outline {
  const outline = outlines.get(source);
  if (outline === undefined) throw new Error(`The manual has no page ${source}. Correct the link in docs/README.md.`);
  return outline;
}

/** Renders a whole page. Nothing is inline, so the manager serves it under the same policy as the panel. */
export function renderPage(site: Site, { path, title, main, scripts = [] }: Frame): string {
  const to = (target: string): string => escapeHtml(linkBetween(path, target));
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)} · Directorate manual</title>
<link rel="icon" href="${to('assets/icon.svg')}" type="image/svg+xml">
<link rel="stylesheet" href="${to('assets/manual.css')}">
<script src="${to('assets/page.js')}"></script>
${scripts.map((script) => `<script src="${to(script)}" defer></script>`).join('\n')}
</head>
<body>
<header>
<a class="skip" href="#manual-content">Skip to content</a>
<button type="button" popovertarget="manual-contents">Contents</button>
<a class="brand" href="${to('index.html')}"><img src="${to('assets/icon.svg')}" alt="" width="28" height="28"><span>Directorate manual <small>${escapeHtml(site.version)}</small></span></a>
<form role="search" action="${to(SEARCH_PAGE)}"><input type="search" name="q" aria-label="Search the manual" placeholder="Search" autocomplete="off" autocapitalize="none" maxlength="200" aria-keyshortcuts="/"></form>
<a href="/panel/">Panel</a>
</header>
<nav id="manual-contents" aria-label="Contents" popover>
${site.navigation.map((group) => renderGroup(site, group, path)).join('\n')}
</nav>
<main id="manual-content">
${main}
</main>
</body>
</html>
`;
}

function renderGroup(site: Site, { title, sources }: NavigationGroup, currentPath: string): string {
  const isOpen = sources.map(findPagePath).includes(currentPath);
  const items = sources.map((source) => `<li>${renderEntry(findOutline(site, source), currentPath)}</li>`);
  return `<details${isOpen ? ' open' : ''}><summary>${escapeHtml(title)}</summary><ul>${items.join('')}</ul></details>`;
}

/** The entry of the current page also lists its sections. */
function renderEntry({ source, title, sections }: Outline, currentPath: string): string {
  const path = findPagePath(source);
  const href = escapeHtml(linkBetween(currentPath, path));
  if (path !== currentPath) return `<a href="${href}">${escapeHtml(title)}</a>`;
  const items = sections
    .filter(({ level }) => level === 2)
    .map(({ anchor, heading }) => `<li><a href="#${escapeHtml(anchor)}">${escapeHtml(heading)}</a></li>`);
  const list = items.length === 0 ? '' : `<ul>${items.join('')}</ul>`;
  return `<a href="${href}" aria-current="page">${escapeHtml(title)}</a>${list}`;
}
