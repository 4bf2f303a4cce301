import { Card, CardBody, CardTitle, Label } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { nodesQuery } from '../../api/machines.js';
import { whatIfQuery } from '../../api/redundancy.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { Loaded } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import { type Column, stateColumn } from '../../ui/table/columns.js';

const t = texts.whatIf;
const COLOURS = { lost: 'red', moves: 'blue', degraded: 'orange' } as const;

const COLUMNS: readonly Column<Schemas['ConsequenceView']>[] = [
  {
    heading: t.what,
    value: ({ name }) => name,
    cell: ({ name, kind }) => (
      <>
        <strong>{name}</strong> <span className="soft">{t.kinds[kind]}</span>
      </>
    ),
  },
  stateColumn(
    t.outcome,
    ['lost', 'degraded', 'moves'],
    t.outcomes,
    ({ outcome }) => outcome,
    ({ outcome }) => <Label color={COLOURS[outcome]}>{t.outcomes[outcome]}</Label>,
  ),
  { heading: t.why, isProse: true, cell: ({ reason }) => reason },
];

function Consequences({ nodeId }: { nodeId: string }): ReactElement {
  return (
    <Loaded query={useQuery(whatIfQuery(nodeId))}>
      {({ name, isSurvivable, consequences }) => (
        <>
          <p role="status">{isSurvivable ? t.survives(name) : t.loses(name)}</p>
          {consequences.length > 0 && (
            <ColumnTable
              label={t.title}
              columns={COLUMNS}
              rows={consequences}
              keyOf={(one) => `${one.kind} ${one.name}`}
            />
          )}
        </>
      )}
    </Loaded>
  );
}

export function WhatIf(): ReactElement {
  const nodes = useQuery(nodesQuery).data?.items ?? [];
  const [nodeId, setNodeId] = useState('');
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        <div className="stack">
          <div className="cards">
            <Choice
              label={t.node}
              value={nodeId}
              options={[['', t.choose], ...nodes.map(({ id, name }) => [id, name] as const)]}
              onChange={setNodeId}
            />
          </div>
          {nodeId !== '' && <Consequences nodeId={nodeId} />}
        </div>
      </CardBody>
    </Card>
  );
}
