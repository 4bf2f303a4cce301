import { Button, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import { useState, type ReactElement, type ReactNode } from 'react';
import { type NamedObject, objectClient, type Schemas } from '#libs/api-client/browser';
import { fieldsOf, type ListedKind } from '#libs/kinds';
import { answerOf, api } from '../api/client.js';
import { grantedSite } from '../api/hosting.js';
import { useIsCustomer } from '../api/session.js';
import { texts } from '../texts/index.js';
import { useDebounced } from '../ui/debounced.js';
import { Loaded } from '../ui/page.js';
import { ColumnTable } from '../ui/table/column-table.js';
import type { Column } from '../ui/table/columns.js';
import { SearchField } from '../ui/table/search-field.js';
import { textOfValue } from './field-drafts.js';
import { FieldsForm } from './fields-form.js';
import { type RenderForm, useKindActions } from './kind-actions.js';

type Owned = NamedObject & { readonly spec: object };

const t = texts.kinds;
const PAGE_SIZE = 20;
const POLL_MS = 5_000;
const TYPING_MS = 250;

/** The columns have no `value`, so the table does not offer to sort a list of which it has only a part. */
function fieldColumns(kind: ListedKind, omitsRare = false): Column<Owned>[] {
  const shown = (value: unknown): ReactNode => {
    if (value === null) return <span className="soft">{t.hidden}</span>;
    return typeof value === 'boolean' ? (value ? t.yes : t.no) : textOfValue(value);
  };
  return [
    { heading: t.name, cell: ({ name }) => <strong>{name}</strong> },
    ...fieldsOf(kind)
      .filter(([, field]) => field.isColumn === true && !(omitsRare && field.isRare === true))
      .map(([name, { label }]) => ({
        heading: label,
        isProse: true,
        cell: ({ spec }: Owned) => shown(Reflect.get(spec, name)),
      })),
  ];
}

interface SiteObjectsCardProps<Row> {
  readonly kind: ListedKind;
  readonly site: Schemas['SiteView'];
  /** Says what such objects are for, while the site has none. */
  readonly about: string;
  /** Columns after those of the fields, such as a status. */
  readonly moreColumns?: readonly Column<Row>[];
  readonly moreButtons?: (row: Row) => ReactNode;
  /** If true, a grant on the site is not enough to change the objects. */
  readonly isForOperators?: boolean;
  /** Replaces the default form. */
  readonly form?: RenderForm<Row>;
}

/** The objects of one kind that a site owns, as a card on its page. The server searches and pages the list. */
export function SiteObjectsCard<Row extends Owned>(props: SiteObjectsCardProps<Row>): ReactElement {
  const { kind, site, about, moreColumns = [], moreButtons } = props;
  const words = t.of(kind);
  const [find, setFind] = useState('');
  const q = useDebounced(find.trim(), TYPING_MS);
  const list = useInfiniteQuery({
    queryKey: [kind.type, site.id, q],
    queryFn: ({ pageParam: cursor }) => {
      const query = {
        site: site.id,
        limit: PAGE_SIZE,
        ...(q === '' ? {} : { q }),
        ...(cursor === '' ? {} : { cursor }),
      };
      return answerOf(objectClient<Row>(api, kind.path).list(query));
    },
    initialPageParam: '',
    getNextPageParam: ({ page }) => page.next,
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MS,
  });
  const rows = list.data?.pages.flatMap(({ items }) => items) ?? [];
  const form: RenderForm<Row> =
    props.form ??
    ((present, onClose) => (
      <FieldsForm
        kind={kind}
        siteId={site.id}
        takenNames={rows.map(({ name }) => name)}
        present={present}
        onClose={onClose}
      />
    ));
  const grant = props.isForOperators === true ? {} : { granted: grantedSite(site) };
  const actions = useKindActions({ kind, words, rows, form, ...grant });
  const isCustomer = useIsCustomer();
  const isArchived = site.spec.state === 'archived';
  const isSearched = find !== '' || q !== '' || list.isPlaceholderData;
  const buttons = (row: Row): ReactNode => (
    <>
      {moreButtons?.(row)}
      {!isArchived && actions.rowButtons(row)}
    </>
  );
  return (
    <Card isCompact component="section" aria-label={words.title}>
      <CardTitle component="h2">{words.title}</CardTitle>
      <CardBody>
        {(isSearched || list.hasNextPage || rows.length > PAGE_SIZE) && (
          <SearchField label={words.find} value={find} onChange={setFind} />
        )}
        <Loaded query={list}>
          {() =>
            rows.length === 0 ? (
              <p className="soft">{isSearched ? t.noMatch : `${words.empty} ${about}`}</p>
            ) : (
              <ColumnTable<Row>
                label={words.title}
                columns={[...fieldColumns(kind, isCustomer), ...moreColumns]}
                rows={rows}
                keyOf={({ id }) => id}
                buttons={buttons}
              />
            )
          }
        </Loaded>
        <div className="try-now below">
          {!isArchived && actions.addButton('secondary')}
          {list.hasNextPage && (
            <Button variant="link" onClick={() => void list.fetchNextPage()}>
              {t.more}
            </Button>
          )}
        </div>
        {actions.dialog}
      </CardBody>
    </Card>
  );
}
