import { isDeepStrictEqual } from 'node:util';
import {
  MESSAGES_VERSION,
  type DirectorRealServer,
  type DirectorVirtualService,
  type MachineAddress,
  type MachineState,
} from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { hasBothNetworks } from '../cluster/private-network.js';
import { withListReferences } from '../stored-documents/shared-list.js';
import { settingsOf } from './settings-layers.js';
import { activeDirectorOfAddress } from './active-director.js';
import type { ClusterView, NetworkAddress, ViewedMachine } from './cluster-view.js';
import { readableSections } from './readable-document.js';
import { Preparations } from './real-server-preparations.js';
import { servingDirectorsFor } from './serving-directors.js';
import { isolateDocument } from '../rehearsal/isolate-document.js';
import { findProvider, markRoutedAddresses } from './routed-addresses.js';
import { withMaintenanceDrains } from './maintenance-drains.js';

function addressesOf(machine: ViewedMachine, view: ClusterView): MachineAddress[] {
  const virtualIps = view.virtualIps
    .filter(({ address }) => view.floatingAddresses?.has(canonicalAddress(address)) !== true)
    .filter(({ address }) => activeDirectorOfAddress(address, view)?.id === machine.id);
  const isCarrier = view.quorumCarrierIds?.includes(machine.id) ?? machine.roles.includes('manager');
  const isNodeAddress = view.nodeAddresses?.some(({ address }) => address === view.quorumIp?.address) === true;
  const quorumIp = view.quorumIp !== null && isCarrier && !isNodeAddress ? [view.quorumIp] : [];
  const unasked = new Set(
    virtualIps
      .filter(({ address, isUnasked }) => isUnasked === true && findProvider(address, view) === undefined)
      .map(({ address }) => address),
  );
  const carried = (purpose: MachineAddress['purpose']) => {
    return ({ address, prefixLength }: NetworkAddress): MachineAddress => ({
      address,
      prefixLength,
      purpose,
      announce: true,
      ...(view.adoptions.addresses.includes(address) && purpose === 'virtual-ip' ? { adopted: true } : {}),
      ...(purpose === 'virtual-ip' && unasked.has(address) ? { askFirst: true } : {}),
    });
  };
  return [...virtualIps.map(carried('virtual-ip')), ...quorumIp.map(carried('quorum-ip'))];
}

function directedServices(director: ViewedMachine, view: ClusterView): DirectorVirtualService[] {
  const nodes = new Map(view.machines.map((machine) => [machine.id, machine]));
  const own = view.virtualServices.filter(
    ({ isEnabled, directorIds }) => isEnabled && (directorIds === null || directorIds.includes(director.id)),
  );
  const inMaintenance = new Set(view.machines.filter(({ isInMaintenance }) => isInMaintenance).map(({ id }) => id));
  return withMaintenanceDrains(own, inMaintenance).map(
    ({ id, name, key, packets, config, health, pool, realServers, awaited }) => ({
      id,
      name,
      key,
      ...(packets === undefined ? {} : { packets }),
      config,
      health,
      pool,
      ...(awaited === undefined ? {} : { awaited }),
      realServers: realServers.map((server) => {
        const node = server.nodeId === null ? undefined : nodes.get(server.nodeId);
        return { ...server, agent: node === undefined ? null : agentOf(node, server.address) };
      }),
    }),
  );
}

/**
 * Returns the address at which a director polls a node's load. That is the real server's address if the node owns it,
 * and otherwise the node's first address.
 */
function agentOf({ id, addresses, agentPort }: ViewedMachine, served: string): DirectorRealServer['agent'] {
  const own = addresses.find(({ address }) => address === served) ?? addresses[0];
  return own === undefined ? null : { machineId: id, address: own.address, port: agentPort };
}

function privateNetworkOf(machine: ViewedMachine, { privateIp }: ClusterView): Pick<MachineState, 'privateIp'> {
  return privateIp !== undefined && hasBothNetworks(machine, privateIp) ? { privateIp } : {};
}

const preparationsFor = ({ id }: ViewedMachine, view: ClusterView): MachineState['realServer'] =>
  new Preparations(view).byMachine(view.virtualServices).get(id)?.list() ?? [];

/**
 * Builds the complete desired state of one node. Each director gets all its services, but only one holds each virtual
 * IP.
 */
export function buildMachineState(
  machine: ViewedMachine,
  view: ClusterView,
  revision: number,
  realServer: MachineState['realServer'] = preparationsFor(machine, view),
): MachineState {
  const document: MachineState = {
    version: 1,
    messages: MESSAGES_VERSION,
    ...(machine.messages >= 5 && machine.agentVersion !== undefined ? { agentVersion: machine.agentVersion } : {}),
    clusterId: view.clusterId,
    machineId: machine.id,
    name: machine.name,
    revision,
    epoch: view.epoch,
    roles: [...machine.roles],
    addresses: addressesOf(machine, view),
    director: machine.roles.includes('director')
      ? {
          virtualServices: directedServices(machine, view),
          adopted: [...view.adoptions.services],
          settings: settingsOf(machine.id, view.settings),
        }
      : null,
    realServer,
    ...servingDirectorsFor(machine, view),
    ...privateNetworkOf(machine, view),
    services: [],
    ...readableSections(view.sections?.get(machine.id) ?? {}, machine.sections ?? []),
  };
  return view.isRehearsal === true ? isolateDocument(document, machine) : markRoutedAddresses(document, machine, view);
}

/** True if two configuration documents describe the same state, ignoring revision and epoch. */
export function isSameDesire(one: MachineState, other: MachineState): boolean {
  const contentOf = (document: MachineState): object => withListReferences({ ...document, revision: 0, epoch: 0 });
  return isDeepStrictEqual(contentOf(one), contentOf(other));
}
