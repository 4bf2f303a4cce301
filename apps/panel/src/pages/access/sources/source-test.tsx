import { Alert, List, ListItem } from '@patternfly/react-core';
import { CheckCircleIcon, ExclamationCircleIcon } from '@patternfly/react-icons';
import { useMutation } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { ProblemCard } from '../../../ui/problem-card.js';

const t = texts.userSources;

/** Lists each step of the test, with a hint on how to fix the one that failed. */
function TestResult({ result }: { result: Schemas['UserSourcesTest'] }): ReactElement {
  return (
    <Alert isInline variant={result.isGood ? 'success' : 'danger'} title={result.isGood ? t.works : t.fails}>
      <List isPlain>
        {result.steps.map(({ step, isGood, detail, hint }) => (
          <ListItem
            key={step}
            icon={
              isGood ? (
                <CheckCircleIcon role="img" aria-label={t.good} />
              ) : (
                <ExclamationCircleIcon role="img" aria-label={t.bad} />
              )
            }
          >
            {detail} {hint}
          </ListItem>
        ))}
      </List>
    </Alert>
  );
}

/** Tests whether the OpenID Connect provider entered in the form responds. */
export function OidcTest({ specOf }: { specOf: () => Schemas['UserSourcesSpecPatch'] }): ReactElement {
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/user-sources/test', { body: { source: 'oidc', spec: specOf() } })),
  });
  return (
    <>
      <p className="soft">{t.oidcTestAbout}</p>
      <div>
        <ActionButton scope="users:write" variant="secondary" isLoading={isPending} onClick={() => mutate()}>
          {t.test}
        </ActionButton>
      </div>
      {error !== null && <ProblemCard error={error} />}
      {data !== undefined && <TestResult result={data} />}
    </>
  );
}

/** Tests the LDAP settings in the form without saving them. `specOf` reads them when the button is pressed. */
export function LdapTest({ specOf }: { specOf: () => Schemas['UserSourcesSpecPatch'] }): ReactElement {
  const [userName, setName] = useState('');
  const [password, setPassword] = useState('');
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () => {
      const who = { ...(userName === '' ? {} : { userName }), ...(password === '' ? {} : { password }) };
      return answerOf(api.POST('/api/v1/user-sources/test', { body: { spec: specOf(), ...who } }));
    },
  });
  return (
    <>
      <p className="soft">{t.testAbout}</p>
      <TextField label={t.testName} pointer="/userName" value={userName} onChange={setName} />
      <TextField
        label={t.testPassword}
        help={t.testPasswordHelp}
        pointer="/password"
        type="password"
        value={password}
        onChange={setPassword}
      />
      <div>
        <ActionButton scope="users:write" variant="secondary" isLoading={isPending} onClick={() => mutate()}>
          {t.test}
        </ActionButton>
      </div>
      {error !== null && <ProblemCard error={error} />}
      {data !== undefined && <TestResult result={data} />}
    </>
  );
}
