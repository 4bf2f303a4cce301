import { Nav, NavGroup, PageContext } from '@patternfly/react-core';
import { Link, useRouter, useRouterState } from '@tanstack/react-router';
import { memo, useContext, useEffect, type MouseEvent, type ReactElement } from 'react';
import { texts } from '../texts/index.js';
import { type Entry, useNavigation } from './navigation.js';

const usePath = (): string => useRouterState({ select: ({ location }) => location.pathname });

/** Whether a navigation entry is the current one. Its subpages and views count as part of it. */
const isAt = (path: string, { to, views = [] }: Entry): boolean =>
  path === to || views.some((view) => isAt(path, view)) || (to !== '/' && path.startsWith(`${to}/`));

/**
 * Scrolls the current entry into view, because the navigation is taller than most windows. `scrollIntoView` is not
 * used, because it would make the next Tab key press skip the page's first link.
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
 * The navigation links. They are plain elements, because rendering thirty PatternFly items around router links would
 * delay the first page.
 */
const Links = memo(function Links({ isOpen, onChosen }: LinksProps): ReactElement {
  const path = usePath();
  const router = useRouter();
  useEffect(showCurrent, [path]);
  const openEntry = (event: MouseEvent, { to }: Entry): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    onChosen?.();
    void router.navigate({ to });
  };
  return (
    <Nav aria-label={texts.shell.navigation}>
      {useNavigation().map(({ text, entries }) => (
        <NavGroup key={text} {...(text === null ? { 'aria-label': texts.shell.start } : { title: text })}>
          {entries.map((entry) => (
            <li key={entry.to} className="pf-v6-c-nav__item">
              <a
                href={`${router.basepath}${entry.to}`}
                className={isAt(path, entry) ? 'pf-v6-c-nav__link pf-m-current' : 'pf-v6-c-nav__link'}
                aria-current={isAt(path, entry) ? 'page' : undefined}
                tabIndex={isOpen ? undefined : -1}
                onPointerEnter={() => void router.preloadRoute({ to: entry.to })}
                onClick={(event) => openEntry(event, entry)}
              >
                {entry.text}
              </a>
            </li>
          ))}
        </NavGroup>
      ))}
    </Nav>
  );
});

export function MainNavigation(): ReactElement {
  const { isSidebarOpen, isMobile, onSidebarToggle } = useContext(PageContext);
  return <Links isOpen={isSidebarOpen} onChosen={isMobile ? onSidebarToggle : null} />;
}

/** Shows the pages of the current navigation entry as a row of links. */
export function Views(): ReactElement | null {
  const path = usePath();
  const entry = useNavigation()
    .flatMap(({ entries }) => entries)
    .find((one) => isAt(path, one));
  if (entry?.views === undefined) return null;
  return (
    <nav className="views" aria-label={entry.text}>
      {entry.views.map(({ to, text }) => (
        <Link key={to} to={to} activeOptions={{ exact: true, includeSearch: false }}>
          {text}
        </Link>
      ))}
    </nav>
  );
}
