import { ImportIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { allOf } from '../../../api/pages.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { hasItems, Loaded, Nothing, Page } from '../../../ui/page.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { agoColumn } from '../../../ui/table/common-columns.js';
import { ImportState } from './import-state.js';
import { SourceDialog } from './source-dialog.js';

type Summary = Schemas['AccountImportSummaryView'];

const t = texts.accountImports;
const POLL_MS = 3000;

const COLUMNS: readonly Column<Summary>[] = [
  {
    heading: t.source,
    value: ({ name }) => name,
    cell: ({ id, name }) => (
      <Link to="/account-imports/$importId" params={{ importId: id }}>
        <strong>{name}</strong>
      </Link>
    ),
  },
  { heading: t.state, value: ({ state }) => t.states[state], cell: ({ state }) => <ImportState state={state} /> },
  { heading: t.account, value: ({ account }) => account ?? '' },
  agoColumn(t.changed, ({ updatedAt }) => updatedAt),
];

/** The Sites → Account imports page. */
export function AccountImportsPage(): ReactElement {
  const [isAdding, setAdding] = useState(false);
  const imports = useQuery({
    queryKey: ['account-import', 'all'],
    queryFn: allOf((query) => answerOf(api.GET('/api/v1/account-imports', { params: { query } }))),
    refetchInterval: POLL_MS,
  });
  const add = (
    <ActionButton scope="accounts:write" onClick={() => setAdding(true)}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={hasItems(imports) ? add : undefined}>
      <Loaded query={imports}>
        {({ items }) =>
          items.length > 0 ? (
            <ColumnTable label={t.title} columns={COLUMNS} rows={items} keyOf={({ id }) => id} />
          ) : (
            <Nothing title={t.empty} icon={ImportIcon}>
              <p>{t.emptyWhy}</p>
              {add}
            </Nothing>
          )
        }
      </Loaded>
      {isAdding && <SourceDialog onClose={() => setAdding(false)} />}
    </Page>
  );
}
