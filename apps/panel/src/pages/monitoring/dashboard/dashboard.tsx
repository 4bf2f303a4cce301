import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import {
  clusterQuery,
  healthQuery,
  maintenancesQuery,
  nodesQuery,
  servicesQuery,
  alarmsQuery,
} from '../../../api/machines.js';
import { slowRedundancyQuery } from '../../../api/redundancy.js';
import { TopologyCard } from '../../../load-balancing/topology/topology-card.js';
import { texts } from '../../../texts/index.js';
import { Contained } from '../../../ui/broken.js';
import { useGathering, usePainted } from '../../../ui/later.js';
import { Loaded, Page } from '../../../ui/page.js';
import { type ObservedState, shownNodeState, type ShownState } from '../../../ui/shown-state.js';
import { StateLabel } from '../../../ui/state-label.js';
import { span, useNow } from '../../../ui/time.js';
import { ChecklistReminder } from '../checklist/reminder.js';
import { AttentionList } from './attention-list.js';
import { summarizeDirectors } from './directors.js';
import { FirstRun } from './first-run.js';
import './dashboard.css';
import { LatestEvents } from './latest-events.js';
import { ServiceGrid } from './service-grid.js';

type Tally = Schemas['TallyView'];
const t = texts.dashboard;

const total = ({ up, degraded, unknown, down }: Tally): number => up + degraded + unknown + down;
const worst = ({ degraded, unknown, down }: Tally): ObservedState =>
  down > 0 ? 'down' : unknown > 0 ? 'unknown' : degraded > 0 ? 'degraded' : 'up';

function stateOfServices(tally: Schemas['ServiceTallyView']): ShownState | null {
  if (worst(tally) !== 'up') return worst(tally);
  return tally.applying > 0 ? 'applying' : tally.up === 0 ? null : 'up';
}

interface TileProps {
  readonly title: string;
  readonly figure: string;
  /** Null if the figure needs no state label. */
  readonly state: ShownState | null;
  readonly children?: ReactNode;
}

function Tile({ title, figure, state, children }: TileProps): ReactElement {
  return (
    <Card isCompact>
      <CardTitle component="h2">{title}</CardTitle>
      <CardBody>
        <div className="figure">{figure}</div>
        {state !== null && <StateLabel state={state} />} <span className="soft">{children}</span>
      </CardBody>
    </Card>
  );
}

/** The tile that shows how many directors are ready, and whether another one could take over. */
function Directors({ nodes }: { nodes: readonly Schemas['NodeView'][] }): ReactElement {
  const { ready, all, state, word } = summarizeDirectors(nodes);
  const resources = useQuery(slowRedundancyQuery).data?.status.resources ?? [];
  const virtualIps = resources.filter(({ kind }) => kind === 'virtual-ip');
  const failsOver =
    virtualIps.length > 0 && virtualIps.every(({ active, standbys }) => active !== null && standbys.length > 0);
  const carriers = [...new Set(virtualIps.flatMap(({ active }) => active?.name ?? []))].join(', ');
  return (
    <Tile title={t.directors} figure={t.of(ready, all)} state={state}>
      {failsOver && (word === 'all' || word === 'some') ? t.carriers(carriers) : t.directorsWhy[word]}
    </Tile>
  );
}

/** The tile that shows how much of what is set up to fail over could do so now. */
function Failover(): ReactElement | null {
  const status = useQuery(slowRedundancyQuery).data?.status;
  const redundant = status?.resources.filter(({ standbys }) => standbys.length > 0) ?? [];
  if (status === undefined || redundant.length === 0) return null;
  const { voters, isAvailable } = status;
  const manager = redundant.find(({ kind }) => kind === 'manager')?.active?.name;
  const isDown = redundant.some(({ state }) => state === 'down');
  return (
    <Tile
      title={t.failover}
      figure={t.of(redundant.filter(({ state }) => state === 'protected').length, redundant.length)}
      state={isDown ? 'down' : isAvailable ? 'up' : 'degraded'}
    >
      {manager !== undefined && `${t.activeManager(manager)} `}
      {voters.length > 0 && texts.voters.count(voters.filter(({ reason }) => reason === null).length, voters.length)}
    </Tile>
  );
}

const OLD_BACKUP_MS = 3 * 86_400_000;

/**
 * The tile that shows the age of the last backup. It is shown even with a manager pair, because both nodes of the pair
 * can be lost.
 */
function Backup({ backup }: { backup: Schemas['BackupFreshness'] | null }): ReactElement {
  const now = useNow(60_000);
  if (backup === null || backup.lastAt === null) {
    return (
      <Tile title={t.backup} figure={t.noBackup} state={backup === null ? null : 'degraded'}>
        {t.noBackupWhy}
      </Tile>
    );
  }
  const age = now - Date.parse(backup.lastAt);
  return (
    <Tile title={t.backup} figure={texts.common.ago(span(age))} state={age > OLD_BACKUP_MS ? 'degraded' : 'up'}>
      {backup.copy === null ? t.neverCopied : t.copied(backup.copy.to)}
    </Tile>
  );
}

function Numbers(): ReactElement {
  const health = useQuery(healthQuery);
  const nodes = useQuery(nodesQuery).data?.items;
  const cluster = useQuery(clusterQuery).data;
  const inMaintenance = useQuery(maintenancesQuery).data?.items.length ?? 0;
  return (
    <Loaded query={health}>
      {({ virtualServices, nodes: tally, openAlarms }) => (
        <div className="tiles">
          <Tile
            title={t.services}
            figure={t.of(virtualServices.up, total(virtualServices) + virtualServices.applying)}
            state={stateOfServices(virtualServices)}
          />
          <Tile
            title={t.nodes}
            figure={t.of(tally.up, total(tally))}
            state={nodes?.some((node) => shownNodeState(node) === 'down') === true ? 'down' : worst(tally)}
          >
            {t.maintenance(inMaintenance)}
          </Tile>
          {nodes !== undefined && <Directors nodes={nodes} />}
          <Failover />
          <Tile title={t.alarms} figure={String(openAlarms)} state={openAlarms === 0 ? null : 'degraded'}>
            {openAlarms === 0 && t.quietAlarms}
          </Tile>
          {cluster !== undefined && <Backup backup={cluster.status.backup} />}
        </div>
      )}
    </Loaded>
  );
}

/** The dashboard: first steps, problems that need attention, key figures, all services, and the cluster topology. */
export function DashboardPage(): ReactElement {
  const sources = [
    useQuery(clusterQuery),
    useQuery(nodesQuery),
    useQuery(servicesQuery),
    useQuery(healthQuery),
    useQuery(alarmsQuery),
    useQuery(slowRedundancyQuery),
  ] as const;
  const [{ data: cluster }, { data: nodes }, { data: services }] = sources;
  const isWaiting = useGathering(sources.some(({ isFetched }) => !isFetched));
  const isTopPainted = usePainted(!isWaiting);
  const isKnown = cluster !== undefined && nodes !== undefined && services !== undefined;
  const isSetUp = cluster?.status.isSetUp === true;
  const hasNodes = (nodes?.items.length ?? 0) > 0;
  const hasServices = (services?.items.length ?? 0) > 0;
  const isFirstRun = isKnown && !(isSetUp && hasNodes && hasServices);
  return (
    <Page title={texts.nav.dashboard}>
      <div className="stack">
        {isWaiting && <p className="soft">{texts.common.loading}</p>}
        {!isWaiting && isFirstRun && <FirstRun isSetUp={isSetUp} hasNodes={hasNodes} hasServices={hasServices} />}
        {!isWaiting && (!isFirstRun || hasNodes) && (
          <>
            <AttentionList />
            <Numbers />
            {isTopPainted && (
              <>
                <ChecklistReminder />
                <ServiceGrid />
                <LatestEvents />
                <Contained>
                  <TopologyCard />
                </Contained>
              </>
            )}
          </>
        )}
      </div>
    </Page>
  );
}
