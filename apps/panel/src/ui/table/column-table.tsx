import { Button, Checkbox } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { useEffect, useId, useState, type ReactElement, type ReactNode } from 'react';
import { type Log } from '../../api/pages.js';
import { texts } from '../../texts/index.js';
import { TableFilters } from './table-filters.js';
import { useTableView, type TableSource } from './table-view.js';

const t = texts.table;
/** The number of rows rendered at first. Searching, filtering and sorting always cover all rows. */
const DRAWN = 100;
/** A table with more columns than this does not fit a tablet. */
const FEW_COLUMNS = 4;
/** A table with more columns than this fits a laptop only if every cell may wrap. */
const MANY_COLUMNS = 8;

/** What the user asks of a table. `needsAll` is true if the user sorts or filters by state. */
export interface RowsWanted {
  readonly find: string;
  readonly needsAll: boolean;
}

export interface PartialRows {
  /** Null if all rows are loaded. */
  readonly readMore: (() => void) | null;
  readonly onWanted?: (wanted: RowsWanted) => void;
}

interface ColumnTableProps<Row> extends TableSource<Row> {
  readonly label: string;
  readonly keyOf: (row: Row) => string;
  /** The label of the search field. Omit it if the table is short or its page searches on the server. */
  readonly find?: string;
  /** The actions at the end of a row: either text buttons or a menu. */
  readonly buttons?: (row: Row) => ReactNode;
  readonly menu?: (row: Row) => ReactNode;
  /** Makes rows selectable. Actions ignore selected rows that the filter hides. */
  readonly ticks?:
    | {
        readonly all: string;
        readonly labelOf: (row: Row) => string;
        readonly actions: (chosen: readonly Row[], clear: () => void) => ReactNode;
      }
    | undefined;
  /** For a log, the source of its older rows. */
  readonly older?: Pick<Log<Row>, 'hasOlder' | 'isReading' | 'readOn' | 'setWhole'>;
  /** For a list that the server pages and searches, the source of its further rows. */
  readonly partial?: PartialRows;
}

/** The table that all lists use. It sorts, filters and searches, and keeps those settings in the URL. */
export function ColumnTable<Row>(props: ColumnTableProps<Row>): ReactElement {
  const { label, columns, rows, keyOf, find, buttons, menu, ticks, older, partial } = props;
  const id = useId();
  const view = useTableView({ isLog: older !== undefined, ...props });
  const { shown, heads } = view;
  const [most, setMost] = useState(DRAWN);
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set());
  const chosen = shown.filter((row) => ticked.has(keyOf(row)));
  const { hasOlder = false, isReading = false, setWhole } = older ?? {};
  const readOn = older?.readOn ?? partial?.readMore ?? null;
  const isNarrowed = view.find !== '' || view.state !== null || view.order !== '';
  useEffect(() => {
    setWhole?.(isNarrowed);
  }, [setWhole, isNarrowed]);
  const [onWanted, needsAll] = [partial?.onWanted, view.state !== null || view.order !== ''];
  useEffect(() => {
    onWanted?.({ find: view.find, needsAll });
  }, [onWanted, view.find, needsAll]);
  const countText = partial?.readMore ? t.loaded(shown.length) : t.count(shown.length, rows.length, hasOlder);
  const actions = buttons ?? menu;
  const tick = (name: string, key: string, some: readonly Row[]): ReactElement => {
    const keys = new Set(some.map(keyOf));
    const count = [...keys].filter((one) => ticked.has(one)).length;
    return (
      <Td className="tick">
        <Checkbox
          id={`${id}-${key}`}
          aria-label={name}
          isChecked={count > 0 && (count === keys.size || null)}
          onChange={(_event, isOn) =>
            setTicked(new Set(isOn ? [...ticked, ...keys] : [...ticked].filter((one) => !keys.has(one))))
          }
        />
      </Td>
    );
  };
  const showMore = (): void => {
    if (shown.length <= most || partial !== undefined) readOn?.();
    setMost(most + DRAWN);
  };
  return (
    <div className="column-table">
      {find !== undefined && <TableFilters label={find} view={view} count={countText} />}
      {find === undefined && isNarrowed && hasOlder && (
        <p className="soft" role="status">
          {t.count(shown.length, rows.length, true)}
        </p>
      )}
      <Table aria-label={label} variant="compact" gridBreakPoint={columns.length > FEW_COLUMNS ? 'grid-lg' : 'grid-md'}>
        <Thead>
          <Tr>
            {ticks && tick(ticks.all, 'all', shown)}
            {heads.map(({ heading, sorting }) => (
              <Th key={heading} {...sorting}>
                {heading}
              </Th>
            ))}
            {actions && <Th screenReaderText={texts.common.actions} />}
          </Tr>
        </Thead>
        <Tbody>
          {shown.slice(0, most).map((row) => (
            <Tr key={keyOf(row)}>
              {ticks && tick(ticks.labelOf(row), keyOf(row), [row])}
              {columns.map(({ heading, value, cell = value, isProse = false }) => (
                // Use a plain cell, because PatternFly's cell measures itself on every render.
                <td key={heading} className="pf-v6-c-table__td" data-label={heading}>
                  <div className={isProse ? 'cell-prose' : columns.length > MANY_COLUMNS ? undefined : 'cell-words'}>
                    {cell?.(row)}
                  </div>
                </td>
              ))}
              {actions && (
                <Td isActionCell className={buttons ? 'own-line row-actions' : ''}>
                  {actions(row)}
                </Td>
              )}
            </Tr>
          ))}
        </Tbody>
      </Table>
      {shown.length === 0 && !isReading && <p className="soft below">{t.noMatch}</p>}
      {(shown.length > most || readOn !== null || isReading) && (
        <Button variant="link" isLoading={isReading} onClick={showMore}>
          {texts.common.more}
        </Button>
      )}
      {ticks && (
        <div className={chosen.length > 0 ? 'foot' : 'table-foot page-actions'}>
          {ticks.actions(chosen, () => setTicked(new Set()))}
        </div>
      )}
    </div>
  );
}
