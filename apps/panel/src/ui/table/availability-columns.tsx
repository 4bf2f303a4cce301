import type { ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { type Availability, AvailabilityLabels, SpareLabel } from '../availability.js';
import { type Column, stateColumn } from './columns.js';

interface Judged {
  readonly status: { readonly availability: Availability };
}

const t = texts.availability;
const WORST_FIRST = ['down', 'waiting', 'unknown', 'partial', 'starting', 'working', 'off'] as const;
const SPARES = ['lost', 'none', 'unknown', 'ready'];

export function worksColumn<Row extends Judged>(offTextOf?: (row: Row) => string | undefined): Column<Row> {
  const cell = (row: Row): ReactElement => (
    <AvailabilityLabels availability={row.status.availability} offText={offTextOf?.(row)} hidesSpare />
  );
  const stateOf = ({ status }: Row): Availability['state'] => status.availability.state;
  return { ...stateColumn(texts.common.state, WORST_FIRST, t.states, stateOf, cell), isProse: true };
}

export const spareColumn = <Row extends Judged>(): Column<Row> => ({
  heading: t.spare,
  value: ({ status }) => SPARES.indexOf(status.availability.spare),
  cell: ({ status }) => <SpareLabel availability={status.availability} />,
});
