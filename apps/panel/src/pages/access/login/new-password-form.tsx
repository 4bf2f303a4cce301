import { Button, Form } from '@patternfly/react-core';
import { useState, type ReactElement, type ReactNode, type SyntheticEvent } from 'react';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { ProblemCard } from '../../../ui/problem-card.js';

const MIN_LENGTH = 12;

interface NewPasswordFormProps {
  readonly saving: {
    readonly mutate: (newPassword: string) => void;
    readonly error: Error | null;
    readonly isPending: boolean;
  };
  /** Shown above the fields for the new password. */
  readonly children?: ReactNode;
  /** False while a field among the children is still empty. */
  readonly isReady?: boolean;
}

/** Asks for a new password twice. */
export function NewPasswordForm({ saving, children, isReady = true }: NewPasswordFormProps): ReactElement {
  const { mutate, error, isPending } = saving;
  const [newPassword, setNew] = useState('');
  const [again, setAgain] = useState('');
  const [isTried, setTried] = useState(false);
  const lacking = MIN_LENGTH - newPassword.length;
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    setTried(true);
    if (isReady && !isPending && lacking <= 0 && newPassword === again) mutate(newPassword);
  };
  return (
    <Form onSubmit={submit}>
      {children}
      <TextField
        label={texts.newPassword.next(MIN_LENGTH)}
        type={'password'}
        fault={(isTried || newPassword !== '') && lacking > 0 ? texts.newPassword.lacking(lacking) : null}
        value={newPassword}
        onChange={setNew}
        isRequired
        autoFocus={isReady}
      />
      <TextField
        label={texts.newPassword.again}
        type={'password'}
        fault={(isTried ? newPassword === again : newPassword.startsWith(again)) ? null : texts.newPassword.differs}
        value={again}
        onChange={setAgain}
        isRequired
      />
      {error !== null && <ProblemCard error={error} />}
      <Button type="submit" isBlock isLoading={isPending}>
        {texts.newPassword.submit}
      </Button>
    </Form>
  );
}
