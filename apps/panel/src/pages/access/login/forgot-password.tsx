import { Alert, Button, Form } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useState, type ReactElement, type SyntheticEvent } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { ProblemCard } from '../../../ui/problem-card.js';

const t = texts.passwordReset;

/** Asks for the mail with a reset link. */
export function ForgotPasswordForm(): ReactElement {
  const [user, setUser] = useState('');
  const { mutate, error, isPending, isSuccess } = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/password-resets', { body: { user } })),
  });
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    mutate();
  };
  if (isSuccess) {
    return (
      <Alert isInline isLiveRegion variant="info" component="h2" title={t.sent}>
        {t.sentWhy}
      </Alert>
    );
  }
  return (
    <Form onSubmit={submit}>
      <p>{t.about}</p>
      <TextField label={t.user} autoComplete="username" value={user} onChange={setUser} isRequired autoFocus />
      {error !== null && <ProblemCard error={error} />}
      <Button type="submit" isBlock isLoading={isPending} isDisabled={isPending || user.trim() === ''}>
        {t.send}
      </Button>
    </Form>
  );
}
