import { Button } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { SiteObjectsCard } from '../../../kinds/site-objects-card.js';
import { texts } from '../../../texts/index.js';
import type { Column } from '../../../ui/table/columns.js';
import { Ago, ExactTime } from '../../../ui/time.js';
import { CronRunsDialog, RunLabel } from './cron-runs.js';

type Job = Schemas['CronJobView'];
const t = texts.cron;

const STATUS_COLUMNS: readonly Column<Job>[] = [
  {
    heading: t.lastRun,
    cell: ({ status: { lastRun } }) => (
      <span>
        {lastRun !== null && <RunLabel state={lastRun.state} />} <Ago at={lastRun?.dueAt} />
      </span>
    ),
  },
  {
    heading: t.nextRun,
    isProse: true,
    cell: ({ status: { nextRunAt, blockedBy } }) =>
      nextRunAt === null ? (blockedBy ?? t.disabled) : <ExactTime at={nextRunAt} />,
  },
];

/** The cron jobs on the page of a site. */
export function CronJobsCard({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const [opened, setOpened] = useState<Job | null>(null);
  return (
    <>
      <SiteObjectsCard
        kind={kindOf('cron-job')}
        site={site}
        about={t.about}
        moreColumns={STATUS_COLUMNS}
        moreButtons={(job) => (
          <Button variant="link" size="sm" aria-label={t.runsOf(job.name)} onClick={() => setOpened(job)}>
            {t.runs}
          </Button>
        )}
      />
      {opened !== null && <CronRunsDialog job={opened} onClose={() => setOpened(null)} />}
    </>
  );
}
