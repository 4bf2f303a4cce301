import { useIsCustomer } from '../api/session.js';
import './frame.css';
import {
  Masthead,
  MastheadBrand,
  MastheadContent,
  MastheadLogo,
  MastheadMain,
  MastheadToggle,
  Page as Frame,
  PageSidebar,
  PageSidebarBody,
  PageToggleButton,
  SkipToContent,
} from '@patternfly/react-core';
import { BarsIcon } from '@patternfly/react-icons';
import { Link, Outlet, useRouterState } from '@tanstack/react-router';
import { lazy, Suspense, useState, type ReactElement } from 'react';
import { LiveProvider, useLive } from '../api/live.js';
import { useReadOnly } from '../api/rights.js';
import { OwnerHome, OwnerNavigation } from '../pages/sites/site-navigation.js';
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
import { KitBanner } from './kit-banner.js';
import { LostBanner } from './lost-banner.js';
import { ManualLink } from './manual-link.js';
import { MainNavigation, Views } from './navigation-links.js';
import { isCustomerPage } from './navigation.js';
import { OperationsButton } from './operations-button.js';
import { PaletteHost } from './palette/palette-host.js';
import { SessionWarning } from './session-warning.js';
import { UserButton } from './user-button.js';
import { RehearsalBanner } from './rehearsal-banner.js';

const CONTENT = 'content';
const ChangeBar = lazy(async () => ({ default: (await import('../changes/change-bar.js')).ChangeBar }));
const OperationsDrawer = lazy(async () => ({ default: (await import('./operations-drawer.js')).OperationsDrawer }));

function CustomerOutlet(): ReactElement {
  const isOpen = useRouterState({ select: ({ matches }) => isCustomerPage(matches.at(-1)?.pathname ?? '') });
  return isOpen ? <Outlet /> : <OwnerHome />;
}

function PageFrame(): ReactElement {
  const [isDrawerOpen, setDrawerOpen] = useState(false);
  const { isStale } = useLive();
  const isIdle = useIdle();
  const isReadOnly = useReadOnly();
  const isCustomer = useIsCustomer();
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
          {!isCustomer && <ClusterLabel />}
          {isIdle && <span className="soft wide-only">{texts.shell.zone(zone())}</span>}
          {isReadOnly && <span className="mark mark-said read-only-mark">{texts.shell.readOnly}</span>}
          {!isCustomer && (
            <>
              <Contained>
                <PaletteHost />
              </Contained>
              <OperationsButton isOpen={isDrawerOpen} onToggle={() => setDrawerOpen(!isDrawerOpen)} />

              <span className="wide-only">
                <LiveLabel />
              </span>
            </>
          )}
          <ManualLink />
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
        {isCustomer && <OwnerNavigation />}
        <MainNavigation />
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
      {isCustomer ? (
        <CustomerOutlet />
      ) : (
        <>
          <GuideBanner />
          <RehearsalBanner />
          <LostBanner />
          <Contained>
            <KitBanner />
            <MaintenanceBanner />
            <Suspense>{isIdle && <ChangeBar />}</Suspense>
          </Contained>
          <Views />
          <Outlet />
        </>
      )}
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

/** The header, navigation and banners around every page. */
export function Shell(): ReactElement {
  const frame = (
    <ToastsProvider>
      <PageFrame />
    </ToastsProvider>
  );
  // The event stream is about the whole cluster, so the pages of a customer only poll.
  return useIsCustomer() ? frame : <LiveProvider>{frame}</LiveProvider>;
}
