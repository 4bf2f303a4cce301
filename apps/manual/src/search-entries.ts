import type { SearchEntry } from './browser/search.js';
import type { Site } from './layout.js';
import { CHANGELOG, findPagePath, INDEX, MAN_PAGE, OPENAPI } from './site-paths.js';

/** Somebody who searches usually wants a guide, and rarely the changelog or a page for contributors. */
function weighPage(source: string, { navigation }: Site): number {
  if (source === MAN_PAGE || source === OPENAPI) return 0.5;
  const isListed = navigation.some(({ sources }) => sources.includes(source));
  return isListed && source !== CHANGELOG ? 1 : 0.25;
}

/** Lists the sections that the search can find. The index is left out, because it only repeats the titles of pages. */
export function listSearchEntries(site: Site): SearchEntry[] {
  const pages = [...site.outlines.values()].filter(({ source }) => source !== INDEX);
  return pages.flatMap(({ source, title, sections }) =>
    sections.map(({ level, anchor, heading, text }) => ({
      url: findPagePath(source) + (level === 1 ? '' : `#${anchor}`),
      page: title,
      heading,
      text,
      weight: weighPage(source, site),
    })),
  );
}
