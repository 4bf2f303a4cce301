import { Card, CardBody, CardHeader, CardTitle, DescriptionList, Label, Progress } from '@patternfly/react-core';
import { StarIcon, DatabaseIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { sitesQuery, storesQuery } from '../../api/hosting.js';
import { nodesQuery } from '../../api/machines.js';
import { useRight } from '../../api/rights.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { AreaAlarms } from '../../ui/area-alarms.js';
import { Fact } from '../../ui/fact.js';
import { hasItems, Loaded, Nothing, Page } from '../../ui/page.js';
import { RowMenu, type RowAction } from '../../ui/row-menu.js';
import { WORST_FIRST } from '../../ui/shown-state.js';
import { space } from '../../ui/space.js';
import { AVAILABILITY_LOOKS, SpareLabel, WorksLabel } from '../../ui/availability.js';
import { Ago } from '../../ui/time.js';
import { Usage } from '../../ui/usage.js';
import { StoreChangeDialog, type AskedStore } from './change-dialog.js';
import { StoreDialog } from './store-dialog.js';
import { StateIcon } from '../../ui/state-label.js';

type Store = Schemas['StoreView'];
const t = texts.storage;
const MOUNT_LOOKS: Partial<Record<Schemas['StoreMountView']['state'], 'applying' | 'unknown'>> = {
  waiting: 'applying',
  unknown: 'unknown',
};

const rank = ({ status }: Store): number => WORST_FIRST.indexOf(AVAILABILITY_LOOKS[status.availability.state]);
const byTrouble = (one: Store, other: Store): number => rank(one) - rank(other);

function StoreServer({ spec, status }: Pick<Store, 'spec' | 'status'>): ReactElement {
  const { data } = useQuery(nodesQuery);
  if (spec.kind === 'external') return <>{`${spec.servers?.join(', ') ?? ''}:${spec.path ?? ''}`}</>;
  const node = data?.items.find(({ id }) => id === (status.replica?.holderNodeId ?? spec.nodeId));
  if (node === undefined) return <>{data === undefined ? '' : t.lostNode}</>;
  return (
    <Link to="/nodes/$nodeId" params={{ nodeId: node.id }}>
      {node.name}
    </Link>
  );
}

/** Lists the nodes that have not mounted the store, each with the reason. If all have, it shows a single line. */
function Mounts({ mounts }: { mounts: readonly Schemas['StoreMountView'][] }): ReactElement {
  const without = mounts.filter(({ state }) => state !== 'mounted');
  if (mounts.length === 0) return <>{t.nobody}</>;
  if (without.length === 0) return <>{t.allMounted(mounts.length)}</>;
  return (
    <ul>
      {without.map(({ nodeId, name, state, reason }) => (
        <li key={nodeId}>
          <StateIcon state={MOUNT_LOOKS[state] ?? 'down'} label={t.mountStates[state]} /> <strong>{name}</strong>{' '}
          {t.mountStates[state]}: {reason}
        </li>
      ))}
    </ul>
  );
}

/** Shows when the store was last backed up. */
function Backup({ backup }: { backup: Schemas['StoreBackupView'] | null }): ReactElement {
  if (backup === null) return <span className="soft">{t.noBackup}</span>;
  const { state, detail, lastAt } = backup;
  const age = lastAt === null ? t.neverBackedUp : <Ago at={lastAt} />;
  return (
    <>
      {age} <span className="soft">{state === 'failed' ? t.backupFailed(detail) : detail}</span>
    </>
  );
}

function Replica({ name, replica }: { name: string; replica: Schemas['StoreReplicaView'] }): ReactElement {
  const { state, reason, syncPercent } = replica;
  return (
    <>
      {t.replica.states[state]}: <span className="soft">{reason}</span>
      {syncPercent !== null && (
        <Progress aria-label={t.replica.progress(name)} value={syncPercent} size="sm" measureLocation="outside" />
      )}
      {state === 'in-sync' && (
        <div>
          <Link to="/redundancy/takeover">{t.replica.takeover}</Link>
        </div>
      )}
    </>
  );
}

function StoreCard({ store, setAsked }: { store: Store; setAsked: (asked: AskedStore) => void }): ReactElement {
  const { name, spec, status } = store;
  const { may, needs } = useRight('storage:write');
  const sites = useQuery(sitesQuery({ only: 'moved' })).data?.items ?? [];
  const hasMovingSites = sites.some((site) => site.spec.store === name && site.status.move !== null);
  const isMissed = sites.some((site) => site.status.copies.some((copy) => copy.store === name));
  const item = (title: string, what: AskedStore['what']): RowAction => ({
    title,
    onClick: () => setAsked({ what, store }),
    isAriaDisabled: !may,
    ...(needs === null ? {} : { tooltipProps: { content: needs } }),
  });
  const items = [
    item(texts.kinds.edit, 'edit'),
    ...(spec.sizeBytes === null ? [] : [item(t.grow, 'grow')]),
    ...(spec.kind === 'external' ? [item(t.quotas.edit, 'quotas')] : []),
    ...(spec.isDefault ? [] : [item(t.makeDefault, 'default')]),
    ...(spec.kind === 'machine' && status.replica === null ? [item(t.replica.add, 'replicate')] : []),
    ...(spec.replica === null ? [] : [item(t.replica.remove, 'unreplicate')]),
    // Whether these menu items apply can change while the menu is open. They are disabled rather than hidden, so that
    // "Delete" cannot move under the pointer.
    { ...item(texts.moves.moveAll, 'move'), isDisabled: status.sites === 0 },
    { ...item(texts.moves.stayAll, 'stay'), isDisabled: !hasMovingSites },
    { ...item(texts.moves.returnAll, 'return'), isDisabled: !isMissed },
    item(t.remove, 'remove'),
  ];
  const { totalBytes, freeBytes, usedBytes, forecast } = status;
  return (
    <Card isCompact>
      <CardHeader actions={{ actions: <RowMenu name={name} items={items} />, hasNoOffset: true }}>
        <CardTitle component="h2">
          {name} <WorksLabel state={status.availability.state} /> <SpareLabel availability={status.availability} />{' '}
          {spec.isDefault && (
            <Label isCompact variant="outline" icon={<StarIcon />}>
              {t.isDefault}
            </Label>
          )}
        </CardTitle>
      </CardHeader>
      <CardBody>
        {spec.description !== '' && <p className="above">{spec.description}</p>}
        <p className="soft above">{status.availability.reason || status.reason}</p>
        {totalBytes !== null && (
          <Usage
            label={`${t.space}: ${name}`}
            text={t.free(space(freeBytes ?? 0), space(totalBytes))}
            usedBytes={usedBytes ?? 0}
            totalBytes={totalBytes}
          />
        )}
        <DescriptionList isCompact isHorizontal className="below">
          <Fact term={t.keptBy}>
            <StoreServer spec={spec} status={status} />
          </Fact>
          {spec.kind === 'machine' && <Fact term={t.on}>{spec.device ?? t.image(space(spec.sizeBytes ?? 0))}</Fact>}
          {spec.replica !== null && <Fact term={t.replica.address}>{spec.replica.address}</Fact>}
          {status.replica !== null && (
            <Fact term={t.replica.title}>
              <Replica name={name} replica={status.replica} />
            </Fact>
          )}
          {spec.kind === 'external' && <Fact term={t.quotas.title}>{status.quotas?.reason ?? t.quotas.off}</Fact>}
          {forecast !== null && <Fact term={t.forecast}>{forecast.text}</Fact>}
          <Fact term={t.sites}>
            <Link to="/sites" search={status.sites === 0 ? {} : { find: name }}>
              {status.sites === 0 ? t.toSites : t.siteCount(status.sites)}
            </Link>
          </Fact>
          {spec.kind === 'machine' && (
            <Fact term={t.backup}>
              <Backup backup={status.backup} />
            </Fact>
          )}
          <Fact term={t.mounts}>
            <Mounts mounts={status.mounts} />
          </Fact>
        </DescriptionList>
      </CardBody>
    </Card>
  );
}

/** The Nodes → Storage page. */
export function StoragePage(): ReactElement {
  const stores = useQuery(storesQuery);
  const [isAdding, setAdding] = useState(false);
  const [asked, setAsked] = useState<AskedStore | null>(null);
  const isEmpty = stores.data?.items.length === 0;
  const add = (
    <ActionButton scope="storage:write" onClick={() => setAdding(true)}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={hasItems(stores) ? add : undefined}>
      <AreaAlarms of={['/storage']} />
      <Loaded query={stores}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.empty} icon={DatabaseIcon}>
              <p>{t.emptyWhy}</p>
              <div className="empty-action">{add}</div>
            </Nothing>
          ) : (
            <div className="columns">
              {[...items].sort(byTrouble).map((store) => (
                <StoreCard key={store.id} store={store} setAsked={setAsked} />
              ))}
            </div>
          )
        }
      </Loaded>
      {isAdding && <StoreDialog isFirst={isEmpty} onClose={() => setAdding(false)} />}
      {asked !== null && <StoreChangeDialog asked={asked} onClose={() => setAsked(null)} />}
    </Page>
  );
}
