import { describe, expect, it } from 'vitest';
import { type CommandRunner, SpawnRunner } from '#libs/installation';
import { findUplinkAddress } from './uplink-addresses.js';

const DEVICES = [
  'link add eth0 type veth peer name docker0',
  'link set eth0 up',
  'link set docker0 up',
  'address add 172.17.0.1/16 dev docker0',
];

/** Runs each command in a new network namespace that these `ip` commands have configured. */
const onHost = (lines: readonly string[]): CommandRunner => ({
  run: ({ program, args }) => {
    const script = [...DEVICES, ...lines].map((line) => `ip ${line}`).join('; ');
    return new SpawnRunner().run({
      program: 'unshare',
      args: ['--net', 'sh', '-ec', `${script}; exec "$@"`, 'sh', program, ...args],
    });
  },
});

describe.runIf(process.getuid?.() === 0)(findUplinkAddress.name, () => {
  it.each([
    ['a /32 with a gateway outside of it', ['203.0.113.5/32'], 'via 172.31.1.1 dev eth0 onlink'],
    ['a point-to-point link', ['203.0.113.5 peer 198.51.100.1'], 'dev eth0'],
    ['a lease from DHCP', ['203.0.113.5/24 valid_lft 600 preferred_lft 600'], 'via 203.0.113.1'],
    ['a private address before the public one', ['10.10.0.5/16', '203.0.113.5/24'], 'via 203.0.113.1'],
    ['a floating address before its own', ['198.51.100.7/32', '203.0.113.5/24'], 'via 203.0.113.1 src 203.0.113.5'],
    ['two gateways', ['203.0.113.5/24'], 'nexthop via 203.0.113.1 nexthop via 203.0.113.2'],
  ])('finds the address of a host with %s', async (_name, addresses, route) => {
    const host = onHost([...addresses.map((one) => `address add ${one} dev eth0`), `route add default ${route}`]);
    expect(await findUplinkAddress(host, '-4')).toBe('203.0.113.5');
  });

  it('uses an IPv6 address only if it is current and has a route', async () => {
    const addresses = ['2001:db8::5/64', '2001:db8::6/64 preferred_lft 0', 'fd00::5/64'].map(
      (one) => `address add ${one} dev eth0 nodad`,
    );
    expect(await findUplinkAddress(onHost(addresses), '-6')).toBeNull();
    expect(await findUplinkAddress(onHost([...addresses, 'route add default via fe80::1 dev eth0']), '-6')).toBe(
      '2001:db8::5',
    );
  });
});
