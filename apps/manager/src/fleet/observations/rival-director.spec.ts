import { expect, it } from 'vitest';
import type { MachineReport } from '#libs/contracts';
import { findRivalDirector } from './rival-director.js';

const timeAt = (second: number) => new Date(Date.UTC(2026, 0, 1, 12, 0, second));

function holding({ from = 0, until = 60, routerId = 51, clockError = 0, address = '10.0.0.80' }) {
  const [since, at] = [from, until].map((second) => timeAt(second + clockError).toISOString());
  const addresses = [{ address, device: 'eth0', managed: true }];
  const report = { at, addresses, failover: { groups: [{ routerId, isCarried: true, since }] } } as MachineReport;
  return { report, observedAt: timeAt(until) };
}

it.each([
  ['has held the same group all along', {}, 'other'],
  ['has a clock that is an hour ahead', { clockError: 3600 }, 'other'],
  ['has only just taken over', { from: 58 }, null],
  ['has just taken over, with a clock that is an hour behind', { from: 58, clockError: -3600 }, null],
  ['died before the failover, although its report is still fresh', { until: 51 }, null],
  ['still uses the router id for other addresses', { address: '10.0.0.81' }, null],
  ['holds another group', { routerId: 52 }, null],
])('judges a director that %s', (_what, claim, rival) => {
  const others = [{ name: 'other', observation: holding(claim) }];
  expect(findRivalDirector(holding({ from: 52 }), others, timeAt(60))).toBe(rival);
});
