import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useEffect, type ReactElement } from 'react';
import { siteQuery } from '../../api/hosting.js';
import { texts } from '../../texts/index.js';
import { ObjectPage } from '../../ui/object-page.js';
import { ActivityBanner } from './activity/activity-banner.js';
import { SiteActions } from './site-actions.js';
import { SiteTabBar } from './site-navigation.js';
import { SiteOverview } from './site-overview.js';
import { SITE_TABS } from './site-tabs.js';
import { StoppedNotice } from './stopped-notice.js';
import { TabContent } from './tab-content.js';

/** The page of one site, with the tab that the URL names. */
export function SitePage(): ReactElement {
  const { siteId = '', tab: wanted } = useParams({ strict: false });
  const tab = SITE_TABS.find((one) => one === wanted);
  const query = useQuery(siteQuery(siteId));
  // The router resets only the window's scroll position, but it is the main area that scrolls.
  useEffect(() => {
    document.querySelector('main')?.scrollTo(0, 0);
  }, [tab]);
  return (
    <ObjectPage
      key={siteId}
      query={query}
      kind="site"
      parent={{ to: '/sites', text: texts.sites.title }}
      nameOf={({ title }) => title}
      actions={(site) => <SiteActions site={site} />}
    >
      {(site) => (
        <>
          <SiteTabBar siteId={siteId} />
          <div className="stack site-content">
            <StoppedNotice site={site} />
            {tab !== 'activity' && <ActivityBanner siteId={siteId} omitsBackups={tab === 'backups'} />}
            {tab === undefined ? <SiteOverview site={site} /> : <TabContent site={site} tab={tab} />}
          </div>
        </>
      )}
    </ObjectPage>
  );
}
