import type { UseQueryResult } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement, ReactNode } from 'react';
import { isGone } from '../api/pace.js';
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
  /** What is said of one that was deleted while its page was open, and a link beside that to its list. */
  readonly deleted?: { readonly why: string; readonly link: ReactNode };
  readonly children: (object: T) => ReactNode;
}

/** The page of one object, below its list. Of one that is not there, no state and no button is left. */
export function ObjectPage<T>(props: ObjectPageProps<T>): ReactElement {
  const { query, kind, parent, nameOf, actions, deleted, children } = props;
  const { one, all } = t.kinds[kind];
  const name = query.data === undefined ? null : nameOf(query.data);
  const isThere = !isGone(query.error);
  return (
    <Page
      title={name ?? parent.text}
      above={<Breadcrumbs parent={parent} here={name ?? '…'} />}
      actions={isThere && query.data !== undefined ? actions(query.data) : undefined}
    >
      {isThere ? (
        <Loaded query={query}>{children}</Loaded>
      ) : (
        <Nothing title={name === null ? t.unknown(one) : t.deleted(name)}>
          <p>{name === null ? t.unknownWhy(one) : deleted?.why}</p>
          <p className="links centred">
            <Link to={parent.to}>{all}</Link>
            {deleted?.link}
          </p>
        </Nothing>
      )}
    </Page>
  );
}
