import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { answerOf, api } from '../../api/client.js';
import { kindQuery } from '../../api/kinds.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { type Attempt, FormDialog } from '../../ui/dialogs/form-dialog.js';
import { oneTimePassword } from '../../ui/secret/one-time-password.js';
import { SecretDialog } from '../../ui/secret/secret-dialog.js';

const t = texts.accounts;
const kind = kindOf('account');

/** Creates an account with its first login and site, and then shows the login's password. */
export function OrderDialog({ onClose }: { onClose: () => void }): ReactElement {
  const [name, setName] = useState('');
  const [domain, setDomain] = useState('');
  const [plan, setPlan] = useState('');
  const [email, setEmail] = useState('');
  const [password] = useState(oneTimePassword);
  const [isCreated, setCreated] = useState(false);
  const plans = useQuery(kindQuery<Schemas['PlanView']>(kindOf('plan'))).data?.items ?? [];
  const trackOperation = useTrackOperation();
  const { addTitle } = texts.kinds.of(kind);
  const body = { name: name.trim(), domain, email: email.trim(), password, ...(plan === '' ? {} : { plan }) };
  const send = ({ dryRun, over }: Attempt) =>
    answerOf(
      api.POST('/api/v1/account-orders', {
        params: { query: { dryRun } },
        body: { ...body, takesOverDomain: over !== null },
      }),
    );
  if (isCreated) {
    const secrets = { [t.login]: body.name, [t.password]: password };
    return <SecretDialog title={addTitle} why={t.passwordWhy} secrets={secrets} onClose={onClose} />;
  }
  return (
    <FormDialog
      title={addTitle}
      submit={texts.kinds.save}
      isFit={body.name !== '' && domain.trim() !== ''}
      send={send}
      trial={send}
      insist={{
        codes: ['name-taken'],
        text: t.takeOver,
        only: ({ faults }) => faults.some(({ pointer, code }) => pointer === '/domain' && code === 'overlap'),
      }}
      staysOpen
      onDone={({ operation, changed }) => {
        trackOperation(operation);
        // A repeated order keeps the earlier password.
        if (changed === true) setCreated(true);
        else onClose();
      }}
      onClose={onClose}
    >
      <TextField
        label={texts.kinds.name}
        help={t.nameHelp}
        pointer="/name"
        value={name}
        onChange={setName}
        isRequired
        autoFocus
      />
      <TextField
        label={t.domain}
        help={t.domainHelp}
        pointer="/domain"
        value={domain}
        onChange={setDomain}
        placeholder="acme.example"
        isRequired
      />
      <Choice
        label={kind.fields.plan.label}
        pointer="/plan"
        value={plan}
        onChange={setPlan}
        options={[['', t.noPlan], ...plans.map((one) => [one.name, one.name] as const)]}
      />
      <TextField label={kind.fields.email.label} pointer="/email" value={email} onChange={setEmail} />
    </FormDialog>
  );
}
