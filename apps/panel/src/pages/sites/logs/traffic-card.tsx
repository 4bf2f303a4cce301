import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { Chart } from '../../../ui/chart/chart.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { space } from '../../../ui/space.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';

const t = texts.siteTraffic;
const POLL_MS = 60_000;

const COLUMNS: readonly Column<Schemas['TrafficPeriodView']>[] = [
  { heading: t.month, cell: ({ period }) => period },
  { heading: t.requests, cell: ({ requests }) => requests.toLocaleString() },
  { heading: t.received, cell: ({ receivedBytes }) => space(receivedBytes) },
  { heading: t.sent, cell: ({ sentBytes }) => space(sentBytes) },
];

function Traffic({ days, months }: Schemas['SiteTrafficView']): ReactElement {
  if (months.length === 0) return <p className="soft">{t.none}</p>;
  const times = days.map(({ period }) => Date.parse(period));
  const bytes = [
    { label: t.sent, values: days.map(({ sentBytes }) => sentBytes) },
    { label: t.received, values: days.map(({ receivedBytes }) => receivedBytes) },
  ];
  const requests = [{ label: t.requests, values: days.map((day) => day.requests) }];
  return (
    <>
      <div className="columns">
        <Chart title={t.requestsPerDay} times={times} series={requests} />
        <Chart title={t.bytesPerDay} times={times} series={bytes} format={space} />
      </div>
      <ColumnTable label={t.months} columns={COLUMNS} rows={months.toReversed()} keyOf={({ period }) => period} />
    </>
  );
}

/** The requests and bytes of a site, per day as charts and per month as a table. */
export function TrafficCard({ siteId: id }: { siteId: string }): ReactElement {
  const traffic = useQuery({
    queryKey: ['site-traffic', id],
    queryFn: () => answerOf(api.GET('/api/v1/sites/{id}/traffic', { params: { path: { id } } })),
    refetchInterval: POLL_MS,
  });
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        {traffic.error !== null && <ProblemCard error={traffic.error} onRetry={() => void traffic.refetch()} />}
        {traffic.data !== undefined && <Traffic {...traffic.data} />}
      </CardBody>
    </Card>
  );
}
