import { Alert, DescriptionList } from '@patternfly/react-core';
import { CloneIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { ifMatch } from '../../api/outdated.js';
import { managerPairQuery } from '../../api/redundancy.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { Fact } from '../../ui/fact.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { StateLabel } from '../../ui/state-label.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { PairDialog } from './pair-dialog.js';

type Pair = Schemas['ManagerPairView'];
const t = texts.managerPair;
const SHOWN = {
  standalone: 'unknown',
  starting: 'applying',
  protected: 'up',
  unprotected: 'degraded',
  ending: 'applying',
} as const;

const COLUMNS: readonly Column<Schemas['ManagerPairMember']>[] = [
  { heading: t.node, value: ({ name }) => name, cell: ({ name }) => <strong>{name}</strong> },
  {
    heading: t.now,
    isProse: true,
    cell: ({ state, trouble }) => (
      <>
        {t.memberStates[state]} <span className="soft">{trouble}</span>
      </>
    ),
  },
  { heading: t.release, value: ({ version }) => version ?? '–' },
  {
    heading: t.kept,
    isProse: true,
    cell: ({ keptCopies }) => <span className="wrap">{keptCopies.join(', ') || '–'}</span>,
  },
];

function PairFacts({ spec, status }: { spec: Schemas['ManagerPairSpec']; status: Pair['status'] }): ReactElement {
  const { fallback, fallbacks } = texts.redundancyGroups;
  return (
    <div className="stack">
      <p>
        <StateLabel state={SHOWN[status.state]} /> {t.states[status.state]}
      </p>
      {status.differences?.map((text) => (
        <Alert key={text} isInline variant="warning" component="p" title={text} />
      ))}
      <DescriptionList isCompact isAutoFit>
        <Fact term={t.primary}>{status.members[0]?.name}</Fact>
        <Fact term={t.quorumIp}>{spec.quorumIp}</Fact>
        <Fact term={fallback}>{fallbacks[spec.fallback ?? 'manual']}</Fact>
      </DescriptionList>
      <ColumnTable label={t.title} columns={COLUMNS} rows={status.members} keyOf={({ nodeId }) => nodeId} />
      <p>
        <Link to="/redundancy/takeover">{t.toRole}</Link>
      </p>
    </div>
  );
}

/** The High availability → Manager pair page. */
export function ManagerPairPage(): ReactElement {
  const pair = useQuery(managerPairQuery);
  const [asked, setAsked] = useState<{ what: 'setUp' | 'edit' | 'remove'; present: Pair } | null>(null);
  const trackOperation = useTrackOperation();
  const close = (): void => setAsked(null);
  const button = (what: 'setUp' | 'edit' | 'remove', present: Pair): ReactElement => (
    <ActionButton
      key={what}
      scope="cluster:write"
      variant={what === 'setUp' ? 'primary' : 'secondary'}
      isDanger={what === 'remove'}
      onClick={() => setAsked({ what, present })}
    >
      {t[what]}
    </ActionButton>
  );
  const { data } = pair;
  return (
    <Page title={t.title} about={t.about} actions={data?.spec && [button('edit', data), button('remove', data)]}>
      <Loaded query={pair}>
        {(present) =>
          present.spec === null ? (
            <Nothing title={t.states.standalone} icon={CloneIcon}>
              <p>{t.needs}</p>
              <div className="empty-action">{button('setUp', present)}</div>
            </Nothing>
          ) : (
            <PairFacts spec={present.spec} status={present.status} />
          )
        }
      </Loaded>
      {asked !== null && asked.what !== 'remove' && <PairDialog present={asked.present} onClose={close} />}
      {asked?.what === 'remove' && (
        <ConfirmDialog
          isDanger
          title={t.removeTitle}
          about={t.removeWhy}
          submit={t.remove}
          send={() => answerOf(api.DELETE('/api/v1/manager-pair', { params: { header: ifMatch(asked.present) } }))}
          onDone={({ operation }) => trackOperation(operation)}
          onClose={close}
        />
      )}
    </Page>
  );
}
