import { Label } from '@patternfly/react-core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type Dispatch, type ReactElement, type SetStateAction } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { allOf } from '../../../api/pages.js';
import { useRight } from '../../../api/rights.js';
import { useMay, useSession } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Closed } from '../../../ui/closed.js';
import { Loaded, Page } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { RowMenu, type RowAction } from '../../../ui/row-menu.js';
import { SecretDialog } from '../../../ui/secret/secret-dialog.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import { type Column, stateColumn } from '../../../ui/table/columns.js';
import { agoColumn } from '../../../ui/table/common-columns.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { DeleteUser, DisableUser, NewOneTimePassword, ResetSecondFactor, setEnabled } from './user-confirmations.js';
import { AddUser, EditUser, type NewCredentials } from './user-form.js';
import { UserGrants } from './user-grants.js';
import { isLockedOut, UserState } from './user-state.js';

type User = Schemas['UserView'];
const t = texts.users;

type Asked =
  | { readonly kind: 'add' }
  | { readonly kind: 'edit' | 'grants' | 'password' | 'disable' | 'reset' | 'remove'; readonly user: User }
  | { readonly kind: 'secret'; readonly made: NewCredentials };

/** Renders whichever user dialog is currently open. */
function Dialog({ asked, setAsked }: { asked: Asked; setAsked: Dispatch<SetStateAction<Asked | null>> }): ReactElement {
  const queries = useQueryClient();
  const { notify } = useToasts();
  // A dialog that generates a password opens the password dialog before it closes itself. Closing the first dialog must
  // not close the password dialog.
  const onClose = (): void => setAsked((now) => (now?.kind === 'secret' && asked.kind !== 'secret' ? now : null));
  const onMade = (made: NewCredentials): void => {
    void queries.invalidateQueries({ queryKey: ['users'] });
    setAsked({ kind: 'secret', made });
  };
  const done = (text: string) => (): void => {
    void queries.invalidateQueries({ queryKey: ['users'] });
    notify(text);
  };
  if (asked.kind === 'add') return <AddUser onClose={onClose} onMade={onMade} />;
  if (asked.kind === 'secret') {
    const { name, password } = asked.made;
    const secrets = { [t.name]: name, [t.states.oneTime]: password };
    return <SecretDialog title={t.secretTitle(name)} why={t.secretWhy} secrets={secrets} onClose={onClose} />;
  }
  const { user } = asked;
  switch (asked.kind) {
    case 'edit':
      return <EditUser user={user} onClose={onClose} onSaved={done(t.done.saved)} />;
    case 'grants':
      return <UserGrants user={user} onClose={onClose} onSaved={done(t.done.saved)} />;
    case 'password':
      return <NewOneTimePassword user={user} onClose={onClose} onMade={onMade} />;
    case 'disable':
      return <DisableUser user={user} onClose={onClose} onDone={done(t.done.saved)} />;
    case 'reset':
      return <ResetSecondFactor user={user} onClose={onClose} onDone={done(t.done.reset)} />;
    case 'remove':
      return <DeleteUser user={user} onClose={onClose} onDone={done(t.done.removed)} />;
  }
}

/** LDAP and OpenID Connect users show a dash, because any second factor is handled by their user source. */
const factorOf = ({ status }: User): string =>
  status.origin !== 'own' ? '–' : status.hasSecondFactor ? t.hasFactor : t.noFactor;

function stateOf(user: User): keyof typeof t.states {
  if (!user.spec.enabled) return 'disabled';
  if (isLockedOut(user)) return 'locked';
  return user.status.mustChangePassword ? 'oneTime' : 'active';
}

const columnsFor = (own: string): Column<User>[] => [
  {
    heading: t.name,
    isProse: true,
    value: ({ name, spec }) => `${name} ${spec.displayName}`,
    cell: (user) => (
      <>
        <strong>{user.name}</strong> <span className="soft">{user.spec.displayName}</span>{' '}
        {user.id === own && <Label isCompact>{t.you}</Label>}
        {user.tags.includes('automation') && <Label isCompact>{t.automation}</Label>}
        {user.status.origin !== 'own' && <Label isCompact>{t.origins[user.status.origin]}</Label>}
      </>
    ),
  },
  { heading: t.role, value: ({ spec }) => t.roles[spec.role] },
  stateColumn(texts.common.state, ['locked', 'oneTime', 'active', 'disabled'], t.states, stateOf, (user) => (
    <UserState user={user} />
  )),
  { heading: t.factor, value: factorOf },
  agoColumn(t.lastLogIn, ({ status }) => status.lastLogInAt),
];

/** The user list, which is rendered only for those who have permission to read users. */
function Users(): ReactElement {
  const own = useSession().user.id;
  const queries = useQueryClient();
  const { may, needs } = useRight('users:write');
  const [asked, setAsked] = useState<Asked | null>(null);
  const users = useQuery({
    queryKey: ['users'],
    queryFn: allOf((query) => answerOf(api.GET('/api/v1/users', { params: { query } }))),
  });
  const enable = useMutation({
    mutationFn: (user: User) => setEnabled(user, true),
    onSuccess: () => queries.invalidateQueries({ queryKey: ['users'] }),
  });
  const actionsOf = (user: User): RowAction[] => {
    const { origin } = user.status;
    const item = (title: string, onClick: () => void, isPossible = true, why = needs): RowAction => ({
      title,
      onClick,
      isAriaDisabled: !may || !isPossible,
      ...(why === null ? {} : { tooltipProps: { content: why } }),
    });
    const open = (title: string, kind: Exclude<Asked['kind'], 'add' | 'secret'>, isPossible = true): RowAction =>
      item(title, () => setAsked({ kind, user }), isPossible);
    const kept = (title: string, kind: 'edit' | 'password'): RowAction =>
      origin === 'own'
        ? open(title, kind)
        : item(title, () => undefined, false, needs ?? t.keptElsewhere(t.keepers[origin]));
    return [
      kept(t.edit, 'edit'),
      open(t.grants, 'grants'),
      kept(t.password, 'password'),
      open(t.resetFactor, 'reset', user.status.hasSecondFactor),
      ...(isLockedOut(user) ? [item(t.unlock, () => enable.mutate(user))] : []),
      user.spec.enabled ? open(t.disable, 'disable', user.id !== own) : item(t.enable, () => enable.mutate(user)),
      { isSeparator: true },
      open(t.remove, 'remove', user.id !== own),
    ];
  };
  const add = (
    <ActionButton scope="users:write" onClick={() => setAsked({ kind: 'add' })}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={add}>
      {enable.error !== null && <ProblemCard error={enable.error} />}
      <Loaded query={users}>
        {({ items }) => (
          <ColumnTable
            label={t.title}
            columns={columnsFor(own)}
            rows={items}
            keyOf={({ id }) => id}
            find={texts.table.find}
            menu={(user) => <RowMenu name={user.name} items={actionsOf(user)} />}
          />
        )}
      </Loaded>
      {asked !== null && <Dialog key={asked.kind} asked={asked} setAsked={setAsked} />}
    </Page>
  );
}

export function UsersPage(): ReactElement {
  if (useMay('users:read')) return <Users />;
  return (
    <Page title={t.title}>
      <Closed scope="users:read" about={t.about} />
    </Page>
  );
}
