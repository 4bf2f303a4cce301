import { NetworkIcon } from '@patternfly/react-icons';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { KindPage } from '../../../kinds/kind-page.js';
import { texts } from '../../../texts/index.js';
import { StateLabel } from '../../../ui/state-label.js';
import type { Column } from '../../../ui/table/columns.js';
import { ProviderForm } from './provider-form.js';

type Provider = Schemas['AddressProviderView'];
type State = Provider['status']['state'];

const t = texts.addressProviders;
const kind = kindOf('address-provider');
const words = { ...texts.kinds.of(kind), about: t.about, emptyWhy: t.emptyWhy, removeWhy: t.removeWhy };

/** Every other state is a fault. */
const SHOWN: Partial<Record<State, Parameters<typeof StateLabel>[0]['state']>> = {
  routed: 'up',
  ready: 'up',
  moving: 'applying',
  unknown: 'unknown',
  corrected: 'degraded',
};

const COLUMNS: readonly Column<Provider>[] = [
  { heading: texts.kinds.name, value: ({ name }) => name },
  { heading: kind.fields.type.label, value: ({ spec }) => t.types[spec.type] },
  {
    heading: kind.fields.addresses.label,
    isProse: true,
    value: ({ spec }) => spec.addresses.join(' '),
    cell: ({ status }) => (
      <div>
        {status.addresses.map(({ address, state, reason }) => (
          <div key={address}>
            <strong>{address}</strong> <StateLabel state={SHOWN[state] ?? 'down'} text={t.states[state]} />
            <p className="soft">{reason}</p>
          </div>
        ))}
      </div>
    ),
  },
];

/** The Load balancing → Address providers page. */
export function AddressProvidersPage(): ReactElement {
  return (
    <KindPage<Provider>
      kind={kind}
      words={words}
      icon={NetworkIcon}
      columns={COLUMNS}
      form={(present, onClose) => <ProviderForm present={present} onClose={onClose} />}
    />
  );
}
