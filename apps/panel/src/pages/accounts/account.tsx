import { Alert, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { Link, useParams } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import { type Account, useAccount } from '../../api/accounts.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ObjectPage } from '../../ui/object-page.js';
import { AccountForm } from './account-form.js';
import { LoginsCard } from './logins-card.js';
import { type AccountState, StateDialog } from './state-dialog.js';
import { UsageCard } from './usage-card.js';

const t = texts.accounts;

const NEXT_STATES: Readonly<Record<AccountState, readonly AccountState[]>> = {
  active: ['suspended', 'terminated'],
  suspended: ['active', 'terminated'],
  terminated: ['active'],
};

function Actions({ account }: { account: Account }): ReactElement {
  const [asked, setAsked] = useState<AccountState | 'edit' | null>(null);
  const close = (): void => setAsked(null);
  return (
    <>
      <ActionButton scope="accounts:write" variant="secondary" onClick={() => setAsked('edit')}>
        {texts.kinds.edit}
      </ActionButton>
      {NEXT_STATES[account.spec.state].map((state) => (
        <ActionButton
          key={state}
          scope="accounts:write"
          variant={state === 'active' ? 'primary' : 'secondary'}
          isDanger={state === 'terminated'}
          onClick={() => setAsked(state)}
        >
          {t.stateButtons[state]}
        </ActionButton>
      ))}
      {asked === 'edit' && <AccountForm account={account} onClose={close} />}
      {asked !== null && asked !== 'edit' && <StateDialog account={account} state={asked} onClose={close} />}
    </>
  );
}

function SitesCard({ account: { status } }: { account: Account }): ReactElement {
  return (
    <Card isCompact component="section" aria-label={t.totals.sites}>
      <CardTitle component="h2">{t.totals.sites}</CardTitle>
      <CardBody>
        {status.sites.length === 0 && <p className="soft">{t.noSites}</p>}
        {status.sites.map(({ id, title, state }) => (
          <p key={id}>
            <Link to="/sites/$siteId" params={{ siteId: id }}>
              {title}
            </Link>{' '}
            <span className="soft">{t.siteStates[state]}</span>
          </p>
        ))}
      </CardBody>
    </Card>
  );
}

/** Resuming a terminated account does not restore its sites, so the page must say that they are still deleted. */
const hasOnlyDeletedSites = ({ spec, status: { sites } }: Account): boolean =>
  spec.state !== 'terminated' && sites.length > 0 && sites.every(({ state }) => state === 'archived');

/** The page of one account. */
export function CustomerAccountPage(): ReactElement {
  const { accountId = '' } = useParams({ strict: false });
  return (
    <ObjectPage
      query={useAccount(accountId)}
      kind="account"
      parent={{ to: '/accounts', text: t.title }}
      nameOf={({ name }) => name}
      actions={(account) => <Actions account={account} />}
    >
      {(account) => (
        <div className="stack">
          {hasOnlyDeletedSites(account) && (
            <Alert isInline component="h2" variant="warning" title={t.sitesDeleted}>
              {t.sitesDeletedWhy}
            </Alert>
          )}
          <UsageCard account={account} />
          <SitesCard account={account} />
          <LoginsCard account={account} />
        </div>
      )}
    </ObjectPage>
  );
}
