import { TUNNEL_MODULES } from '#libs/net';
import type { CoreContext } from '../context.js';
import type { ReportContext } from '../feature.js';
import { findMissingPackages } from '../machine/missing-packages.js';
import { PresentModules } from '../machine/present-modules.js';
import { readResources } from '../machine/resources.js';
import { TrafficMeter } from '../machine/traffic-meter.js';
import { NetworkPorts } from '../network/network-ports.js';
import { type FeatureReport, Reporter, type ReporterOptions } from './reporter.js';

interface ReporterParts<Fields> extends Pick<
  ReporterOptions,
  'features' | 'reconciler' | 'programUpdates' | 'leaveRequest' | 'isConnected'
> {
  /** A field that no feature provides is a type error here, even if the report may omit that field. */
  readonly reportFeatures: (
    context: ReportContext,
  ) => Promise<Fields & NoInfer<Record<Exclude<keyof FeatureReport, keyof Fields>, never>>>;
}

export async function composeReporter<Fields extends FeatureReport>(
  context: CoreContext,
  parts: ReporterParts<Fields>,
): Promise<Reporter> {
  const { config, host, renewal, document, ownAddresses, clock } = context;
  const listAddressed = (): Set<string> =>
    new Set(ownAddresses().flatMap(({ device: name }) => (name === 'lo' ? [] : name)));
  const [links, ports] = [new TrafficMeter(clock, listAddressed), new NetworkPorts(listAddressed)];
  return new Reporter({
    ...context,
    ...parts,
    certificate: () => renewal.reportSection(),
    resources: async () => ({
      ...(await readResources(config.stateDir)),
      links: [...(await links.read())],
      ports: await ports.read(),
    }),
    tunnels: new PresentModules(host.modules, clock, TUNNEL_MODULES),
    ipvs: new PresentModules(host.modules, clock, ['ip_vs']),
    findMissingPackages: () => findMissingPackages(parts.features, document()?.sections),
    listInstalledPackages: () => host.system.listInstalledPackages(),
    abilities: await host.system.abilities(),
  });
}
