import type { Column } from '../../server/columns.js';
import { OWN_ROW_END, type Period, selectHistory, selectIsCurrent } from '../../server/row-ends.js';
import { quoteName } from '../../server/sql.js';
import { listValueForms, type ValueForm } from './column-values.js';
import type { InsertLayout } from './insert-writer.js';

/** One query for rows of a table, and how its result is written. */
export interface RowPlan {
  readonly expressions: readonly string[];
  /** What follows FROM. */
  readonly source: string;
  readonly layout: InsertLayout;
}

/** The dump computes the end of current rows itself, so that it loads into any version. */
const AROUND_HISTORY = {
  before: `SET system_versioning_insert_history = ON, @row_end = ${OWN_ROW_END};\n`,
  after: 'SET system_versioning_insert_history = DEFAULT;\n',
};

const listPeriodForms = ({ start, end }: Period): ValueForm[][] => [
  [{ expression: start, style: 'quoted' }],
  [
    { expression: `if(${selectIsCurrent(end)}, '@row_end', NULL)`, style: 'bare' },
    { expression: end, style: 'quoted' },
  ],
];

/** Plans the queries for all rows of a table. With a period, they include its history. */
export function planRows(
  name: string,
  columns: readonly Column[],
  period: Period | null,
  isAmbiguous: (column: Column) => boolean,
): RowPlan[] {
  const table = quoteName(name);
  const stored = columns.filter(({ formula }) => formula === '');
  const names = stored.map((column) => quoteName(column.name));
  const forms = stored.map((column) => listValueForms(column, isAmbiguous(column)));
  if (period?.isByTransaction === false) {
    names.push(period.start, period.end);
    forms.push(...listPeriodForms(period));
  }
  const needsNames = period !== null || columns.some(({ isInvisible, formula }) => isInvisible || formula !== '');
  const head = `INSERT INTO ${table} ${needsNames ? `(${names.join(', ')}) ` : ''}VALUES`;
  const plan = (selection: string, more: Partial<InsertLayout> = {}): RowPlan => ({
    expressions: forms.flat().map(({ expression }) => expression),
    source: `${table} ${selection}`,
    layout: { head, styles: forms.map((some) => some.map(({ style }) => style)), ...more },
  });
  if (period === null) return [plan('')];
  return period.isByTransaction
    ? [plan(selectHistory(period), { afterEachRow: `DELETE FROM ${table};\n` }), plan('')]
    : [plan('FOR SYSTEM_TIME ALL', AROUND_HISTORY)];
}
