import { ExchangeAltIcon } from '@patternfly/react-icons';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { usePaged } from '../../api/pages.js';
import { texts } from '../../texts/index.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { timeColumn } from '../../ui/table/common-columns.js';

const t = texts.switches;

/** The pause that clients saw. It unfolds into the steps of the move. */
function Gap({ report: { gapMs, providerMs, steps } }: { readonly report: Schemas['RoleSwitchView'] }): ReactElement {
  const total = `${t.gapOf(gapMs)}${t.providerTimeOf(providerMs)}`;
  if (steps === undefined) return <>{total}</>;
  return (
    <details aria-label={total}>
      <summary>{total}</summary>
      <ol className="steps">
        {steps.map(({ title, ms }) => (
          <li key={title}>
            {title}: {t.gapOf(ms)}
          </li>
        ))}
      </ol>
    </details>
  );
}

const COLUMNS: readonly Column<Schemas['RoleSwitchView']>[] = [
  timeColumn(t.at, ({ at }) => at),
  { heading: t.role, value: ({ roleName }) => roleName, cell: ({ roleName }) => <strong>{roleName}</strong> },
  { heading: t.way, value: ({ from, to }) => `${from?.name ?? '–'} → ${to.name}` },
  { heading: t.cause, value: ({ cause, isDrill }) => (isDrill ? t.drill : t.causes[cause]) },
  {
    heading: t.by,
    cell: ({ orderedBy, decidedBy, confirmedBy }) =>
      orderedBy ?? (confirmedBy === null ? t.deciders[decidedBy] : t.confirmedBy(confirmedBy)),
  },
  { heading: t.epoch, value: ({ kind, epoch }) => (kind === 'virtual-ips' ? '–' : epoch) },
  { heading: t.gap, value: ({ gapMs }) => gapMs ?? -1, cell: (report) => <Gap report={report} /> },
  {
    heading: t.connections,
    cell: ({ connectionsKept: kept, connectionsLost: lost }) =>
      kept === null && lost === null ? t.unknown : `${kept ?? t.unknown} / ${lost ?? t.unknown}`,
  },
];

/** The High availability → Failover history page. */
export function FailoverHistoryPage(): ReactElement {
  // Poll, because the failover report for virtual IPs arrives a few seconds after the event for their move.
  const switches = usePaged(
    ['redundancy', 'switches'],
    (page) => answerOf(api.GET('/api/v1/redundancy/switches', { params: { query: page } })),
    { refetchInterval: 5_000 },
  );
  return (
    <Page title={t.title} about={t.about}>
      <Loaded query={switches}>
        {({ items: rows }) =>
          rows.length === 0 ? (
            <Nothing title={t.empty} icon={ExchangeAltIcon}>
              <Link to="/redundancy/takeover">{t.toDrill}</Link>
            </Nothing>
          ) : (
            <ColumnTable
              label={t.title}
              columns={COLUMNS}
              rows={rows}
              keyOf={({ id }) => id}
              find={texts.table.find}
              older={switches}
            />
          )
        }
      </Loaded>
    </Page>
  );
}
