import { Checkbox } from '@patternfly/react-core';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useRight } from '../../api/rights.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';

interface TransferDialogProps {
  readonly what: 'dump' | 'import';
  readonly id: string;
  readonly name: string;
  readonly onClose: () => void;
}

interface Started {
  readonly operation: Schemas['OperationView'] | null;
}

const t = texts.databases;

/** Dumps a database or imports a dump. Only operators may use the node's import directory, which all sites share. */
export function TransferDialog({ what, id, name, onClose }: TransferDialogProps): ReactElement {
  const isOperator = useRight('sites:write').may;
  const [isInSite, setInSite] = useState(!isOperator);
  const [typedFile, setFile] = useState('');
  const [user, setUser] = useState(name);
  const [password, setPassword] = useState('');
  const trackOperation = useTrackOperation();
  const [params, file, login] = [{ path: { id } }, typedFile.trim(), { user: user.trim(), password }];
  const sendDump = (): Promise<Started> =>
    isInSite
      ? answerOf(api.POST('/api/v1/databases/{id}/site-dumps', { params, body: login }))
      : answerOf(api.POST('/api/v1/databases/{id}/dump', { params }));
  const sendImport = (): Promise<Started> =>
    isInSite
      ? answerOf(api.POST('/api/v1/databases/{id}/site-dumps/import', { params, body: { ...login, file } }))
      : answerOf(api.POST('/api/v1/databases/{id}/import', { params, body: { file } }));
  const place = isInSite ? t.siteDirectory : t.importDirectory;
  return (
    <ConfirmDialog<Started>
      title={t[`${what}Title`](name)}
      about={what === 'dump' ? t.dumpWhy(place) : t.importWhy}
      submit={t[what]}
      isFit={(what === 'dump' || file !== '') && (!isInSite || password !== '')}
      send={what === 'dump' ? sendDump : sendImport}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      {isOperator && (
        <Checkbox id="dump-in-site" label={t.inSite} isChecked={isInSite} onChange={(_, isOn) => setInSite(isOn)} />
      )}
      {what === 'import' && (
        <TextField
          label={t.file}
          help={t.fileHelp(place)}
          value={typedFile}
          onChange={setFile}
          pointer="/file"
          isRequired
          autoFocus
        />
      )}
      {isInSite && (
        <>
          <TextField label={t.user} value={user} onChange={setUser} pointer="/user" isRequired />
          <TextField
            label={t.password}
            help={t.passwordHelp}
            type="password"
            value={password}
            onChange={setPassword}
            pointer="/password"
            isRequired
          />
        </>
      )}
    </ConfirmDialog>
  );
}
