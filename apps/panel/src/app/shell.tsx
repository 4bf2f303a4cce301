import './frame.css';
import {
  Masthead,
  MastheadBrand,
  MastheadContent,
  MastheadLogo,
  MastheadMain,
  MastheadToggle,
  Nav,
  NavGroup,
  Page as Frame,
  PageContext,
  PageSidebar,
  PageSidebarBody,
  PageToggleButton,
  SkipToContent,
} from '@patternfly/react-core';
import { BarsIcon } from '@patternfly/react-icons';
import { Link, Outlet, useRouterState } from '@tanstack/react-router';
import { lazy, Suspense, useContext, useEffect, useState, type ReactElement } from 'react';
import { LiveProvider, useLive } from '../api/live.js';
import { useReadOnly } from '../api/rights.js';
import { texts } from '../texts/index.js';
import { zone } from '../texts/times.js';
import { Contained } from '../ui/broken.js';
import { useIdle } from '../ui/later.js';
import { ToastsProvider } from '../ui/toasts/toasts.js';
import { MaintenanceBanner } from '../ui/maintenance/maintenance-banner.js';
import { useFocusHome } from './focus-home.js';
import { ClusterLabel } from './cluster-label.js';
import { GuideBanner } from './guide-banner.js';
import { LiveLabel } from './live-label.js';
import { LostBanner } from './lost-banner.js';
import { type Entry, useNavigation } from './navigation.js';
import { OperationsButton } from './operations-button.js';
import { PaletteHost } from './palette/palette-host.js';
import { SessionWarning } from './session-warning.js';
import { UserButton } from './user-button.js';

const CONTENT = 'content';
const ChangeBar = lazy(async () => ({ default: (await import('../changes/change-bar.js')).ChangeBar }));
const OperationsDrawer = lazy(async () => ({ default: (await import('./operations-drawer.js')).OperationsDrawer }));

/** A page below another belongs to it in the navigation. */
const isAt = (path: string, { to, views = [] }: Entry): boolean =>
  path === to || views.some((view) => isAt(path, view)) || (to !== '/' && path.startsWith(`${to}/`));

/** The navigation is longer than most windows are high. Not by `scrollIntoView`, after which Tab would pass the first link over. */
function showCurrent(): void {
  const link = document.querySelector('.pf-v6-c-nav__link.pf-m-current');
  const bar = link?.closest('.pf-v6-c-page__sidebar');
  const top = link?.getBoundingClientRect().top ?? 0;
  if (top > window.innerHeight * 0.9) bar?.scrollBy(0, top - window.innerHeight / 2);
}

/** Its links are plain elements: an item of PatternFly measures itself and prepares a flyout, thirty times before the first page stands. */
function Navigation(): ReactElement {
  const path = useRouterState({ select: ({ location }) => location.pathname });
  const { isSidebarOpen, isMobile, onSidebarToggle } = useContext(PageContext);
  const groups = useNavigation();
  useEffect(showCurrent, [path]);
  return (
    <Nav aria-label={texts.shell.navigation}>
      {groups.map(({ text, entries }) => (
        <NavGroup key={text} {...(text === null ? { 'aria-label': texts.shell.start } : { title: text })}>
          {entries.map((entry) => (
            <li key={entry.to} className="pf-v6-c-nav__item">
              <Link
                to={entry.to}
                className={isAt(path, entry) ? 'pf-v6-c-nav__link pf-m-current' : 'pf-v6-c-nav__link'}
                aria-current={isAt(path, entry) ? 'page' : undefined}
                tabIndex={isSidebarOpen ? undefined : -1}
                // On a phone the navigation lies over the page that was asked for.
                onClick={isMobile ? onSidebarToggle : undefined}
              >
                {entry.text}
              </Link>
            </li>
          ))}
        </NavGroup>
      ))}
    </Nav>
  );
}

/** The pages of one entry of the navigation, side by side. */
function Views(): ReactElement | null {
  const path = useRouterState({ select: ({ location }) => location.pathname });
  const entry = useNavigation()
    .flatMap(({ entries }) => entries)
    .find((one) => isAt(path, one));
  if (entry?.views === undefined) return null;
  return (
    <nav className="views" aria-label={entry.text}>
      {entry.views.map(({ to, text }) => (
        <Link key={to} to={to}>
          {text}
        </Link>
      ))}
    </nav>
  );
}

function PageFrame(): ReactElement {
  const [isDrawerOpen, setDrawerOpen] = useState(false);
  const { isStale } = useLive();
  const isIdle = useIdle();
  const isReadOnly = useReadOnly();
  useFocusHome();
  const masthead = (
    <Masthead display={{ default: 'inline' }} className="head">
      <MastheadMain>
        <MastheadToggle>
          <PageToggleButton aria-label={texts.shell.navigation}>
            <BarsIcon />
          </PageToggleButton>
        </MastheadToggle>
        <MastheadBrand>
          <MastheadLogo component={(props) => <Link {...props} to="/" />} className="brand">
            <img src="/assets/icon.svg" alt="" width={28} height={28} />
            <span className="wide-only">{texts.product}</span>
          </MastheadLogo>
        </MastheadBrand>
      </MastheadMain>
      <MastheadContent>
        <div className="masthead-end">
          <ClusterLabel />
          {isIdle && <span className="soft wide-only">{texts.shell.zone(zone())}</span>}
          {isReadOnly && <span className="mark mark-said">{texts.shell.readOnly}</span>}
          <Contained>
            <PaletteHost />
          </Contained>
          <OperationsButton isOpen={isDrawerOpen} onToggle={() => setDrawerOpen(!isDrawerOpen)} />

          <span className="wide-only">
            <LiveLabel />
          </span>
          <Contained>
            <UserButton />
          </Contained>
        </div>
      </MastheadContent>
    </Masthead>
  );
  const sidebar = (
    <PageSidebar>
      <PageSidebarBody>
        <Navigation />
      </PageSidebarBody>
    </PageSidebar>
  );
  return (
    <Frame
      className={isStale ? 'is-stale' : ''}
      masthead={masthead}
      sidebar={sidebar}
      isManagedSidebar
      isContentFilled
      mainContainerId={CONTENT}
      skipToContent={<SkipToContent href={`#${CONTENT}`}>{texts.shell.skip}</SkipToContent>}
    >
      <GuideBanner />
      <LostBanner />
      <Contained>
        <MaintenanceBanner />
        <Suspense>{isIdle && <ChangeBar />}</Suspense>
      </Contained>
      <Views />
      <Outlet />
      <SessionWarning />
      {isDrawerOpen && (
        <Contained>
          <Suspense>
            <OperationsDrawer onClose={() => setDrawerOpen(false)} />
          </Suspense>
        </Contained>
      )}
    </Frame>
  );
}

/** What stands around every page. */
export function Shell(): ReactElement {
  return (
    <LiveProvider>
      <ToastsProvider>
        <PageFrame />
      </ToastsProvider>
    </LiveProvider>
  );
}
