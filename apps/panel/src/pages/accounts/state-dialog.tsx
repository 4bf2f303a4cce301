import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { kindOf } from '#libs/kinds';
import type { Account } from '../../api/accounts.js';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';

const t = texts.accounts;
const { suspendReason: reasonField } = kindOf('account').fields;

export type AccountState = Account['spec']['state'];

function describeEffect({ spec, status }: Account, state: AccountState): string {
  const titles = status.sites.filter((site) => site.state !== 'archived').map(({ title }) => title);
  if (state === 'suspended') return t.suspendWhy(titles);
  if (state === 'terminated') return t.terminateWhy(titles);
  return spec.state === 'terminated' ? t.reopenWhy : t.resumeWhy;
}

interface StateDialogProps {
  readonly account: Account;
  readonly state: AccountState;
  readonly onClose: () => void;
}

/** Suspends, resumes or terminates an account, after saying what that does to its sites and logins. */
export function StateDialog({ account, state, onClose }: StateDialogProps): ReactElement {
  const { id, name } = account;
  const [suspendReason, setSuspendReason] = useState('');
  const queries = useQueryClient();
  const trackOperation = useTrackOperation();
  const params = { path: { id }, header: ifMatch(account) };
  const spec = state === 'suspended' ? { state, suspendReason } : { state };
  return (
    <ConfirmDialog
      title={`${t.stateButtons[state]} ${name}?`}
      about={<span className="wrap">{describeEffect(account, state)}</span>}
      submit={t.stateButtons[state]}
      {...(state === 'terminated' && { isDanger: true, typeName: name })}
      send={() => answerOf(api.PATCH('/api/v1/accounts/{id}', { params, body: { spec } }))}
      onDone={({ operation }) => {
        trackOperation(operation);
        void queries.invalidateQueries({ queryKey: ['account'] });
      }}
      onClose={onClose}
    >
      {state === 'suspended' && (
        <TextField
          label={reasonField.label}
          help={reasonField.help}
          pointer="/spec/suspendReason"
          value={suspendReason}
          onChange={setSuspendReason}
          autoFocus
        />
      )}
    </ConfirmDialog>
  );
}
