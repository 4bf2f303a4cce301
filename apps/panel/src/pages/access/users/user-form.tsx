import { Checkbox, FormGroup, Radio } from '@patternfly/react-core';
import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useTwoEditors } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../../ui/dialogs/more-settings.js';
import { useTags } from '../../../ui/dialogs/use-tags.js';
import { oneTimePassword } from '../../../ui/secret/one-time-password.js';

type User = Schemas['UserView'];
type Role = Schemas['UserRole'];
const t = texts.users;
const ROLES: readonly Role[] = ['customer', 'viewer', 'operator', 'admin'];

function RoleChoice({ role, onChange }: { role: Role; onChange: (role: Role) => void }): ReactElement {
  return (
    <FormGroup role="radiogroup" label={t.role} isStack isRequired>
      {ROLES.map((one) => (
        <Radio
          key={one}
          id={`role-${one}`}
          name="role"
          label={t.roles[one]}
          description={t.roleHelp[one]}
          isChecked={role === one}
          onChange={() => onChange(one)}
        />
      ))}
    </FormGroup>
  );
}

function EmailField(props: { value: string; onChange: (email: string) => void }): ReactElement {
  const { email, emailHelp } = texts.passwordReset;
  return <TextField label={email} help={emailHelp} pointer="/spec/email" {...props} />;
}

export interface NewCredentials {
  readonly name: string;
  readonly password: string;
}

interface AddUserProps {
  readonly onClose: () => void;
  readonly onMade: (made: NewCredentials) => void;
}

/** Adds a user with a one-time password, which is generated in the browser and shown only once. */
export function AddUser({ onClose, onMade }: AddUserProps): ReactElement {
  const queries = useQueryClient();
  const [name, setName] = useState('');
  const [displayName, setDisplayName] = useState('');
  const [role, setRole] = useState<Role>('viewer');
  const [email, setEmail] = useState('');
  // A request that is repeated after a lost answer must have the same password.
  const [password] = useState(oneTimePassword);
  const add = (dryRun: boolean): Promise<unknown> =>
    answerOf(
      api.POST('/api/v1/users', {
        params: { query: { dryRun } },
        body: { name, password, spec: { role, displayName, ...(role === 'customer' && { email }) } },
      }),
    );
  const send = async (): Promise<NewCredentials> => {
    await add(false);
    await queries.invalidateQueries({ queryKey: ['users'] });
    return { name, password };
  };
  return (
    <FormDialog
      title={t.add}
      submit={t.create}
      isFit={name !== ''}
      send={send}
      trial={() => add(true)}
      onClose={onClose}
      onDone={onMade}
    >
      <TextField
        label={t.name}
        help={t.nameHelp}
        pointer="/name"
        value={name}
        onChange={setName}
        isRequired
        autoFocus
      />
      <TextField label={t.displayName} pointer="/spec/displayName" value={displayName} onChange={setDisplayName} />
      <RoleChoice role={role} onChange={setRole} />
      {role === 'customer' && <EmailField value={email} onChange={setEmail} />}
    </FormDialog>
  );
}

interface EditUserProps {
  readonly user: User;
  readonly onClose: () => void;
  readonly onSaved: () => void;
}

export function EditUser({ user, onClose, onSaved }: EditUserProps): ReactElement {
  const [displayName, setDisplayName] = useState(user.spec.displayName);
  const [role, setRole] = useState<Role>(user.spec.role);
  const [email, setEmail] = useState(user.spec.email);
  const [mayRotateTokens, setMayRotateTokens] = useState(user.spec.mayRotateTokens);
  const [account, setAccount] = useState(user.spec.account ?? '');
  const [tags, tagsInput] = useTags(user);
  const spec = { displayName, role, email, mayRotateTokens, account: account.trim() || null };
  const { dialog, patchOf } = useTwoEditors(user, { tags, spec });
  const send = (attempt: Attempt): Promise<User> => answerOf(api.PATCH('/api/v1/users/{id}', { ...patchOf(attempt) }));
  return (
    <FormDialog
      {...dialog}
      title={t.editTitle(user.name)}
      submit={t.save}
      send={send}
      onClose={onClose}
      onDone={onSaved}
    >
      <TextField label={t.displayName} pointer="/spec/displayName" value={displayName} onChange={setDisplayName} />
      <RoleChoice role={role} onChange={setRole} />
      {role === 'customer' && <EmailField value={email} onChange={setEmail} />}
      <Checkbox
        id="token-rotation"
        label={t.rotation}
        description={t.rotationHelp}
        isChecked={mayRotateTokens}
        onChange={(_event, isChecked) => setMayRotateTokens(isChecked)}
      />
      <MoreSettings>
        {(role === 'customer' || account !== '') && (
          <TextField
            {...texts.rareSettings.userAccount}
            pointer="/spec/account"
            value={account}
            onChange={setAccount}
          />
        )}
        {tagsInput}
      </MoreSettings>
    </FormDialog>
  );
}
