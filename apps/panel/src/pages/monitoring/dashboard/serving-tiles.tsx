import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { SpareLabel, WorksLabel } from '../../../ui/availability.js';
import { space } from '../../../ui/space.js';
import { StateLabel } from '../../../ui/state-label.js';
import { Ago } from '../../../ui/time.js';
import { holdsData, RESOURCE_PAGES, titleOfResource } from '../resources.js';
import { Tile, type TileProps } from './tile.js';

type Summary = Schemas['HealthSummaryView'];
type Counts = Schemas['AvailabilityCountsView'];
const t = texts.dashboard;
/** The same limits as those of the alarm on a store's space. */
const FULL_PERCENT = { warning: 85, error: 95 } as const;

function CountLabels({ counts }: { counts: Counts }): ReactElement {
  const { state, total, working, spareReady, spareLost, spareUnknown } = counts;
  const spare = spareLost > 0 ? 'lost' : spareReady === total ? 'ready' : spareUnknown > 0 ? 'unknown' : 'none';
  const isMixed = spareReady > 0 && spareReady < total;
  return (
    <>
      <WorksLabel state={working > 0 && (state === 'down' || state === 'waiting') ? 'partial' : state} />
      <SpareLabel
        availability={{ state, spare, spareReason: '' }}
        text={isMixed ? t.withSpare(spareReady) : undefined}
      />
    </>
  );
}

function CountTile({
  counts,
  ...tile
}: Pick<TileProps, 'title' | 'to'> & { counts: Counts | null }): ReactElement | null {
  if (counts === null) return null;
  return (
    <Tile {...tile} figure={t.of(counts.working, counts.total)} labels={<CountLabels counts={counts} />}>
      {counts.off > 0 && t.off(counts.off)}
    </Tile>
  );
}

function Certificates({ total, valid, expiring, expired }: Schemas['CertificateCountsView']): ReactElement {
  const missing = total - valid - expired;
  const labels = (
    <>
      {expired > 0 && <StateLabel state="down" text={t.certificates.expired(expired)} />}
      {expiring > 0 && <StateLabel state="degraded" text={t.certificates.expiring(expiring)} />}
      {missing > 0 && <StateLabel state="degraded" text={t.certificates.missing(missing)} />}
      {valid === total && expiring === 0 && <StateLabel state="up" text={t.certificates.valid} />}
    </>
  );
  return <Tile title={t.certificates.title} to="/sites" figure={t.of(valid, total)} labels={labels} />;
}

function SiteBackups({ total, recent, overdue, damaged, lastAt }: Schemas['SiteBackupCountsView']): ReactElement {
  const labels = (
    <>
      {damaged > 0 && <StateLabel state="down" text={t.siteBackups.damaged(damaged)} />}
      {overdue > 0 && <StateLabel state="degraded" text={t.siteBackups.overdue(overdue)} />}
      {recent === total && damaged === 0 && <StateLabel state="up" text={t.siteBackups.recent} />}
    </>
  );
  return (
    <Tile
      title={t.siteBackups.title}
      to={lastAt === null ? '/backups' : '/backups/sites'}
      figure={t.of(recent, total)}
      labels={labels}
    >
      {lastAt === null ? (
        t.siteBackups.none
      ) : (
        <>
          {t.siteBackups.last} <Ago at={lastAt} />
        </>
      )}
    </Tile>
  );
}

function Disk({ stores, fullest }: { stores: Counts; fullest: Summary['fullestStore'] }): ReactElement {
  const percent = fullest === null ? 0 : Math.floor(100 * (1 - fullest.freeBytes / fullest.totalBytes));
  const labels = (
    <>
      {percent >= FULL_PERCENT.warning && (
        <StateLabel state={percent >= FULL_PERCENT.error ? 'down' : 'degraded'} text={t.disk.almostFull} />
      )}
      <CountLabels counts={stores} />
    </>
  );
  return (
    <Tile
      title={t.disk.title}
      to="/storage"
      figure={fullest === null ? texts.states.unknown : t.disk.used(percent)}
      labels={labels}
    >
      {fullest !== null && t.disk.free(space(fullest.freeBytes), fullest.name)}
    </Tile>
  );
}

/** The figures of what the cluster serves. A feature that the cluster does not use has no tile. */
export function ServingTiles({ summary }: { summary: Summary }): ReactElement {
  const { sites, virtualServices, databaseServices, stores, resources, certificates, siteBackups } = summary;
  return (
    <>
      <CountTile title={t.sites} to="/sites" counts={sites} />
      <CountTile title={t.databases} to="/database-services" counts={databaseServices} />
      {resources
        .filter((resource) => !holdsData(resource))
        .map((resource) => (
          <Tile
            key={resource.id}
            title={titleOfResource(resource)}
            to={RESOURCE_PAGES[resource.kind]}
            figure={t.onNodes(resource.activeNodeIds.length)}
            labels={
              <>
                <WorksLabel state={resource.availability.state} />
                <SpareLabel availability={resource.availability} />
              </>
            }
          />
        ))}
      {certificates !== null && <Certificates {...certificates} />}
      {siteBackups !== null && <SiteBackups {...siteBackups} />}
      {stores !== null && <Disk stores={stores} fullest={summary.fullestStore} />}
      <CountTile title={t.services} to="/services" counts={virtualServices} />
    </>
  );
}
