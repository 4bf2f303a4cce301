import { Button } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';

const t = texts.smsUsage;
const MONTHS_SHOWN = 24;

const COLUMNS: readonly Column<Schemas['SmsUsageRow']>[] = [
  { heading: t.day, value: ({ day }) => day },
  { heading: t.kind, value: ({ kind }) => t.kinds[kind] },
  { heading: t.name, value: ({ name }) => name || t.noAccount },
  { heading: t.messages, value: ({ messages }) => messages },
  { heading: t.parts, value: ({ parts }) => parts },
  { heading: t.cost, value: ({ cost }) => cost ?? 0, cell: ({ cost }) => cost?.toLocaleString() },
];

function findMonth(monthsAgo: number): { since: string; until: string } {
  const now = new Date();
  const format = (offset: number, day: number): string =>
    new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - monthsAgo + offset, day)).toISOString().slice(0, 10);
  return { since: format(0, 1), until: format(1, 0) };
}

export function SmsUsagePage(): ReactElement {
  const [monthsAgo, setMonthsAgo] = useState('0');
  const query = findMonth(Number(monthsAgo));
  const usage = useQuery({
    queryKey: ['sms', 'usage', query],
    queryFn: () => answerOf(api.GET('/api/v1/sms/usage', { params: { query } })),
  });
  const months = Array.from(
    { length: MONTHS_SHOWN },
    (_, index) => [String(index), findMonth(index).since.slice(0, 7)] as const,
  );
  return (
    <Page
      title={t.title}
      about={t.about}
      actions={
        <Button
          variant="secondary"
          component="a"
          href={`/api/v1/sms/usage/export?since=${query.since}&until=${query.until}`}
          download
        >
          {t.export}
        </Button>
      }
    >
      <div className="toolbar">
        <Choice label={t.month} value={monthsAgo} options={months} onChange={setMonthsAgo} />
      </div>
      <Loaded query={usage}>
        {({ rows }) =>
          rows.length === 0 ? (
            <Nothing title={t.empty}>{t.emptyWhy}</Nothing>
          ) : (
            <ColumnTable
              label={t.title}
              columns={COLUMNS}
              rows={rows}
              keyOf={({ day, kind, name }) => `${day} ${kind} ${name}`}
            />
          )
        }
      </Loaded>
    </Page>
  );
}
