import { Button, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { Fragment, useState, type ReactElement } from 'react';
import { alarmsQuery, nodesQuery, servicesQuery } from '../../../api/machines.js';
import { slowRedundancyQuery } from '../../../api/redundancy.js';
import { texts } from '../../../texts/index.js';
import { StateLabel } from '../../../ui/state-label.js';
import { Ago } from '../../../ui/time.js';
import { listProblems, reasonOf, type Affected, type Problem } from './attention.js';

const t = texts.dashboard;
const SHOWN = 12;
/** How many related items are named on one line before the "more" button. */
const MAX_NAMED = 6;

function Name({ id, name, kind, page }: Affected & Pick<Problem, 'page'>): ReactElement {
  if (kind === 'alarm') return <Link to={page ?? '/alarms'}>{name}</Link>;
  if (kind === 'site')
    return (
      <Link to="/sites/$siteId" params={{ siteId: id }}>
        {name}
      </Link>
    );
  return kind === 'node' ? (
    <Link to="/nodes/$nodeId" params={{ nodeId: id }}>
      {name}
    </Link>
  ) : (
    <Link to="/services/$id" params={{ id }}>
      {name}
    </Link>
  );
}

/** Returns the first `count` items of a list, and a button that reveals the rest. */
function useFirst<T>(all: readonly T[], count: number): [readonly T[], ReactElement | null] {
  const [isWhole, setWhole] = useState(false);
  if (isWhole || all.length <= count) return [all, null];
  const more = (
    <Button variant="link" isInline onClick={() => setWhole(true)}>
      {t.more(all.length - count)}
    </Button>
  );
  return [all.slice(0, count), more];
}

interface OthersProps {
  readonly title: string;
  readonly all: readonly Affected[];
  /** The number of further sites, which only the list of sites names. */
  readonly unnamedCount?: number | undefined;
}

function Others({ title, all, unnamedCount = 0 }: OthersProps): ReactElement | null {
  const [named, more] = useFirst(all, MAX_NAMED);
  if (all.length === 0) return null;
  return (
    <div>
      {title}{' '}
      {named.map((one, index) => (
        <Fragment key={one.id}>
          {index > 0 && ', '}
          <Name {...one} />
        </Fragment>
      ))}
      {more !== null && <>, {more}</>}
      {more === null && unnamedCount > 0 && (
        <>
          , <Link to="/sites">{t.more(unnamedCount)}</Link>
        </>
      )}
    </div>
  );
}

/** Lists the problems that need attention, most serious first. */
export function AttentionList({ isOutageShown }: { isOutageShown: boolean }): ReactElement | null {
  const services = useQuery(servicesQuery);
  const nodes = useQuery(nodesQuery);
  const alarms = useQuery(alarmsQuery);
  const redundancy = useQuery(slowRedundancyQuery);
  const problems = listProblems({
    services: services.data?.items ?? [],
    nodes: nodes.data?.items ?? [],
    alarms: alarms.data?.items ?? [],
    redundancy: redundancy.data?.status,
  });
  const isKnown = services.data !== undefined && nodes.data !== undefined;
  const [worst] = problems;
  const [shown, more] = useFirst(problems, SHOWN);
  // The headline shows an outage before its alarm is raised, and must not be contradicted meanwhile.
  if (isOutageShown && worst === undefined) return null;
  return (
    <Card isCompact className={`attention attention-${worst?.state ?? 'up'}`}>
      <CardTitle component="h2">{t.attention}</CardTitle>
      <CardBody>
        {problems.length === 0 && <p>{isKnown ? t.quiet : texts.common.loading}</p>}
        <ul className="lines">
          {shown.map((one) => (
            <li key={`${one.kind} ${one.id}`}>
              <StateLabel state={one.state} />
              <span className="grow">
                <strong>
                  <Name {...one} />
                </strong>{' '}
                {reasonOf(one)}
                <Others title={t.affected} all={one.affected} unnamedCount={one.unnamedCount} />
                <Others title={t.alike} all={one.alike} />
              </span>
              {one.since !== null && <Ago at={one.since} />}
            </li>
          ))}
        </ul>
        {more}
      </CardBody>
    </Card>
  );
}
