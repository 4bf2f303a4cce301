import { Button, Card, CardBody, CardFooter, CardTitle } from '@patternfly/react-core';
import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { sessionQuery, useSession } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';

const t = texts.passwordReset;

function ChangeEmail({ present, onClose }: { present: string; onClose: () => void }): ReactElement {
  const queries = useQueryClient();
  const [email, setEmail] = useState(present);
  const [currentPassword, setPassword] = useState('');
  return (
    <FormDialog
      title={t.changeEmail}
      submit={texts.users.save}
      size="small"
      isFit={currentPassword !== ''}
      send={() => answerOf(api.POST('/api/v1/users/me/email', { body: { email: email.trim(), currentPassword } }))}
      onClose={onClose}
      onDone={() => void queries.invalidateQueries({ queryKey: sessionQuery.queryKey })}
    >
      <TextField label={t.email} help={t.emailHelp} pointer="/email" value={email} onChange={setEmail} autoFocus />
      <TextField
        label={texts.account.current}
        pointer="/currentPassword"
        type="password"
        autoComplete="current-password"
        value={currentPassword}
        onChange={setPassword}
        isRequired
      />
    </FormDialog>
  );
}

/** Shows where a customer's password reset links go. */
export function EmailCard(): ReactElement {
  const { email, account } = useSession().user.spec;
  const [isOpen, setOpen] = useState(false);
  const withoutEmail = account === null ? t.goesNowhere : t.goesToAccount;
  return (
    <Card>
      <CardTitle component="h2">{t.email}</CardTitle>
      <CardBody>{email === '' ? withoutEmail : t.goesTo(email)}</CardBody>
      <CardFooter>
        <Button variant="secondary" onClick={() => setOpen(true)}>
          {t.changeEmail}
        </Button>
        {isOpen && <ChangeEmail present={email} onClose={() => setOpen(false)} />}
      </CardFooter>
    </Card>
  );
}
