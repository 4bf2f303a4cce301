import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readOutline } from '../../../apps/manual/src/outline.js';
import { findPagePath } from '../../../apps/manual/src/site-paths.js';
import { SITE_TABS } from '../../../apps/panel/src/pages/sites/site-tabs.js';
import { CUSTOMER_SECTIONS, LOGIN_SECTION, SECTIONS } from '../../../apps/panel/src/ui/manual-sections.js';

it('links from the panel only to pages and sections that the manual has', () => {
  const existing = globSync('docs/*.md').flatMap((source) => {
    const page = findPagePath(source);
    const { sections } = readOutline(readFileSync(source, 'utf8'), source);
    return [page, ...sections.map(({ anchor }) => `${page}#${anchor}`)];
  });
  const linked = [LOGIN_SECTION, ...Object.values(SECTIONS), ...Object.values(CUSTOMER_SECTIONS)];
  expect(linked.filter((url) => !existing.includes(url))).toEqual([]);
});

it("has a section for each tab of a site, and customers' sections only for pages that exist", () => {
  const keys = [...SITE_TABS.map((tab) => `/sites/$siteId/${tab}`), ...Object.keys(CUSTOMER_SECTIONS)];
  expect(keys.filter((key) => !(key in SECTIONS))).toEqual([]);
});
