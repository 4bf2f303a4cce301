import { Flex, Title } from '@patternfly/react-core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { redundancyGroupsQuery } from '../../api/redundancy.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { ProblemCard } from '../../ui/problem-card.js';
import type { ShownState } from '../../ui/shown-state.js';
import { StateLabel } from '../../ui/state-label.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { span } from '../../ui/time.js';

type Copy = Schemas['IdentityCopyView'];
const t = texts.redundancyGroups.copies;

const SHOWN: Readonly<Record<Copy['state'], ShownState>> = {
  source: 'up',
  current: 'up',
  outdated: 'down',
  conflicting: 'down',
  missing: 'down',
  unknown: 'unknown',
};

const isStuck = ({ state, failure }: Copy): boolean => state === 'current' && failure !== null;
const mayAccept = (copy: Copy): boolean => copy.state === 'outdated' || copy.state === 'conflicting' || isStuck(copy);

const COLUMNS: Column<Copy>[] = [
  { heading: t.node, cell: ({ name }) => name },
  {
    heading: t.state,
    cell: (copy) => <StateLabel state={isStuck(copy) ? 'degraded' : SHOWN[copy.state]} text={t.states[copy.state]} />,
  },
  { heading: t.age, cell: ({ ageSeconds }) => (ageSeconds === null ? '–' : span(ageSeconds * 1000)) },
  { heading: t.lastCopy, isProse: true, cell: ({ failure, isCopying }) => failure ?? (isCopying ? t.copying : '–') },
];

interface IdentityCopiesProps {
  readonly groupId: string;
  readonly identity: Schemas['IdentityStatusView'];
}

/** Shows which data of an identity each node has. Shows nothing for an identity without directories. */
export function IdentityCopies({ groupId, identity: { name, copies } }: IdentityCopiesProps): ReactElement | null {
  const queries = useQueryClient();
  const [asked, setAsked] = useState<Copy | null>(null);
  const params = { path: { id: groupId } };
  const sync = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/redundancy-groups/{id}/sync', { params, body: { identity: name } })),
    onSettled: () => queries.invalidateQueries({ queryKey: redundancyGroupsQuery.queryKey }),
  });
  if (copies === undefined) return null;
  const acceptButton = (copy: Copy): ReactElement | null =>
    mayAccept(copy) ? (
      <ActionButton
        scope="cluster:write"
        variant="link"
        size="sm"
        isDanger
        aria-label={`${t.accept}: ${name}, ${copy.name}`}
        onClick={() => setAsked(copy)}
      >
        {t.accept}
      </ActionButton>
    ) : null;
  return (
    <div className="below">
      <Flex className="above" alignItems={{ default: 'alignItemsCenter' }}>
        <Title headingLevel="h3" size="md">
          {t.title(name)}
        </Title>
        <ActionButton
          scope="cluster:write"
          variant="secondary"
          size="sm"
          isLoading={sync.isPending}
          aria-label={`${t.sync}: ${name}`}
          onClick={() => sync.isPending || sync.mutate()}
        >
          {t.sync}
        </ActionButton>
      </Flex>
      {sync.error !== null && <ProblemCard error={sync.error} />}
      <ColumnTable
        label={t.title(name)}
        prefix={`${name}-data-`}
        columns={COLUMNS}
        rows={copies}
        keyOf={({ nodeId }) => nodeId}
        {...(copies.some(mayAccept) ? { buttons: acceptButton } : {})}
      />
      {asked !== null && (
        <ConfirmDialog
          isDanger
          title={t.acceptTitle(asked.name)}
          about={t.acceptWhy(asked.name, name)}
          typeName={asked.name}
          submit={t.accept}
          send={() =>
            answerOf(
              api.POST('/api/v1/redundancy-groups/{id}/accept-data', {
                params,
                body: { identity: name, nodeId: asked.nodeId },
              }),
            )
          }
          onClose={() => setAsked(null)}
        />
      )}
    </div>
  );
}
