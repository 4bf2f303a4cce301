import './site.css';
import { Nav, NavGroup, PageContext } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link, Navigate, useParams } from '@tanstack/react-router';
import { useContext, type ReactElement } from 'react';
import { siteQuery, sitesQuery } from '../../api/hosting.js';
import { useIsCustomer } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { Loaded } from '../../ui/page.js';
import { SITE_TABS, type SiteTab } from './site-tabs.js';

const t = texts.sitePage;
const SECTIONS = [null, ...SITE_TABS];

function SectionLink({
  siteId,
  tab,
  ...look
}: {
  siteId: string;
  tab: SiteTab | null;
  className?: string;
}): ReactElement {
  const common = {
    ...look,
    activeOptions: { exact: true, includeSearch: false },
    activeProps: { className: 'pf-m-current' },
  };
  return tab === null ? (
    <Link {...common} to="/sites/$siteId" params={{ siteId }}>
      {t.overview}
    </Link>
  ) : (
    <Link {...common} to="/sites/$siteId/$tab" params={{ siteId, tab }}>
      {t.tabs[tab]}
    </Link>
  );
}

/** An owner's tabs are in the sidebar while that is beside the page. On a phone, opening it would cost a click. */
function useTabsInSidebar(): boolean {
  const { isSidebarOpen, isMobile } = useContext(PageContext);
  return useIsCustomer() && isSidebarOpen && !isMobile;
}

/** The id of an owner's only site, or null. */
const useOnlySiteId = () =>
  useQuery({
    ...sitesQuery(),
    refetchInterval: false,
    select: ({ items: [first, second] }) => (second === undefined ? (first?.id ?? null) : null),
  });

export function SiteTabBar({ siteId }: { siteId: string }): ReactElement | null {
  if (useTabsInSidebar()) return null;
  return (
    <nav className="views site-tabs" aria-label={t.sections}>
      {SECTIONS.map((tab) => (
        <SectionLink key={tab ?? ''} siteId={siteId} tab={tab} />
      ))}
    </nav>
  );
}

/** The sidebar's links to the tabs of the site that is open, or of the owner's only site. */
export function OwnerNavigation(): ReactElement | null {
  const onlyId = useOnlySiteId().data;
  const siteId = useParams({ strict: false }).siteId ?? onlyId ?? '';
  const site = useQuery({ ...siteQuery(siteId), enabled: siteId !== '', refetchInterval: false }).data;
  if (!useTabsInSidebar() || site === undefined) return null;
  return (
    <Nav aria-label={t.sections} className="owner-navigation">
      <NavGroup title={site.title}>
        {SECTIONS.map((tab) => (
          <li key={tab ?? ''} className="pf-v6-c-nav__item">
            <SectionLink siteId={siteId} tab={tab} className="pf-v6-c-nav__link" />
          </li>
        ))}
      </NavGroup>
    </Nav>
  );
}

/** Leads an owner to their only site, or else to the list. */
export function OwnerHome(): ReactElement {
  return (
    <Loaded query={useOnlySiteId()}>
      {(siteId) =>
        siteId === null ? (
          <Navigate to="/sites" replace />
        ) : (
          <Navigate to="/sites/$siteId" params={{ siteId }} replace />
        )
      }
    </Loaded>
  );
}
