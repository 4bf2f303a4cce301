import type { MachineReport, ManagerEndpoints } from '#libs/contracts';
import { AddressRemovals, BackgroundProcesses, LinuxLayout } from '#libs/host';
import type { DesiredNetwork } from '#libs/net';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { NETWORK_CHECK_MS } from '../machine-state/pace.js';
import { trackPrivateDevice } from '../machine/machine-facts.js';
import { StateDirectory } from '../shared/state-directory.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import { AddressWatch, type AddressWatchOptions } from './address-watch.js';
import { HairpinPart } from './hairpin.part.js';
import { NetworkPart } from './network.part.js';
import { checkRemovals } from './removal-watch.js';
import { Segment } from './segment.js';
import { NetworkChanges } from './settings/network-changes.js';
import { SettingsFiles } from './settings/settings-files.js';
import { OutboundFilterPart } from './rehearsal/outbound-filter.part.js';

const REMOVAL_CHECK_MS = 500;

interface NetworkDependencies {
  /** The addresses of the writer roles that this node holds, and of a mail service that it runs alone. */
  readonly roleAddresses: AddressWatchOptions['roleAddresses'];
  readonly isClusterAddress: (device: string, address: string) => boolean;
  readonly onAddressLost: () => void;
}

/** The node's addresses, routes and bonds. */
export function networkFeature(
  context: FeatureContext,
  { roleAddresses, isClusterAddress, onAddressLost }: NetworkDependencies,
) {
  const { config, host, directory, documents, device, ownAddresses, outbox, clock, log } = context;
  const segment = new Segment({ network: host.network, device });
  const networkPart = new NetworkPart({
    network: host.network,
    folder: directory,
    device,
    privateDevice: trackPrivateDevice(() => documents.current()?.privateIp),
    manager: () => waysToManager(context.member()?.endpoints, config.port),
    clock,
    checkIntervalMs: NETWORK_CHECK_MS,
  });
  const addressWatch = new AddressWatch({
    probeNeighbour: (address, at) => host.network.probeNeighbour(address, at),
    document: context.document,
    roleAddresses,
    ownAddresses,
    clock,
    log,
    onChange: context.wakeReporter,
  });
  const networkChanges = new NetworkChanges({
    files: new SettingsFiles(new StateDirectory(directory.pathOf('network')), new BackgroundProcesses()),
    layout: new LinuxLayout(host.commands),
    network: host.network,
    bootId: context.bootId,
    configuredDevice: config.device,
    document: context.document,
    ownAddresses,
    isClusterAddress,
    isCopy: context.isCopy,
    clock,
    log,
    outbox,
    onChange: context.wakeReporter,
    onAddressLost,
  });
  const removals = new AddressRemovals();
  const repair = (): void => {
    networkPart.checkSoon();
    context.wakeReconciler();
  };
  const removalWatch = new WakeableLoop({
    name: 'watching for removed addresses',
    intervalMs: REMOVAL_CHECK_MS,
    clock,
    log,
    work: () => checkRemovals({ removals, isClusterAddress, repair, report: (event) => outbox.event(event) }),
  });
  return {
    load: () => networkPart.load(),
    start: {
      beforeApply: () => networkChanges.start(),
      duringApply: () => removalWatch.start(),
      afterApply: () => addressWatch.start(),
    },
    stop: {
      loops: () => Promise.all([addressWatch.stop(), removalWatch.stop().then(() => removals.close())]),
      afterCommands: () => networkChanges.stop(),
    },
    earlyParts: [new OutboundFilterPart(host.commands, directory)],
    parts: [networkPart, new HairpinPart(host.commands, directory)],
    commands: {
      'addresses.ask': async ({ addresses }) => ({ answers: await segment.probeAddresses(addresses) }),
      'network.change': (order, { commandId }) => networkChanges.change(order, commandId),
      'network.confirm': () => networkChanges.confirm(),
      'network.undo': () => networkChanges.undo(),
    },
    report: (): Pick<MachineReport, 'networkSettings'> => ({ networkSettings: networkChanges.report() }),
    failures: () => [...addressWatch.failures(), ...networkChanges.failures()],
    managesAddress: (at, address) => networkPart.isManaged(at, address),
    exports: { isSettled: () => networkPart.isSettled(), roleAddresses },
  } satisfies Feature;
}

function waysToManager(endpoints: ManagerEndpoints | undefined, agentPort: number): DesiredNetwork['manager'] {
  if (endpoints === undefined) return undefined;
  const { addresses, redisPort, apiPort } = endpoints;
  const ports = [redisPort, apiPort];
  return { agentPort, endpoints: addresses.flatMap((address) => ports.map((port) => ({ address, port }))) };
}
