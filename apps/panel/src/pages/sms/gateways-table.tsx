import { Card, CardFooter, CardTitle } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { useMutation } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { rebalanceSms } from '../../api/sms.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ProblemCard } from '../../ui/problem-card.js';
import type { ShownState } from '../../ui/shown-state.js';
import { StateLabel } from '../../ui/state-label.js';
import { useToasts } from '../../ui/toasts/toasts.js';

const t = texts.smsOverview;
const SHOWN: Readonly<Record<Schemas['SmsGatewayState'], ShownState>> = {
  ...{ serving: 'up', draining: 'applying', refusing: 'degraded', down: 'down' },
};

function Rebalance(): ReactElement {
  const { say } = useToasts();
  const { mutate, error } = useMutation({
    mutationFn: rebalanceSms,
    onSuccess: ({ ending }) => say(t.rebalanced(ending)),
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

/** The nodes that take messages, and how much each does. */
export function GatewaysTable({ gateways }: { gateways: readonly Schemas['SmsGatewayView'][] }): ReactElement {
  return (
    <Card isCompact className="above">
      <CardTitle component="h2">{t.gateways}</CardTitle>
      <Table aria-label={t.gateways} variant="compact">
        <Thead>
          <Tr>
            <Th>{t.gateway}</Th>
            <Th>{texts.common.state}</Th>
            <Th>{t.perSecond}</Th>
            <Th>{t.binds}</Th>
          </Tr>
        </Thead>
        <Tbody>
          {gateways.map(({ id, name, state, reason, acceptedPerSecond, binds }) => (
            <Tr key={id}>
              <Td dataLabel={t.gateway}>
                <Link to="/nodes/$nodeId" params={{ nodeId: id }}>
                  <strong>{name}</strong>
                </Link>
              </Td>
              <Td dataLabel={texts.common.state}>
                <StateLabel state={SHOWN[state]} />{' '}
                <span className="soft">{reason === '' ? t.gatewayStates[state] : reason}</span>
              </Td>
              <Td dataLabel={t.perSecond}>{acceptedPerSecond.toLocaleString()}</Td>
              <Td dataLabel={t.binds}>{binds}</Td>
            </Tr>
          ))}
        </Tbody>
      </Table>
      {gateways.length > 1 && <Rebalance />}
    </Card>
  );
}
