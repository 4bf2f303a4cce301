import { describe, expect, it } from 'vitest';
import { findSwap } from './address-swap.js';

const ownAddresses = [
  { device: 'eth0', address: '192.0.2.25', prefixLength: 24 },
  { device: 'eth1', address: '2001:db8::25', prefixLength: 64 },
];
const find = (aliases: string[], newAddress: string) => findSwap([{ nodeId: 'a', aliases, ownAddresses }], newAddress);

describe(findSwap.name, () => {
  it('recognises an address however it is written', () => {
    expect(find(['192.0.2.99', '2001:DB8:0::25/64'], '2001:DB8::0026')).toEqual({
      nodeId: 'a',
      device: 'eth1',
      prefixLength: 64,
      from: '2001:db8::25',
      to: '2001:db8::26',
    });
  });

  it.each([
    [['192.0.2.99'], '192.0.2.26', 'No alias is an address of its regular'],
    [['192.0.2.25', '2001:db8::25'], '192.0.2.26', 'Both 192.0.2.25 and 2001:db8::25'],
    [['192.0.2.25'], '192.0.2.25', 'another address in the network'],
    [['192.0.2.25'], '198.51.100.1', 'another address in the network'],
    [['192.0.2.25'], '2001:db8::26', 'another address in the network'],
  ])('refuses the aliases %j with the new address %s', (aliases, newAddress, message) => {
    expect(() => find(aliases, newAddress)).toThrow(message);
  });
});
