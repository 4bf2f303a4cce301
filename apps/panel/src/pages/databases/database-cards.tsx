import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { answerOf, api } from '../../api/client.js';
import { siteToRevive } from '../../api/hosting.js';
import { useMay } from '../../api/session.js';
import { useTrackOperation } from '../../changes/changes.js';
import { SiteObjectsCard } from '../../kinds/site-objects-card.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { space } from '../../ui/space.js';
import { StateLabel } from '../../ui/state-label.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { OpenDatabaseButton } from '../web-tools/tool-buttons.js';
import { TransferDialog } from './transfer-dialog.js';

type Site = Schemas['SiteView'];
type Database = Schemas['DatabaseView'];
type User = Schemas['DatabaseUserView'];
type Removed = Schemas['RemovedDatabaseView'];

interface Asked {
  readonly what: 'dump' | 'import' | 'purge';
  readonly siteId: string;
  readonly database: Database | Removed;
}

const t = texts.databases;
const POLL_MS = 5_000;
const SHOWN_STATES = {
  ready: 'up',
  'over-quota': 'degraded',
  pending: 'applying',
  locked: 'unknown',
  failed: 'down',
  unavailable: 'unknown',
} as const;

export const STATE_COLUMN: Column<Database | User> = {
  heading: t.state,
  isProse: true,
  cell: ({ status: { state, reason } }) => (
    <div>
      <StateLabel state={SHOWN_STATES[state]} text={t.states[state]} />
      <div className="soft">{reason}</div>
    </div>
  ),
};

export const SIZE_COLUMN: Column<Database> = {
  heading: t.size,
  cell: ({ spec: { quotaMegabytes }, status: { sizeBytes } }) => {
    if (sizeBytes === null) return null;
    return quotaMegabytes === 0 ? space(sizeBytes) : t.sizeOf(space(sizeBytes), space(quotaMegabytes * 2 ** 20));
  },
};

const REMOVED_COLUMNS: readonly Column<Removed>[] = [
  { heading: texts.kinds.name, cell: ({ name }) => <strong>{name}</strong> },
  { heading: t.size, cell: ({ sizeBytes }) => (sizeBytes === null ? null : space(sizeBytes)) },
];

function DataDialog({
  asked: { what, siteId, database },
  onClose,
}: {
  asked: Asked;
  onClose: () => void;
}): ReactElement {
  const trackOperation = useTrackOperation();
  if (what !== 'purge' && 'spec' in database)
    return <TransferDialog what={what} siteId={siteId} database={database} onClose={onClose} />;
  const { id, name } = database;
  const request = { params: { path: { id } }, body: { confirm: name } };
  return (
    <ConfirmDialog
      title={t.purgeTitle(name)}
      about={t.purgeWhy}
      submit={t.purge}
      isDanger
      typeName={name}
      send={() => answerOf(api.POST('/api/v1/removed-databases/{id}/purge', request))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    />
  );
}

/** The databases, their users and the removed databases on the page of a site. */
export function DatabaseCards({ site }: { site: Site }): ReactElement {
  const [asked, setAsked] = useState<Asked | null>(null);
  // The database users of a stopped site are locked. An operator's dumps and imports do not need them.
  const isActive = site.spec.state === 'active';
  const isOperator = useMay('sites:write');
  const removed = useQuery({
    queryKey: ['database', 'removed', site.id],
    queryFn: () => answerOf(api.GET('/api/v1/removed-databases', { params: { query: { site: site.id } } })),
    refetchInterval: POLL_MS,
  }).data?.items;
  const button = (what: Asked['what'], database: Database | Removed): ReactElement => (
    <ActionButton
      key={what}
      scope="sites:write"
      object={siteToRevive(site)}
      variant="link"
      size="sm"
      isDanger={what === 'purge'}
      aria-label={`${t[what]} ${database.name}`}
      onClick={() => setAsked({ what, siteId: site.id, database })}
    >
      {t[what]}
    </ActionButton>
  );
  return (
    <>
      <SiteObjectsCard<Database>
        kind={kindOf('database')}
        site={site}
        about={t.about}
        moreColumns={[SIZE_COLUMN, STATE_COLUMN]}
        moreButtons={(database) => [
          isActive && <OpenDatabaseButton key="open" siteId={site.id} database={database} />,
          (isActive || isOperator) && [button('dump', database), button('import', database)],
        ]}
      />
      <SiteObjectsCard<User>
        kind={kindOf('database-user')}
        site={site}
        about={t.usersAbout}
        moreColumns={[STATE_COLUMN]}
      />
      {removed !== undefined && removed.length > 0 && (
        <Card isCompact component="section" aria-label={t.removed}>
          <CardTitle component="h2">{t.removed}</CardTitle>
          <CardBody>
            <p className="soft">{t.removedAbout}</p>
            <ColumnTable<Removed>
              label={t.removed}
              columns={REMOVED_COLUMNS}
              rows={removed}
              keyOf={({ id }) => id}
              buttons={(one) => button('purge', one)}
            />
          </CardBody>
        </Card>
      )}
      {asked !== null && <DataDialog asked={asked} onClose={() => setAsked(null)} />}
    </>
  );
}
