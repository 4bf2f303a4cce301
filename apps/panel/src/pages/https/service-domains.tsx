import { LockIcon } from '@patternfly/react-icons';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { FieldsForm } from '../../kinds/fields-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import type { Column } from '../../ui/table/columns.js';
import { HttpsLabel } from './https-card.js';

type ServiceDomain = Schemas['ServiceDomainView'];

const t = texts.serviceDomains;
const kind = kindOf('service-domain');
const words = { ...texts.kinds.of(kind), about: t.about, emptyWhy: t.emptyWhy };

const COLUMNS: readonly Column<ServiceDomain>[] = [
  { heading: texts.kinds.name, value: ({ name }) => name },
  { heading: kind.fields.domain.label, isProse: true, value: ({ spec }) => spec.domain },
  { heading: kind.fields.service.label, value: ({ spec }) => t.services[spec.service] },
  {
    heading: t.certificate,
    isProse: true,
    value: ({ status }) => status.state,
    cell: ({ status }) => (
      <span>
        <HttpsLabel state={status.state} /> <span className="soft">{status.reason}</span>
      </span>
    ),
  },
];

/** The Settings → Service domains page. */
export function ServiceDomainsPage(): ReactElement {
  return (
    <KindPage<ServiceDomain>
      kind={kind}
      words={words}
      icon={LockIcon}
      columns={COLUMNS}
      form={(present, onClose) => <FieldsForm kind={kind} present={present} onClose={onClose} />}
    />
  );
}
