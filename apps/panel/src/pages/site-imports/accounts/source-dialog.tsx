import { Button } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useShowImport } from '../../../api/account-imports.js';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { Choice } from '../../../ui/dialogs/choices.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { PemField } from '../../../ui/dialogs/pem-field.js';
import { ImportUpload } from '../../../ui/files/import-upload.js';
import { Loaded } from '../../../ui/page.js';
import { locateBackups } from './locate-backups.js';

const t = texts.accountImports;
const SOURCES = [
  ['backup', t.sources.backup],
  ['server', t.sources.server],
] as const;
const NEW_SERVER = { host: '', port: '22', user: '', login: 'root', password: '', key: '' };

type ServerDraft = typeof NEW_SERVER;

function ServerFields({
  draft,
  onChange,
}: {
  draft: ServerDraft;
  onChange: (draft: ServerDraft) => void;
}): ReactElement {
  const bind = (name: keyof ServerDraft) => ({
    value: draft[name],
    onChange: (value: string) => onChange({ ...draft, [name]: value }),
  });
  return (
    <>
      <TextField label={t.host} help={t.hostHelp} pointer="/server/host" isRequired {...bind('host')} />
      <TextField label={t.port} pointer="/server/port" type="number" min={1} max={65_535} {...bind('port')} />
      <TextField label={t.user} pointer="/server/user" isRequired {...bind('user')} />
      <TextField label={t.login} help={t.loginHelp} pointer="/server/login" isRequired {...bind('login')} />
      <TextField label={t.password} type="password" {...bind('password')} />
      <PemField label={t.key} help={t.keyHelp} pointer="/server/credential" {...bind('key')} />
    </>
  );
}

function toServer({ host, port, user, login, password, key }: ServerDraft): Schemas['FormerServerSpec'] {
  const credential = key.trim() || password;
  return {
    host: host.trim(),
    port: Number(port),
    user: user.trim(),
    login: login.trim(),
    ...(credential === '' ? {} : { credential }),
  };
}

/** The first step of an import: it names the source, and leads to the plan. */
export function SourceDialog({ onClose }: { onClose: () => void }): ReactElement {
  const [kind, setKind] = useState<'backup' | 'server'>('backup');
  const [backup, setBackup] = useState('');
  const [server, setServer] = useState(NEW_SERVER);
  const [navigate, show] = [useNavigate(), useShowImport()];
  const sources = useQuery({
    queryKey: ['account-import', 'sources'],
    queryFn: () => answerOf(api.POST('/api/v1/account-imports/sources')),
    staleTime: Infinity,
    gcTime: 0,
    meta: { isStill: true },
  });
  const nodeOfBackup = locateBackups(sources.data?.nodes ?? [], backup);
  const node = nodeOfBackup.get(backup) ?? '';
  return (
    <FormDialog
      title={t.addTitle}
      about={t.emptyWhy}
      submit={t.read}
      isFit={kind === 'backup' ? node !== '' && !sources.isFetching : server.host !== '' && server.user !== ''}
      send={() =>
        answerOf(
          api.POST('/api/v1/account-imports', {
            body: kind === 'backup' ? { backup, node } : { server: toServer(server) },
          }),
        )
      }
      onDone={(begun) => {
        show(begun);
        void navigate({ to: '/account-imports/$importId', params: { importId: begun.id } });
      }}
      onClose={onClose}
      extra={
        kind === 'backup' && (
          <Button variant="secondary" isLoading={sources.isFetching} onClick={() => void sources.refetch()}>
            {t.refresh}
          </Button>
        )
      }
    >
      <Choice label={t.source} value={kind} options={SOURCES} onChange={setKind} />
      {kind === 'server' ? (
        <ServerFields draft={server} onChange={setServer} />
      ) : (
        <Loaded query={sources}>
          {({ nodes }) => {
            const found = [...nodeOfBackup].map(([name, owner]) => [name, t.backupOption(name, owner)] as const);
            const help = t.backupHelp(nodes[0]?.directory ?? '/srv/imports');
            return (
              <>
                <Choice
                  label={t.backup}
                  help={help}
                  pointer="/backup"
                  value={backup}
                  options={[['', t.choose], ...found]}
                  onChange={setBackup}
                />
                <ImportUpload
                  pointer="/backup"
                  nodeNames={[nodes[0]?.node]}
                  onChange={(name) => {
                    setBackup(name);
                    if (name !== '') void sources.refetch();
                  }}
                />
              </>
            );
          }}
        </Loaded>
      )}
    </FormDialog>
  );
}
