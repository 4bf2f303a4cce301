import { Card, CardBody, CardFooter, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { kindQuery } from '../../../api/kinds.js';
import { FieldsForm } from '../../../kinds/fields-form.js';
import { useKindActions } from '../../../kinds/kind-actions.js';
import { texts } from '../../../texts/index.js';
import { Loaded } from '../../../ui/page.js';
import type { ShownState } from '../../../ui/shown-state.js';
import { StateLabel } from '../../../ui/state-label.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';

type OwnRule = Schemas['FirewallRuleView'];
type NodeRule = Schemas['TrafficRuleView'];

const t = texts.firewall;
const kind = kindOf('firewall-rule');
const { fields } = kind;

const LOOKS: Readonly<Record<Schemas['FirewallState'], ShownState>> = {
  off: 'unknown',
  on: 'up',
  unconfirmed: 'applying',
  applying: 'applying',
  'rolled-back': 'degraded',
  suspended: 'degraded',
  failed: 'down',
  unknown: 'unknown',
};

const describeSources = (rule: Pick<NodeRule, 'sources' | 'interface'>): string =>
  (rule.sources.join(', ') || t.anyone) + (rule.interface ? t.onInterface(rule.interface) : '');

const OWN_COLUMNS: readonly Column<OwnRule>[] = [
  { heading: texts.kinds.name, cell: ({ name }) => name },
  { heading: fields.action.label, cell: ({ spec }) => spec.action },
  { heading: fields.ports.label, isProse: true, cell: ({ spec }) => spec.ports.join(', ') },
  { heading: fields.sources.label, isProse: true, cell: ({ spec }) => describeSources(spec) },
  { heading: fields.roles.label, cell: ({ spec }) => spec.roles.join(', ') || t.all },
];

const NODE_COLUMNS: readonly Column<NodeRule>[] = [
  { heading: t.purpose, cell: ({ purpose }) => purpose },
  { heading: fields.action.label, cell: ({ action }) => action },
  { heading: fields.ports.label, isProse: true, cell: ({ ports }) => ports.join(', ') },
  { heading: fields.sources.label, isProse: true, cell: describeSources },
  { heading: t.destinations, isProse: true, cell: ({ destinations }) => destinations.join(', ') || t.all },
];

export function OwnRulesCard(): ReactElement {
  const rules = useQuery(kindQuery<OwnRule>(kind));
  const actions = useKindActions<OwnRule>({
    kind,
    words: texts.kinds.of(kind),
    rows: rules.data?.items ?? [],
    form: (present, onClose) => <FieldsForm kind={kind} present={present} onClose={onClose} />,
  });
  return (
    <Card isCompact component="section" aria-label={t.ownRules}>
      <CardTitle component="h2">{t.ownRules}</CardTitle>
      <CardBody>
        <Loaded query={rules}>
          {({ items }) =>
            items.length === 0 ? (
              <p className="soft">{t.noRules}</p>
            ) : (
              <ColumnTable
                label={t.ownRules}
                columns={OWN_COLUMNS}
                rows={items}
                keyOf={({ id }) => id}
                buttons={actions.rowButtons}
              />
            )
          }
        </Loaded>
      </CardBody>
      <CardFooter>{actions.addButton('secondary')}</CardFooter>
      {actions.dialog}
    </Card>
  );
}

export function NodeRulesCard({ name, state, reason, rules }: Schemas['NodeFirewallView']): ReactElement {
  return (
    <Card isCompact component="section" aria-label={name}>
      <CardTitle component="h2">
        {name} <StateLabel state={LOOKS[state]} text={t.states[state]} />
      </CardTitle>
      <CardBody>
        {reason !== null && <p>{reason}</p>}
        <ColumnTable
          label={t.rulesOf(name)}
          columns={NODE_COLUMNS}
          rows={rules}
          keyOf={(rule) => JSON.stringify(rule)}
        />
      </CardBody>
    </Card>
  );
}
