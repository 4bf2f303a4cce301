import { isDeepStrictEqual } from 'node:util';
import {
  MESSAGES_VERSION,
  type DirectorRealServer,
  type DirectorVirtualService,
  type HealthCheckSpec,
  type MachineAddress,
  type MachineState,
  type ServiceHealth,
  rolesForAgent,
} from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { hasBothNetworks, PRIVATE_BALANCING_SINCE } from '../cluster/private-network.js';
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
      ...(machine.messages >= 2 && purpose === 'virtual-ip' && unasked.has(address) ? { askFirst: true } : {}),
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
  return withMaintenanceDrains(own, inMaintenance)
    // Omit services that need packet marking if the director's agent is too old for that. Such an agent could not
    // balance these services, and would reject the whole document because of them.
    .filter(({ packets }) => packets === undefined || director.messages >= 2)
    .map(({ id, name, key, packets, config, health, pool, realServers, awaited }) => ({
      id,
      name,
      key,
      ...(packets === undefined ? {} : { packets }),
      config,
      ...readableChecks(director, { health, pool }),
      ...(awaited === undefined ? {} : { awaited }),
      realServers: realServers.map((server) => {
        const node = server.nodeId === null ? undefined : nodes.get(server.nodeId);
        const { checkPath, ...asBefore } = server;
        const isPathKnown = checkPath !== undefined && director.messages >= 2;
        return {
          ...asBefore,
          ...(isPathKnown ? { checkPath } : {}),
          agent: node === undefined ? null : agentOf(node, server.address),
        };
      }),
    }));
}

type Checked = Pick<DirectorVirtualService, 'health' | 'pool'>;

/**
 * Adapts health checks for older agents, which cannot follow redirects. Their checks accept a redirect as healthy
 * without checking the target page.
 */
function readableChecks(director: ViewedMachine, { health, pool }: Checked): Checked {
  if (director.messages >= 2) return { health, pool };
  const readable = (of: ServiceHealth): ServiceHealth => ({ ...of, checks: of.checks.map(withoutRedirects) });
  const sorryServers = pool.sorryServers.map((server) => ({
    ...server,
    health: server.health === null ? null : readable(server.health),
  }));
  return { health: readable(health), pool: { ...pool, sorryServers } };
}

function withoutRedirects(check: HealthCheckSpec): HealthCheckSpec {
  if ((check.kind !== 'http' && check.kind !== 'https') || check.redirects === undefined) return check;
  const { redirects: _redirects, ...known } = check;
  return { ...known, expect: null, inverse: false, statuses: [{ from: 200, to: 399 }] };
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
  if (privateIp === undefined || machine.messages < PRIVATE_BALANCING_SINCE) return {};
  return hasBothNetworks(machine, privateIp) ? { privateIp } : {};
}

function oldDirectorsFor(machine: ViewedMachine, { machines }: ClusterView): Pick<MachineState, 'hasDirectorBefore4'> {
  if (machine.messages < 4 || !machine.roles.includes('app-server')) return {};
  return machines.some(({ roles, messages }) => roles.includes('director') && messages < 4)
    ? { hasDirectorBefore4: true }
    : {};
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
    ...(machine.messages >= 2 ? { messages: MESSAGES_VERSION } : {}),
    ...(machine.messages >= 5 && machine.agentVersion !== undefined ? { agentVersion: machine.agentVersion } : {}),
    clusterId: view.clusterId,
    machineId: machine.id,
    name: machine.name,
    revision,
    epoch: view.epoch,
    roles: rolesForAgent(machine.roles),
    addresses: addressesOf(machine, view),
    director: machine.roles.includes('director')
      ? {
          virtualServices: directedServices(machine, view),
          adopted: [...view.adoptions.services],
          settings: settingsOf(machine.id, view.settings),
        }
      : null,
    realServer,
    ...oldDirectorsFor(machine, view),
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
