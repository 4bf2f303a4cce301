import { CloudIcon } from '@patternfly/react-icons';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { FieldsForm } from '../../kinds/fields-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import type { Column } from '../../ui/table/columns.js';

type TrustedProxy = Schemas['TrustedProxyView'];

const t = texts.trustedProxies;
const kind = kindOf('trusted-proxy');
const NETWORKS_SHOWN = 3;

const COLUMNS: readonly Column<TrustedProxy>[] = [
  { heading: texts.kinds.name, value: ({ name }) => name },
  { heading: kind.fields.type.label, value: ({ spec }) => t.types[spec.type] },
  { heading: kind.fields.sites.label, isProse: true, value: ({ spec }) => spec.sites.join(', ') || t.allSites },
  {
    heading: kind.fields.networks.label,
    isProse: true,
    value: ({ status: { networks } }) =>
      networks.length > NETWORKS_SHOWN ? t.networkCount(networks.length) : networks.join(', '),
  },
  { heading: t.source, isProse: true, value: ({ status }) => status.reason },
];

/** The Sites → Trusted proxies page. */
export function TrustedProxiesPage(): ReactElement {
  return (
    <KindPage<TrustedProxy>
      kind={kind}
      words={{ ...texts.kinds.of(kind), about: t.about, emptyWhy: t.emptyWhy }}
      icon={CloudIcon}
      columns={COLUMNS}
      form={(present, onClose) => <FieldsForm kind={kind} present={present} onClose={onClose} />}
    />
  );
}
