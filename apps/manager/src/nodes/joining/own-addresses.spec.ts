import { describe, expect, it } from 'vitest';
import { addressesOf } from './own-addresses.js';

const link = (device: string, ...addresses: [string, number][]) => ({
  device,
  mac: null,
  mtu: 1500,
  addresses: addresses.map(([address, prefixLength]) => ({ address, prefixLength })),
});

describe(addressesOf.name, () => {
  it('keeps the order of the join key, reads prefixes from devices, and adds other addresses', () => {
    const links = [
      link('lo', ['127.0.0.1', 8], ['::1', 128], ['192.0.2.77', 32]),
      link('tunl0', ['192.0.2.78', 32]),
      link('eth0', ['10.0.0.5', 24], ['fe80::5', 64], ['FD00::0005', 64], ['192.0.2.5', 25], ['192.0.2.80', 25]),
    ];
    expect(
      addressesOf({ addresses: ['fd00::5', '10.0.0.5', '198.51.100.7'] }, { links }, new Set(['192.0.2.80'])),
    ).toEqual([
      { address: 'fd00::5', prefixLength: 64 },
      { address: '10.0.0.5', prefixLength: 24 },
      { address: '198.51.100.7', prefixLength: 32 },
      { address: '192.0.2.5', prefixLength: 25 },
    ]);
  });
});
