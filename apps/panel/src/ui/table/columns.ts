import type { ReactNode } from 'react';
import { inOrder } from '../sorting.js';

export interface Column<Row> {
  readonly heading: string;
  /** What the column sorts by. A text is also searched. */
  readonly value?: (row: Row) => string | number;
  /** Absent: the value is shown. */
  readonly cell?: (row: Row) => ReactNode;
  /** It has sentences, which must not squeeze the names beside it. */
  readonly isProse?: boolean;
  /** The states that the table can be filtered by, worst first; `value` is a place in this list. */
  readonly states?: readonly (readonly [state: string, name: string])[];
}

/** The column that puts broken rows first, and gives the table its filter. */
export function stateColumn<Row, State extends string>(
  heading: string,
  worstFirst: readonly State[],
  names: Readonly<Record<State, string>>,
  stateOf: (row: Row) => State,
  cell: (row: Row) => ReactNode = (row) => names[stateOf(row)],
): Column<Row> {
  const states = worstFirst.map((state) => [state, names[state]] as const);
  return { heading, states, cell, value: (row) => worstFirst.indexOf(stateOf(row)) };
}

/** How the address of a page names a column. */
export const keyOfColumn = ({ heading }: { readonly heading: string }): string =>
  heading.toLowerCase().replaceAll(/\W+/g, '-');

/** A row with what it is filtered by, worked out once rather than for each letter that is typed. */
interface Line<Row> {
  readonly row: Row;
  readonly state: string;
  readonly text: string;
}

/** `sort` is the key of a column, with a minus for descending order. Equal rows keep their order. */
export function linesOf<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  sort: string,
  wordsOf?: (row: Row) => readonly string[],
): Line<Row>[] {
  const sorting = columns.findIndex((column) => keyOfColumn(column) === sort.replace(/^-/, ''));
  const stating = columns.findIndex(({ states }) => states !== undefined);
  const way = sort.startsWith('-') ? -1 : 1;
  return rows
    .map((row) => {
      const values = columns.map(({ value }) => value?.(row));
      const [state = '', name = ''] = columns[stating]?.states?.[Number(values[stating])] ?? [];
      const words = [...values.filter((value) => typeof value === 'string'), name, ...(wordsOf?.(row) ?? [])];
      return { row, state, text: words.join(' ').toLowerCase(), by: values[sorting] ?? 0 };
    })
    .sort(
      ({ by: a }, { by: b }) =>
        way * (typeof a === 'number' && typeof b === 'number' ? a - b : inOrder(String(a), String(b))),
    );
}

/** The rows that have every word of `find`, and the state if one is given. */
export function matching<Row>(lines: readonly Line<Row>[], find: string, state: string | null): Row[] {
  const words = find.toLowerCase().split(/\s+/);
  return lines
    .filter((line) => (state === null || line.state === state) && words.every((word) => line.text.includes(word)))
    .map(({ row }) => row);
}
