import {
  Alert,
  Button,
  Form,
  FormGroup,
  FormHelperText,
  HelperText,
  HelperTextItem,
  TextInput,
} from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type SyntheticEvent, type ReactElement } from 'react';
import { ApiProblem } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useLogIn } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { ProblemCard } from '../../../ui/problem-card.js';

const asksForCode = (error: Error | null): boolean =>
  error instanceof ApiProblem && error.code === 'second-factor-required';

type Refusal = keyof typeof texts.login.refused;
const isRefusal = (text: string): text is Refusal => Object.hasOwn(texts.login.refused, text);

/**
 * Shows why an OpenID Connect login failed. The redirect back to the panel has the reason in its `refused` parameter.
 */
function Refused(): ReactElement | null {
  const why = new URLSearchParams(globalThis.location.search).get('refused') ?? '';
  if (!isRefusal(why)) return null;
  return (
    <Alert isInline variant="danger" title={texts.login.refusedTitle}>
      {texts.login.refused[why]}
    </Alert>
  );
}

/** Links to the OpenID Connect provider's login, if a provider is configured. */
function ProviderButton(): ReactElement | null {
  const provider = useQuery({
    queryKey: ['log-in-provider'],
    queryFn: () => answerOf(api.GET('/api/v1/sessions/oidc')),
  });
  const name = provider.data?.name ?? null;
  if (name === null) return null;
  return (
    <Button component="a" href="/api/v1/sessions/oidc/start" variant="secondary" isBlock>
      {texts.login.provider(name)}
    </Button>
  );
}

/**
 * Asks for the user name, password and second factor. `userName` prefills the name of the previously logged-in user.
 */
export function LoginForm({ userName = '' }: { userName?: string }): ReactElement {
  const [username, setUsername] = useState(userName);
  const [password, setPassword] = useState('');
  const [code, setCode] = useState<string | null>(null);
  const { mutate, error, isPending } = useLogIn();
  const needsCode = code !== null || asksForCode(error);
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    mutate({ username, password, ...(code === null || code === '' ? {} : { code }) });
  };
  return (
    <Form onSubmit={submit}>
      <Refused />
      <FormGroup label={texts.login.username} isRequired fieldId="username">
        <TextInput
          id="username"
          autoComplete="username"
          isRequired
          autoFocus={userName === ''}
          value={username}
          onChange={(_event, value) => setUsername(value)}
        />
      </FormGroup>
      <FormGroup label={texts.login.password} isRequired fieldId="password">
        <TextInput
          id="password"
          type="password"
          autoComplete="current-password"
          isRequired
          autoFocus={userName !== ''}
          value={password}
          onChange={(_event, value) => setPassword(value)}
        />
      </FormGroup>
      {needsCode && (
        <FormGroup label={texts.login.code} isRequired fieldId="code">
          <TextInput
            id="code"
            autoComplete="one-time-code"
            inputMode="text"
            autoFocus
            value={code ?? ''}
            onChange={(_event, value) => setCode(value)}
          />
          <FormHelperText>
            <HelperText>
              <HelperTextItem>{texts.login.codeHelp}</HelperTextItem>
            </HelperText>
          </FormHelperText>
        </FormGroup>
      )}
      {error !== null && !asksForCode(error) && <ProblemCard error={error} />}
      <Button type="submit" isBlock isLoading={isPending} isDisabled={isPending}>
        {texts.login.submit}
      </Button>
      <ProviderButton />
    </Form>
  );
}
