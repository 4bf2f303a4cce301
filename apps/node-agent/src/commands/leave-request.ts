import { type LeavingNews, leavingNews, leavingNewsKey } from '#libs/contracts';
import { ulid } from 'ulid';
import type { CopyCheck } from '../identity/copy-check.js';
import type { IdentityStore } from '../identity/identity.store.js';
import type { QueueConnection } from '../queue/queue-connection.js';
import type { Clock } from '../shared/clock.js';

/** `directorate-agent leave` polls twice a second. If it has not polled for this long, it was interrupted. */
const ABANDONED_MS = 10_000;

/** The state of an admin's request to leave, as the running agent reports it. */
export type LeaveProgress =
  /** The node is no longer a member. */
  | { readonly state: 'gone' }
  /** The manager cannot be asked. `isExpelled` means that the cluster has already removed this node. */
  | { readonly state: 'unreachable'; readonly reason: string; readonly isExpelled: boolean }
  | { readonly state: 'asked'; readonly news: LeavingNews | null };

export interface LeaveRequestOptions {
  readonly identity: IdentityStore;
  readonly copyCheck: Pick<CopyCheck, 'reason'>;
  readonly queue: () => QueueConnection;
  readonly wakeReporter: () => void;
  readonly clock: Pick<Clock, 'monotonicMs'>;
}

/**
 * Asks the manager to remove this node. The manager removes it from all services first, then sends the leave command.
 * A manager that has restarted acts on every request that it finds in a report, so a request is reported only while the
 * admin's command waits for it.
 */
export class LeaveRequest {
  private id: string | null = null;
  private awaitedAtMs = -Infinity;

  constructor(private readonly options: LeaveRequestOptions) {}

  /** The request ID to include in reports. Null if there is no request. */
  current(): string | null {
    return this.options.clock.monotonicMs() - this.awaitedAtMs < ABANDONED_MS ? this.id : null;
  }

  submit(): string {
    this.id = ulid();
    this.awaitedAtMs = this.options.clock.monotonicMs();
    this.options.wakeReporter();
    return this.id;
  }

  withdraw(): null {
    this.id = null;
    return null;
  }

  async progress(): Promise<LeaveProgress> {
    const { identity, copyCheck, queue, clock } = this.options;
    const member = identity.member();
    if (member === null) {
      this.withdraw();
      return { state: 'gone' };
    }
    this.awaitedAtMs = clock.monotonicMs();
    const { isConnected, lastFault, isExpelled } = queue().status();
    const held = copyCheck.reason();
    // A clone must not ask to be removed: it has the same identity as the node that its disk came from, so the cluster
    // would remove that node.
    if (held !== null) return { state: 'unreachable', reason: held, isExpelled: true };
    if (!isConnected) return { state: 'unreachable', reason: lastFault ?? 'it does not answer', isExpelled };
    const text = await queue().read(leavingNewsKey(member.machineId));
    const news = text === null ? null : leavingNews.parse(JSON.parse(text));
    return { state: 'asked', news: news?.requestId === this.id ? news : null };
  }
}
