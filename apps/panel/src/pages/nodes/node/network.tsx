import { Alert, Card, CardBody, CardFooter, CardTitle } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Loaded } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ExactTime } from '../../../ui/time.js';
import { AddressDialog, BondDialog, NetworkChangeDialog } from './network-dialogs.js';

type Node = Schemas['NodeView'];
const t = texts.nodeNetwork;
const REFRESH_MS = 2000;

function PendingChange({ id, rollbackAt }: { id: string; rollbackAt: string }): ReactElement {
  const params = { path: { id } };
  const decide = useMutation({
    mutationFn: (verb: 'confirm' | 'undo') =>
      answerOf(
        verb === 'confirm'
          ? api.POST('/api/v1/nodes/{id}/network/confirm', { params })
          : api.POST('/api/v1/nodes/{id}/network/undo', { params }),
      ),
  });
  const button = { scope: 'nodes:write', blocked: decide.isPending || decide.isSuccess ? t.deciding : null } as const;
  return (
    <Alert isInline component="h2" variant="warning" title={t.pending}>
      <p className="above">
        {t.rollbackAt} <ExactTime at={rollbackAt} />.
      </p>
      <div className="links">
        <ActionButton {...button} onClick={() => decide.mutate('confirm')}>
          {t.confirm}
        </ActionButton>
        <ActionButton {...button} variant="secondary" onClick={() => decide.mutate('undo')}>
          {t.undo}
        </ActionButton>
      </div>
      {decide.error !== null && <ProblemCard error={decide.error} />}
    </Alert>
  );
}

function NetworkKind({ id, paths }: { id: string; paths: Schemas['NetworkPathView'][] }): ReactElement {
  const test = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/nodes/{id}/network/test', { params: { path: { id } } })),
  });
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.kind}</CardTitle>
      <CardBody>
        {paths.length === 0 && <p className="soft">{t.untested}</p>}
        <ul className="lines">
          {paths.map(({ description }) => (
            <li key={description}>{description}</li>
          ))}
        </ul>
        {test.error !== null && <ProblemCard error={test.error} />}
      </CardBody>
      <CardFooter>
        <ActionButton
          scope="nodes:write"
          blocked={test.isPending ? t.testing : null}
          variant="secondary"
          onClick={() => test.mutate()}
        >
          {t.test}
        </ActionButton>
      </CardFooter>
    </Card>
  );
}

function Settings({ node, network }: { node: Node; network: Schemas['NodeNetworkView'] }): ReactElement {
  const [dialog, setDialog] = useState<ReactElement | null>(null);
  const { addresses, confirmed, pending, obstacle } = network;
  const { bonds } = pending?.settings ?? confirmed;
  const common = { node, onClose: () => setDialog(null) };
  const opening = (wanted: ReactElement) =>
    ({
      scope: 'nodes:write',
      blocked: pending === null ? obstacle : t.pending,
      onClick: () => setDialog(wanted),
    }) as const;
  const removal = (name: string, change: Schemas['NetworkChange']): ReactElement => (
    <ActionButton
      {...opening(<NetworkChangeDialog {...common} title={t.removeOf(name)} change={change} />)}
      variant="link"
      isInline
      isDanger
      aria-label={t.removeOf(name)}
    >
      {t.remove}
    </ActionButton>
  );
  return (
    <div className="stack">
      {obstacle !== null && <Alert isInline component="h2" variant="info" title={obstacle} />}
      {pending !== null && <PendingChange key={pending.rollbackAt} id={node.id} rollbackAt={pending.rollbackAt} />}
      <div className="columns">
        <Card isCompact>
          <CardTitle component="h2">{t.addresses}</CardTitle>
          <CardBody>
            <ul className="lines">
              {addresses.map((one) => (
                <li key={`${one.device} ${one.address}`}>
                  <span className="grow">
                    {one.address}/{one.prefixLength} <span className="soft">{one.device}</span>
                  </span>
                  <ActionButton
                    {...opening(<AddressDialog {...common} former={one} />)}
                    variant="link"
                    isInline
                    aria-label={t.editOf(one.address)}
                  >
                    {t.edit}
                  </ActionButton>
                  {removal(one.address, { removeAddresses: [one.address] })}
                </li>
              ))}
            </ul>
          </CardBody>
          <CardFooter>
            <ActionButton {...opening(<AddressDialog {...common} />)} variant="secondary">
              {t.add}
            </ActionButton>
          </CardFooter>
        </Card>
        <Card isCompact>
          <CardTitle component="h2">{t.bonds}</CardTitle>
          <CardBody>
            {bonds.length === 0 && <p className="soft">{t.noBonds}</p>}
            <ul className="lines">
              {bonds.map(({ name, members }) => (
                <li key={name}>
                  <span className="grow">
                    {name} <span className="soft">{members.join(', ')}</span>
                  </span>
                  {removal(name, { removeBond: name })}
                </li>
              ))}
            </ul>
          </CardBody>
          <CardFooter>
            <ActionButton {...opening(<BondDialog {...common} />)} variant="secondary">
              {t.addBond}
            </ActionButton>
          </CardFooter>
        </Card>
      </div>
      <NetworkKind id={node.id} paths={network.paths} />
      {dialog}
    </div>
  );
}

/** Shows and changes the node's own addresses and bonds. */
export function NodeNetwork({ node }: { node: Node }): ReactElement {
  const network = useQuery({
    queryKey: ['node-network', node.id],
    queryFn: () => answerOf(api.GET('/api/v1/nodes/{id}/network', { params: { path: { id: node.id } } })),
    refetchInterval: REFRESH_MS,
  });
  return <Loaded query={network}>{(view) => <Settings node={node} network={view} />}</Loaded>;
}
