import type { AddressProvider, MachineReport } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { RecordFile } from '../../shared/record-file.js';
import { AddressRouting, type AddressRoutingOptions } from './address-routing.js';
import { ApiEndpoint } from './clients/api-endpoint.js';
import { type CallRecords, callTimes } from './clients/call-budget.js';
import { HetznerCloud } from './clients/hetzner-cloud.js';
import { HetznerRobot } from './clients/hetzner-robot.js';
import type { ProviderClient } from './clients/provider-client.js';
import { ProviderProgram } from './clients/provider-program.js';

const FILE = 'provider-calls.json';

interface ProviderDependencies extends Pick<AddressRoutingOptions, 'hearsOtherDirector' | 'findSide'> {
  /** The addresses of the writer roles whose gate is open, and of a mail service that this node runs alone. */
  readonly roleAddresses: () => readonly string[];
  /** The virtual IPs that VRRP has given to this director. */
  readonly electedAddresses: () => readonly string[];
}

/** Has hosting providers route addresses to this node while it holds them. */
export function providersFeature(
  context: FeatureContext,
  { roleAddresses, electedAddresses, hearsOtherDirector, findSide }: ProviderDependencies,
) {
  const { directory, document, clock, log } = context;
  const records = new RecordFile(directory, FILE, callTimes);
  const stopping = new AbortController();
  const mayCall = (): boolean => context.member()?.isLeaving !== true && context.member() !== null && !context.isCopy();
  const routing = new AddressRouting({
    listProviders: () => (mayCall() ? (document()?.sections?.addressProviders ?? []) : []),
    listHeld: () =>
      new Set([...listAssigned(context), ...electedAddresses(), ...roleAddresses()].map(canonicalAddress)),
    createClient: (provider) => createClient(provider, context, records, stopping.signal),
    hearsOtherDirector,
    findSide,
    clock,
    log,
    onChange: context.wakeReporter,
  });
  return {
    // A damaged file costs only the memory of earlier calls.
    load: () => records.load().catch(() => directory.remove(FILE)),
    start: { duringApply: () => routing.start() },
    stop: { afterRoles: () => routing.stop(), afterReports: () => stopping.abort() },
    shutdown: { awaitProviders: [{ name: 'wait for the address providers', run: () => routing.awaitDeparture() }] },
    report: (): Pick<MachineReport, 'routing'> => {
      const observed = routing.report();
      return observed.length === 0 ? {} : { routing: observed };
    },
  } satisfies Feature;
}

/** Lists the routed addresses that the manager has assigned to this node, as far as the node has them. */
function listAssigned({ document, ownAddresses }: FeatureContext): string[] {
  const routed = (document()?.addresses ?? []).filter(({ uplinkIp }) => uplinkIp !== undefined);
  if (routed.length === 0) return [];
  const present = new Set(ownAddresses().map(({ address }) => canonicalAddress(address)));
  return routed.map(({ address }) => canonicalAddress(address)).filter((address) => present.has(address));
}

function createClient(
  provider: AddressProvider,
  context: FeatureContext,
  records: CallRecords,
  stopping: AbortSignal,
): ProviderClient {
  const { config, host, clock } = context;
  const node = provider.nodes.find(({ id }) => id === context.document()?.machineId);
  if (node === undefined) throw new Error(`The address provider ${provider.name} does not list this node`);
  const shared = { provider, node, records, clock };
  if (provider.type === 'program')
    return new ProviderProgram({ ...shared, directory: config.providersDir, commands: host.commands });
  const options = { ...shared, endpoint: new ApiEndpoint(provider.endpoint, stopping) };
  return provider.type === 'hetzner-cloud' ? new HetznerCloud(options) : new HetznerRobot(options);
}
