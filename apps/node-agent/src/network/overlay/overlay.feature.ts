import type { MachineReport } from '#libs/contracts';
import { OverlaySegment, OverlayTunnel, trackNetworkChanges } from '#libs/host';
import { OVERLAY_MTU } from '#libs/net';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { neededIf } from '../../machine/missing-packages.js';
import { answersPing } from '../../shared/answers-ping.js';
import { oneLine } from '../../shared/one-line.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import { LinkWatch } from './link-watch.js';
import { OVERLAY_PROGRAMS, OverlayPart, type OverlayPartOptions } from './overlay.part.js';

const PING_INTERVAL_MS = 3000;

/** The cluster's own encrypted network, and the return path of the requests that are balanced over it. */
export function overlayFeature(
  context: FeatureContext,
  dependencies: Pick<OverlayPartOptions, 'isClusterAddress' | 'onRemoved'>,
) {
  const { host, directory, clock, log } = context;
  const tunnel = new OverlayTunnel(host.commands);
  const part = new OverlayPart({
    tunnel,
    segment: new OverlaySegment(host.commands),
    network: host.network,
    hasNetworkChanged: trackNetworkChanges(),
    directory,
    clock,
    ...dependencies,
  });
  const links = new LinkWatch({
    section: () => (part.publicKey === null || part.fault !== null ? undefined : context.document()?.sections?.overlay),
    ping: (address) => answersPing(context.dialer, address),
    pingFullSize: (address) => host.network.passesUnfragmented(address, OVERLAY_MTU),
    setEndpoint: (publicKey, address) => tunnel.setEndpoint(publicKey, address),
    clock,
    onChange: context.wakeReporter,
  });
  const work = (): Promise<void> => links.check();
  const loop = new WakeableLoop({ name: 'checking the overlay', intervalMs: PING_INTERVAL_MS, clock, log, work });
  return {
    load: () => part.load(),
    start: { afterApply: () => loop.start() },
    stop: { loops: () => loop.stop() },
    earlyParts: [part],
    lateParts: [part.removal()],
    packages: ({ overlay }) => neededIf(overlay !== undefined, OVERLAY_PROGRAMS),
    packageSets: { overlay: () => OVERLAY_PROGRAMS },
    report: (): Pick<MachineReport, 'overlay'> => {
      const { publicKey } = part;
      const fault = part.fault ?? part.exitFault;
      if (publicKey === null) return {};
      return { overlay: { publicKey, fault: fault === null ? null : oneLine(fault, 500), links: links.report() } };
    },
  } satisfies Feature;
}
