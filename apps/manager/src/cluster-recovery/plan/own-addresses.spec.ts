import { expect, it } from 'vitest';
import type { LostCluster, LostService } from './lost-cluster.js';
import { planOwnAddresses } from './own-addresses.js';

const [HOST, FIRST, SECOND, STAYING] = ['192.0.2.2', '198.51.100.80', '198.51.100.81', '192.0.2.82'];
const OWN = [HOST, '2001:db8::2', '2001:db8::3'];
const MOVES = new Map([FIRST, SECOND].map((from) => [from, HOST]));

function serviceAt(address: string, port: number, nodeId: string | null = null): LostService {
  return {
    name: `at-${address}`,
    kind: 'address',
    family: 'ipv4',
    protocol: 'tcp',
    address,
    port,
    addresses: null,
    ports: null,
    firewallMark: null,
    pool: { sorryServers: [] },
    servers: [{ id: 'server', nodeId, address: '198.51.100.9', port, forwardingMethod: 'direct-routing' }],
  };
}

const plan = (cluster: Partial<LostCluster>) =>
  planOwnAddresses({ services: [], listeners: [], addressPairs: [], ...cluster }, MOVES, OWN);

it.each<[string, number, Partial<LostCluster>, string]>([
  ['SSH', 22, {}, 'cut off'],
  ['all ports', 0, {}, 'cut off'],
  ['the sites of another address', 80, { listeners: [{ address: SECOND, user: 'sites' }] }, 'for the sites'],
  ['mail', 25, { listeners: [{ address: SECOND, user: 'mail service' }] }, 'for the mail service'],
  ['what the host answers directly', 81, { services: [serviceAt(SECOND, 81, 'node')] }, 'for the service'],
  ['a real server', 81, { services: [serviceAt(STAYING, 81, 'node')] }, 'for the real server'],
])('removes a service that would take over %s, and says so', (_name, port, others, words) => {
  const { services, notes } = plan({ ...others, services: [serviceAt(FIRST, port), ...(others.services ?? [])] });
  expect(services[0]).toEqual({ name: `at-${FIRST}`, kind: 'remove' });
  expect(notes).toEqual([expect.stringContaining(words)]);
});

it('keeps the service through which the sites were reached', () => {
  const { services } = plan({ services: [serviceAt(FIRST, 80)], listeners: [{ address: FIRST, user: 'sites' }] });
  expect(services).toMatchObject([{ kind: 'masquerade' }]);
});

it('leaves a service with several addresses at its virtual IPs', () => {
  const place = { kind: 'ports' as const, addresses: [FIRST, STAYING], ports: ['tcp/22'], port: null };
  const { services } = plan({ services: [{ ...serviceAt(FIRST, 0, 'node'), ...place }] });
  expect(services).toMatchObject([{ kind: 'narrow', addresses: [STAYING] }]);
});

it('gives a merged address only one partner', () => {
  const addressPairs = [
    { ipv4: FIRST, ipv6: '2001:db8::2' },
    { ipv4: SECOND, ipv6: '2001:db8::3' },
  ];
  expect(plan({ addressPairs })).toMatchObject({
    pairs: [{ ipv4: HOST, ipv6: '2001:db8::2' }],
    notes: [expect.stringContaining('2001:db8::3 are no longer paired')],
  });
});
