import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hasExit, parseExits } from './exits.js';
import { type DesiredSegment, parseForwardingEntries, parseReturnRouting, planSegment } from './segment.js';
import { parseTunnel, planTunnel, renderEndpoint } from './tunnel.js';

const json = JSON.stringify;
const SEEDED = { seed: 7485, numRuns: 100 };

describe('the tunnel', () => {
  const peers = fc.uniqueArray(
    fc.record({
      hostNumber: fc.integer({ min: 1, max: 199 }),
      address: fc.oneof(fc.ipV4(), fc.constant('2001:db8::1')),
    }),
    { selector: ({ hostNumber }) => hostNumber },
  );
  const dumpOf = (list: { hostNumber: number; address: string }[]): string =>
    [
      'secret\town\t7485\toff\n',
      ...list.map(
        ({ hostNumber, address }) =>
          `key-${hostNumber}\t(none)\t${renderEndpoint(address)}\t10.0.0.${hostNumber}/32\t0\t0\t0\t15\n`,
      ),
    ].join('');
  const desiredOf = (numbers: number[]) => ({
    publicKey: 'own',
    keyFile: '/key',
    peers: numbers.map((hostNumber) => ({ hostNumber, publicKey: `key-${hostNumber}`, endpoints: ['192.0.2.1'] })),
  });

  it('keeps whichever endpoints WireGuard has learned, and does not read the private key', async () => {
    const property = fc.property(peers, (list) => {
      const tunnel = parseTunnel(dumpOf(list));
      expect(json(tunnel)).not.toContain('secret');
      expect(planTunnel(desiredOf(list.map(({ hostNumber }) => hostNumber)), tunnel)).toEqual([]);
    });
    await fc.assert(property, SEEDED);
  });

  it('replaces a peer without touching the others', () => {
    const observed = parseTunnel(dumpOf([2, 3].map((hostNumber) => ({ hostNumber, address: '192.0.2.9' }))));
    expect(planTunnel(desiredOf([2, 4]), observed).join(' ')).toBe(
      'peer key-3 remove peer key-4 allowed-ips 10.0.0.4/32 endpoint 192.0.2.1:7485 persistent-keepalive 15',
    );
  });
});

describe('the segment', () => {
  const desired: DesiredSegment = {
    networks: { ipv4: '10.20.30.0', ipv6: 'fd00:1::' },
    hostNumber: 1,
    peers: [{ nodeId: '', name: 'b', hostNumber: 18, publicKey: '', endpoints: [], isDirector: true }],
    families: ['ipv4'],
    served: ['198.51.100.80', '2001:db8::80'],
  };
  const rules = [
    { priority: 100, src: '192.0.2.5', table: '7718' },
    { priority: 7478, src: 'all', fwmark: '0x44520012', table: '7718' },
    { priority: 32_766, src: 'all', table: 'main' },
    { priority: 32_800, src: '198.51.100.80', table: '7700' },
  ];
  const routes = [
    { gateway: '192.0.2.1', dev: 'eth0' },
    { gateway: '192.0.2.1', dev: 'eth0', table: '7750' },
    { gateway: '10.20.30.18', dev: 'dnet0', table: '7718' },
    { dev: 'dnet0', table: '7700' },
  ];
  const observed = {
    link: { mtu: 1320, mac: '02:44:52:00:00:01', isUp: true },
    addresses: ['10.20.30.1', '10.20.30.200'],
    entries: parseForwardingEntries(
      json(['02:44:52:00:00:12', '00:00:00:00:00:00'].map((mac) => ({ mac, dst: '10.0.0.18' }))),
    ),
    routing: { ipv4: parseReturnRouting(json(rules), json(routes)) },
  };

  it('leaves the addresses of roles and the routing of others alone, and needs no IPv6', () => {
    expect(planSegment(desired, observed)).toEqual({ link: [], bridge: [], ipv4: [], ipv6: [] });
  });

  it('removes its address of an earlier overlay', () => {
    expect(planSegment(desired, { ...observed, addresses: ['10.9.9.1'] }).link).toEqual([
      'address flush dev dnet0 to 10.9.9.1',
      'address add 10.20.30.1/24 dev dnet0',
    ]);
  });

  it('forgets a director that has left', () => {
    expect(planSegment({ ...desired, peers: [] }, observed)).toMatchObject({
      bridge: [
        'fdb del 02:44:52:00:00:12 dev dnet0 dst 10.0.0.18',
        'fdb del 00:00:00:00:00:00 dev dnet0 dst 10.0.0.18',
      ],
      ipv4: [
        'rule del priority 7478 fwmark 1146224658 table 7718',
        'route del default via 10.20.30.18 dev dnet0 table 7718',
      ],
    });
  });
});

it('orders the exits as the kernel does, however the routes are listed', async () => {
  const routes = [
    { dst: 'default', gateway: '10.0.0.1', dev: 'eth1', metric: 200 },
    { dst: 'default', metric: 100, nexthops: [{ gateway: '172.31.1.1', dev: 'eth0' }] },
    { dst: 'default', type: 'unreachable', metric: 999 },
    { dst: '10.0.0.0/16', dev: 'eth1' },
    { dst: '10.0.0.9', dev: 'tun0' },
    { dst: '10.20.30.0/24', dev: 'dnet0' },
    { dst: '10.9.0.0/24', dev: 'a"b' },
  ];
  const property = fc.property(fc.shuffledSubarray(routes, { minLength: routes.length }), (shuffled) => {
    expect(parseExits([json(shuffled)], 'ipv4')).toMatchObject([
      { destination: '10.0.0.9', gateway: null, device: 'tun0' },
      { destination: '10.0.0.0/16', gateway: null, device: 'eth1' },
      { destination: null, gateway: '172.31.1.1', device: 'eth0' },
    ]);
  });
  await fc.assert(property, SEEDED);
});

it('finds no exit through a gateway of the other family', () => {
  const routes = [
    { dst: 'default', via: { family: 'inet6', host: 'fe80::1' }, dev: 'eth0' },
    { dst: '10.0.0.0/24', dev: 'eth1' },
  ];
  const exits = parseExits([json(routes)], 'ipv4');
  expect(['10.0.0.80', '198.51.100.80', '2001:db8::80'].filter((one) => hasExit(one, exits))).toEqual(['10.0.0.80']);
});
