import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { backupDestinationQuery } from '../../../api/backups.js';
import { answerOf, api } from '../../../api/client.js';
import { POLL_MS } from '../../../api/pace.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { MissingPackages } from '../../../ui/missing-packages.js';
import { Loaded, Page } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import type { ShownState } from '../../../ui/shown-state.js';
import { StateLabel } from '../../../ui/state-label.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { Ago } from '../../../ui/time.js';
import { DestinationCard } from './destination-card.js';
import { KitCard } from './kit-card.js';
import { VerifyButton } from './verify-button.js';

type Row = Schemas['BackupCoverageView'];

const t = texts.backups;

const LOOKS: Readonly<Record<Row['state'], ShownState>> = {
  off: 'degraded',
  unknown: 'unknown',
  waiting: 'applying',
  running: 'applying',
  done: 'up',
  failed: 'down',
};

const COLUMNS: readonly Column<Row>[] = [
  { heading: t.coverage.subject, cell: ({ kind, name }) => t.coverage.subjects[kind](name) },
  { heading: t.coverage.node, cell: ({ nodeName }) => nodeName },
  { heading: t.destination, isProse: true, cell: ({ place }) => place },
  {
    heading: t.coverage.state,
    cell: ({ state }) => <StateLabel state={LOOKS[state]} text={t.coverage.states[state]} />,
  },
  { heading: t.coverage.backedUp, cell: ({ backedUpAt }) => <Ago at={backedUpAt} /> },
  { heading: t.coverage.detail, isProse: true, cell: ({ detail }) => detail },
];

/** The Backups → Destination page. */
export function BackupsPage(): ReactElement {
  const query = useQuery({ ...backupDestinationQuery, refetchInterval: POLL_MS });
  const trackOperation = useTrackOperation();
  const run = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/backup-destination/runs', { body: {} })),
    onSuccess: ({ operation }) => trackOperation(operation),
  });
  const buttons = (
    <>
      <ActionButton scope="storage:write" variant="secondary" isLoading={run.isPending} onClick={() => run.mutate()}>
        {t.run}
      </ActionButton>
      {query.data?.coverage.some(({ kind }) => kind !== 'manager') === true && <VerifyButton />}
    </>
  );
  return (
    <Page title={t.title} about={t.about} actions={query.data?.isEnabled === true ? buttons : undefined}>
      <MissingPackages />
      <Loaded query={query}>
        {(destination) => (
          <>
            {run.error !== null && <ProblemCard error={run.error} />}
            <DestinationCard destination={destination} />
            {destination.place !== null && <KitCard downloadedAt={destination.kitDownloadedAt} />}
            <Card className="below" isCompact component="section" aria-label={t.coverage.title}>
              <CardTitle component="h2">{t.coverage.title}</CardTitle>
              <CardBody>
                <ColumnTable<Row>
                  label={t.coverage.title}
                  columns={COLUMNS}
                  rows={destination.coverage}
                  keyOf={({ kind, name }) => `${kind}/${name}`}
                />
              </CardBody>
            </Card>
          </>
        )}
      </Loaded>
    </Page>
  );
}
