import { ARBITER_PORTS, type ArbiterSection } from '#libs/contracts';
import { closeIncomingConnections, SpawnRunner } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import type { StateDirectory } from '../../shared/state-directory.js';

/** How many certificates were revoked when the connections were last closed. */
export const ENFORCED_REVOCATIONS = 'enforced-revocations';
/** The voters may need the vote of a removed node one last time, to take it out of etcd's members. */
const GRACE_MS = 30_000;

/** etcd checks a certificate only when a connection opens. So a revocation closes them all, and the others reconnect. */
export class EtcdRevocations {
  private dueMs: number | null = null;

  constructor(
    private readonly folder: StateDirectory,
    private readonly clock: Clock,
  ) {}

  /** `addresses` are those that etcd listens on, or none if it listens on all. */
  async enforce({ revocations }: ArbiterSection, addresses: readonly string[]): Promise<void> {
    const count = revocations?.count ?? 0;
    if (count === 0 || Number(await this.folder.read(ENFORCED_REVOCATIONS)) === count) return;
    this.dueMs ??= this.clock.monotonicMs() + GRACE_MS;
    if (this.clock.monotonicMs() < this.dueMs) return;
    this.dueMs = null;
    // etcd's JSON gateway reaches its own server through the loopback address.
    const connections = { ports: [ARBITER_PORTS.client, ARBITER_PORTS.peer], addresses, sparedPeers: ['127.0.0.1'] };
    await closeIncomingConnections(new SpawnRunner(), connections);
    await this.folder.write(ENFORCED_REVOCATIONS, String(count));
  }
}
