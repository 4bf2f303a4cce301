import { describe, expect, it } from 'vitest';
import { summarizeDirectors, type WatchedDirector } from './directors.js';

const director = (state: WatchedDirector['status']['state'], maintenance = false): WatchedDirector => ({
  spec: { roles: ['director'], maintenance },
  status: { state, fresh: state !== 'unknown' },
});
const [up, busy, silent] = [director('up'), director('degraded'), director('unknown')];
const resting = director('up', true);
const server: WatchedDirector = { ...up, spec: { roles: ['app-server'], maintenance: false } };

describe(summarizeDirectors.name, () => {
  it.each([
    ['a change on its way stops nobody', [busy, server], [1, 1, 'up', 'one']],
    ['two are safe', [up, busy], [2, 2, 'up', 'all']],
    ['one of two is silent', [up, silent], [1, 2, 'degraded', 'some']],
    ['one of two rests', [up, resting], [1, 2, 'degraded', 'resting']],
    ['the only one goes on in maintenance', [resting], [0, 1, 'degraded', 'onlyResting']],
    ['silence is no outage', [silent], [0, 1, 'unknown', 'silent']],
    ['who rests has given its addresses to one that is silent now', [resting, silent], [0, 2, 'unknown', 'silent']],
    ['nobody balances', [server], [0, 0, 'down', 'none']],
  ] as const)('%s', (_title, nodes, [ready, all, state, word]) => {
    expect(summarizeDirectors(nodes)).toEqual({ ready, all, state, word });
  });
});
