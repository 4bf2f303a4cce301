import { Card, CardBody } from '@patternfly/react-core';
import { Link } from '@tanstack/react-router';
import { Fragment, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useLive } from '../../../api/live.js';
import { texts } from '../../../texts/index.js';
import { AVAILABILITY_LOOKS, WorksLabel } from '../../../ui/availability.js';
import { StateIcon } from '../../../ui/state-label.js';
import { RESOURCE_PAGES, titleOfResource } from '../resources.js';

type Summary = Schemas['HealthSummaryView'];
const t = texts.dashboard;

interface SummaryProps {
  readonly summary: Summary;
  /** The last request for the summary failed. */
  readonly isOutdated: boolean;
}

/** Says in one sentence what visitors get. Screen readers announce each change. */
export function Headline({ summary, isOutdated }: SummaryProps): ReactElement {
  const isOld = useLive().isStale || isOutdated;
  const state = isOld ? 'unknown' : summary.state;
  return (
    <p className="headline">
      <StateIcon state={AVAILABILITY_LOOKS[state]} label={texts.availability.states[state]} />
      <span id="headline" aria-live="polite">
        {isOld ? t.lastKnown(summary.headline) : summary.headline}
      </span>
    </p>
  );
}

function describeSpares({ sites, virtualServices }: Summary): string {
  const [counts, noun] = sites?.total ? [sites, t.nouns.site] : [virtualServices, t.nouns.service];
  if (counts === null || counts.working === 0) return '';
  if (counts.spareLost > 0) return t.sparesLost(counts.spareLost, noun);
  return counts.spareUnknown > 0
    ? t.sparesUnknown(counts.spareUnknown, noun)
    : t.sparesReady(counts.spareReady, counts.total, noun);
}

function SiteProblem({
  problem: { state, text, count, sites },
}: {
  problem: Schemas['SiteProblemView'];
}): ReactElement {
  return (
    <li>
      <WorksLabel state={state} />
      <span className="grow">
        {text}:{' '}
        {sites.map(({ id, title }, index) => (
          <Fragment key={id}>
            {index > 0 && ', '}
            <Link to="/sites/$siteId" params={{ siteId: id }}>
              {title}
            </Link>
          </Fragment>
        ))}
        {count > sites.length && (
          <>
            , <Link to="/sites">{t.more(count - sites.length)}</Link>
          </>
        )}
      </span>
    </li>
  );
}

/** The top of the dashboard: what visitors get, which sites do not work, and the stores and services behind that. */
export function VisitorsCard({ summary, isOutdated }: SummaryProps): ReactElement {
  const isOld = useLive().isStale || isOutdated;
  const failing = summary.resources.filter(({ availability }) => availability.state !== 'working');
  return (
    <Card isCompact className={`visitors visitors-${isOld ? 'unknown' : AVAILABILITY_LOOKS[summary.state]}`}>
      <CardBody>
        <Headline summary={summary} isOutdated={isOutdated} />
        <p>
          <span id="spares" className="soft">
            {describeSpares(summary)}
          </span>{' '}
          <Link to="/map">{t.toMap}</Link>
        </p>
        <ul className="lines">
          {summary.siteProblems.map((problem) => (
            <SiteProblem key={`${problem.state} ${problem.cause}`} problem={problem} />
          ))}
          {failing.map((resource) => (
            <li key={resource.id}>
              <WorksLabel state={resource.availability.state} />
              <span className="grow">
                <Link to={RESOURCE_PAGES[resource.kind]}>{titleOfResource(resource)}</Link>:{' '}
                {resource.availability.reason}
              </span>
            </li>
          ))}
        </ul>
      </CardBody>
    </Card>
  );
}
