/** A table column: its heading, and the function that gets its value from a row. */
export interface Column<Row> {
  readonly heading: string;
  readonly cell: (row: Row) => unknown;
}

const GAP = '   ';
/** With more columns than this, a generated table would not fit a terminal. */
const LIST_COLUMNS_MAX = 6;

/**
 * Renders aligned columns. Control characters are escaped, because names and texts come from nodes and are untrusted.
 */
export function renderTable<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): string {
  const grid = [
    columns.map(({ heading }) => heading),
    ...rows.map((row) => columns.map(({ cell }) => cellText(cell(row)))),
  ];
  const widths = columns.map((_, at) => Math.max(...grid.map((line) => widthOf(line[at] ?? ''))));
  return grid
    .map((line) =>
      line
        .map((text, at) => pad(text, widths[at] ?? 0))
        .join(GAP)
        .trimEnd(),
    )
    .join('\n');
}

/** Renders one field per line, with nested names joined by dots. Lists of objects follow as sections of their own. */
export function renderFields(value: unknown): string {
  const fields = flatten('', value);
  const plain = fields.filter(([, inner]) => !isObjectList(inner));
  const width = Math.max(0, ...plain.map(([name]) => name.length));
  const lines = plain.map(([name, inner]) => `${pad(safeText(name), width)}${GAP}${cellText(inner)}`.trimEnd());
  const sections = fields.flatMap(([name, inner]) =>
    isObjectList(inner) ? [`${safeText(name)}:\n${indent(renderObjectList(inner))}`] : [],
  );
  return [lines.join('\n'), ...sections].filter((part) => part !== '').join('\n\n');
}

/** Renders a table if the items are flat and fit into one, and otherwise one block of fields per item. */
export function renderObjectList(items: readonly unknown[]): string {
  const rows = items.map((item) => new Map(flatten('', item)));
  const names = [...new Set(rows.flatMap((row) => [...row.keys()]))];
  const isFlat = rows.every((row) => ![...row.values()].some(isObjectList));
  if (!isFlat || names.length > LIST_COLUMNS_MAX) return items.map(renderFields).join('\n\n');
  const columns = names.map((name) => ({
    heading: safeText(name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ').toUpperCase()),
    cell: (row: ReadonlyMap<string, unknown>) => row.get(name),
  }));
  return renderTable(columns, rows);
}

export const indent = (text: string): string => text.replaceAll(/^(?=.)/gm, '  ');

/** Formats a value for a table cell. */
export function cellText(value: unknown): string {
  if (value === null || value === undefined || value === '') return '-';
  if (Array.isArray(value)) return value.length === 0 ? '-' : value.map(cellText).join(', ');
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return safeText(typeof value === 'string' ? value : JSON.stringify(value));
}

/** Makes control characters and bidirectional overrides visible. */
export function safeText(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, (character) => {
    const code = character.codePointAt(0) ?? 0;
    return `\\u${code.toString(16).padStart(4, '0')}`;
  });
}

export const isObjectList = (value: unknown): value is unknown[] =>
  Array.isArray(value) && value.some((item) => typeof item === 'object' && item !== null);

/** Lists the values of nested objects under their dotted names. Arrays are not expanded. */
function flatten(prefix: string, value: unknown): [string, unknown][] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[prefix, value]];
  return Object.entries(value).flatMap(([name, inner]) => flatten(prefix === '' ? name : `${prefix}.${name}`, inner));
}

/** Approximates the display width as one column per code point. */
function widthOf(text: string): number {
  return Array.from(text).length;
}

function pad(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}
