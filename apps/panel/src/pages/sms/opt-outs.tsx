import { Button } from '@patternfly/react-core';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { usePaged } from '../../api/pages.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { timeColumn } from '../../ui/table/common-columns.js';
import { SearchField } from '../../ui/table/search-field.js';

const t = texts.smsOptOuts;

export function SmsOptOutsPage(): ReactElement {
  const [search, setSearch] = useState('');
  const [change, setChange] = useState<Schemas['SmsOptOutChange'] | null>(null);
  const filter = /\d/.test(search) ? { number: search.trim() } : {};
  const optOuts = usePaged(['sms', 'opt-outs', filter], (page) =>
    answerOf(api.GET('/api/v1/sms/opt-outs', { params: { query: { ...page, ...filter } } })),
  );
  const rows = optOuts.data?.items ?? [];
  const columns: Column<Schemas['SmsOptOutView']>[] = [
    { heading: t.number, value: ({ number }) => number },
    timeColumn(t.since, ({ at }) => at),
    { heading: t.reason, isProse: true, cell: ({ text }) => text },
    {
      heading: t.action,
      cell: ({ number }) => (
        <ActionButton scope="sms:write" variant="link" size="sm" onClick={() => setChange({ number, optedOut: false })}>
          {t.optIn}
        </ActionButton>
      ),
    },
  ];
  const actions = (
    <>
      <Button variant="secondary" component="a" href="/api/v1/sms/opt-outs/export" download>
        {texts.smsUsage.export}
      </Button>
      <ActionButton scope="sms:write" onClick={() => setChange({ number: '', optedOut: true })}>
        {t.add}
      </ActionButton>
    </>
  );
  return (
    <Page title={t.title} about={t.about} actions={actions}>
      <div className="toolbar" role="search">
        <SearchField label={t.number} value={search} onChange={setSearch} />
      </div>
      <Loaded query={optOuts}>
        {() =>
          rows.length === 0 ? (
            <Nothing title={t.empty}>{t.emptyWhy}</Nothing>
          ) : (
            <ColumnTable label={t.title} columns={columns} rows={rows} keyOf={({ number }) => number} older={optOuts} />
          )
        }
      </Loaded>
      {change !== null && (
        <FormDialog
          title={change.optedOut ? t.add : t.optInTitle(change.number)}
          submit={change.optedOut ? t.optOut : t.optIn}
          size="small"
          isFit={change.number !== ''}
          send={() => answerOf(api.POST('/api/v1/sms/opt-out-changes', { body: change }))}
          onDone={() => void optOuts.refetch()}
          onClose={() => setChange(null)}
        >
          {change.optedOut ? (
            <TextField
              label={t.number}
              value={change.number}
              onChange={(number) => setChange({ ...change, number })}
              pointer="/number"
              isRequired
              autoFocus
            />
          ) : (
            <p>{t.optInWhy}</p>
          )}
        </FormDialog>
      )}
    </Page>
  );
}
