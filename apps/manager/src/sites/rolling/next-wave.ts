/** The progress of one node in a rolling change of PHP pools. */
export interface Turn {
  readonly machineId: string;
  /**
   * The change that is being held back from the node. `mark` is a hash of the wanted PHP pools, and `operations` lists
   * the operations that requested the change, oldest first.
   */
  readonly waiting: { readonly mark: string; readonly operations: readonly string[] } | null;
  /** The change that the node was sent and has not finished applying. */
  readonly taking: {
    readonly revision: number;
    readonly sites: readonly string[];
    readonly operations: readonly string[];
  } | null;
}

export interface RollingNode extends Turn {
  readonly name: string;
  /**
   * The node's health. `out` means that the node gets no visitors anyway. `unheard` means that the node's reports are
   * missing, possibly because of a problem on the manager.
   */
  readonly health: 'healthy' | 'out' | 'unheard';
  /** Why the node could not apply the change that it was sent. */
  readonly failure: string | null;
}

export interface Wave {
  /** Ids of the nodes that get the change now. */
  readonly admitted: readonly string[];
  /** Why the other nodes wait. */
  readonly reason: string;
}

export const namesOf = (nodes: readonly RollingNode[]): string => nodes.map(({ name }) => name).join(', ');
const oldest = ({ waiting }: Turn): string => waiting?.operations[0] ?? '';

/**
 * Picks the nodes that reload PHP next. `minimum` healthy nodes keep serving meanwhile. If `minimum` is null, half of
 * the healthy nodes (rounded up) keep serving, but one node may always reload.
 */
export function nextWave(nodes: readonly RollingNode[], minimum: number | null): Wave {
  const healthy = nodes.filter(({ health }) => health === 'healthy');
  const kept = minimum ?? Math.max(0, Math.min(Math.ceil(healthy.length / 2), healthy.length - 1));
  const busy = nodes.filter(({ taking }) => taking !== null);
  const waiting = nodes
    .filter((node) => node.waiting !== null)
    .sort((one, other) => oldest(one).localeCompare(oldest(other)));
  const room = busy.length > 0 ? 0 : Math.max(0, healthy.length - kept);
  const next = waiting.filter(({ health }) => health === 'healthy').slice(0, room);
  // A node that failed to apply a change gets the next change immediately, because the next change may be the fix.
  const free = waiting.filter(({ health, failure }) => minimum === 0 || health === 'out' || failure !== null);
  const reason =
    busy.length > 0
      ? `Waiting for ${namesOf(busy)}.`
      : `Healthy nodes: ${healthy.length}, and ${kept} must keep serving during a reload. Bring a node back, or lower the minimum.`;
  return { admitted: [...new Set([...free, ...next])].map(({ machineId }) => machineId), reason };
}
