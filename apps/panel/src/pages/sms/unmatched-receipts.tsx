import { type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { usePaged } from '../../api/pages.js';
import { texts } from '../../texts/index.js';
import { Loaded, Nothing } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { timeColumn } from '../../ui/table/common-columns.js';

const t = texts.smsReceipts;

const COLUMNS: readonly Column<Schemas['SmsUnmatchedReceiptView']>[] = [
  timeColumn(t.at, ({ at }) => at),
  { heading: texts.smsMessages.link, value: ({ link }) => link },
  { heading: t.problem, value: ({ problem }) => t.problems[problem] },
  { heading: t.receipt, isProse: true, cell: ({ text }) => text },
];

export function UnmatchedReceipts(): ReactElement {
  const receipts = usePaged(['sms', 'unmatched-receipts'], (query) =>
    answerOf(api.GET('/api/v1/sms/unmatched-receipts', { params: { query } })),
  );
  const rows = receipts.data?.items ?? [];
  return (
    <Loaded query={receipts}>
      {() =>
        rows.length === 0 ? (
          <Nothing title={t.empty}>{t.emptyWhy}</Nothing>
        ) : (
          <ColumnTable
            label={texts.smsMessages.receipts}
            columns={COLUMNS}
            rows={rows}
            keyOf={({ id }) => id}
            older={receipts}
          />
        )
      }
    </Loaded>
  );
}
