import { Button, Card, CardBody, CardFooter, CardTitle } from '@patternfly/react-core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { type Session, typedOneTimePassword, useLogOut } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { NewPasswordForm } from './new-password-form.js';

/** Asks for a new password. This is the only page available after a login with a one-time password. */
export function NewPasswordPage({ session }: { session: Session }): ReactElement {
  const queries = useQueryClient();
  const logOut = useLogOut();
  const [currentPassword, setCurrent] = useState(typedOneTimePassword);
  const [isKnown] = useState(currentPassword !== '');
  const saving = useMutation({
    mutationFn: (newPassword: string) =>
      answerOf(api.POST('/api/v1/users/me/password', { body: { currentPassword, newPassword } })),
    onSuccess: () => queries.invalidateQueries(),
  });
  return (
    <main className="login">
      <Card className="login-card">
        <CardTitle component="h1">{texts.newPassword.title(session.user.name)}</CardTitle>
        <CardBody>
          <NewPasswordForm saving={saving} isReady={currentPassword !== ''}>
            <p>{texts.newPassword.why}</p>
            {(!isKnown || saving.error !== null) && (
              <TextField
                label={texts.newPassword.current}
                type={'password'}
                autoComplete={'current-password'}
                value={currentPassword}
                onChange={setCurrent}
                isRequired
                autoFocus
              />
            )}
          </NewPasswordForm>
        </CardBody>
        <CardFooter>
          <Button variant="link" isBlock onClick={() => void logOut()}>
            {texts.shell.logOut}
          </Button>
        </CardFooter>
      </Card>
    </main>
  );
}
