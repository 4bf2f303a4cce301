import type { MachineState, NetworkChange } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { LinuxLayout, NetworkPort } from '#libs/host';
import { isInOverlay, isTunnelDevice, isVirtualMacDevice } from '#libs/net';
import type { OwnAddress } from '../../machine/machine-facts.js';

export interface ObstacleSources {
  readonly layout: LinuxLayout;
  readonly network: Pick<NetworkPort, 'probeNeighbour'>;
  readonly document: () => MachineState | null;
  readonly ownAddresses: () => readonly OwnAddress[];
  /** The value of DIRECTORATE_AGENT_DEVICE. */
  readonly configuredDevice: string | null;
}

/** Names the part of the cluster that would not follow if the node lost this address. */
function findUserOf(address: string, document: MachineState | null): string | null {
  const { arbiter, storeReplica, databaseServers, overlay } = document?.sections ?? {};
  if (isInOverlay(address, overlay?.networks)) return 'the other nodes of the overlay';
  if (storeReplica?.address === address) return 'the replication of a store';
  if (arbiter?.voters.some(({ addresses }) => addresses.includes(address)) === true) return 'the voters';
  return databaseServers?.some(({ pair }) => pair !== null) === true ? 'a database pair' : null;
}

/** Returns why the addresses of a device cannot move to or from a bond, or null. */
async function findObstacleOn(device: string, sources: ObstacleSources): Promise<string | null> {
  const document = sources.document();
  if (device === sources.configuredDevice) return `DIRECTORATE_AGENT_DEVICE names ${device}. Unset it first.`;
  if (document?.director?.settings.sync.some((daemon) => daemon.interface === device) === true)
    return `The director settings name ${device} for connection sync. Change them first.`;
  const own = sources.ownAddresses().filter((one) => one.device === device);
  const adopted = document?.addresses.find(
    (one) => one.adopted === true && own.some(({ address }) => address === one.address),
  );
  if (adopted !== undefined) return `The adopted virtual IP ${adopted.address} cannot leave ${device}.`;
  const manager = await sources.layout.findManagerOf(device);
  return manager === null ? null : `${manager} manages ${device} and would undo the change. Configure the bond there.`;
}

/** Returns why the cluster or another program stands in the way of a change, or null. */
export async function findChangeObstacle(change: NetworkChange, sources: ObstacleSources): Promise<string | null> {
  for (const address of change.removeAddresses ?? []) {
    const user = findUserOf(canonicalAddress(address), sources.document());
    if (user !== null) return `${address} cannot be removed, because ${user} may depend on it.`;
  }
  for (const device of [change.setBond?.members ?? [], change.removeBond ?? []].flat()) {
    const obstacle = await findObstacleOn(device, sources);
    if (obstacle !== null) return obstacle;
  }
  const conflicts = (change.addAddresses ?? []).map(async ({ address, device }) => {
    if (isTunnelDevice(device) || isVirtualMacDevice(device)) return `${device} is reserved for virtual IPs.`;
    const holder = await sources.network.probeNeighbour(canonicalAddress(address), device);
    return holder === null ? null : `Another host (${holder}) has ${address}.`;
  });
  return (await Promise.all(conflicts)).find((conflict) => conflict !== null) ?? null;
}
