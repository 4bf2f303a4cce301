import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { alarmsQuery, clusterQuery, nodesQuery } from '../../../api/machines.js';
import { slowRedundancyQuery } from '../../../api/redundancy.js';
import { texts } from '../../../texts/index.js';
import { SpareLabel } from '../../../ui/availability.js';
import { shownNodeState, type ShownState, WORST_FIRST } from '../../../ui/shown-state.js';
import { StateLabel } from '../../../ui/state-label.js';
import { span, useNow } from '../../../ui/time.js';
import { summarizeDirectors } from './directors.js';
import { Tile } from './tile.js';

const t = texts.dashboard;

const toLabel = (state: ShownState | null): ReactElement | null => state && <StateLabel state={state} />;

function Nodes({ nodes }: { nodes: readonly Schemas['NodeView'][] }): ReactElement {
  const states = nodes
    .filter(
      ({ spec, status: { membership } }) =>
        (membership === 'member' && !spec.maintenance) || membership === 'quarantined',
    )
    .map(shownNodeState);
  const worst = WORST_FIRST.find((state) => states.some((one) => one === state)) ?? null;
  const count = (state: ShownState | null): number => states.filter((one) => one === state).length;
  const labels =
    worst === null || worst === 'up' ? (
      toLabel(worst)
    ) : (
      <StateLabel state={worst} text={t.inState(count(worst), texts.states[worst])} />
    );
  return (
    <Tile title={t.nodes} to="/nodes" figure={t.of(count('up'), states.length)} labels={labels}>
      {t.maintenance(nodes.filter(({ spec }) => spec.maintenance).length)}
    </Tile>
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
    <Tile title={t.directors} to="/map" figure={t.of(ready, all)} labels={toLabel(state)}>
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
      to="/redundancy/takeover"
      figure={t.of(redundant.filter(({ state }) => state === 'protected').length, redundant.length)}
      labels={
        isDown ? (
          toLabel('down')
        ) : (
          <SpareLabel availability={{ state: 'working', spare: isAvailable ? 'ready' : 'lost', spareReason: '' }} />
        )
      }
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
      <Tile
        title={t.backup}
        to="/backups/manager"
        figure={t.noBackup}
        labels={toLabel(backup === null ? null : 'degraded')}
      >
        {t.noBackupWhy}
      </Tile>
    );
  }
  const age = now - Date.parse(backup.lastAt);
  return (
    <Tile
      title={t.backup}
      to="/backups/manager"
      figure={texts.common.ago(span(age))}
      labels={toLabel(age > OLD_BACKUP_MS ? 'degraded' : 'up')}
    >
      {backup.copy === null ? t.neverCopied : t.copied(backup.copy.to)}
    </Tile>
  );
}

/** The figures of the nodes and the manager. */
export function ClusterTiles({ hasServices }: { hasServices: boolean }): ReactElement {
  const nodes = useQuery(nodesQuery).data?.items;
  const cluster = useQuery(clusterQuery).data;
  const openAlarms = useQuery(alarmsQuery).data?.items.filter(({ acknowledgedAt }) => acknowledgedAt === null).length;
  const balances = hasServices || nodes?.some(({ spec }) => spec.roles.includes('director')) === true;
  return (
    <>
      {nodes !== undefined && <Nodes nodes={nodes} />}
      {nodes !== undefined && balances && <Directors nodes={nodes} />}
      <Failover />
      {openAlarms !== undefined && (
        <Tile title={t.alarms} to="/alarms" figure={String(openAlarms)}>
          {openAlarms === 0 && t.quietAlarms}
        </Tile>
      )}
      {cluster !== undefined && <Backup backup={cluster.status.backup} />}
    </>
  );
}
