import { describe, expect, it } from 'vitest';
import { planRoutes } from './mail-plan.js';

describe(planRoutes.name, () => {
  it.each<[string, Record<string, string[]>, Record<string, string[]>]>([
    [
      'keeps a copy in a mailbox',
      { 'ada@a.example': ['x@far.example'] },
      { 'ada@a.example': ['ada@a.example', 'x@far.example'] },
    ],
    [
      'follows a chain in any order',
      { 'b@a.example': ['c@a.example'], 'c@a.example': ['ada+c@a.example'] },
      { 'b@a.example': ['c@a.example'], 'c@a.example': ['ada+c@a.example'] },
    ],
    ['drops a loop', { 'b@a.example': ['c@a.example'], 'c@a.example': ['b@a.example'] }, {}],
    ['drops a catch-all whose mailbox is gone', { '*@a.example': ['gone@a.example'] }, {}],
    [
      'drops only the missing destination',
      { 'b@a.example': ['gone@a.example', 'x@far.example'] },
      { 'b@a.example': ['x@far.example'] },
    ],
    [
      'lets a catch-all lead to another domain',
      { '*@b.example': ['ada@a.example'] },
      { '*@b.example': ['ada@a.example'] },
    ],
  ])('%s', (_what, given, expected) => {
    const forwarders = Object.entries(given).map(([address, destinations]) => ({ address, destinations }));
    const routes = planRoutes(new Set(['a.example', 'b.example']), ['ada@a.example'], forwarders);
    expect(Object.fromEntries(routes)).toEqual({ 'ada@a.example': ['ada@a.example'], ...expected });
  });
});
