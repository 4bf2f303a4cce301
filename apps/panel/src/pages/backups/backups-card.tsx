import { Alert, Card, CardBody, CardTitle, Spinner } from '@patternfly/react-core';
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { grantedSite, siteInAnyState } from '../../api/hosting.js';
import { useRight } from '../../api/rights.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { day } from '../../texts/times.js';
import { ActionButton } from '../../ui/action-button.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { ExactTime } from '../../ui/time.js';
import { useRecentActivity } from '../sites/activity/use-activity.js';
import { BackupTimes } from './backup-times.js';
import { BackupRuns } from './backup-runs.js';
import { BrowseDialog } from './browse-dialog.js';
import { RestoreDialog } from './restore-dialog.js';

type Site = Schemas['SiteView'];
type Backup = Schemas['SiteBackupView'];

const t = texts.siteBackups;

const COLUMNS: readonly Column<Backup>[] = [
  {
    heading: t.backup,
    cell: ({ name }) => (name.includes('T') ? <ExactTime at={name} /> : t.nightly(day(`${name}T12:00`))),
  },
  {
    heading: t.contents,
    isProse: true,
    cell: ({ hasFiles, databases }) => [...(hasFiles ? [t.files] : []), ...databases.map(t.database)].join(', '),
  },
];

/** A node must read its repository for this list, so it is fetched again only after another backup has been made. */
function useBackups(site: Site) {
  const { may } = useRight('sites:write', siteInAnyState(site.id));
  const activity = useRecentActivity(site.id);
  const lastRun = activity.data?.items.find(
    ({ kind, state }) => ['backup.create', 'backup.restore'].includes(kind) && state !== 'running',
  );
  return useQuery({
    queryKey: ['site-backups', site.id, lastRun?.id, site.status.backup.files.backedUpAt],
    queryFn: () => answerOf(api.POST('/api/v1/sites/{id}/backups/examine', { params: { path: { id: site.id } } })),
    enabled: may && !activity.isPending,
    placeholderData: keepPreviousData,
    refetchOnWindowFocus: false,
    retry: false,
    meta: { isStill: true },
  });
}

/** Makes and restores the backups of a site. */
export function BackupsCard({ site }: { site: Site }): ReactElement {
  const [chosen, setChosen] = useState<Backup | null>(null);
  const [browsed, setBrowsed] = useState<Backup | null>(null);
  const trackOperation = useTrackOperation();
  const params = { path: { id: site.id } };
  const list = useBackups(site);
  const create = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/sites/{id}/backups', { params, body: {} })),
    onSuccess: ({ operation }) => trackOperation(operation),
  });
  const { backups, warnings = [] } = list.data ?? {};
  const renderAction = (
    label: string,
    backup: Backup,
    open: (backup: Backup) => void,
    object = grantedSite(site),
  ): ReactElement => (
    <ActionButton
      scope="sites:write"
      object={object}
      variant="link"
      size="sm"
      aria-label={`${label} ${backup.name}`}
      onClick={() => open(backup)}
    >
      {label}
    </ActionButton>
  );
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        <p className="soft">{t.about}</p>
        <BackupTimes backup={site.status.backup} />
        <div className="try-now">
          <ActionButton
            scope="sites:write"
            object={grantedSite(site)}
            variant="secondary"
            isLoading={create.isPending}
            onClick={() => create.mutate()}
          >
            {t.create}
          </ActionButton>
          <span className="soft grow" role="status">
            {list.isFetching ? (
              <>
                <Spinner size="sm" aria-hidden /> {t.listing}
              </>
            ) : (
              backups?.length === 0 && t.none
            )}
          </span>
        </div>
        <BackupRuns site={site} />
        {list.error !== null && <ProblemCard error={list.error} onRetry={() => void list.refetch()} />}
        {create.error !== null && <ProblemCard error={create.error} onRetry={() => create.mutate()} />}
        {[...new Set(warnings)].map((warning) => (
          <Alert key={warning} isInline variant="warning" component="p" title={warning} />
        ))}
        {backups !== undefined && backups.length > 0 && (
          <ColumnTable<Backup>
            label={t.title}
            columns={COLUMNS}
            rows={backups}
            keyOf={({ name }) => name}
            buttons={(backup) => (
              <>
                {backup.hasFiles && renderAction(t.browse, backup, setBrowsed, siteInAnyState(site.id))}
                {renderAction(t.restore, backup, setChosen)}
              </>
            )}
          />
        )}
        {chosen !== null && <RestoreDialog site={site} backup={chosen} onClose={() => setChosen(null)} />}
        {browsed !== null && <BrowseDialog site={site} backup={browsed} onClose={() => setBrowsed(null)} />}
      </CardBody>
    </Card>
  );
}
