import type { ObservedArbiter, RoleCandidate } from '#libs/contracts';
import type { Clock } from '../../shared/clock.js';

export type Heartbeat = ObservedArbiter['heartbeats'][number];
type Peer = Pick<RoleCandidate, 'machineId' | 'addresses' | 'agentPort' | 'isGateway'>;
type Path = Omit<Peer, 'addresses'> & { readonly address: string };

/** One method of checking that another node is alive. */
export interface HeartbeatWay {
  readonly kind: Heartbeat['kind'];
  readonly everyMs: number;
  /**
   * Settles within a few seconds; a rejection counts as no answer. Returns null if the method does not apply to the
   * node.
   */
  readonly probe: (path: Path) => Promise<boolean> | null;
}

interface Line {
  dueMs: number;
  misses: number;
  reported: Heartbeat | null;
}

/** A single lost packet does not mark a path as silent. */
const SILENT_AFTER = 2;
const MOST_PATHS = 256;

/**
 * Probes the other nodes at each of their addresses, to distinguish a cut cable from a dead node. Heartbeats never
 * decide who holds a role.
 */
export class Heartbeats {
  private lines = new Map<string, Line>();

  constructor(
    private readonly ways: readonly HeartbeatWay[],
    private readonly clock: Clock,
    private readonly onChange: () => void,
  ) {}

  report(): Heartbeat[] {
    return [...this.lines.values()].flatMap(({ reported }) => reported ?? []);
  }

  /** Sends the probes that are due, and forgets nodes that are not in the list. Never rejects. */
  async beat(machines: readonly Peer[]): Promise<void> {
    const paths = machines.flatMap(({ machineId, addresses, agentPort, isGateway }) =>
      addresses.map((address) => [`${machineId} ${address}`, { machineId, address, agentPort, isGateway }] as const),
    );
    const former = this.lines;
    this.lines = new Map();
    const asked: Promise<void>[] = [];
    for (const [name, path] of [...new Map(paths)].slice(0, MOST_PATHS)) {
      for (const way of this.ways) {
        const key = `${name} ${way.kind}`;
        const line = former.get(key) ?? { dueMs: 0, misses: 0, reported: null };
        this.lines.set(key, line);
        if (line.dueMs <= this.clock.monotonicMs()) asked.push(this.probe(line, path, way));
      }
    }
    await Promise.all(asked);
  }

  private async probe(line: Line, path: Path, { kind, everyMs, probe }: HeartbeatWay): Promise<void> {
    const beganMs = this.clock.monotonicMs();
    const answer = probe(path);
    if (answer === null) {
      line.reported = null;
      return;
    }
    line.dueMs = Infinity;
    const isHeard = await answer.catch(() => false);
    line.misses = isHeard ? 0 : line.misses + 1;
    const isInDoubt = !isHeard && line.misses < SILENT_AFTER;
    // Retry at once after a slow failure such as a timeout, and at the next beat after a quick refusal.
    if (isInDoubt && this.clock.monotonicMs() - beganMs >= everyMs / 2)
      return this.probe(line, path, { kind, everyMs, probe });
    line.dueMs = isInDoubt ? 0 : beganMs + everyMs;
    if (isInDoubt || line.reported?.isHeard === isHeard) return;
    line.reported = {
      machineId: path.machineId,
      address: path.address,
      kind,
      isHeard,
      since: this.clock.now().toISOString(),
    };
    this.onChange();
  }
}
