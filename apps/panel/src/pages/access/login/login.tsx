import { Button, Card, CardBody, CardFooter, CardTitle } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { LOGIN_SECTION } from '../../../ui/manual-sections.js';
import { ForgotPasswordForm } from './forgot-password.js';
import { LoginForm } from './login-form.js';

export function LoginPage(): ReactElement {
  const [isForgotten, setForgotten] = useState(false);
  return (
    <main className="login">
      <Card className="login-card">
        <CardTitle component="h1">
          <img src="/assets/icon.svg" alt="" width={32} height={32} /> {texts.product}
        </CardTitle>
        <CardBody>{isForgotten ? <ForgotPasswordForm /> : <LoginForm />}</CardBody>
        <CardFooter>
          <Button variant="link" isBlock onClick={() => setForgotten(!isForgotten)}>
            {isForgotten ? texts.passwordReset.back : texts.passwordReset.forgot}
          </Button>
          <Button variant="link" isBlock component="a" href={`/manual/${LOGIN_SECTION}`}>
            {texts.shell.manual}
          </Button>
        </CardFooter>
      </Card>
    </main>
  );
}
