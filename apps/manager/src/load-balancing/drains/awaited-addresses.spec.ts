import { expect, it } from 'vitest';
import type { DocumentSections, ObservedRouting } from '#libs/contracts';
import type { RouterReport } from '../../fleet/observations/failed-router-checks.js';
import { listAwaitedAddresses } from './awaited-addresses.js';

const NETWORK = { address: '198.51.100.7', prefixLength: 32 };
const AT = '2026-01-01T00:00:00Z';
const sections = {
  addressProviders: [{ networks: [{ ...NETWORK, usedAddresses: [NETWORK.address] }] }],
  failover: { groups: [{ addresses: [NETWORK] }] },
} as DocumentSections;
const UNKNOWN = {
  heldSince: null,
  confirmedAt: null,
  checkedAt: null,
  routedTo: null,
  correctedFrom: null,
  fault: null,
};

const routing = (known: Partial<ObservedRouting>): RouterReport => ({
  routing: [{ ...NETWORK, ...UNKNOWN, providerId: 'p', ...known }],
});
const failedCheck = (isHeld: boolean): RouterReport => ({
  routerCheck: {
    isPending: false,
    results: [{ address: NETWORK.address, router: '192.0.2.1', isHeld, isDelivered: false, hasFollowedMove: false }],
  },
});
const WAITING = routing({ heldSince: AT });
const CONFIRMED = routing({ heldSince: AT, confirmedAt: AT, routedTo: 'new' });

it.each([
  ['the provider still names the node', routing({ routedTo: 'old' }), WAITING, 'still routes'],
  ['the node still holds it', routing({ heldSince: AT, routedTo: 'old' }), routing({}), 'still routes'],
  ['no node reaches the provider', routing({}), WAITING, 'may still route'],
  ['the router ignores the new holder', {}, failedCheck(true), 'does not deliver'],
])('waits for an address if %s', (_, report, other, words) => {
  const [awaited] = listAwaitedAddresses({ name: 'old', sections, report }, [other]);
  expect(awaited?.reason).toContain(words);
});

it.each([
  ['the provider has moved it', routing({ routedTo: 'new' }), CONFIRMED],
  ['only the new holder reaches the provider', routing({}), CONFIRMED],
  ['no other node could hold it', routing({ heldSince: AT, routedTo: 'old' }), {}],
  ['a check failed on a former holder', {}, failedCheck(false)],
])('does not wait if %s', (_, report, other) => {
  expect(listAwaitedAddresses({ name: 'old', sections, report }, [other])).toEqual([]);
});
