import { describe, expect, it } from 'vitest';
import type { NetworkAddress } from '../../fleet/machine-documents/cluster-view.js';
import { listMovingAddresses } from './moving-addresses.js';

const at = (address: string): NetworkAddress => ({ address, prefixLength: address.includes(':') ? 64 : 24 });
const listWith = (...addresses: string[]): string[] => [
  ...listMovingAddresses({
    machines: [{ addresses: addresses.map(at) }, { addresses: [at('192.0.2.21')] }],
    virtualIps: [at('192.0.2.80')],
    quorumIp: at('192.0.2.11'),
  }),
];

describe(listMovingAddresses.name, () => {
  it.each([
    ['no other address', []],
    ['a virtual IP', ['192.0.2.80']],
    ['addresses in other networks', ['172.17.0.1', '2001:db8::11', 'fe80::11']],
  ])('leaves the quorum IP to a host that also has %s, so that nodes can mount its stores', (_what, others) => {
    expect(listWith('192.0.2.11', ...others)).toEqual(['192.0.2.80']);
  });

  it('lists a quorum IP whose host has an address of its own in that network', () => {
    expect(listWith('192.0.2.12', '192.0.2.11')).toEqual(['192.0.2.80', '192.0.2.11']);
  });

  it('lists a quorum IP that no node has', () => {
    expect(listWith('192.0.2.12')).toEqual(['192.0.2.80', '192.0.2.11']);
  });
});
