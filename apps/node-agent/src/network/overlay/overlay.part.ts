import { type MachineState, OVERLAY_PACKAGE, type OverlaySection } from '#libs/contracts';
import { canonicalAddress, virtualAddressesOf } from '#libs/domain';
import { messageOf } from '#libs/errors';
import { missingPackagesOf, type NetworkPort, type OverlaySegment, type OverlayTunnel } from '#libs/host';
import { hasExit, isInOverlay, OVERLAY_DEVICE, renderOverlayRules } from '#libs/net';
import type { Failure, MachinePart, PartResult } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { KEY_FILE, provideOverlayKey } from './overlay-key.js';
import { OverlayTables } from './overlay-tables.js';

export const OVERLAY_PROGRAMS = { wg: OVERLAY_PACKAGE };
const NAME = 'overlay network';
/** How often the tunnel is checked while the node's network does not change. A check starts several programs. */
const CHECK_MS = 30_000;

export interface OverlayPartOptions {
  readonly tunnel: OverlayTunnel;
  readonly segment: OverlaySegment;
  readonly network: Pick<NetworkPort, 'observe'>;
  /** Whether links, addresses, routes or rules have changed since the last call. */
  readonly hasNetworkChanged: () => boolean;
  readonly directory: StateDirectory;
  readonly clock: Clock;
  readonly isClusterAddress: (device: string, address: string) => boolean;
  readonly onRemoved: () => void;
}

type Document = Pick<MachineState, 'sections' | 'addresses' | 'director' | 'realServer'>;

interface Wanted extends OverlaySection {
  readonly served: readonly string[];
  readonly directed: readonly string[];
}

/** A virtual IP inside the overlay needs no return path, because no provider sees its replies. */
function wantedBy({ sections, addresses, director, realServer }: Document, overlay: OverlaySection): Wanted {
  const outside = (all: readonly string[]): string[] =>
    [...new Set(all.map(canonicalAddress))].filter((address) => !isInOverlay(address, overlay.networks));
  const held = [
    ...addresses.filter(({ purpose }) => purpose === 'virtual-ip'),
    ...(sections?.failover?.groups.flatMap((group) => group.addresses) ?? []),
  ];
  return {
    ...overlay,
    served: outside(realServer.flatMap((one) => (one.method === 'direct-routing' ? one.virtualIp : []))),
    directed: outside([
      ...held.map(({ address }) => address),
      ...(director?.virtualServices.flatMap(virtualAddressesOf) ?? []),
    ]),
  };
}

/** Sets up the overlay network, before any part that needs its device. */
export class OverlayPart implements MachinePart {
  readonly id = 'overlay';
  readonly name = NAME;
  /** Null while the node is in no overlay. */
  publicKey: string | null = null;
  fault: string | null = null;
  /** Why this director would lose replies, although its overlay works and its health checks pass. */
  exitFault: string | null = null;
  private readonly tables = new OverlayTables();
  private checked: { readonly wanted: string; readonly atMs: number; readonly rules: readonly string[] } | null = null;

  constructor(private readonly options: OverlayPartOptions) {}

  async load(): Promise<void> {
    const { directory } = this.options;
    if ((await directory.read(KEY_FILE)) !== null) this.publicKey = await provideOverlayKey(directory);
  }

  async reconcile(document: Document | null): Promise<PartResult> {
    const overlay = document?.sections?.overlay;
    if (document === null || overlay === undefined) return { aim: '', steps: [], failures: [] };
    const steps: string[] = [];
    const wanted = wantedBy(document, overlay);
    const failures = await this.setUp(wanted, steps).catch((error: unknown) => [
      { subject: NAME, message: messageOf(error) },
    ]);
    this.fault = failures[0]?.message ?? null;
    return { aim: JSON.stringify([wanted, this.checked?.rules]), steps, failures };
  }

  /** The part that removes the overlay. It runs last, because the others need the network to unmount and hand over. */
  removal(): MachinePart {
    return {
      id: 'overlay-removal',
      name: `removal of the ${NAME}`,
      reconcile: async (document) => {
        const isWanted = document?.sections?.overlay !== undefined;
        const steps = isWanted || this.publicKey === null ? [] : await this.remove();
        return { aim: String(isWanted), steps, failures: [] };
      },
    };
  }

  private async setUp(wanted: Wanted, steps: string[]): Promise<Failure[]> {
    const { directory, clock, hasNetworkChanged } = this.options;
    const [text, nowMs] = [JSON.stringify(wanted), clock.monotonicMs()];
    if (hasNetworkChanged() || this.checked?.wanted !== text || nowMs - this.checked.atMs >= CHECK_MS) {
      this.checked = null;
      this.publicKey = await provideOverlayKey(directory);
      const [missing] = await missingPackagesOf(OVERLAY_PROGRAMS);
      if (missing !== undefined) return [{ subject: NAME, message: `${missing} is not installed.`, isPending: true }];
      this.checked = { wanted: text, atMs: nowMs, rules: await this.setUpDevices(wanted, this.publicKey, steps) };
    }
    this.tables.write(this.checked.rules, steps);
    return [];
  }

  /** Returns the nftables rules that fit the node's addresses and routes. */
  private async setUpDevices(wanted: Wanted, publicKey: string, steps: string[]): Promise<string[]> {
    const { tunnel, segment, network, directory, isClusterAddress } = this.options;
    const own = (await network.observe([])).addresses.filter(({ device }) => ![OVERLAY_DEVICE, 'lo'].includes(device));
    // A node that joins later may have this network already. The overlay would cut it off from there.
    const clash = own.find(
      ({ device, address }) => isInOverlay(address, wanted.networks) && !isClusterAddress(device, address),
    );
    if (clash !== undefined)
      throw new Error(`${clash.device} has the address ${clash.address} of the overlay's network.`);
    await tunnel.setUp(
      { publicKey, keyFile: directory.pathOf(KEY_FILE), peers: wanted.peers },
      wanted.hostNumber,
      steps,
    );
    await segment.setUp(wanted, steps);
    const exits = wanted.directed.length === 0 ? [] : await segment.readExits();
    const stranded = wanted.directed.find((address) => !hasExit(address, exits));
    this.exitFault =
      stranded === undefined
        ? null
        : `Replies from ${stranded} need a default route with a gateway of the same IP version.`;
    return renderOverlayRules({ ...wanted, exits, ownAddresses: own.map(({ address }) => address) });
  }

  private async remove(): Promise<string[]> {
    const { tunnel, segment, directory, onRemoved } = this.options;
    const steps: string[] = [];
    this.tables.remove();
    await segment.remove(steps);
    await tunnel.remove(steps);
    await directory.remove(KEY_FILE);
    this.publicKey = null;
    this.checked = null;
    onRemoved();
    return steps;
  }
}
