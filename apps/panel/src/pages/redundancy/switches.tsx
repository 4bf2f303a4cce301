import { Button } from '@patternfly/react-core';
import { ExchangeAltIcon } from '@patternfly/react-icons';
import { useInfiniteQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ColumnTable, type Column } from '../../ui/column-table.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { ExactTime } from '../../ui/time.js';

const t = texts.switches;

const COLUMNS: readonly Column<Schemas['RoleSwitchView']>[] = [
  { heading: t.at, cell: ({ at }) => <ExactTime at={at} /> },
  { heading: t.role, cell: ({ roleName }) => <strong>{roleName}</strong> },
  { heading: t.from, cell: ({ from }) => from?.name ?? '–' },
  { heading: t.to, cell: ({ to }) => to.name },
  { heading: t.cause, cell: ({ cause, isDrill }) => (isDrill ? t.drill : t.causes[cause]) },
  {
    heading: t.by,
    cell: ({ orderedBy, decidedBy, confirmedBy }) =>
      orderedBy ?? (confirmedBy === null ? t.deciders[decidedBy] : t.confirmedBy(confirmedBy)),
  },
  { heading: t.epoch, cell: ({ kind, epoch }) => (kind === 'virtual-ips' ? '–' : epoch) },
  { heading: t.gap, cell: ({ gapMs }) => t.gapOf(gapMs) },
  { heading: t.kept, cell: ({ connectionsKept }) => connectionsKept ?? t.unknown },
  { heading: t.lost, cell: ({ connectionsLost }) => connectionsLost ?? t.unknown },
];

/** Redundancy → Switches. */
export function SwitchesPage(): ReactElement {
  const switches = useInfiniteQuery({
    queryKey: ['redundancy', 'switches'],
    queryFn: ({ pageParam: cursor }) =>
      answerOf(api.GET('/api/v1/redundancy/switches', { params: { query: cursor === '' ? {} : { cursor } } })),
    // The certificate of virtual IPs comes some seconds after the event of their move.
    refetchInterval: 5_000,
    initialPageParam: '',
    getNextPageParam: ({ page }) => page.next,
    select: ({ pages }) => pages.flatMap(({ items }) => items),
  });
  return (
    <Page title={t.title} about={t.about}>
      <Loaded query={switches}>
        {(rows) =>
          rows.length === 0 ? (
            <Nothing title={t.empty} icon={ExchangeAltIcon} />
          ) : (
            <ColumnTable label={t.title} columns={COLUMNS} rows={rows} keyOf={({ id }) => id} />
          )
        }
      </Loaded>
      {switches.hasNextPage && (
        <div className="below">
          <Button
            variant="secondary"
            isLoading={switches.isFetchingNextPage}
            onClick={() => void switches.fetchNextPage()}
          >
            {t.older}
          </Button>
        </div>
      )}
    </Page>
  );
}
