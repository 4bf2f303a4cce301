import { describe, it } from 'vitest';
import { ipvsContract } from '../contract/ipvs-contract.js';
import { markingContract } from '../contract/marking-contract.js';
import { networkContract, tunnelContract } from '../contract/network-contract.js';
import { storageContract } from '../contract/storage-contract.js';
import { FakeHost } from './fake-host.js';
import { FakeIpvs } from './fake-ipvs.js';
import { FakeMarking } from './fake-marking.js';
import { FakeNetwork } from './fake-network.js';
import { FakeKeeper } from './fake-storage.js';

describe(`${FakeIpvs.name} meets the IPVS contract`, () => {
  const { ipvs } = new FakeHost();
  it.each(ipvsContract)('$name', ({ run }) => run(ipvs));
});

describe(`${FakeNetwork.name} meets the network contract`, () => {
  const { network } = new FakeHost();
  it.each([...networkContract, ...tunnelContract])('$name', ({ run }) => run({ network, device: 'eth0' }));
});

describe(`${FakeMarking.name} meets the packet marking contract`, () => {
  const { marking } = new FakeHost();
  it.each(markingContract)('$name', ({ run }) => run(marking));
});

describe(`${FakeKeeper.name} meets the storage contract`, () => {
  const host = new FakeHost();
  it.each(storageContract)('$name', ({ run }) => run(host));
});
