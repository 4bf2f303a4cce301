import { Nav, PageContext } from '@patternfly/react-core';
import { Link, useRouter } from '@tanstack/react-router';
import { memo, useContext, useEffect, type MouseEvent, type ReactElement } from 'react';
import { useUses } from '../api/uses.js';
import { texts } from '../texts/index.js';
import { useGathering } from '../ui/later.js';
import { isAt, useMenu, usePath, type View } from './navigation.js';

/** A longer submenu has two columns, so that the menu still fits the window. */
const SHORT_SUBMENU = 6;

/**
 * Scrolls the current entry into view in a low window. `scrollIntoView` is not used, because it would make the next Tab
 * key press skip the page's first link.
 */
function showCurrent(): void {
  const link = document.querySelector('.pf-v6-c-nav__link.pf-m-current');
  const bar = link?.closest('.pf-v6-c-page__sidebar');
  const top = link?.getBoundingClientRect().top ?? 0;
  if (top > window.innerHeight * 0.9) bar?.scrollBy(0, top - window.innerHeight / 2);
}

interface LinksProps {
  readonly isOpen: boolean;
  /** Closes the navigation on a phone, where it covers the selected page. Null on wider screens. */
  readonly onChosen: (() => void) | null;
}

/**
 * The navigation links. They are plain elements, because rendering PatternFly items around router links would delay the
 * first page.
 */
const Links = memo(function Links({ isOpen, onChosen }: LinksProps): ReactElement {
  const path = usePath();
  const router = useRouter();
  const uses = useUses();
  const entries = useMenu(uses);
  // Wait until the cluster's uses are known, because entries that move could miss a click.
  const menu = useGathering(!uses.isKnown) ? [] : entries;
  useEffect(showCurrent, [path, menu.length]);
  const openView = (event: MouseEvent, { to }: View): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    onChosen?.();
    void router.navigate({ to });
  };
  const renderLink = (view: View, isCurrent: boolean): ReactElement => (
    <a
      href={`${router.basepath}${view.to}`}
      className={isCurrent ? 'pf-v6-c-nav__link pf-m-current' : 'pf-v6-c-nav__link'}
      aria-current={isCurrent ? 'page' : undefined}
      tabIndex={isOpen ? undefined : -1}
      onPointerEnter={() => void router.preloadRoute({ to: view.to })}
      onClick={(event) => openView(event, view)}
    >
      {view.text}
    </a>
  );
  return (
    <Nav aria-label={texts.shell.navigation} className="main-menu">
      <ul className="pf-v6-c-nav__list">
        {menu.map(({ submenu, ...entry }) => (
          <li key={entry.to} className="pf-v6-c-nav__item">
            {renderLink(entry, entry.isCurrent && !submenu.some((view) => isAt(path, view)))}
            {submenu.length > 0 && (
              <ul className={submenu.length > SHORT_SUBMENU ? 'submenu submenu-long' : 'submenu'}>
                {submenu.map((view) => (
                  <li key={view.to}>{renderLink(view, isAt(path, view))}</li>
                ))}
              </ul>
            )}
          </li>
        ))}
      </ul>
    </Nav>
  );
});

export function MainNavigation(): ReactElement {
  const { isSidebarOpen, isMobile, onSidebarToggle } = useContext(PageContext);
  return <Links isOpen={isSidebarOpen} onChosen={isMobile ? onSidebarToggle : null} />;
}

/** Shows the pages of the current menu entry as tabs. The page of a single object has breadcrumbs instead. */
export function Views(): ReactElement | null {
  const path = usePath();
  const uses = useUses();
  // Tabs that every cluster has are shown at once, so that they do not shift the page.
  const menu = useMenu(uses.isKnown ? uses : { hosting: false, sms: false });
  const entry = menu.find(({ tabs }) => tabs.length > 1 && tabs.some(({ to }) => to === path));
  if (entry === undefined) return null;
  return (
    <nav className="views" aria-label={entry.text}>
      {entry.tabs.map(({ to, text }) => (
        <Link key={to} to={to} activeOptions={{ exact: true, includeSearch: false }}>
          {text}
        </Link>
      ))}
    </nav>
  );
}
