/** Where a node is in a change of PHP pools. */
export interface Turn {
  readonly machineId: string;
  /** What is kept from it: the mark of the wanted pools, and who asked for them, the oldest first. */
  readonly waiting: { readonly mark: string; readonly operations: readonly string[] } | null;
  /** What it was told and has not finished. */
  readonly taking: {
    readonly revision: number;
    readonly sites: readonly string[];
    readonly operations: readonly string[];
  } | null;
}

export interface RollingNode extends Turn {
  readonly name: string;
  /** `out`: it gets no visitors anyway. `unheard`: its silence may be the manager's own. */
  readonly health: 'healthy' | 'out' | 'unheard';
  /** Why it could not take what it was told. */
  readonly failure: string | null;
}

export interface Wave {
  /** Ids of the nodes that get the change now. */
  readonly admitted: readonly string[];
  /** Why the others wait. */
  readonly reason: string;
}

export const namesOf = (nodes: readonly RollingNode[]): string => nodes.map(({ name }) => name).join(', ');
const oldest = ({ waiting }: Turn): string => waiting?.operations[0] ?? '';

/** Who may be disturbed next. `minimum` null: half of the healthy nodes stay, rounded up, but one node may always go. */
export function nextWave(nodes: readonly RollingNode[], minimum: number | null): Wave {
  const healthy = nodes.filter(({ health }) => health === 'healthy');
  const kept = minimum ?? Math.max(0, Math.min(Math.ceil(healthy.length / 2), healthy.length - 1));
  const busy = nodes.filter(({ taking }) => taking !== null);
  const waiting = nodes
    .filter((node) => node.waiting !== null)
    .sort((one, other) => oldest(one).localeCompare(oldest(other)));
  const room = busy.length > 0 ? 0 : Math.max(0, healthy.length - kept);
  const next = waiting.filter(({ health }) => health === 'healthy').slice(0, room);
  // What comes for a node that has failed may be the repair.
  const free = waiting.filter(({ health, failure }) => minimum === 0 || health === 'out' || failure !== null);
  const reason =
    busy.length > 0
      ? `Waiting for ${namesOf(busy)}.`
      : `Healthy nodes: ${healthy.length}, and ${kept} must stay undisturbed. Bring a node back, or lower the minimum.`;
  return { admitted: [...new Set([...free, ...next])].map(({ machineId }) => machineId), reason };
}
