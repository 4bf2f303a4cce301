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
  { heading: t.gap, value: ({ gapMs, providerMs }) => `${t.gapOf(gapMs)}${t.providerTimeOf(providerMs)}` },
  { heading: t.kept, value: ({ connectionsKept }) => connectionsKept ?? t.unknown },
  { heading: t.lost, value: ({ connectionsLost }) => connectionsLost ?? t.unknown },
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
