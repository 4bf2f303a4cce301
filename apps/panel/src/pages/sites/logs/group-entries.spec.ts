import { expect, it } from 'vitest';
import { groupEntries } from './group-entries.js';

const line = (second: number, node: string, text: string, log: 'php' | 'access' = 'php') => ({
  at: new Date(second * 1000).toISOString(),
  node,
  log,
  text,
});

it('keeps a stack trace below its error, also between the lines of other nodes and logs', () => {
  const entries = groupEntries([
    line(1, 'a', 'PHP Warning: first'),
    line(1, 'a', 'PHP Fatal error: Uncaught Exception'),
    line(1, 'b', 'PHP Notice: elsewhere'),
    line(1, 'a', 'GET /', 'access'),
    line(2, 'a', 'Stack trace:'),
    line(2, 'a', '#0 {main}'),
    line(9, 'a', 'a later note'),
  ]);
  expect(entries.map(({ text }) => text)).toEqual([
    'a later note',
    'GET /',
    'PHP Notice: elsewhere',
    'PHP Fatal error: Uncaught Exception\nStack trace:\n#0 {main}',
    'PHP Warning: first',
  ]);
});
