import { Checkbox } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { answerOf, api } from '../../api/client.js';
import { importFileUrl, siteFileUrl } from '../../api/files.js';
import { kindQuery } from '../../api/kinds.js';
import { nodesQuery } from '../../api/machines.js';
import { useRight } from '../../api/rights.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';
import { MoreSettings } from '../../ui/dialogs/more-settings.js';
import { SourceUpload } from '../../ui/files/source-upload.js';
import { TransferResult } from './transfer-result.js';

type Database = Schemas['DatabaseView'];

interface TransferDialogProps {
  readonly what: 'dump' | 'import';
  readonly siteId: string;
  readonly database: Database;
  readonly onClose: () => void;
}

interface Started {
  readonly operation: Schemas['OperationView'] | null;
}

const t = texts.databases;

/** Returns the URL of a dump by its name, or null while the node that serves the database is unknown. */
function useDumpUrls(siteId: string, { spec }: Database, isInSite: boolean): ((name: string) => string) | null {
  const servicesQuery = kindQuery<Schemas['DatabaseServiceView']>(kindOf('database-service'));
  const services = useQuery({ ...servicesQuery, enabled: !isInSite }).data?.items;
  const nodes = useQuery({ ...nodesQuery, enabled: !isInSite }).data?.items;
  if (isInSite) return (name) => siteFileUrl(siteId, `dumps/${name}`);
  const writer = services?.find(({ name }) => name === spec.service)?.status.writer;
  const node = nodes?.find(({ name }) => name === writer);
  return node === undefined ? null : (name) => importFileUrl(node.id, name);
}

/** Dumps a database or imports a dump. Only operators may use the node's import directory, which all sites share. */
export function TransferDialog({ what, siteId, database, onClose }: TransferDialogProps): ReactElement {
  const { id, name } = database;
  const isOperator = useRight('sites:write').may;
  const [isInSite, setInSite] = useState(!isOperator);
  const [typedFile, setFile] = useState('');
  const [user, setUser] = useState('');
  const [password, setPassword] = useState('');
  const [operation, setOperation] = useState<Started['operation']>(null);
  const urlOf = useDumpUrls(siteId, database, isInSite);
  if (operation !== null) return <TransferResult what={what} started={operation} urlOf={urlOf} onClose={onClose} />;
  const [params, file] = [{ path: { id } }, typedFile.trim()];
  const login = user.trim() === '' ? {} : { user: user.trim(), password };
  const sendDump = (): Promise<Started> =>
    isInSite
      ? answerOf(api.POST('/api/v1/databases/{id}/site-dumps', { params, body: login }))
      : answerOf(api.POST('/api/v1/databases/{id}/dump', { params }));
  const sendImport = (): Promise<Started> =>
    isInSite
      ? answerOf(api.POST('/api/v1/databases/{id}/site-dumps/import', { params, body: { ...login, file } }))
      : answerOf(api.POST('/api/v1/databases/{id}/import', { params, body: { file } }));
  const place = isInSite ? t.siteDirectory : t.importDirectory;
  const choosePlace = (isOn: boolean): void => {
    setInSite(isOn);
    setFile('');
  };
  return (
    <ConfirmDialog<Started>
      title={t[`${what}Title`](name)}
      about={what === 'dump' ? t.dumpWhy(place) : t.importWhy}
      submit={t[what]}
      isFit={what === 'dump' || file !== ''}
      send={what === 'dump' ? sendDump : sendImport}
      staysOpen
      onDone={(started) => setOperation(started.operation)}
      onClose={onClose}
    >
      {isOperator && (
        <Checkbox id="dump-in-site" label={t.inSite} isChecked={isInSite} onChange={(_, isOn) => choosePlace(isOn)} />
      )}
      {what === 'import' && (
        <>
          {urlOf !== null && (
            <SourceUpload key={place} pointer="/file" urlsOf={(dump) => [urlOf(dump)]} onChange={setFile} />
          )}
          <TextField
            label={t.file}
            help={t.fileHelp(place)}
            value={typedFile}
            onChange={setFile}
            pointer="/file"
            isRequired
          />
        </>
      )}
      {isInSite && (
        <MoreSettings>
          <TextField label={t.user} help={t.userHelp} value={user} onChange={setUser} pointer="/user" />
          <TextField
            label={t.password}
            help={t.passwordHelp}
            type="password"
            value={password}
            onChange={setPassword}
            pointer="/password"
          />
        </MoreSettings>
      )}
    </ConfirmDialog>
  );
}
