import { describe, expect, it } from 'vitest';
import type { Protocol } from '#libs/domain';
import { leftOver } from '#libs/pool';
import { decideReadiness, type SeenOnNode } from './decide-readiness.js';

const counting = (
  active = 0,
  inactive = 0,
  pinnedClients = 0,
  protocol: Protocol = 'tcp',
): Pick<SeenOnNode, 'left'> => ({
  left: leftOver({ activeConnections: active, inactiveConnections: inactive, pinnedClients }, protocol, 'graceful'),
});
const quiet: SeenOnNode = { ...counting(), emptyInSeconds: null, isKnown: true, isApplied: true };
const director = { others: 1, areOthersReady: true, carried: [] };

describe(decideReadiness.name, () => {
  it.each([
    ['nothing runs on it', [], null, 'safe'],
    ['all of its servers are empty', [quiet, quiet], null, 'safe'],
    ['one connection is established', [quiet, { ...quiet, ...counting(1) }], null, 'emptying'],
    ['one connection closes', [{ ...quiet, ...counting(0, 1) }], null, 'emptying'],
    ['a flow of UDP goes on', [{ ...quiet, ...counting(0, 1, 0, 'udp') }], null, 'emptying'],
    ['one client is bound', [{ ...quiet, ...counting(0, 0, 1) }], null, 'emptying'],
    ['a director has not applied it', [{ ...quiet, isApplied: false }], null, 'stopping'],
    ['a director is silent', [quiet, { ...quiet, isKnown: false, isApplied: false }], null, 'unknown'],
    ['it is the only director', [], { ...director, others: 0 }, 'never'],
    ['it still carries an address', [], { ...director, carried: ['192.0.2.80'] }, 'stopping'],
    ['it is a director and silent', [], { ...director, carried: null }, 'unknown'],
    ['the other directors wait', [], { ...director, areOthersReady: false }, 'stopping'],
    ['another director carries all', [quiet], director, 'safe'],
  ] as const)('when %s', (_when, servers, direction, stage) => {
    expect(decideReadiness(servers, direction)).toMatchObject({ stage });
  });

  it('sums the remaining connections, and uses the longest forecast', () => {
    const one = { ...quiet, ...counting(3, 0, 1), emptyInSeconds: 20 };
    const other = { ...quiet, ...counting(0, 2), emptyInSeconds: 90 };
    expect(decideReadiness([one, other], null)).toMatchObject({
      activeConnections: 3,
      closingConnections: 2,
      pinnedClients: 1,
      emptyInSeconds: 90,
      reason: '3 connections are established, 2 are closing, 1 persistent client is left.',
    });
  });
});
