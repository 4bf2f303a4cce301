import { Alert, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { ExactTime } from '../../../ui/time.js';
import { BackupTimes } from './backup-times.js';
import { BackupRuns } from './backup-runs.js';
import { BrowseDialog } from './browse-dialog.js';
import { RestoreDialog } from './restore-dialog.js';

type Site = Schemas['SiteView'];
type Backup = Schemas['SiteBackupView'];

const t = texts.siteBackups;

const COLUMNS: readonly Column<Backup>[] = [
  { heading: t.backup, cell: ({ name }) => (name.includes('T') ? <ExactTime at={name} /> : t.nightly(name)) },
  {
    heading: t.contents,
    isProse: true,
    cell: ({ hasFiles, databases }) => [...(hasFiles ? [t.files] : []), ...databases.map(t.database)].join(', '),
  },
];

/** Makes and restores the backups of a site. They are listed only on request, because the nodes must read them first. */
export function BackupsCard({ site }: { site: Site }): ReactElement {
  const [chosen, setChosen] = useState<Backup | null>(null);
  const [browsed, setBrowsed] = useState<Backup | null>(null);
  const trackOperation = useTrackOperation();
  const params = { path: { id: site.id } };
  const list = useMutation({ mutationFn: () => answerOf(api.POST('/api/v1/sites/{id}/backups/examine', { params })) });
  const create = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/sites/{id}/backups', { params, body: {} })),
    onSuccess: ({ operation }) => {
      trackOperation(operation);
      list.reset();
    },
  });
  const { backups, warnings = [] } = list.data ?? {};
  const renderAction = (label: string, backup: Backup, open: (backup: Backup) => void): ReactElement => (
    <ActionButton
      scope="sites:write"
      object={grantedSite(site)}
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
            isLoading={list.isPending}
            onClick={() => list.mutate()}
          >
            {t.show}
          </ActionButton>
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
            {backups?.length === 0 && t.none}
          </span>
        </div>
        <BackupRuns site={site} />
        {list.error !== null && <ProblemCard error={list.error} onRetry={() => list.mutate()} />}
        {create.error !== null && <ProblemCard error={create.error} onRetry={() => create.mutate()} />}
        {warnings.map((warning) => (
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
                {backup.hasFiles && renderAction(t.browse, backup, setBrowsed)}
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
