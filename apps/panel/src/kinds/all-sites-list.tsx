import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { type NamedObject, objectClient } from '#libs/api-client/browser';
import type { ListedKind } from '#libs/kinds';
import { answerOf, api } from '../api/client.js';
import { texts } from '../texts/index.js';
import { useDebounced } from '../ui/debounced.js';
import { Loaded, Nothing } from '../ui/page.js';
import { ColumnTable } from '../ui/table/column-table.js';
import type { Column } from '../ui/table/columns.js';
import { SearchField } from '../ui/table/search-field.js';
import { useUrlParameter } from '../ui/url-parameter.js';

type Owned = NamedObject & { readonly site: string; readonly siteId: string };

const t = texts.clusterPages;
const PAGE_SIZE = 100;
const POLL_MS = 5_000;
const TYPING_MS = 250;

interface AllSitesListProps<Row> {
  readonly kind: ListedKind;
  /** The tab of a site on which such objects are added and changed. */
  readonly tab: 'databases' | 'mail' | 'domains';
  readonly columns: readonly Column<Row>[];
}

/** The objects of one kind from all sites. The server searches and pages the list. */
export function AllSitesList<Row extends Owned>({ kind, tab, columns }: AllSitesListProps<Row>): ReactElement {
  const words = texts.kinds.of(kind);
  const [find, setFind] = useUrlParameter('name');
  const q = useDebounced(find.trim(), TYPING_MS);
  const list = useInfiniteQuery({
    queryKey: [kind.type, 'of all sites', q],
    queryFn: ({ pageParam: cursor }) => {
      const query = { limit: PAGE_SIZE, ...(q === '' ? {} : { q }), ...(cursor === '' ? {} : { cursor }) };
      return answerOf(objectClient<Row>(api, kind.path).list(query));
    },
    initialPageParam: '',
    getNextPageParam: ({ page }) => page.next,
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MS,
  });
  const rows = list.data?.pages.flatMap(({ items }) => items) ?? [];
  const isSearched = find !== '' || q !== '' || list.isPlaceholderData;
  if (list.isSuccess && rows.length === 0 && !isSearched)
    return (
      <Nothing title={t.empty(kind.plural)}>
        <p>{t.addOnSite(texts.sitePage.tabs[tab])}</p>
        <Link to="/sites">{t.chooseSite}</Link>
      </Nothing>
    );
  const nameColumn: Column<Row> = {
    heading: texts.kinds.name,
    isProse: true,
    cell: ({ name, siteId }) => (
      <Link to="/sites/$siteId/$tab" params={{ siteId, tab }}>
        <strong>{name}</strong>
      </Link>
    ),
  };
  return (
    <>
      <div className="toolbar">
        <SearchField label={words.find} value={find} onChange={setFind} />
      </div>
      <Loaded query={list}>
        {() => (
          <ColumnTable<Row>
            label={words.title}
            columns={[nameColumn, { heading: t.site, cell: ({ site }) => site }, ...columns]}
            rows={rows}
            keyOf={({ id }) => id}
            partial={{ readMore: list.hasNextPage ? () => void list.fetchNextPage() : null }}
          />
        )}
      </Loaded>
    </>
  );
}
