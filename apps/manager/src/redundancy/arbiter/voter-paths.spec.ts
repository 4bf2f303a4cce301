import { expect, it } from 'vitest';
import type { NetworkAddress, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { listVoterPaths } from './voter-paths.js';

const [QUORUM_IP, BESIDE, OVERLAY] = ['192.0.2.10', '192.0.2.11', '10.213.74.1'];
const inNetwork = (address: string): NetworkAddress => ({ address, prefixLength: 24 });

function listPaths(addresses: readonly string[], ofRole: readonly string[] = []): string[] {
  const machine = { addresses: addresses.map(inNetwork) } as unknown as ViewedMachine;
  const context = { machines: [machine], virtualIps: [], quorumIp: inNetwork(QUORUM_IP) };
  return listVoterPaths(machine, [{ addresses: ofRole.map(inNetwork) }], context);
}

it("uses a quorum IP that is the host's own address, so that a voter does not depend on the overlay", () => {
  expect(listPaths([QUORUM_IP, OVERLAY])).toEqual([QUORUM_IP, OVERLAY]);
});

it('leaves out a quorum IP that can move', () => {
  expect(listPaths([QUORUM_IP, BESIDE])).toEqual([BESIDE]);
  expect(listPaths([QUORUM_IP, OVERLAY], [QUORUM_IP])).toEqual([OVERLAY]);
});
