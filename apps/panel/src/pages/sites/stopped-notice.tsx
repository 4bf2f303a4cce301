import { Alert } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useOwnAccount } from '../../api/accounts.js';
import { useIsCustomer } from '../../api/session.js';
import { texts } from '../../texts/index.js';

const t = texts.sitePage.stopped;

/** Says why a site is offline and who can change that, if the page has no button for it. */
export function StoppedNotice({ site: { spec, status } }: { site: Schemas['SiteView'] }): ReactElement | null {
  const isCustomer = useIsCustomer();
  const own = useOwnAccount();
  const { accountState, isStoppedByOperator } = status;
  if (accountState === 'suspended' || accountState === 'terminated')
    return (
      <Alert isInline component="h2" variant="danger" title={t.account(spec.account ?? '', accountState)}>
        {own?.name === spec.account && <p className="wrap">{own.spec.suspendReason}</p>}
        <p>{isCustomer ? t.askProvider : t.resumeAccount}</p>
      </Alert>
    );
  if (!isCustomer || !isStoppedByOperator || spec.state === 'active') return null;
  return (
    <Alert isInline component="h2" variant="danger" title={t.byProvider[spec.state]}>
      {t.askProvider}
    </Alert>
  );
}
