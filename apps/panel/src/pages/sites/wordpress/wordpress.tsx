import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { oneTimePassword } from '../../../ui/secret/one-time-password.js';
import { SecretDialog } from '../../../ui/secret/secret-dialog.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { ArchiveField } from './archive-field.js';
import { useHasWordpress } from './use-has-wordpress.js';

const t = texts.wordpress;

export type WordpressChoice = Pick<Schemas['InstallWordpress'], 'source' | 'adminEmail'>;
type Secrets = Readonly<Record<string, string>>;

export const DEFAULT_WORDPRESS: WordpressChoice = { source: '', adminEmail: '' };

export const isComplete = ({ source, adminEmail }: WordpressChoice): boolean =>
  source !== '' && /^\S+@\S+\.\S+$/.test(adminEmail);

/** Starts the installation, and returns the login of the admin of WordPress. */
export async function installWordpress(
  id: string,
  installation: Omit<Schemas['InstallWordpress'], 'adminName'>,
): Promise<{ readonly operation: Schemas['OperationView'] | null; readonly secrets: Secrets }> {
  const body = { ...installation, adminName: 'admin' };
  const { operation } = await answerOf(api.POST('/api/v1/sites/{id}/wordpress', { params: { path: { id } }, body }));
  return { operation, secrets: { [t.adminName]: body.adminName, [t.adminPassword]: body.adminPassword } };
}

interface WordpressFieldsProps {
  readonly choice: WordpressChoice;
  readonly onChange: (choice: WordpressChoice) => void;
}

export function WordpressFields({ choice, onChange }: WordpressFieldsProps): ReactElement {
  return (
    <>
      <ArchiveField value={choice.source} onChange={(source) => onChange({ ...choice, source })} />
      <TextField
        label={t.adminEmail}
        pointer="/adminEmail"
        value={choice.adminEmail}
        onChange={(text) => onChange({ ...choice, adminEmail: text.trim() })}
        isRequired
      />
    </>
  );
}

interface InstallDialogProps {
  readonly site: Schemas['SiteView'];
  readonly onStarted: (secrets: Secrets) => void;
  readonly onClose: () => void;
}

function InstallDialog({ site, onStarted, onClose }: InstallDialogProps): ReactElement {
  const [choice, setChoice] = useState(DEFAULT_WORDPRESS);
  const [database, setDatabase] = useState('');
  const [user, setUser] = useState('');
  const [databasePassword, setDatabasePassword] = useState('');
  const [adminPassword] = useState(oneTimePassword);
  const { trackOperation } = useToasts();
  return (
    <FormDialog
      title={t.title(site.title)}
      about={t.about}
      submit={t.install}
      isFit={isComplete(choice) && database !== '' && databasePassword !== ''}
      send={() =>
        installWordpress(site.id, {
          ...choice,
          database,
          databaseUser: user || database,
          databasePassword,
          adminPassword,
        })
      }
      onDone={({ operation, secrets }) => {
        trackOperation(operation);
        onStarted(secrets);
      }}
      onClose={onClose}
    >
      <WordpressFields choice={choice} onChange={setChoice} />
      <TextField label={t.database} pointer="/database" value={database} onChange={setDatabase} isRequired />
      <TextField
        label={t.databaseUser}
        pointer="/databaseUser"
        value={user}
        onChange={setUser}
        placeholder={database}
      />
      <TextField
        label={t.databasePassword}
        type="password"
        pointer="/databasePassword"
        value={databasePassword}
        onChange={setDatabasePassword}
        isRequired
      />
    </FormDialog>
  );
}

/** Installs WordPress into an existing site, and shows its login once. */
export function InstallWordpressButton({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const [secrets, setSecrets] = useState<Secrets | null>(null);
  const hasWordpress = useHasWordpress(site);
  return (
    <>
      {!hasWordpress && (
        <ActionButton scope="sites:write" variant="secondary" onClick={() => setOpen(true)}>
          {t.open}
        </ActionButton>
      )}
      {isOpen && <InstallDialog site={site} onStarted={setSecrets} onClose={() => setOpen(false)} />}
      {secrets !== null && (
        <SecretDialog title={t.login} why={t.why} secrets={secrets} onClose={() => setSecrets(null)} />
      )}
    </>
  );
}
