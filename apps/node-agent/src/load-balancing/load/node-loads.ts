import type { DirectorRealServer, DirectorVirtualService, NodeLoad } from '#libs/contracts';
import type { AgentTarget } from '../../identity/ask-agent.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import type { LoadAnswer } from './load-client.js';

export interface NodeLoadsOptions {
  readonly fetchLoad: (target: AgentTarget) => Promise<LoadAnswer>;
  readonly clock: Clock;
  readonly log: Log;
}

interface Asked {
  readonly target: AgentTarget;
  intervalMs: number;
  askedMs: number;
  answeredMs: number;
  load: NodeLoad | null;
  /** Why the last request failed. Each reason is logged only once. */
  silence: string | null;
}

const silent = (target: AgentTarget): Asked => ({
  target,
  intervalMs: Infinity,
  askedMs: -Infinity,
  answeredMs: -Infinity,
  load: null,
  silence: null,
});

const TICK_MS = 500;
/** The number of nodes that are polled concurrently. */
const AT_ONCE = 32;
/** A load reading stays valid for this many polling intervals. */
const FRESH_INTERVALS = 3;

/**
 * Polls the load of the nodes behind services with load feedback, at the shortest interval that any of their services
 * sets.
 */
export class NodeLoads {
  private asked = new Map<string, Asked>();
  private readonly loop: WakeableLoop;

  constructor(private readonly options: NodeLoadsOptions) {
    const { clock, log } = options;
    this.loop = new WakeableLoop({
      name: 'polling node load',
      intervalMs: TICK_MS,
      clock,
      log,
      work: () => this.pollDueNodes(),
    });
  }

  /** Updates the set of polled nodes and forgets all others. */
  sync(services: readonly DirectorVirtualService[]): void {
    const next = new Map<string, Asked>();
    for (const { pool, realServers } of services) {
      if (pool.feedback === null) continue;
      const intervalMs = pool.feedback.intervalSeconds * 1000;
      for (const { agent } of realServers) {
        if (agent === null) continue;
        const twice = next.get(agent.machineId);
        const asked = twice ?? this.known(agent) ?? silent(agent);
        // Reuse the existing object, so that a response in flight still updates it.
        asked.intervalMs = Math.min(intervalMs, twice?.intervalMs ?? intervalMs);
        next.set(agent.machineId, asked);
      }
    }
    this.asked = next;
    if (next.size > 0) this.loop.start();
  }

  /** Returns the load of a real server's node, or null if the node is not polled or has not responded recently. */
  getLoad({ agent }: DirectorRealServer): NodeLoad | null {
    const asked = agent === null ? undefined : this.asked.get(agent.machineId);
    if (asked === undefined) return null;
    const ageMs = this.options.clock.monotonicMs() - asked.answeredMs;
    return ageMs <= asked.intervalMs * FRESH_INTERVALS ? asked.load : null;
  }

  async stop(): Promise<void> {
    await this.loop.stop();
  }

  private known({ machineId, address, port }: AgentTarget): Asked | undefined {
    const asked = this.asked.get(machineId);
    return asked?.target.address === address && asked.target.port === port ? asked : undefined;
  }

  private async pollDueNodes(): Promise<void> {
    const now = this.options.clock.monotonicMs();
    const due = [...this.asked.values()].filter(({ askedMs, intervalMs }) => now - askedMs >= intervalMs);
    for (let from = 0; from < due.length; from += AT_ONCE) {
      await Promise.all(due.slice(from, from + AT_ONCE).map((one) => this.pollNode(one)));
    }
  }

  private async pollNode(asked: Asked): Promise<void> {
    const { fetchLoad, clock, log } = this.options;
    const { machineId, address } = asked.target;
    asked.askedMs = clock.monotonicMs();
    const answer = await fetchLoad(asked.target);
    if (answer.ok) {
      asked.load = answer.load;
      asked.answeredMs = clock.monotonicMs();
      if (asked.silence !== null) log.info('a node is reporting its load again', { machineId, address });
      asked.silence = null;
    } else if (asked.silence !== answer.reason) {
      log.warn('a node is not reporting its load', { machineId, address, reason: answer.reason });
      asked.silence = answer.reason;
    }
  }
}
