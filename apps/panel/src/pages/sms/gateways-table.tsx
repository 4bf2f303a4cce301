import { Card, CardBody, CardFooter, CardTitle } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { rebalanceSms } from '../../api/sms.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ProblemCard } from '../../ui/problem-card.js';
import type { ShownState } from '../../ui/shown-state.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { healthColumn } from '../../ui/table/common-columns.js';
import { useToasts } from '../../ui/toasts/toasts.js';

const t = texts.smsOverview;
const SHOWN: Readonly<Record<Schemas['SmsGatewayState'], ShownState>> = {
  serving: 'up',
  draining: 'applying',
  refusing: 'degraded',
  down: 'down',
};

const COLUMNS: readonly Column<Schemas['SmsGatewayView']>[] = [
  {
    heading: t.gateway,
    value: ({ name }) => name,
    cell: ({ id, name }) => (
      <Link to="/nodes/$nodeId" params={{ nodeId: id }}>
        <strong>{name}</strong>
      </Link>
    ),
  },
  healthColumn(({ state, reason, outageWarning }) =>
    state === 'serving' && outageWarning !== null
      ? { state: 'degraded', reason: outageWarning }
      : { state: SHOWN[state], reason: reason || t.gatewayStates[state] },
  ),
  { heading: t.perSecond, value: ({ acceptedPerSecond }) => acceptedPerSecond },
  { heading: t.binds, value: ({ binds }) => binds },
];

function Rebalance(): ReactElement {
  const { notify } = useToasts();
  const { mutate, error } = useMutation({
    mutationFn: rebalanceSms,
    onSuccess: ({ ending }) => notify(t.rebalanced(ending)),
  });
  return (
    <CardFooter>
      {error !== null && <ProblemCard error={error} />}
      <ActionButton scope="sms:write" variant="link" size="sm" onClick={() => mutate()}>
        {t.rebalance}
      </ActionButton>
    </CardFooter>
  );
}

/** Lists the gateway nodes that accept messages, with the load on each. */
export function GatewaysTable({ gateways }: { gateways: readonly Schemas['SmsGatewayView'][] }): ReactElement {
  return (
    <Card isCompact className="above">
      <CardTitle component="h2">{t.gateways}</CardTitle>
      <CardBody>
        <ColumnTable label={t.gateways} columns={COLUMNS} rows={gateways} keyOf={({ id }) => id} prefix="gateways-" />
      </CardBody>
      {gateways.length > 1 && <Rebalance />}
    </Card>
  );
}
