import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { usePaged } from '../../api/pages.js';
import { texts } from '../../texts/index.js';
import { useUrlParameter, useUrlChoice } from '../../ui/url-parameter.js';
import { FilterChoice } from '../../ui/filter-choice.js';
import { OperationState } from '../../ui/operations/operation-state.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { agoColumn } from '../../ui/table/common-columns.js';
import { SearchField } from '../../ui/table/search-field.js';

type Operation = Schemas['OperationView'];
const t = texts.operations;
const STATES = ['running', 'succeeded', 'failed', 'cancelled'] as const;

const COLUMNS: readonly Column<Operation>[] = [
  {
    heading: texts.common.name,
    isProse: true,
    value: ({ title }) => title,
    cell: ({ id, title }) => (
      <Link to="/operations/$operationId" params={{ operationId: id }}>
        {title}
      </Link>
    ),
  },
  {
    heading: texts.common.state,
    value: ({ state }) => state,
    cell: ({ state, percent }) => (
      <>
        <OperationState state={state} /> {state === 'running' && `${percent} %`}
      </>
    ),
  },
  { heading: t.subject, value: ({ subject }) => subject?.name ?? '' },
  {
    heading: t.by,
    value: ({ actor }) => actor.userName,
    cell: ({ actor }) => (
      <>
        {actor.userName} {actor.tokenName !== null && <span className="soft">{t.token(actor.tokenName)}</span>}
      </>
    ),
  },
  agoColumn(t.started, ({ createdAt }) => createdAt),
];

/** Lists all operations in the cluster, newest first. */
export function OperationsPage(): ReactElement {
  const [state, setState] = useUrlChoice('state', STATES);
  const [q, setQ] = useUrlParameter('find');
  const query = { ...(state === null ? {} : { state }), ...(q.trim() === '' ? {} : { q: q.trim() }) };
  const operations = usePaged(
    ['operations', 'list', query],
    (page) => answerOf(api.GET('/api/v1/operations', { params: { query: { ...page, ...query } } })),
    { refetchInterval: 2_000 },
  );
  const isFiltered = state !== null || q.trim() !== '';
  return (
    <Page title={t.title} about={t.about}>
      <div className="toolbar">
        <SearchField label={t.find} value={q} onChange={setQ} />
        <FilterChoice
          label={t.filter}
          any={t.all}
          all={STATES}
          nameOf={(one) => t.states[one]}
          value={state}
          onChange={setState}
        />
      </div>
      <Loaded query={operations}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={isFiltered ? t.none : t.empty}>{!isFiltered && t.emptyWhy}</Nothing>
          ) : (
            <ColumnTable
              label={t.title}
              columns={COLUMNS}
              rows={items}
              keyOf={({ id }) => id}
              prefix="rows-"
              older={operations}
            />
          )
        }
      </Loaded>
    </Page>
  );
}
