import { Alert, Button, Card, CardBody, CardFooter, CardTitle } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { NewPasswordForm } from './new-password-form.js';

const t = texts.passwordReset;

/** The page that a reset link opens. Opening it does not use up the link, because mail scanners follow links. */
export function ResetPasswordPage({ secret }: { secret: string }): ReactElement {
  const saving = useMutation({
    mutationFn: (newPassword: string) =>
      answerOf(api.POST('/api/v1/password-resets/completion', { body: { secret, newPassword } })),
  });
  return (
    <main className="login">
      <Card className="login-card">
        <CardTitle component="h1">{t.title}</CardTitle>
        <CardBody>
          {saving.isSuccess ? (
            <Alert isInline isLiveRegion variant="success" component="h2" title={t.done(saving.data.userName)} />
          ) : (
            <NewPasswordForm saving={saving} />
          )}
        </CardBody>
        <CardFooter>
          <Button component="a" href="/panel/" variant={saving.isSuccess ? 'primary' : 'link'} isBlock>
            {saving.isSuccess ? texts.login.submit : t.back}
          </Button>
        </CardFooter>
      </Card>
    </main>
  );
}
