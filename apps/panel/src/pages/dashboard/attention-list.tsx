import { Button, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { Fragment, useState, type ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { alarmsQuery, nodesQuery, servicesQuery } from '../../api/machines.js';
import { texts } from '../../texts/index.js';
import { Loaded } from '../../ui/page.js';
import { StateLabel } from '../../ui/state-label.js';
import { Ago, inLocalTimes } from '../../ui/time.js';
import { attentionOf, type Affected, type Ailing } from './attention.js';

const t = texts.dashboard;
const SHOWN = 12;
/** Services that are named beside their cause. */
const NAMED = 6;

function Name({ ailing: { id, name, kind, page } }: { ailing: Ailing }): ReactElement {
  if (kind === 'node') {
    return (
      <Link to="/nodes/$nodeId" params={{ nodeId: id }}>
        {name}
      </Link>
    );
  }
  if (kind === 'alarm') return <Link to={page ?? '/alarms'}>{name}</Link>;
  return <ServiceLink id={id} name={name} />;
}

const ServiceLink = ({ id, name }: Affected): ReactElement => (
  <Link to="/services/$id" params={{ id }}>
    {name}
  </Link>
);

function AffectedServices({ affected }: { affected: readonly Affected[] }): ReactElement | null {
  if (affected.length === 0) return null;
  return (
    <div>
      {t.affected}{' '}
      {affected.slice(0, NAMED).map(({ id, name }, index) => (
        <Fragment key={id}>
          {index > 0 && ', '}
          <ServiceLink id={id} name={name} />
        </Fragment>
      ))}
      {affected.length > NAMED && <>, {t.more(affected.length - NAMED)}</>}
    </div>
  );
}

/** Above all else: what needs somebody, what hurts most first. */
export function AttentionList(): ReactElement {
  const services = useQuery(servicesQuery);
  const nodes = useQuery(nodesQuery);
  const alarms = useQuery(alarmsQuery);
  const ailing = attentionOf({
    services: services.data?.items ?? [],
    nodes: nodes.data?.items ?? [],
    alarms: alarms.data?.items ?? [],
  });
  const isKnown = services.data !== undefined && nodes.data !== undefined;
  const [worst] = ailing;
  return (
    <Card isCompact className={`attention attention-${worst?.state ?? 'up'}`}>
      <CardTitle component="h2">{t.attention}</CardTitle>
      <CardBody>
        {ailing.length === 0 && <p>{isKnown ? t.quiet : texts.common.loading}</p>}
        <ul className="lines">
          {ailing.slice(0, SHOWN).map((one) => (
            <li key={`${one.kind} ${one.id}`}>
              <StateLabel state={one.state} />
              <span className="grow">
                <strong>
                  <Name ailing={one} />
                </strong>{' '}
                {one.reason}
                <AffectedServices affected={one.affected} />
              </span>
              {one.since !== null && <Ago at={one.since} />}
            </li>
          ))}
        </ul>
        {ailing.length > SHOWN && <p className="soft">{t.more(ailing.length - SHOWN)}</p>}
      </CardBody>
    </Card>
  );
}

/** What happened last. While somebody reads it, it does not jump: new ones are counted until they are asked for. */
export function LatestEvents(): ReactElement {
  const [held, setHeld] = useState<string | null>(null);
  const events = useQuery({
    queryKey: ['events', 'latest'],
    queryFn: () => answerOf(api.GET('/api/v1/events', { params: { query: { limit: 40, brief: true } } })),
  });
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.latest}</CardTitle>
      <CardBody>
        <Loaded query={events}>
          {({ items }) => {
            const newest = items[0]?.id;
            if (newest === undefined) return <p className="soft">{t.noEvents}</p>;
            const fresh =
              held === null
                ? 0
                : Math.max(
                    0,
                    items.findIndex(({ id }) => id === held),
                  );
            return (
              <>
                {fresh > 0 && (
                  <Button variant="link" isInline onClick={() => setHeld(null)}>
                    {t.paused(fresh)}
                  </Button>
                )}
                <ul className="lines" onMouseEnter={() => setHeld(newest)} onMouseLeave={() => setHeld(null)}>
                  {items.slice(fresh, fresh + 12).map(({ id, at, message, subject }) => (
                    <li key={id}>
                      <span className="grow">
                        {!message.includes(subject.name) && <strong>{subject.name} </strong>}
                        {inLocalTimes(message)}
                      </span>
                      <Ago at={at} />
                    </li>
                  ))}
                </ul>
              </>
            );
          }}
        </Loaded>
      </CardBody>
    </Card>
  );
}
