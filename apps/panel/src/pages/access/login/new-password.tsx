import { Button, Card, CardBody, CardTitle, Form } from '@patternfly/react-core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState, type SyntheticEvent, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { type Session, typedOneTimePassword, useLogOut } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { ProblemCard } from '../../../ui/problem-card.js';

const MIN_LENGTH = 12;

/** Asks for a new password. This is the only page available after a login with a one-time password. */
export function NewPasswordPage({ session }: { session: Session }): ReactElement {
  const queries = useQueryClient();
  const logOut = useLogOut();
  const [currentPassword, setCurrent] = useState(typedOneTimePassword);
  const [isKnown] = useState(currentPassword !== '');
  const [newPassword, setNew] = useState('');
  const [again, setAgain] = useState('');
  const [isTried, setTried] = useState(false);
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/users/me/password', { body: { currentPassword, newPassword } })),
    onSuccess: () => queries.invalidateQueries(),
  });
  const lacking = MIN_LENGTH - newPassword.length;
  const isFit = lacking <= 0 && newPassword === again && currentPassword !== '';
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    setTried(true);
    if (isFit) mutate();
  };
  return (
    <main className="login">
      <Card className="login-card">
        <CardTitle component="h1">{texts.newPassword.title(session.user.name)}</CardTitle>
        <CardBody>
          <Form onSubmit={submit}>
            <p>{texts.newPassword.why}</p>
            {(!isKnown || error !== null) && (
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
            <TextField
              label={texts.newPassword.next(MIN_LENGTH)}
              type={'password'}
              autoComplete={'new-password'}
              fault={(isTried || newPassword !== '') && lacking > 0 ? texts.newPassword.lacking(lacking) : null}
              value={newPassword}
              onChange={setNew}
              isRequired
              autoFocus={isKnown}
            />
            <TextField
              label={texts.newPassword.again}
              type={'password'}
              autoComplete={'new-password'}
              fault={
                (isTried ? newPassword === again : newPassword.startsWith(again)) ? null : texts.newPassword.differs
              }
              value={again}
              onChange={setAgain}
              isRequired
            />
            {error !== null && <ProblemCard error={error} />}
            <Button type="submit" isBlock isLoading={isPending}>
              {texts.newPassword.submit}
            </Button>
            <Button variant="link" isBlock onClick={() => void logOut()}>
              {texts.shell.logOut}
            </Button>
          </Form>
        </CardBody>
      </Card>
    </main>
  );
}
