import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement, ReactNode } from 'react';
import { isForbidden, isGone } from '../api/pace.js';
import { texts } from '../texts/index.js';
import { Breadcrumbs, type Parent } from './breadcrumbs.js';
import { Loaded, Nothing, Page } from './page.js';

const t = texts.gone;

interface ObjectPageProps<T> {
  readonly query: UseQueryResult<T>;
  readonly kind: keyof typeof t.kinds;
  readonly parent: Parent;
  readonly nameOf: (object: T) => string;
  readonly actions: (object: T) => ReactNode;
  /**
   * What to show if the object is deleted while its page is open: an explanation, and an extra link that appears next
   * to the link back to the list.
   */
  readonly deleted?: { readonly why: string; readonly link: ReactNode };
  readonly children: (object: T) => ReactNode;
}

/** The detail page of one object. If the object does not exist, the page shows neither its state nor its actions. */
export function ObjectPage<T>(props: ObjectPageProps<T>): ReactElement {
  const { query, kind, parent, nameOf, actions, deleted, children } = props;
  const { one, all } = t.kinds[kind];
  const name = query.data === undefined ? null : nameOf(query.data);
  const isClosed = isForbidden(query.error);
  const isThere = !isGone(query.error) && !isClosed;
  const [title, why] = isClosed
    ? [t.closed(one), t.closedWhy(one)]
    : name === null
      ? [t.unknown(one), t.unknownWhy(one)]
      : [t.deleted(name), deleted?.why];
  return (
    <Page
      title={name ?? parent.text}
      above={<Breadcrumbs parent={parent} here={name ?? '…'} />}
      actions={isThere && query.data !== undefined ? actions(query.data) : undefined}
    >
      {isThere ? (
        <Loaded query={query}>{children}</Loaded>
      ) : (
        <Nothing title={title}>
          <p>{why}</p>
          <p className="links centred">
            <Link to={parent.to}>{all}</Link>
            {deleted?.link}
          </p>
        </Nothing>
      )}
    </Page>
  );
}
