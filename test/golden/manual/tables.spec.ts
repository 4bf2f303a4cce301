import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { format, type FormatConfig } from 'oxfmt';
import { expect, it } from 'vitest';
import { ALARM_CODES } from '../../../apps/manager/src/records/alarms/alarm.js';
import { TABLES } from './tables.js';

const GENERATED = /^(<!-- Generated: ([\w-]+) -->)$.*?^(<!-- End of generated text -->)$/gms;

const read = (file: string): string => readFileSync(file, 'utf8');
const listTables = (page: string): string[] => [...read(page).matchAll(GENERATED)].map(([, , name = '']) => name);
const pages = globSync('docs/*.md').filter((page) => listTables(page).length > 0);

it('has each generated table on one page', () => {
  expect(pages.flatMap(listTables).sort()).toEqual(Object.keys(TABLES).sort());
});

it.each(pages)('%s has the tables that the code gives', async (page) => {
  const filled = read(page).replaceAll(
    GENERATED,
    (_text, start: string, name: string, end: string) => `${start}\n\n${TABLES[name]?.() ?? ''}\n\n${end}`,
  );
  const { code } = await format(page, filled, JSON.parse(read('.oxfmtrc.json')) as FormatConfig);
  if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(page, code);
  expect(read(page), 'regenerate it: UPDATE_GOLDEN=1 npx vitest run test/golden/manual').toBe(code);
});

// This overview is written by hand, because the code does not group the alarms or link them to their guides.
it('explains each alarm code, and no other', () => {
  const [table = ''] = /^## Alarm codes$.*/ms.exec(read('docs/monitoring.md')) ?? [];
  const explained = [...table.matchAll(/^\|[^|]*\| `([\w-]+)` /gm)].map(([, code]) => code);
  expect(explained.sort()).toEqual(ALARM_CODES.toSorted());
});
