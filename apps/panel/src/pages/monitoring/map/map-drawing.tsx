import { ServerIcon } from '@patternfly/react-icons';
import { Link } from '@tanstack/react-router';
import { type CSSProperties, type ReactElement, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { useLive } from '../../../api/live.js';
import { texts } from '../../../texts/index.js';
import { SpareLabel, WorksLabel } from '../../../ui/availability.js';
import { NodeLink } from '../../../ui/node-link.js';
import { shownNodeState } from '../../../ui/shown-state.js';
import { StateLabel } from '../../../ui/state-label.js';
import type { MapColumn } from './columns.js';
import type { Lane, Place } from './lane.js';
import './map.css';

const t = texts.clusterMap;
const SECTIONS = ['networks', 'serving', 'data', 'control'] as const;
const TITLES_PX = 224;
const COLUMN_MIN_PX = 112;

function useWidth(element: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const measure = (): void => setWidth(element.current?.clientWidth ?? 0);
    const observer = new ResizeObserver(measure);
    if (element.current !== null) observer.observe(element.current);
    measure();
    return () => observer.disconnect();
  }, [element]);
  return width;
}

function NodeHead({ column }: { column: MapColumn }): ReactElement {
  const [node] = column;
  const state = shownNodeState(node);
  return (
    <li className={`map-node map-node-${state}`}>
      <ServerIcon />
      {column.length === 1 ? (
        <strong>
          <NodeLink nodeId={node.id} name={node.name} />
        </strong>
      ) : (
        <details>
          <summary>{t.nodeCount(column.length)}</summary>
          <ul>
            {column.map(({ id, name }) => (
              <li key={id}>
                <NodeLink nodeId={id} name={name} />
              </li>
            ))}
          </ul>
        </details>
      )}
      <StateLabel state={state} isResting={node.spec.maintenance} />
      <span className="soft">{node.spec.roles.map((role) => texts.node.roleNames[role]).join(', ')}</span>
    </li>
  );
}

function PlaceMark({ place, column, index }: { place: Place; column: MapColumn; index: number }): ReactElement {
  const { isStale } = useLive();
  const { state, text }: Place = isStale && place.state !== 'connected' ? { state: 'unknown' } : place;
  const [{ name }, ...others] = column;
  const addresses = place.addresses && others.length > 0 ? [t.addressCount(column.length)] : place.addresses;
  return (
    <li className={`map-place map-place-${state}`} style={{ gridColumn: index + 1 }}>
      <strong className="map-place-node">{others.length === 0 ? name : t.alike(name, others.length)}: </strong>
      {addresses?.map((address) => (
        <span key={address}>{address} </span>
      ))}
      {state !== 'connected' && <span>{text ?? t.places[state]}</span>}
    </li>
  );
}

function LaneRow({ lane, columns }: { lane: Lane; columns: readonly MapColumn[] }): ReactElement {
  const { title, page, availability, note, isLoose = false } = lane;
  const marks = columns.flatMap((column, index) => {
    const place = lane.places.get(column[0].id);
    return place === undefined ? [] : { place, column, index };
  });
  const first = marks[0]?.index ?? 0;
  const line = { '--map-first': first, '--map-length': isLoose ? 0 : (marks.at(-1)?.index ?? 0) - first };
  const isBroken = availability?.spare === 'lost';
  return (
    <li className="map-lane">
      <div>
        <h3>{page === undefined ? title : <Link to={page}>{title}</Link>}</h3>
        {availability !== undefined && (
          <div title={availability.reason || undefined}>
            <WorksLabel state={availability.state} /> <SpareLabel availability={availability} />
          </div>
        )}
        {note !== undefined && <div className="soft">{note}</div>}
        {marks.length === 0 && <div className="soft">{t.outside}</div>}
      </div>
      {marks.length > 0 && (
        <ul className={`map-columns map-line ${isBroken ? 'map-line-broken' : ''}`} style={line as CSSProperties}>
          {marks.map((mark) => (
            <PlaceMark key={mark.column[0].id} {...mark} />
          ))}
        </ul>
      )}
    </li>
  );
}

/**
 * Draws each node as a column, and each network or service as a line across the nodes that take part in it. The markup
 * is headings and lists, which is what a screen reader gets, and what a window shows that is too narrow for the columns.
 */
export function MapDrawing({
  columns,
  lanes,
}: {
  columns: readonly MapColumn[];
  lanes: readonly Lane[];
}): ReactElement {
  const frame = useRef<HTMLDivElement>(null);
  const isWide = useWidth(frame) >= TITLES_PX + Math.max(2, columns.length) * COLUMN_MIN_PX;
  const sizes = { '--map-count': columns.length, '--map-titles': `${TITLES_PX}px` };
  return (
    <div ref={frame}>
      <div className={`map ${isWide ? 'map-wide' : 'map-narrow'}`} style={sizes as CSSProperties}>
        {isWide && (
          <div className="map-columns map-towers" aria-hidden>
            {columns.map(([node]) => (
              <div key={node.id} className={`map-node-${shownNodeState(node)}`} />
            ))}
          </div>
        )}
        <div className="map-lane">
          <h2>{t.nodes}</h2>
          <ul className="map-columns map-nodes">
            {columns.map((column) => (
              <NodeHead key={column[0].id} column={column} />
            ))}
          </ul>
        </div>
        {SECTIONS.filter((section) => lanes.some((lane) => lane.section === section)).map((section) => (
          <div key={section} className={`map-section map-${section}`}>
            <h2>{t.sections[section]}</h2>
            <ul>
              {lanes
                .filter((lane) => lane.section === section)
                .map((lane) => (
                  <LaneRow key={lane.id} lane={lane} columns={columns} />
                ))}
            </ul>
          </div>
        ))}
      </div>
    </div>
  );
}
