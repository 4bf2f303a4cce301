import { ListIcon } from '@patternfly/react-icons';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { FieldsForm } from '../../kinds/fields-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import type { Column } from '../../ui/table/columns.js';

type Plan = Schemas['PlanView'];

const t = texts.plans;
const kind = kindOf('plan');

const COLUMNS: readonly Column<Plan>[] = [
  { heading: texts.kinds.name, value: ({ name }) => name },
  ...(['diskMegabytes', 'sites', 'domains', 'databases', 'mailboxes'] as const).map((total) => ({
    heading: kind.fields[total].label,
    value: ({ spec }: Plan) => spec[total] ?? Number.MAX_SAFE_INTEGER,
    cell: ({ spec }: Plan) => spec[total] ?? t.unlimited,
  })),
];

/** The Sites → Plans page. */
export function PlansPage(): ReactElement {
  return (
    <KindPage<Plan>
      kind={kind}
      words={{ ...texts.kinds.of(kind), about: t.about, emptyWhy: t.emptyWhy }}
      icon={ListIcon}
      columns={COLUMNS}
      form={(present, onClose) => <FieldsForm kind={kind} present={present} onClose={onClose} />}
    />
  );
}
