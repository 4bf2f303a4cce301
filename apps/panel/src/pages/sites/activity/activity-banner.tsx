import { Alert, AlertActionCloseButton, Spinner } from '@patternfly/react-core';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { span } from '../../../ui/time.js';
import { ActivityResult, nameActivity } from './activity-list.js';
import { type Activity, useRecentActivity } from './use-activity.js';

const t = texts.siteActivity;
/** An operation that ends within this time gets only a toast, because a banner would make the page jump. */
const BRIEF_MS = 5000;
const VARIANTS = { running: 'info', succeeded: 'success', failed: 'danger', cancelled: 'warning' } as const;

interface BannerProps {
  readonly siteId: string;
  /** True if the page shows the backups and restores itself. */
  readonly omitsBackups: boolean;
}

const isWorthShowing = ({ state, durationMs, notes }: Activity): boolean =>
  notes.length > 0 || (state !== 'succeeded' && durationMs >= BRIEF_MS);

function Banners({ siteId, omitsBackups, items }: BannerProps & { items: readonly Activity[] }): ReactElement {
  const listFinishedIds = (): string[] => items.filter(({ state }) => state !== 'running').map(({ id }) => id);
  const [closedIds, setClosedIds] = useState(listFinishedIds);
  const open = items.filter(
    (one) => isWorthShowing(one) && !closedIds.includes(one.id) && !(omitsBackups && one.kind.startsWith('backup.')),
  );
  const running = open.filter(({ state }) => state === 'running');
  const finished = open.find(({ state }) => state !== 'running');
  const link = (
    <Link to="/sites/$siteId/$tab" params={{ siteId, tab: 'activity' }}>
      {t.show}
    </Link>
  );
  return (
    <>
      {running.slice(0, 1).map((one) => (
        <Alert
          key={one.id}
          isInline
          component="h2"
          variant="info"
          customIcon={<Spinner size="md" aria-hidden />}
          title={t.withOthers(nameActivity(one), running.length - 1)}
        >
          {(one.isQueued ? texts.operations.queuedFor : t.running)(span(one.durationMs))} {link}
        </Alert>
      ))}
      {finished !== undefined && (
        <Alert
          isInline
          isLiveRegion
          component="h2"
          variant={VARIANTS[finished.state]}
          title={nameActivity(finished)}
          actionClose={<AlertActionCloseButton onClose={() => setClosedIds(listFinishedIds())} />}
        >
          <ActivityResult activity={finished} />
        </Alert>
      )}
    </>
  );
}

/** Shows what is running for a site, and the result of what ends while the page is open. */
export function ActivityBanner(props: BannerProps): ReactElement | null {
  const { data, isFetchedAfterMount } = useRecentActivity(props.siteId);
  // With the list from an earlier visit, everything that has ended since then would look new.
  return data === undefined || !isFetchedAfterMount ? null : <Banners {...props} items={data.items} />;
}
