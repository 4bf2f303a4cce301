import type { ReactElement } from 'react';
import { kindOf } from '#libs/kinds';
import type { Account } from '../../api/accounts.js';
import { FieldsForm } from '../../kinds/fields-form.js';

const kind = kindOf('account');

/** Edits an account. Its state is left to the buttons on its page, which ask before they take sites offline. */
export function AccountForm({ account, onClose }: { account: Account; onClose: () => void }): ReactElement {
  const omitted = account.spec.state === 'active' ? ['state', 'suspendReason'] : ['state'];
  const fields = Object.fromEntries(Object.entries(kind.fields).filter(([name]) => !omitted.includes(name)));
  return <FieldsForm kind={{ ...kind, fields }} present={account} onClose={onClose} />;
}
