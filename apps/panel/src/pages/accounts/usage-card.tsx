import { Alert, Card, CardBody, CardTitle, DescriptionList } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Account } from '../../api/accounts.js';
import { texts } from '../../texts/index.js';
import { Fact } from '../../ui/fact.js';
import { space } from '../../ui/space.js';

const t = texts.accounts;
type Total = keyof typeof t.totals;

export function describeTotal({ status }: Account, total: Total): string {
  const { used, limit } = status.usage[total];
  const show = (amount: number): string => (total.endsWith('Megabytes') ? space(amount * 2 ** 20) : String(amount));
  return limit === null ? show(used) : t.of(show(used), show(limit));
}

/** What an account uses of its plan, for operators and for the customer. */
export function UsageCard({ account, omitsState = false }: { account: Account; omitsState?: boolean }): ReactElement {
  const { name, spec, status } = account;
  const title = t.usageOf(name, spec.plan);
  return (
    <Card isCompact component="section" aria-label={title}>
      <CardTitle component="h2">{title}</CardTitle>
      <CardBody className="stack">
        {spec.state !== 'active' && !omitsState && (
          <Alert isInline component="h3" variant="danger" title={t.stopped(spec.state)}>
            {spec.suspendReason}
          </Alert>
        )}
        {status.excess.length > 0 && (
          <Alert isInline component="h3" variant="warning" title={t.overPlan}>
            {status.excess.join(' ')}
          </Alert>
        )}
        <DescriptionList isCompact className="totals">
          {(Object.keys(t.totals) as Total[]).map((total) => (
            <Fact key={total} term={t.totals[total]}>
              {describeTotal(account, total)}
            </Fact>
          ))}
        </DescriptionList>
      </CardBody>
    </Card>
  );
}
