import { expect, it } from 'vitest';
import { renderSummary } from './summary.js';

it('starts with the state, formats units, and leaves out empty and internal fields', () => {
  const summary = renderSummary({
    id: 'M1',
    revision: 4,
    name: 'main',
    tags: [],
    spec: { quotaMegabytes: 0, memoryMegabytes: 2048, port: 0, ftps: false, external: { host: null } },
    status: { usedBytes: 1536, port: 22, state: 'down', reason: 'a\u001b[2J', mounts: [{ name: 'node-1' }] },
  });
  expect(summary.split('\n')).toEqual([
    'Name     main',
    'State    down',
    'Reason   a\\u001b[2J',
    'Used     1.5K',
    'Port     22',
    'ID       M1',
    '',
    'Settings:',
    '  Quota    none',
    '  Memory   2G',
    '  Port     0',
    '  FTPS     no',
    '',
    'Mounts:',
    '  NAME',
    '  node-1',
  ]);
});
