import { expect, it } from 'vitest';
import { chooseServerAddress } from './server-address.js';

const context = { quorumIp: { address: '192.0.2.1', prefixLength: 32 }, overlay: { ipv4: '10.9.0.0', ipv6: 'fd09::' } };
const node = (addresses: string) => ({
  addresses: addresses.split(' ').map((one) => ({ address: one.slice(0, -3), prefixLength: Number(one.slice(-2)) })),
});

it.each([
  ['the overlay between routed hosts', '192.0.2.1/32 10.9.0.1/24', '203.0.113.2/32 10.9.0.2/24', '10.9.0.1'],
  ['a common network', '192.0.2.1/24 10.9.0.1/24', '192.0.2.2/24 10.9.0.2/24', '192.0.2.1'],
  ['its own address', '192.0.2.1/32 10.9.0.1/24', '192.0.2.1/32 10.9.0.1/24', '192.0.2.1'],
  ['no overlay that it has not joined', '192.0.2.1/32 10.9.0.1/24', '203.0.113.2/32', '192.0.2.1'],
])('lets an app server use %s', (_, server, client, address) => {
  expect(chooseServerAddress(node(server), node(client), context)).toEqual([address]);
});
