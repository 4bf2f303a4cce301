import type { AddressRemovals } from '#libs/host';
import type { NewEvent } from '../shared/new-event.js';
import { oneLine } from '../shared/one-line.js';

export interface RemovalWatchOptions {
  readonly removals: Pick<AddressRemovals, 'read' | 'findNetworkManager'>;
  readonly isClusterAddress: (device: string, address: string) => boolean;
  readonly repair: () => void;
  readonly report: (event: NewEvent) => void;
}

/**
 * Network managers remove the addresses of other programs when they configure an interface. This starts the repair at
 * once, and names the cause of what would otherwise be an unexplained failover.
 */
export async function checkRemovals(options: RemovalWatchOptions): Promise<void> {
  const { removals, isClusterAddress, repair, report } = options;
  const all = removals.read();
  const lost = all.filter(({ device, address }) => isClusterAddress(device, address));
  if (lost.length === 0) return;
  repair();
  for (const port of new Set(lost.map(({ senderPort }) => senderPort))) {
    if (port === 0) continue;
    // Only a command such as `ip address flush` removes the host's own addresses together with the cluster's.
    const isFlush = all.some((one) => one.senderPort === port && !lost.includes(one));
    const culprit = (await removals.findNetworkManager(port)) ?? (isFlush ? 'A reset of the interface' : null);
    // keepalived and the agent also remove addresses, whenever those move to another node.
    if (culprit === null) continue;
    const names = lost.filter((one) => one.senderPort === port).map((one) => `${one.address} from ${one.device}`);
    report({
      event: 'drift-repaired',
      severity: 'warning',
      subject: 'network',
      message: `${culprit} removed ${oneLine([...new Set(names)].join(', '), 700)}. Each address is added again, here or on the node that takes it over`,
      steps: [],
    });
  }
}
