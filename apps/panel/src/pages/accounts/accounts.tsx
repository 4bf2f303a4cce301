import { UsersIcon } from '@patternfly/react-icons';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { kindOf } from '#libs/kinds';
import type { Account } from '../../api/accounts.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import type { Column } from '../../ui/table/columns.js';
import { AccountForm } from './account-form.js';
import { OrderDialog } from './order-dialog.js';
import { describeTotal } from './usage-card.js';

const t = texts.accounts;
const kind = kindOf('account');

const COLUMNS: readonly Column<Account>[] = [
  {
    heading: texts.kinds.name,
    value: ({ name }) => name,
    cell: ({ id, name }) => (
      <Link to="/accounts/$accountId" params={{ accountId: id }}>
        <strong>{name}</strong>
      </Link>
    ),
  },
  { heading: kind.fields.plan.label, value: ({ spec }) => spec.plan || t.noPlan },
  {
    heading: kind.fields.state.label,
    value: ({ spec, status }) =>
      spec.state === 'active' && status.excess.length > 0 ? t.overPlan : t.states[spec.state],
  },
  ...(['sites', 'storedMegabytes'] as const).map((total) => ({
    heading: t.totals[total],
    value: ({ status }: Account) => status.usage[total].used,
    cell: (account: Account) => describeTotal(account, total),
  })),
];

/** The Sites → Accounts page. */
export function AccountsPage(): ReactElement {
  return (
    <KindPage<Account>
      kind={kind}
      words={{ ...texts.kinds.of(kind), about: t.about, emptyWhy: t.emptyWhy, removeWhy: t.removeWhy }}
      icon={UsersIcon}
      columns={COLUMNS}
      form={(present, onClose) =>
        present === null ? <OrderDialog onClose={onClose} /> : <AccountForm account={present} onClose={onClose} />
      }
    />
  );
}
