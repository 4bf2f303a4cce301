import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { sitesQuery } from '../../api/hosting.js';
import { SITE_TABS } from '../../pages/sites/site-tabs.js';
import { SITE_TAB_WORDS, TASK_VERBS } from '../../texts/en/search-words.js';
import { texts } from '../../texts/index.js';
import { splitWords } from './rank.js';

/** Only this many sites get entries, because ranking every tab of thousands of sites would slow down typing. */
const SITES = 12;

/** Returns the palette entries for the tabs of sites. Without any site, they lead to the hosting checklist. */
export function useSiteTabEntries(typed: string) {
  const navigate = useNavigate();
  const sites = useQuery(sitesQuery()).data?.items;
  const asked = splitWords(typed);
  const tabs = SITE_TABS.flatMap((tab) => {
    const { detail, words } = SITE_TAB_WORDS[tab];
    const text = texts.sitePage.tabs[tab];
    // The name of a site alone finds the site, and not all its tabs.
    if (!asked.some((word) => `${text} ${detail} ${words}`.toLowerCase().includes(word))) return [];
    return { tab, text, detail, words: `${detail} ${words} ${TASK_VERBS}` };
  });
  if (sites?.length === 0)
    return tabs.map(({ tab, text, detail, words }) => ({
      id: `tab ${tab}`,
      label: texts.palette.kinds.site,
      title: detail,
      detail: texts.palette.needsSite,
      words: `${text} ${words}`,
      run: () => void navigate({ to: '/hosting' }),
    }));
  return (sites ?? [])
    .map(({ id, name, title, spec }) => {
      const names = [name, title, ...spec.domains].join(' ');
      return { id, title, names, fit: asked.filter((word) => names.includes(word)).join('').length };
    })
    .sort((a, b) => b.fit - a.fit)
    .slice(0, SITES)
    .flatMap(({ id, title, names }) =>
      tabs.map(({ tab, text, detail, words }) => ({
        id: `tab ${tab} ${id}`,
        label: texts.palette.kinds.site,
        title: `${title} › ${text}`,
        detail,
        words: `${names} ${words}`,
        run: () => void navigate({ to: '/sites/$siteId/$tab', params: { siteId: id, tab } }),
      })),
    );
}
