import { expect, it } from 'vitest';
import { linesOf, matching, stateColumn, type Column } from './columns.js';

const ROWS = [
  { name: 'web-10', state: 'up', load: 9, tag: 'blue' },
  { name: 'mail', state: 'down', load: 100, tag: 'blue' },
  { name: 'Web-2', state: 'up', load: 20, tag: 'green' },
] as const;
const COLUMNS: Column<(typeof ROWS)[number]>[] = [
  { heading: 'Name', value: ({ name }) => name },
  stateColumn('State', ['down', 'up'], { down: 'Broken', up: 'Fine' }, ({ state }) => state),
  { heading: 'Load now', value: ({ load }) => load },
];

it.each([
  ['state', '', null, 'mail web-10 Web-2'],
  ['name', '', null, 'mail Web-2 web-10'],
  ['-load-now', '', null, 'mail Web-2 web-10'],
  ['no-such-column', '', null, 'web-10 mail Web-2'],
  ['name', ' BLUE  web ', null, 'web-10'],
  ['name', 'broken', null, 'mail'],
  ['name', 'blue', 'up', 'web-10'],
  ['name', '.*', null, ''],
])('sorts by %s, finds "%s" and filters by %s: %s', (sort, find, state, names) => {
  const rows = matching(
    linesOf(ROWS, COLUMNS, sort, ({ tag }) => [tag]),
    find,
    state,
  );
  expect(rows.map(({ name }) => name).join(' ')).toBe(names);
});
