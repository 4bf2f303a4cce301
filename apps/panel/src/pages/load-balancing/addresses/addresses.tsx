import { Alert } from '@patternfly/react-core';
import { NetworkIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { addressesQuery, nodesQuery } from '../../../api/machines.js';
import { ifMatch } from '../../../api/outdated.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { hasItems, Loaded, Nothing, Page } from '../../../ui/page.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import { type Column, stateColumn } from '../../../ui/table/columns.js';
import { AddressDialog } from './address-dialog.js';

type Address = Schemas['AddressView'];
type Asked = { readonly what: 'add' } | { readonly what: 'edit' | 'remove'; readonly address: Address };
const t = texts.addresses;

const namesOf = (all: readonly { readonly name: string }[]): string => all.map(({ name }) => name).join(', ');

const columnsWith = (nodes: readonly Schemas['NodeView'][]): Column<Address>[] => [
  {
    heading: t.address,
    value: ({ spec }) => `${spec.address}/${spec.prefixLength}`,
    cell: ({ spec }) => (
      <div>
        {' '}
        <strong>
          {spec.address}/{spec.prefixLength}
        </strong>
        {spec.publicAddress !== null && <div className="soft">{t.publicAs(spec.publicAddress)}</div>}
        {spec.pairedWith !== null && <div className="soft">{t.pairOf(spec.pairedWith)}</div>}
      </div>
    ),
  },
  { heading: t.purpose, value: ({ spec }) => (spec.nodeId === null ? t.purposes[spec.purpose] : t.nodeAddress) },
  stateColumn(t.state, ['conflict', 'free', 'in-use', 'quorum'], t.states, ({ status }) =>
    status.conflict === null ? status.state : 'conflict',
  ),
  {
    heading: t.services,
    isProse: true,
    value: ({ status }) => namesOf(status.virtualServices),
    cell: ({ spec, status }) => (
      <>
        {status.virtualServices.map(({ id, name }, index) => (
          <span key={id}>
            {index > 0 && ', '}
            <Link to="/services/$id" params={{ id }}>
              {name}
            </Link>
          </span>
        ))}
        {status.state === 'free' && (
          <Link to="/services/new" search={{ address: spec.address }}>
            {texts.services.add}
          </Link>
        )}
      </>
    ),
  },
  {
    heading: t.carrier,
    isProse: true,
    value: ({ status }) => namesOf(status.carriers),
    cell: ({ status }) => (
      <>
        {status.carriers.map(({ id, name }, index) => (
          <span key={id}>
            {index > 0 && ', '}
            <Link to="/nodes/$nodeId" params={{ nodeId: id }}>
              {name}
            </Link>
          </span>
        ))}
        {status.conflict !== null && <Alert isInline isPlain variant="danger" title={status.conflict} />}
      </>
    ),
  },
  {
    heading: t.director,
    isProse: true,
    value: ({ spec }) =>
      spec.purpose === 'virtual-ip' && spec.nodeId === null
        ? (nodes.find(({ id }) => id === spec.preferredDirectorId)?.name ?? t.anyDirector)
        : '',
  },
  { heading: t.description, isProse: true, value: ({ spec }) => spec.description },
];

function RemoveAddress({ address: view, onClose }: { address: Address; onClose: () => void }): ReactElement {
  const { id, revision, spec, status } = view;
  const trackOperation = useTrackOperation();
  const services = namesOf(status.virtualServices);
  return (
    <ConfirmDialog
      isDanger
      title={t.removeTitle(spec.address)}
      about={spec.nodeId === null ? t.removeAbout : t.removeNodeAddress}
      submit={t.removeSubmit}
      isFit={services === ''}
      impact={
        <Alert
          isInline
          variant={services === '' ? 'info' : 'warning'}
          title={services === '' ? t.unused : t.used(services)}
        />
      }
      send={() =>
        answerOf(
          api.DELETE('/api/v1/addresses/{id}', {
            params: { path: { id }, header: ifMatch({ revision }) },
          }),
        )
      }
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    />
  );
}

function AddressButtons({ address, onAsk }: { address: Address; onAsk: (asked: Asked) => void }): ReactElement {
  const { spec } = address;
  const blocked = spec.purpose === 'quorum-ip' ? t.reserved : null;
  const button = { scope: 'addresses:write', variant: 'link', size: 'sm', blocked } as const;
  return (
    <>
      <ActionButton
        {...button}
        aria-label={`${t.edit} ${spec.address}`}
        onClick={() => onAsk({ what: 'edit', address })}
      >
        {t.edit}
      </ActionButton>
      <ActionButton
        {...button}
        isDanger
        aria-label={`${t.remove} ${spec.address}`}
        onClick={() => onAsk({ what: 'remove', address })}
      >
        {t.remove}
      </ActionButton>
    </>
  );
}

/** The Load balancing → Addresses page. */
export function AddressesPage(): ReactElement {
  const [asked, setAsked] = useState<Asked | null>(null);
  const addresses = useQuery(addressesQuery);
  const nodes = useQuery(nodesQuery).data?.items ?? [];
  const close = (): void => setAsked(null);
  const add = (
    <ActionButton scope="addresses:write" onClick={() => setAsked({ what: 'add' })}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={hasItems(addresses) ? add : undefined}>
      <Loaded query={addresses}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.empty} icon={NetworkIcon}>
              <p>{t.emptyWhy}</p>
              <div className="empty-action">{add}</div>
            </Nothing>
          ) : (
            <ColumnTable
              label={t.title}
              columns={columnsWith(nodes)}
              rows={items}
              keyOf={({ id }) => id}
              find={t.find}
              buttons={(address) => <AddressButtons address={address} onAsk={setAsked} />}
            />
          )
        }
      </Loaded>
      {asked?.what === 'add' && <AddressDialog present={null} onClose={close} />}
      {asked?.what === 'edit' && <AddressDialog present={asked.address} onClose={close} />}
      {asked?.what === 'remove' && <RemoveAddress address={asked.address} onClose={close} />}
    </Page>
  );
}
