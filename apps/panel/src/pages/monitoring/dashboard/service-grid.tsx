import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { AS_KNOWN, healthQuery, servicesQuery } from '../../../api/machines.js';
import { useLive } from '../../../api/live.js';
import { texts } from '../../../texts/index.js';
import { clock } from '../../../texts/times.js';
import { Folded } from '../../../ui/folded.js';
import { Loaded } from '../../../ui/page.js';
import { shownState, troubleOf } from '../../../ui/shown-state.js';
import { SpareLabel, WorksLabel } from '../../../ui/availability.js';
import { inOrder } from '../../../ui/sorting.js';
import { useNow } from '../../../ui/time.js';
import { beatsOf, runsOf, type StateChange } from './beats.js';

type Service = Schemas['VirtualServiceView'];
const t = texts.dashboard;
const BEATS = 60;
const SLOT_MS = 60_000;
/**
 * The maximum number of services shown, which is about as many as fit on a screen. The rest are on the services page.
 */
const SHOWN = 48;
/** Healthy services beyond this number are collapsed. */
const OPEN = 12;
const SIZE = { width: 5, gap: 2, height: 22 } as const;

/**
 * The maximum number of state changes fetched per service. If a service changes more than about eight times a minute,
 * the oldest changes are left out.
 */
const MAX_STATE_CHANGES = 500;

/**
 * Fetches a service's state history. Each service has its own query, so that a flapping one cannot crowd out others.
 */
function useStateChanges({ id, status }: Service): readonly StateChange[] {
  const { since, state } = status;
  const { data } = useQuery({
    queryKey: ['turns', id, since, state],
    queryFn: async () => {
      const query = { type: 'service-state-changed', subjectId: id, limit: MAX_STATE_CHANGES } as const;
      const { items } = await answerOf(api.GET('/api/v1/events', { params: { query } }));
      return items.flatMap((event) =>
        event.state === undefined ? [] : { at: Date.parse(event.at), state: event.state },
      );
    },
    staleTime: Infinity,
    // No history is needed if the state has not changed during the displayed period.
    enabled: since === null || Date.now() - Date.parse(since) < BEATS * SLOT_MS,
    placeholderData: keepPreviousData,
  });
  return data ?? [];
}

/** Draws one bar per minute. Bad states have shorter bars, so that the chart can be read without colour. */
function Beats({ service }: { service: Service }): ReactElement {
  const changes = useStateChanges(service);
  const now = useNow(5_000);
  const { isStale } = useLive();
  const unwatched = useQuery({ ...healthQuery, ...AS_KNOWN, select: (health) => health.unwatched }).data;
  const { name, status } = service;
  const shown = status.fresh && !isStale ? shownState(status) : 'unknown';
  const state = shown === 'applying' ? 'unknown' : shown;
  const since = status.since === null ? null : new Date(status.since).getTime();
  const gaps = (unwatched ?? []).map(({ from, to }) => ({ from: Date.parse(from), to: Date.parse(to) }));
  const beats = beatsOf(changes, { state, since }, { now, count: BEATS, slotMs: SLOT_MS, gaps });
  const up = beats.filter((beat) => beat === 'up').length;
  const step = SIZE.width + SIZE.gap;
  const tall = { up: 1, degraded: 0.7, unknown: 0.3, down: 0.45 } as const;
  return (
    <svg
      className="beats"
      role="img"
      aria-label={t.beats(name, up, BEATS)}
      tabIndex={0}
      viewBox={`0 0 ${BEATS * step - SIZE.gap} ${SIZE.height}`}
      preserveAspectRatio="none"
    >
      {runsOf(beats).map(({ state: beat, first, count }) => {
        const height = SIZE.height * tall[beat];
        const timeOf = (place: number): string => clock(now - (BEATS - place) * SLOT_MS);
        // A single dashed line draws all bars of a run, which saves one element per bar.
        return (
          <path
            key={first}
            className={`beat-${beat}`}
            d={`M${first * step} ${SIZE.height - height / 2}h${count * step - SIZE.gap}`}
            strokeWidth={height}
            strokeDasharray={`${SIZE.width} ${SIZE.gap}`}
          >
            <title>{t.beat(timeOf(first), timeOf(first + count), texts.states[beat])}</title>
          </path>
        );
      })}
    </svg>
  );
}

function ServiceTile({ service }: { service: Service }): ReactElement {
  const { name, key, status } = service;
  return (
    <li className="service-tile">
      <div className="service-head">
        <Link to="/services/$id" params={{ id: service.id }}>
          <strong>{name}</strong>
        </Link>{' '}
        <span className="tile-labels">
          <WorksLabel state={status.availability.state} />
          <SpareLabel availability={status.availability} />
        </span>
      </div>
      <Beats service={service} />
      <div className="soft">
        {key}, {texts.services.servers}: {t.of(status.servers.up, status.servers.total)}
      </div>
    </li>
  );
}

const rank = ({ status }: Service): number => troubleOf({ state: shownState(status), fresh: status.fresh });
const byTrouble = (one: Service, other: Service): number => rank(one) - rank(other) || inOrder(one.name, other.name);

function Tiles({ services }: { services: readonly Service[] }): ReactElement {
  const shown = [...services].sort(byTrouble).slice(0, SHOWN);
  const open = Math.max(OPEN, shown.filter(({ status }) => !status.fresh || status.state !== 'up').length);
  const list = (some: readonly Service[]): ReactElement => (
    <ul className="service-grid">
      {some.map((service) => (
        <ServiceTile key={service.id} service={service} />
      ))}
    </ul>
  );
  return (
    <>
      {list(shown.slice(0, open))}
      {shown.length > open && (
        <Folded title={texts.states.up} summary={t.more(shown.length - open)}>
          {list(shown.slice(open))}
        </Folded>
      )}
      {services.length > SHOWN && <Link to="/services">{t.more(services.length - SHOWN)}</Link>}
    </>
  );
}

/** Shows all virtual services at a glance, unhealthy ones first, each with its state over the last hour. */
export function ServiceGrid(): ReactElement {
  const services = useQuery(servicesQuery);
  return (
    <Card isCompact>
      <CardTitle component="h2">
        {t.grid} <span className="soft grid-about">{t.gridAbout}</span>
      </CardTitle>
      <CardBody>
        <Loaded query={services}>{({ items }) => <Tiles services={items} />}</Loaded>
      </CardBody>
    </Card>
  );
}
