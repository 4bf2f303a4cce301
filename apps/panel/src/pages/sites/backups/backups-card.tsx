import { Alert, Card, CardBody, CardTitle, Checkbox } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { ExactTime } from '../../../ui/time.js';
import { BackupTimes } from './backup-times.js';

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

function RestoreDialog({ site, backup, onClose }: { site: Site; backup: Backup; onClose: () => void }): ReactElement {
  const [files, setFiles] = useState(backup.hasFiles);
  const [databases, setDatabases] = useState(backup.databases);
  const [mail, setMail] = useState(false);
  const [zones, setZones] = useState(false);
  const [discardDamaged, setDiscardDamaged] = useState(false);
  const trackOperation = useTrackOperation();
  const body = { backup: backup.name, files, databases, mail, zones, discardDamaged };
  const request = { params: { path: { id: site.id } }, body };
  return (
    <ConfirmDialog
      title={t.restoreTitle(site.name, backup.name)}
      about={t.restoreWhy}
      submit={t.restore}
      isDanger
      isFit={files || mail || zones || databases.length > 0}
      send={() => answerOf(api.POST('/api/v1/sites/{id}/backups/restore', request))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      {backup.hasFiles && (
        <Checkbox id="restore-files" label={t.files} isChecked={files} onChange={(_, isOn) => setFiles(isOn)} />
      )}
      {backup.databases.map((name) => (
        <Checkbox
          key={name}
          id={`restore-database-${name}`}
          label={t.database(name)}
          isChecked={databases.includes(name)}
          onChange={(_, isOn) => setDatabases(isOn ? [...databases, name] : databases.filter((one) => one !== name))}
        />
      ))}
      {backup.hasFiles && (
        <Checkbox
          id="restore-mail"
          label={t.mail}
          description={t.mailHelp}
          isChecked={mail}
          onChange={(_, isOn) => setMail(isOn)}
        />
      )}
      <Checkbox
        id="restore-zones"
        label={t.zones}
        description={t.zonesHelp}
        isChecked={zones}
        onChange={(_, isOn) => setZones(isOn)}
      />
      {databases.length > 0 && (
        <Checkbox
          id="restore-damaged"
          label={t.discardDamaged}
          description={t.discardDamagedHelp}
          isChecked={discardDamaged}
          onChange={(_, isOn) => setDiscardDamaged(isOn)}
        />
      )}
    </ConfirmDialog>
  );
}

/** Makes and restores the backups of a site. They are listed only on request, because the nodes must read them first. */
export function BackupsCard({ site }: { site: Site }): ReactElement {
  const [chosen, setChosen] = useState<Backup | null>(null);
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
              <ActionButton
                scope="sites:write"
                object={grantedSite(site)}
                variant="link"
                size="sm"
                aria-label={`${t.restore} ${backup.name}`}
                onClick={() => setChosen(backup)}
              >
                {t.restore}
              </ActionButton>
            )}
          />
        )}
        {chosen !== null && <RestoreDialog site={site} backup={chosen} onClose={() => setChosen(null)} />}
      </CardBody>
    </Card>
  );
}
