import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { nodesQuery } from '../../api/machines.js';
import { useRight } from '../../api/rights.js';
import { smsLinksQuery } from '../../api/sms.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { RowMenu, type RowAction } from '../../ui/row-menu.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { healthColumn } from '../../ui/table/common-columns.js';
import { linkHealth } from './link-health.js';

type LinkStatus = Schemas['SmsLinkStatusView'];
const t = texts.smsOverview;

/** Shows which node holds the link, and which nodes are on standby. */
function Holders({ owner, moved, shared, nodes }: LinkStatus): ReactElement {
  if (shared) return <>{t.everyGateway}</>;
  const standby = nodes.filter(({ state }) => state === 'standby');
  return (
    <>
      {owner === null ? t.nobody : (owner.name ?? texts.sms.gone(owner.id))}{' '}
      {moved && <span className="soft">{t.moved}</span>}
      {nodes
        .flatMap(({ modems }) => modems)
        .map(({ path, network, signalDbm }) => (
          <div key={path} className="soft">
            {[path, network, signalDbm === null ? null : `${signalDbm} dBm`].filter(Boolean).join(', ')}
          </div>
        ))}
      {standby.map(({ node }) => (
        <div key={node.id} className="soft">
          {node.name}: {t.standby}
        </div>
      ))}
    </>
  );
}

function LinkMenu({ link, move }: { link: LinkStatus; move: (heldBy: string | null) => void }): ReactElement | null {
  const { name, owner, moved, shared } = link;
  const { may, needs } = useRight('sms:write');
  const { data } = useQuery(nodesQuery);
  const others = (data?.items ?? []).filter((node) => node.spec.roles.includes('sms') && node.id !== owner?.id);
  const item = (title: string, heldBy: string | null): RowAction => ({
    title,
    onClick: () => move(heldBy),
    isAriaDisabled: !may,
    ...(needs === null ? {} : { tooltipProps: { content: needs } }),
  });
  const items = [
    ...(shared ? [] : others.map((node) => item(t.moveTo(node.name), node.id))),
    ...(moved ? [item(t.giveBack, null)] : []),
  ];
  return items.length === 0 ? null : <RowMenu name={name} items={items} />;
}

const heldOf = ({ nodes, shared, owner }: LinkStatus): LinkStatus['nodes'] =>
  nodes.filter(({ node }) => shared || node.id === owner?.id);
const sumOf = (link: LinkStatus, figure: 'perSecond' | 'inFlight' | 'window'): number =>
  heldOf(link).reduce((sum, one) => sum + one[figure], 0);

const columnsWith = (configured: readonly Schemas['SmsLinkView'][]): Column<LinkStatus>[] => [
  { heading: t.link, value: ({ name }) => name, cell: ({ name }) => <strong>{name}</strong> },
  healthColumn((link) => linkHealth(link, configured.find(({ id }) => id === link.id)?.updatedAt)),
  { heading: t.owner, isProse: true, value: ({ owner }) => owner?.name ?? '', cell: (link) => <Holders {...link} /> },
  {
    heading: t.perSecond,
    value: (link) => sumOf(link, 'perSecond'),
    cell: (link) => sumOf(link, 'perSecond').toLocaleString(),
  },
  {
    heading: t.window,
    value: (link) => (heldOf(link).length === 0 ? '' : t.ofWindow(sumOf(link, 'inFlight'), sumOf(link, 'window'))),
  },
  {
    heading: t.refused,
    value: (link) =>
      heldOf(link).length === 0 ? '' : t.refusedOf(Math.max(...heldOf(link).map(({ refused }) => refused))),
  },
  { heading: t.queued, value: ({ queued }) => queued, cell: ({ queued }) => queued.toLocaleString() },
];

/** Shows the current state of each link, with a menu to move it to another node or back. */
export function LinksTable({ links }: { links: readonly LinkStatus[] }): ReactElement {
  const configured = useQuery(smsLinksQuery).data?.items ?? [];
  const trackOperation = useTrackOperation();
  const { mutate, error } = useMutation({
    mutationFn: ({ id, heldBy }: { id: string; heldBy: string | null }) =>
      answerOf(
        api.PATCH('/api/v1/sms/links/{id}', {
          params: { path: { id }, header: { 'If-Match': '*' } },
          body: { spec: { heldBy } },
        }),
      ),
    onSuccess: ({ operation }) => trackOperation(operation),
  });
  return (
    <Card isCompact className="above">
      <CardTitle component="h2">{t.links}</CardTitle>
      {error !== null && <ProblemCard error={error} />}
      {links.length === 0 ? (
        <CardBody>{t.noLinks}</CardBody>
      ) : (
        <CardBody>
          <ColumnTable
            label={t.links}
            columns={columnsWith(configured)}
            rows={links}
            keyOf={({ id }) => id}
            prefix="links-"
            menu={(link) => <LinkMenu link={link} move={(heldBy) => mutate({ id: link.id, heldBy })} />}
          />
        </CardBody>
      )}
    </Card>
  );
}
