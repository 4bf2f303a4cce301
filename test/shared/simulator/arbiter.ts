import type { LoneGround } from '#libs/contracts';
import { beginEra, type Condition, type Entry, type Write } from '#libs/redundancy';
import type { Timeline } from './timeline.js';

const STALL_MS = 600_000;

/** A model of etcd as its clients see it, in the worst case: a lease expires on the exact millisecond. */
export class Arbiter {
  hasQuorum = true;
  /** Simulates a slow disk: commits take effect after this delay. */
  commitMs = 0;
  isFull = false;
  /** An injected defect, to prove that the random exploration finds it. */
  ignoresConditions = false;
  /** Another injected defect: successors do not wait for a holder whose lease was revoked early. */
  overstatesIdleTime = false;
  private revision = 0;
  /** Shared with copies of this arbiter, so that lease ids stay unique. */
  private granted = { count: 0 };
  private readonly entries = new Map<string, Entry>();
  private readonly leases = new Map<string, { readonly ms: number; endMs: number }>();

  constructor(private readonly time: Timeline) {}

  setQuorum(hasQuorum: boolean): void {
    if (this.hasQuorum) this.expire();
    // A new leader restarts all leases.
    else for (const id of this.leases.keys()) this.renew(id);
    this.hasQuorum = hasQuorum;
  }

  /** Returns the data that a voter keeps when it continues alone. */
  copy(): Arbiter {
    const copy = new Arbiter(this.time);
    copy.revision = this.revision;
    copy.granted = this.granted;
    for (const [key, entry] of this.entries) copy.entries.set(key, entry);
    for (const [id, { ms }] of this.leases) copy.leases.set(id, { ms, endMs: this.time.nowMs + ms });
    return copy;
  }

  /** Makes the first writes of a voter that continues alone, and returns the new epoch offset. */
  beginEra(ground: LoneGround, otherIds: readonly string[]): Promise<number> {
    return beginEra(
      {
        read: (prefix) => Promise.resolve(this.read(prefix)),
        commit: (conditions, writes) => Promise.resolve(this.commit(conditions, writes)),
        revoke: (id) => Promise.resolve().then(() => this.revoke(id)),
      },
      { ground, otherIds, foundedMs: 0, nowMs: this.time.nowMs },
    );
  }

  answer<T>(question: () => T): T {
    if (!this.hasQuorum) throw new Error('no leader');
    this.expire();
    return question();
  }

  grant(seconds: number): string {
    if (this.isFull) throw new Error('no space');
    const id = String(++this.granted.count);
    this.leases.set(id, { ms: seconds * 1000, endMs: this.time.nowMs + seconds * 1000 });
    return id;
  }

  renew(id: string): boolean {
    const lease = this.leases.get(id);
    if (lease !== undefined) lease.endMs = this.time.nowMs + lease.ms;
    return lease !== undefined;
  }

  /** Like etcd, this knows only whole seconds. */
  idleSeconds(id: string): number {
    const lease = this.leases.get(id);
    if (lease === undefined || this.overstatesIdleTime) return Infinity;
    return Math.floor((lease.ms - (lease.endMs - this.time.nowMs)) / 1000);
  }

  revoke(id: string): void {
    this.leases.delete(id);
    for (const { key, leaseId } of this.entries.values()) if (leaseId === id) this.entries.delete(key);
  }

  /**
   * The defect of etcd before 3.4.31: a leader that was stalled revokes, when it resumes, all leases that are shorter
   * than its stall, although its successor has been renewing them. `machineId` limits that to one node's claim.
   */
  revokeEarly(machineId?: string): void {
    const claims = this.read('roles/seat/').filter(({ value }) => value.includes(`"machineId":"${machineId}","holds"`));
    for (const [id, { ms }] of this.leases) {
      if (machineId === undefined ? ms < STALL_MS : claims.some(({ leaseId }) => leaseId === id)) this.revoke(id);
    }
  }

  /** The longest lease time of the nodes that hold a role. A reservation keeps it even if the claim was revoked. */
  longestHoldSeconds(): number {
    const reserved = this.read('roles/reservation/').map(({ value }) => JSON.parse(value) as { leaseSeconds: number });
    return Math.max(0, ...reserved.map(({ leaseSeconds }) => leaseSeconds));
  }

  read(prefix: string): Entry[] {
    return [...this.entries.values()].filter(({ key }) => key.startsWith(prefix));
  }

  commit(conditions: readonly Condition[], writes: readonly Write[]): number | null {
    if (this.isFull) throw new Error('no space');
    const holds = conditions.every(
      ({ key, createRevision }) => (this.entries.get(key)?.createRevision ?? 0) === createRevision,
    );
    if (!holds && !this.ignoresConditions) return null;
    if (writes.some(({ leaseId }) => leaseId !== undefined && !this.leases.has(leaseId)))
      throw new Error('no such lease');
    this.revision++;
    for (const { key, value, leaseId } of writes) {
      const createRevision = this.entries.get(key)?.createRevision ?? this.revision;
      if (value === null) this.entries.delete(key);
      else this.entries.set(key, { key, value, createRevision, leaseId: leaseId ?? null });
    }
    return this.revision;
  }

  private expire(): void {
    for (const [id, { endMs }] of this.leases) if (endMs <= this.time.nowMs) this.revoke(id);
  }
}
