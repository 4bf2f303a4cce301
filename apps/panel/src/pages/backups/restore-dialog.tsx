import { Checkbox } from '@patternfly/react-core';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';
import { RestorePlan } from './restore-plan.js';

const t = texts.siteBackups;

export interface RestoreDialogProps {
  readonly site: Schemas['SiteView'];
  readonly backup: Schemas['SiteBackupView'];
  readonly onClose: () => void;
}

export function RestoreDialog({ site, backup, onClose }: RestoreDialogProps): ReactElement {
  const [files, setFiles] = useState(backup.hasFiles);
  const [databases, setDatabases] = useState(backup.databases);
  const [settings, setSettings] = useState(true);
  const [mail, setMail] = useState(false);
  const [addresses, setAddresses] = useState('');
  const [zones, setZones] = useState(false);
  const [discardDamaged, setDiscardDamaged] = useState(false);
  const trackOperation = useTrackOperation();
  const mailboxes = mail ? addresses.split(/[\s,;]+/).filter((address) => address !== '') : [];
  const parts = { backup: backup.name, files, databases, settings, mail, zones };
  const body = { ...parts, discardDamaged, ...(mailboxes.length > 0 && { mailboxes }) };
  const isFit = files || mail || zones || databases.length > 0;
  const restore = (dryRun: boolean) =>
    answerOf(
      api.POST('/api/v1/sites/{id}/backups/restore', { params: { path: { id: site.id }, query: { dryRun } }, body }),
    );
  return (
    <ConfirmDialog
      title={t.restoreTitle(site.name, backup.name)}
      about={t.restoreWhy}
      submit={t.restore}
      isDanger
      isFit={isFit}
      send={() => restore(false)}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      {backup.hasFiles && (
        <Checkbox id="restore-files" label={t.files} isChecked={files} onChange={(_, isOn) => setFiles(isOn)} />
      )}
      {files && (
        <Checkbox
          id="restore-settings"
          label={t.settings}
          description={t.settingsHelp}
          isChecked={settings}
          onChange={(_, isOn) => setSettings(isOn)}
        />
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
      {mail && <TextField label={t.mailboxes} help={t.mailboxesHelp} value={addresses} onChange={setAddresses} />}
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
      {isFit && mailboxes.length === 0 && <RestorePlan request={[site.id, parts]} dryRun={() => restore(true)} />}
    </ConfirmDialog>
  );
}
