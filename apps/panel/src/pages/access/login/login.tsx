import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { LoginForm } from './login-form.js';

export function LoginPage(): ReactElement {
  return (
    <main className="login">
      <Card className="login-card">
        <CardTitle component="h1">
          <img src="/assets/icon.svg" alt="" width={32} height={32} /> {texts.product}
        </CardTitle>
        <CardBody>
          <LoginForm />
        </CardBody>
      </Card>
    </main>
  );
}
