import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Account } from '../../api/accounts.js';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { oneTimePassword } from '../../ui/secret/one-time-password.js';
import { SecretDialog } from '../../ui/secret/secret-dialog.js';
import { ColumnTable } from '../../ui/table/column-table.js';

const t = texts.accounts;

interface PasswordDialogProps {
  readonly account: Account;
  /** The login whose password is reset, or null for a new login. */
  readonly login: string | null;
  readonly onClose: () => void;
}

function PasswordDialog({ account: { id, status }, login, onClose }: PasswordDialogProps): ReactElement {
  const [name, setName] = useState(login ?? '');
  const [password] = useState(oneTimePassword);
  const [isSaved, setSaved] = useState(false);
  const title = login === null ? t.addLogin : `${t.resetPassword}: ${login}`;
  // The same request would reset the password of an existing login.
  const isTaken = login === null && status.logins.includes(name);
  if (isSaved)
    return (
      <SecretDialog
        title={title}
        why={t.passwordWhy}
        secrets={{ [t.login]: name, [t.password]: password }}
        onClose={onClose}
      />
    );
  return (
    <FormDialog
      size="small"
      title={title}
      about={login === null ? undefined : t.resetWhy}
      submit={login === null ? t.addLogin : t.resetPassword}
      isFit={name !== '' && !isTaken}
      send={() =>
        answerOf(api.POST('/api/v1/accounts/{id}/logins', { params: { path: { id } }, body: { name, password } }))
      }
      staysOpen
      onDone={() => setSaved(true)}
      onClose={onClose}
    >
      {login === null && (
        <TextField
          label={texts.kinds.name}
          pointer="/name"
          value={name}
          onChange={setName}
          fault={isTaken ? t.loginTaken : null}
          isRequired
          autoFocus
        />
      )}
    </FormDialog>
  );
}

type Asked =
  | { readonly what: 'save'; readonly login: string | null }
  | { readonly what: 'remove'; readonly login: string };

/** The logins of an account, with their passwords and sign-in links. */
export function LoginsCard({ account }: { account: Account }): ReactElement {
  const { id, status } = account;
  const [asked, setAsked] = useState<Asked | null>(null);
  const queries = useQueryClient();
  const link = useMutation({
    mutationFn: (login: string) =>
      answerOf(api.POST('/api/v1/accounts/{id}/sign-in-links', { params: { path: { id } }, body: { login } })),
  });
  const close = (): void => {
    setAsked(null);
    void queries.invalidateQueries({ queryKey: ['account'] });
  };
  const button = (login: string, text: string, onClick: () => void, isDanger = false): ReactElement => (
    <ActionButton
      scope="accounts:write"
      variant="link"
      size="sm"
      isDanger={isDanger}
      aria-label={`${text}: ${login}`}
      onClick={onClick}
    >
      {text}
    </ActionButton>
  );
  return (
    <Card isCompact component="section" aria-label={t.logins}>
      <CardTitle component="h2">{t.logins}</CardTitle>
      <CardBody>
        {status.logins.length === 0 ? (
          <p className="soft">{t.noLogins}</p>
        ) : (
          <ColumnTable<string>
            label={t.logins}
            columns={[{ heading: texts.kinds.name, cell: (login) => <strong>{login}</strong> }]}
            rows={status.logins}
            keyOf={(login) => login}
            buttons={(login) => (
              <>
                {account.spec.state !== 'terminated' && button(login, t.createLink, () => link.mutate(login))}
                {button(login, t.resetPassword, () => setAsked({ what: 'save', login }))}
                {button(login, texts.kinds.remove, () => setAsked({ what: 'remove', login }), true)}
              </>
            )}
          />
        )}
        {link.error !== null && <ProblemCard error={link.error} />}
        <div className="try-now below">
          <ActionButton
            scope="accounts:write"
            variant="secondary"
            onClick={() => setAsked({ what: 'save', login: null })}
          >
            {t.addLogin}
          </ActionButton>
        </div>
        {link.data !== undefined && (
          <SecretDialog
            title={`${t.link}: ${link.data.login}`}
            why={t.linkWhy}
            secrets={{ [t.link]: link.data.url ?? '' }}
            onClose={link.reset}
          />
        )}
        {asked?.what === 'save' && <PasswordDialog account={account} login={asked.login} onClose={close} />}
        {asked?.what === 'remove' && (
          <ConfirmDialog
            isDanger
            title={t.removeLogin(asked.login)}
            submit={texts.kinds.remove}
            send={() =>
              answerOf(
                api.DELETE('/api/v1/accounts/{id}/logins/{name}', {
                  params: { path: { id, name: asked.login }, header: ifMatch(account) },
                }),
              )
            }
            onClose={close}
          />
        )}
      </CardBody>
    </Card>
  );
}
